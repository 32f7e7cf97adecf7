package io.timecoin.node.core.state;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.consensus.Timeouts;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.rules.RuleSettings;
import io.timecoin.node.step.Slices;
import io.timecoin.node.sync.SyncSettings;

/**
 * The node's configuration, which is fixed while the process runs.
 *
 * @param local this node's identity: its key, name, version and process start time
 * @param commit the Git commit that the node was built from, or empty
 */
public record NodeSettings(
        Genesis genesis,
        LocalNode local,
        String commit,
        PeerSettings peers,
        Timeouts timeouts,
        SyncSettings sync,
        RuleSettings rules,
        Slices slices,
        Capacity capacity) {}
