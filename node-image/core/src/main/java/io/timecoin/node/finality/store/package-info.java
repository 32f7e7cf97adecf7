/** The store as the finality state machine sees it: with its own writes, whether or not they are on disk yet. */
@NullMarked
package io.timecoin.node.finality.store;

import org.jspecify.annotations.NullMarked;
