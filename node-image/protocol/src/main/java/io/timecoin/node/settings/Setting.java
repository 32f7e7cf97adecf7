package io.timecoin.node.settings;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The settings of a node, with the defaults and descriptions shown in docs/reference/node-settings.md. */
public enum Setting {
    NAME("name", "node", "Name of the node: up to 63 lowercase letters, digits, hyphens and dots."),
    NETWORK(
            "network",
            "Testnet",
            "Testnet or Mainnet: the network type that the node announces, which also sets its default ports."),
    DATA_DIR("dataDir", "/var/lib/time", "Data directory."),
    KEEP_BLOCKS(
            "keepBlocks",
            "",
            "Number of recent scheduled blocks to keep, with the extra blocks among them; commit certificates are never pruned. Unset, all blocks are kept."),
    TRUSTED_HEIGHT("sync.trustedHeight", "", "Height of a trusted block; requires sync.trustedHash."),
    TRUSTED_HASH("sync.trustedHash", "", "Hash of the trusted block, 64 hex digits."),
    RECOVERIES(
            "sync.recoveries",
            "",
            "IDs of the recoveries that the node accepts, besides those in recoveries.txt next to peersFile."),
    GENESIS_FILE("genesisFile", "/etc/time/genesis.json", "Genesis file, identical on all nodes of a network."),
    GENESIS_HASH(
            "genesisHash",
            "",
            "Genesis hash. Without a genesis file, the node fetches the genesis from its peers and caches it in dataDir."),
    KEY_FILE("keyFile", "/etc/time/key.pem", "Private key file; create one with time-node keys generate."),
    USED_KEYS_DIR(
            "usedKeysDir",
            "",
            "Folder that outlives dataDir and lists the keys that have run. A key that it lacks counts as new and votes at once, so never set it for a key that has run without it. timenet compose sets it."),
    STOP_TIMEOUT("stopTimeout", "10m", "Maximum time that a masternode delays its shutdown to protect the quorum."),
    NEW_RULES_AFTER("newRulesAfter", "24h", "Uptime after which a masternode signals its release's protocol upgrade."),
    UNSEAT_AFTER(
            "unseatAfter",
            "1h",
            "Silence after which this masternode votes to take a voter's seat away. Shorten it only to rehearse a loss."),
    SETTLE_AFTER(
            "settleAfter",
            "10m",
            "Age at which a payment that is not final counts as frozen, so that this masternode asks for a block that frees its coins."),
    SETTLE_INTERVAL(
            "settleInterval",
            "23h",
            "Least time between two blocks that free frozen coins, as far as this masternode votes for them."),
    P2P_LISTEN(
            "p2p.listen",
            "0.0.0.0:24100",
            "P2P listen address, host:port; port 0 picks a free port. The Mainnet default is 24000."),
    P2P_ADVERTISE("p2p.advertise", "", "Public host:port, if it differs from the listen address."),
    P2P_ENCRYPTION("p2p.encryption", "preferred", "TLS for peer connections: off, preferred or required."),
    RPC_LISTEN(
            "rpc.listen",
            "127.0.0.1:24101",
            "RPC listen address, host:port; port 0 picks a free port. The Mainnet default is 24001."),
    RPC_TOKEN_FILE(
            "rpc.tokenFile", "", "File with a token for JSON-RPC, for clients that cannot read the node's cookie."),
    RPC_CLIENT_TOKEN_DIR(
            "rpc.clientTokenDir",
            "/etc/time/rpc-clients",
            "Folder with one client token per file, reloaded on change. These tokens cannot stop or finalize the node. The default may be absent."),
    RPC_TLS_CERT_FILE(
            "rpc.tls.certFile",
            "/etc/time/rpc-tls/tls.crt",
            "PEM certificate chain, reloaded on change. With it the RPC port also serves TLS. The default may be absent."),
    RPC_TLS_KEY_FILE("rpc.tls.keyFile", "/etc/time/rpc-tls/tls.key", "PEM private key of that certificate."),
    RPC_METHODS("rpc.methods", "", "JSON-RPC methods to serve. Unset, all are served."),
    RPC_ORIGINS("rpc.origins", "", "Additional browser origins allowed to call, such as https://wallet.example."),
    RPC_CALLS_PER_SECOND("rpc.callsPerSecond", "10000", "Rate limit per client address."),
    PEERS("peers", "", "Static peers, each {id, address, name}."),
    PEERS_FILE("peersFile", "", "File with a peer list, reloaded on change."),
    ENDORSEMENTS_FILE(
            "endorsementsFile",
            "",
            "File with the masternodes that this one endorses for a seat, each {id, name}; reloaded on change, and may be absent. Unset, it is endorsed.yaml beside peersFile, or else beside the configuration file."),
    LOG_FORMAT("log.format", "text", "text, or ecs for JSON with flat fields, or json for Logback's own JSON."),
    LOG_LEVEL("log.level", "info", "Minimum log level: error, warn, info, debug or trace."),
    HANDSHAKE_TIMEOUT("handshakeTimeout", "10s", "Time allowed for a peer to complete its handshake."),
    DIAL_BACKOFF_INITIAL(
            "dialBackoffInitial",
            "10s",
            "Backoff after the first failed dial; it doubles with each failure. A node that starts dials at once."),
    DIAL_BACKOFF_MAX("dialBackoffMax", "80s", "Maximum dial backoff."),
    PING_INTERVAL("pingInterval", "30s", "Time between pings on a connection."),
    CONSENSUS_PROPOSE(
            "consensus.propose",
            "600ms",
            "Propose timeout, at least 2 s with extra blocks, and otherwise a twentieth of the block interval; it doubles with each round, as the next two do."),
    CONSENSUS_PREVOTE(
            "consensus.prevote", "300ms", "Prevote timeout, which starts when a quorum has prevoted without agreeing."),
    CONSENSUS_PRECOMMIT(
            "consensus.precommit",
            "300ms",
            "Precommit timeout, which starts when a quorum has precommitted without agreeing."),
    CONSENSUS_RESEND(
            "consensus.resend",
            "500ms",
            "Shortest interval for resending the messages of an undecided height; it backs off to 4 s."),
    CONSENSUS_MAX(
            "consensus.max", "8s", "Consensus timeouts double up to this, then grow by an eighth of it each round.");

    /** The prefix of every setting's environment variable. */
    public static final String VARIABLE_PREFIX = "TIME_";

    private final String key;
    private final String standard;
    private final String meaning;

    Setting(String key, String standard, String meaning) {
        this.key = key;
        this.standard = standard;
        this.meaning = meaning;
    }

    /** The default value as written in a configuration file; empty if there is none. */
    public String standard() {
        return standard;
    }

    /** The description for users. */
    public String meaning() {
        return meaning;
    }

    /** The path in the configuration file, and the name after {@code --set}. */
    public String key() {
        return key;
    }

    /** The environment variable: {@code p2p.listen} is {@code TIME_P2P_LISTEN}. */
    public String variable() {
        return VARIABLE_PREFIX
                + key.replace('.', '_').replaceAll("([a-z0-9])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT);
    }

    /** Writes a value for this setting into the tree of a configuration file. */
    public void putInto(ObjectNode file, String value) {
        section(file).put(leaf(), value);
    }

    /** Writes the settings for joining a chain: its genesis hash and, above height 0, a trusted block. */
    public static void putJoinInto(ObjectNode file, String genesisHash, long height, String hash) {
        GENESIS_HASH.putInto(file, genesisHash);
        if (height > 0) {
            TRUSTED_HEIGHT.section(file).put(TRUSTED_HEIGHT.leaf(), height);
            TRUSTED_HASH.putInto(file, hash);
        }
    }

    private ObjectNode section(ObjectNode file) {
        ObjectNode section = file;
        String[] path = key.split("\\.", -1);
        for (int i = 0; i < path.length - 1; i++) {
            section = section.get(path[i]) instanceof ObjectNode known ? known : section.putObject(path[i]);
        }
        return section;
    }

    private String leaf() {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    public static Optional<Setting> ofKey(String key) {
        return Arrays.stream(values()).filter(setting -> setting.key.equals(key)).findFirst();
    }

    public static Optional<Setting> ofVariable(String variable) {
        return Arrays.stream(values()).filter(setting -> setting.variable().equals(variable)).findFirst();
    }

    /** Whether the key is the parent of other keys, as {@code p2p} is of {@code p2p.listen}. */
    public static boolean isSection(String key) {
        return Arrays.stream(values()).anyMatch(setting -> setting.key.startsWith(key + "."));
    }

    /** Whether the setting takes several values: a list in the file, or a comma-separated string. */
    public boolean isList() {
        return this == RPC_METHODS || this == RECOVERIES || this == RPC_ORIGINS;
    }

    public static List<String> keys() {
        return Arrays.stream(values()).map(Setting::key).toList();
    }

    public static List<String> variables() {
        return Arrays.stream(values()).map(Setting::variable).toList();
    }
}
