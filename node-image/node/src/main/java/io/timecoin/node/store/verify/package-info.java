/** Verifies a copy of a store from any source, and passes on only what it has verified. */
@NullMarked
package io.timecoin.node.store.verify;

import org.jspecify.annotations.NullMarked;
