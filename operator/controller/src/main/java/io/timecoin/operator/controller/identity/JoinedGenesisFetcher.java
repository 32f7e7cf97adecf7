package io.timecoin.operator.controller.identity;

import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.resources.ConfigMaps;
import java.util.List;
import java.util.Optional;

/** Fetches a joined chain's genesis from the first node that has it from its peers, and stores it for all nodes. */
public record JoinedGenesisFetcher(TimeNetwork network, Applier applier) {
    /** Stores the genesis once a node has it; later reconciles verify it like a generated one. */
    public void fetchAndStore(String hash, List<NodeAccess> nodes) throws IncidentException {
        Optional<Genesis> told =
                nodes.stream()
                        .flatMap(node -> fetch(node).stream())
                        .filter(genesis -> genesis.hash().toHex().equals(hash))
                        .findFirst();
        if (told.isPresent()) {
            applier.createOnce(ConfigMaps.genesis(network, told.get().toJson()));
        }
    }

    /** Returns empty if the node has no genesis yet, or its response is invalid. */
    private static Optional<Genesis> fetch(NodeAccess node) {
        try (RpcClient rpc = new RpcClient(node)) {
            return Optional.of(rpc.call(Calls.genesis()));
        } catch (RpcException notYet) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
