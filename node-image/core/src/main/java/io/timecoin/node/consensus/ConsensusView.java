package io.timecoin.node.consensus;

import io.timecoin.node.crypto.PublicKey;

/** The current round, step and leader of a height. */
public record ConsensusView(long height, int round, ConsensusStep step, PublicKey leader) {}
