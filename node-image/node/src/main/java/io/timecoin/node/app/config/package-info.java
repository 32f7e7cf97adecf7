/** Reads and validates the node's settings and the files that they refer to. */
@NullMarked
package io.timecoin.node.app.config;

import org.jspecify.annotations.NullMarked;
