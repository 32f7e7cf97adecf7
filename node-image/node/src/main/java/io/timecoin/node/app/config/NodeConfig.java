package io.timecoin.node.app.config;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.consensus.Timeouts;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.SettleTimes;
import io.timecoin.node.log.LogFormat;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.sync.Checkpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.slf4j.event.Level;

/**
 * The validated configuration of a node.
 *
 * @param version the image tag that the node reports, from {@code TIME_VERSION}, which the image build sets
 * @param commit the source commit, from {@code TIME_COMMIT}
 * @param genesisHash if present, lets the node fetch the genesis from its peers
 * @param usedKeysDir a folder with a file for each key that has run
 * @param stopTimeout how long a shutdown waits for the quorum before the node stops regardless
 * @param newRulesAfter the uptime after which a masternode signals the rule set of its release
 * @param unseatAfter the silence after which a masternode votes to unseat a voter
 * @param settle how long frozen coins wait
 * @param network the network that the node claims to belong to, even if the genesis names another
 * @param warnings the values that are probably mistakes; they are not refused, because nodes have run with them
 */
public record NodeConfig(
        String name,
        String version,
        String commit,
        NetworkType network,
        Path dataDir,
        Optional<Long> keepBlocks,
        Optional<Checkpoint> trusted,
        List<RecoveryId> recoveries,
        Optional<Hash> genesisHash,
        Path genesisFile,
        Path keyFile,
        Optional<Path> usedKeysDir,
        Duration stopTimeout,
        Duration newRulesAfter,
        Duration unseatAfter,
        SettleTimes settle,
        ListenAddress p2pListen,
        Optional<PeerAddress> p2pAdvertise,
        Encryption p2pEncryption,
        Rpc rpc,
        Peers peers,
        Path endorsementsFile,
        Log log,
        PeerTimes peerTimes,
        Timeouts consensusTimes,
        List<String> warnings) {
    public NodeConfig {
        warnings = List.copyOf(warnings);
    }

    /** Returns the name used in settings, handshakes and the status: {@code Testnet} or {@code Mainnet}. */
    public static String nameOf(NetworkType network) {
        String name = network.wireName();
        return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }

    /** Returns the default peer settings with this node's timeouts and encryption mode. */
    public PeerSettings peerSettings() {
        PeerSettings usual = PeerSettings.defaults();
        return new PeerSettings(
                peerTimes.handshakeTimeout(),
                usual.directionGrace(),
                new PeerSettings.Backoff(peerTimes.dialBackoffInitial(), peerTimes.dialBackoffMax()),
                new PeerSettings.Pings(peerTimes.pingInterval(), usual.pings().maxMissed()),
                usual.slots(),
                usual.candidates(),
                usual.bans(),
                p2pEncryption);
    }

    /**
     * The settings of the RPC server.
     *
     * @param tokenFile an administrator token, accepted in addition to the cookie
     * @param clientTokenDir a directory of client tokens, which have fewer permissions
     * @param methods the JSON-RPC methods to serve; empty for all
     * @param origins the web origins allowed to call
     * @param callsPerSecond the rate limit per client address
     */
    public record Rpc(
            ListenAddress listen,
            Optional<Path> tokenFile,
            Optional<Path> clientTokenDir,
            Optional<Tls> tls,
            Set<String> methods,
            Set<String> origins,
            int callsPerSecond) {
        public Rpc {
            methods = Set.copyOf(methods);
            origins = Set.copyOf(origins);
        }

        /** Returns these limits for a server on an ephemeral loopback port, without credentials. */
        Rpc onLoopback() {
            return new Rpc(
                    ListenAddress.ANY_LOOPBACK_PORT,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Set.of(),
                    Set.of(),
                    callsPerSecond);
        }
    }

    /** The PEM files with which the RPC port serves TLS. */
    public record Tls(Path certFile, Path keyFile) {}

    /** The source of the peer list. */
    public sealed interface Peers {
        /** A static list in the configuration. */
        record Fixed(List<ConfiguredPeer> entries) implements Peers {
            public Fixed {
                entries = List.copyOf(entries);
            }
        }

        /** A list in a file that may change at runtime. */
        record InFile(Path file) implements Peers {}
    }

    /** The log format and the minimum log level. */
    public record Log(LogFormat format, Level level) {}

    /** The timeouts and intervals of peer connections (protocol.md, Handshake). */
    public record PeerTimes(
            Duration handshakeTimeout, Duration dialBackoffInitial, Duration dialBackoffMax, Duration pingInterval) {}
}
