/** Drives Tendermint across heights: verifies and routes its messages, validates blocks and commits them. */
@NullMarked
package io.timecoin.node.core.consensus;

import org.jspecify.annotations.NullMarked;
