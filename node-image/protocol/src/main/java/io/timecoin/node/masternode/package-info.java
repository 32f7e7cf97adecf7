/** Defines masternode tiers, heartbeats, voter sets and membership changes. */
@NullMarked
package io.timecoin.node.masternode;

import org.jspecify.annotations.NullMarked;
