package io.timecoin.timenet.local;

import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.chain.Genesis;
import io.timecoin.timenet.platform.NetworkAccess;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.net.URI;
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
        PortBlock ports = network.ports();
        Optional<String> token = StateFiles.readText(folder.rpcToken()).map(String::strip);
        for (NodeFolder node : folder.nodes()) {
            NodeAccess rpc = node.access(ports);
            if (node.running().isPresent() && rpc.secret().isPresent()) {
                String secret = token.filter(one -> !isRefused(rpc.uri(), one)).orElse(rpc.secret().get());
                nodes.add(new NetworkAccess.Endpoint(node.name(), rpc.uri(), secret));
            }
        }
        Optional<NetworkAccess.Endpoint> first =
                nodes.stream().min(Comparator.comparing(NetworkAccess.Endpoint::rpcUrl));
        return new NetworkAccess(
                network.name(),
                StateFiles.readText(folder.genesis()).map(text -> Genesis.parse(text).hash().toHex()).orElse(null),
                first.map(NetworkAccess.Endpoint::rpcUrl).orElse(null),
                first.map(NetworkAccess.Endpoint::token).orElse(null),
                ServedConsole.addressWithKey(folder).orElse(null),
                null,
                nodes);
    }

    /**
     * A node refuses the network's token if it has a token file of the user's, or has run since before there was one.
     */
    private static boolean isRefused(URI node, String token) {
        try (RpcClient client = new RpcClient(new NodeAccess(node, Optional.of(token)))) {
            client.call("getblockcount");
            return false;
        } catch (RpcException e) {
            return e.reason().equals(RpcException.UNAUTHORIZED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandException.failed("interrupted while asking " + node);
        }
    }
}
