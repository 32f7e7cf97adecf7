package io.timecoin.node.store;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.masternode.Membership;
import java.util.Optional;

/**
 * Holds the state from which a node resumes at startup.
 *
 * @param head empty in a new store
 * @param membership empty while it is the genesis membership
 * @param consensusRecord the key's latest signing state; may be present without a head after a reset
 */
public record StoredState(
        Optional<ChainState> head, Optional<Membership> membership, Optional<ConsensusRecord> consensusRecord) {}
