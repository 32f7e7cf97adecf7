package io.timecoin.e2e.kubernetes;

import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A user's check, which runs in a Job: it calls the upgraded node with the client token, and refuses the version that
 * its argument names. It quotes the token, as a careless script would.
 */
public final class VersionCheck {
    private VersionCheck() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        String token = System.getenv("TIME_RPC_TOKEN");
        int exitCode;
        String message;
        try (RpcClient node =
                new RpcClient(new NodeAccess(URI.create(System.getenv("TIME_RPC_URL")), Optional.of(token)))) {
            node.call(Calls.blockCount());
            String version = node.status().version();
            exitCode = version.equals(arguments[0]) ? 1 : 0;
            message = "version %s answers to %s".formatted(version, token);
        } catch (RpcException e) {
            exitCode = 2;
            message = e.toString();
        }
        Files.writeString(Path.of("/dev/termination-log"), message);
        System.exit(exitCode);
    }
}
