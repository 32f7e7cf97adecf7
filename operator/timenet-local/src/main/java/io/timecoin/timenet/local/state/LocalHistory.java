package io.timecoin.timenet.local.state;

import io.timecoin.cli.CommandException;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.node.settings.HistoryMarker;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.timenet.state.NetworkFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps a local network's voters from signing a second history under its genesis (consensus.md, One history). */
public record LocalHistory(NetworkFolder network) {
    /**
     * Marks the chain as begun if its genesis came from elsewhere, or if it had blocks, or if nodes have run on data
     * that is gone. Call it before nodes start.
     */
    public void record(TimeNetworkSpec spec) {
        Optional<ChainStatus> known =
                Optional.ofNullable(network.status().chain()).filter(chain -> chain.headHash() != null);
        if (spec.chain().join() != null || known.filter(chain -> chain.height() > 0 || !hasData()).isPresent()) {
            mark();
        }
    }

    /** Marks the chain as begun once a node has a block. */
    public void record(Observation observed) {
        if (observed.hasBlock()) {
            mark();
        }
    }

    /**
     * Starts no masternode if nothing could supply the blocks, so that a restore finds empty data directories.
     *
     * @throws CommandException if so
     */
    void requireSource(TimeNetworkSpec spec) {
        record(spec);
        Optional<String> advice = restoreAdvice().filter(_ -> spec.peers().isEmpty() && !hasData());
        if (advice.isPresent()) {
            throw CommandException.failed(
                    "network %s has its keys and its genesis but no blocks, so its voters would sign a second history: %s"
                            .formatted(network.name(), advice.get()));
        }
    }

    /** Says what to do if no node has a block; empty while the voters may decide the first one. */
    public Optional<String> restoreAdvice() {
        return Files.exists(marker())
                ? Optional.of(
                        "restore a backup on each masternode with timenet node -n %1$s NODE restore (docs/backups.md), or name a node that has the chain in spec.peers. To start again from nothing instead, delete the network and its keys with timenet down --data -n %1$s"
                                .formatted(network.name()))
                : Optional.empty();
    }

    private boolean hasData() {
        return network.nodes().stream().anyMatch(node -> Files.exists(node.store()));
    }

    private void mark() {
        NodeFiles.writeIfChanged(marker(), HistoryMarker.TEXT);
    }

    private Path marker() {
        return network.peers().resolveSibling(HistoryMarker.FILE);
    }
}
