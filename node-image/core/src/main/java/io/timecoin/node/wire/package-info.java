/** The peer-to-peer messages of protocol v1 and its extensions, and their size limits. */
@NullMarked
package io.timecoin.node.wire;

import org.jspecify.annotations.NullMarked;
