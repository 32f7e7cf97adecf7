/** Drives block sync, and tracks the heights and conflicting chains of peers. */
@NullMarked
package io.timecoin.node.core.sync;

import org.jspecify.annotations.NullMarked;
