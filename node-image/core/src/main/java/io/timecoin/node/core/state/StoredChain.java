package io.timecoin.node.core.state;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.UtxoSource;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.recovery.PendingRewind;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.recovery.RewindWitnesses;
import io.timecoin.node.sync.BlockSource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The state that a node loads from its store at startup.
 *
 * @param head the state after the highest committed block
 * @param membership the masternodes of the next height
 * @param record this node's last consensus record, if any
 * @param lowest the lowest height above genesis from which all blocks are stored
 * @param rebuiltFor the height of the block that caused the last UTXO set rebuild, or 0
 * @param missedSlots the last known number of slots that the chain has missed
 * @param absences how long masternodes had been silent
 * @param blocks reads committed blocks, including those committed later
 * @param unspent reads the UTXO set as of the last written commit
 * @param finality reads locks and finality certificates
 * @param recovery this node's recovery statement, signed record and completed recoveries
 * @param rewind the rewind that its owner has declared, until it is complete
 * @param rewindWitnesses the voters that have reported a rewind which dropped its branch
 */
public record StoredChain(
        ChainState head,
        Membership membership,
        Optional<ConsensusRecord> record,
        long lowest,
        long rebuiltFor,
        long missedSlots,
        Map<PublicKey, Duration> absences,
        BlockSource blocks,
        UtxoSource unspent,
        FinalityStore finality,
        RecoveryState recovery,
        Optional<PendingRewind> rewind,
        RewindWitnesses rewindWitnesses) {}
