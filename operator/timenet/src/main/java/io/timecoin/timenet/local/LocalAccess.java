package io.timecoin.timenet.local;

import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.chain.Genesis;
import io.timecoin.timenet.platform.NetworkAccess;
import io.timecoin.timenet.state.NetworkFolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the endpoints and credentials of a local network from its folder. */
final class LocalAccess {
    private LocalAccess() {}

    static NetworkAccess of(LocalNetwork network) {
        NetworkFolder folder = network.folder();
        List<NetworkAccess.Endpoint> nodes = new ArrayList<>();
        new ConsoleView(network)
                .nodes()
                .forEach((name, node) ->
                        node.secret()
                                .filter(_ -> folder.node(name).running().isPresent())
                                .ifPresent(cookie ->
                                        nodes.add(
                                                new NetworkAccess.Endpoint(
                                                        name, node.uri(), cookie))));
        Optional<NetworkAccess.Endpoint> first =
                nodes.stream().min(Comparator.comparing(NetworkAccess.Endpoint::rpcUrl));
        return new NetworkAccess(
                network.name(),
                StateFiles.readText(folder.genesis())
                        .map(text -> Genesis.parse(text).hash().toHex())
                        .orElse(null),
                first.map(NetworkAccess.Endpoint::rpcUrl).orElse(null),
                first.map(NetworkAccess.Endpoint::token).orElse(null),
                ServedConsole.addressWithKey(folder).orElse(null),
                null,
                nodes);
    }
}
