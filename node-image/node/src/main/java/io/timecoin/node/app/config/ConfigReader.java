package io.timecoin.node.app.config;

import io.timecoin.api.ApiMethod;
import io.timecoin.api.OpenRpc;
import io.timecoin.api.text.Durations;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.consensus.Timeouts;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.SettleTimes;
import io.timecoin.node.log.LogFormat;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.settings.Setting;
import io.timecoin.node.store.Housekeeping;
import io.timecoin.node.sync.Checkpoint;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/** Reads and validates the configuration. Flags override the environment, which overrides the file. */
public final class ConfigReader {
    /** Default location of the file in the container image. */
    public static final Path DEFAULT_FILE = Path.of("/etc/time/node.yaml");

    static final Path DEFAULT_GENESIS = Path.of(Setting.GENESIS_FILE.standard());

    /** Follows the Kubernetes rules for Pod names, so that a node name can be part of one. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?");

    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

    private static final Pattern POSITIVE = Pattern.compile("[1-9][0-9]{0,8}");

    private final ConfigProblems problems = new ConfigProblems();
    private final RawSettings given = new RawSettings(problems);

    private final Path file;
    private final String home;

    private ConfigReader(Path file, Map<String, String> environment, Map<String, String> flags) throws ConfigException {
        this.file = file;
        this.home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        given.addFile(file);
        given.addEnvironment(environment);
        given.addFlags(flags);
    }

    /**
     * Reads the configuration.
     *
     * @param environment all variables, see {@link Setting#variable}; those of other programs are ignored
     * @param flags the {@code --set} values by key
     * @throws ConfigException with every problem found
     */
    public static NodeConfig read(Path file, Map<String, String> environment, Map<String, String> flags)
            throws ConfigException {
        ConfigReader reader = new ConfigReader(file, environment, flags);
        return reader.check(reader::rpc);
    }

    /**
     * Reads a node's configuration as {@link #read} does, and derives that of its mirror in a directory: the same
     * network and peers, no pruning, and ephemeral loopback ports.
     */
    public static NodeConfig readMirror(
            Path file, Map<String, String> environment, Map<String, String> flags, Path directory)
            throws ConfigException {
        ConfigReader reader = new ConfigReader(file, environment, flags);
        NodeConfig node = reader.check(reader::rpc);
        reader.given.remove(Setting.KEEP_BLOCKS);
        reader.given.remove(Setting.P2P_ADVERTISE);
        reader.given.remove(Setting.USED_KEYS_DIR);
        reader.given.addFlags(
                Map.of(
                        Setting.NAME.key(), "mirror",
                        Setting.DATA_DIR.key(), directory.toAbsolutePath().toString(),
                        Setting.KEY_FILE.key(), directory.toAbsolutePath().resolve("key.pem").toString(),
                        Setting.P2P_LISTEN.key(), ListenAddress.ANY_LOOPBACK_PORT.toString()));
        return reader.check(_ -> node.rpc().onLoopback());
    }

    private NodeConfig check(Function<NetworkType, NodeConfig.Rpc> rpc) throws ConfigException {
        NetworkType network = value(Setting.NETWORK, ConfigReader::network);
        NodeConfig.Peers peers = peers();
        NodeConfig config =
                new NodeConfig(
                        value(Setting.NAME, ConfigReader::name),
                        given.version(),
                        given.commit(),
                        network,
                        value(Setting.DATA_DIR, this::path),
                        given(Setting.KEEP_BLOCKS, ConfigReader::keepBlocks),
                        trusted(),
                        value(Setting.RECOVERIES, ConfigReader::recoveries),
                        given(Setting.GENESIS_HASH, ConfigReader::hash),
                        value(Setting.GENESIS_FILE, this::path),
                        value(Setting.KEY_FILE, this::path),
                        given(Setting.USED_KEYS_DIR, this::path),
                        value(Setting.STOP_TIMEOUT, Durations::parsePositive),
                        value(Setting.NEW_RULES_AFTER, Durations::parsePositive),
                        value(Setting.UNSEAT_AFTER, Durations::parsePositive),
                        new SettleTimes(
                                value(Setting.SETTLE_AFTER, Durations::parsePositive),
                                value(Setting.SETTLE_INTERVAL, Durations::parsePositive)),
                        given(Setting.P2P_LISTEN, ListenAddress::parse)
                                .orElse(new ListenAddress("0.0.0.0", network.p2pPort())),
                        given(Setting.P2P_ADVERTISE, AddressSettings::parse),
                        value(Setting.P2P_ENCRYPTION, text -> constant(Encryption.values(), text)),
                        rpc.apply(network),
                        peers,
                        endorsementsFile(peers),
                        log(),
                        peerTimes(),
                        consensusTimes(),
                        SettingWarnings.of(given, this::path));
        problems.throwIfAny();
        return config;
    }

    private Optional<Checkpoint> trusted() {
        Optional<Integer> height = given(Setting.TRUSTED_HEIGHT, ConfigReader::positive);
        Optional<Hash> hash = given(Setting.TRUSTED_HASH, ConfigReader::hash);
        requireTogether(Setting.TRUSTED_HEIGHT, Setting.TRUSTED_HASH);
        requireTogether(Setting.TRUSTED_HASH, Setting.TRUSTED_HEIGHT);
        return height.flatMap(at -> hash.map(block -> new Checkpoint(at, block)));
    }

    private void requireTogether(Setting one, Setting other) {
        if (given.get(other).isEmpty()) {
            given.get(one).ifPresent(text -> problems.add(text.place(), "give " + other.key() + " of that block too"));
        }
    }

    private NodeConfig.Rpc rpc(NetworkType network) {
        return new NodeConfig.Rpc(
                given(Setting.RPC_LISTEN, ListenAddress::parse)
                        .orElse(new ListenAddress("127.0.0.1", network.rpcPort())),
                given(Setting.RPC_TOKEN_FILE, this::path),
                givenOrPresent(Setting.RPC_CLIENT_TOKEN_DIR),
                tls(),
                given(Setting.RPC_METHODS, ConfigReader::methods).orElse(Set.of()),
                value(Setting.RPC_ORIGINS, ConfigReader::commaSeparated),
                value(Setting.RPC_CALLS_PER_SECOND, ConfigReader::positive));
    }

    private Optional<NodeConfig.Tls> tls() {
        boolean wanted =
                Stream.of(Setting.RPC_TLS_CERT_FILE, Setting.RPC_TLS_KEY_FILE)
                        .map(this::givenOrPresent)
                        .anyMatch(Optional::isPresent);
        return wanted
                ? Optional.of(
                        new NodeConfig.Tls(
                                value(Setting.RPC_TLS_CERT_FILE, this::path),
                                value(Setting.RPC_TLS_KEY_FILE, this::path)))
                : Optional.empty();
    }

    /** A mount at the default path is enough, so an operator need not write a setting that older nodes refuse. */
    private Optional<Path> givenOrPresent(Setting setting) {
        Path path = value(setting, this::path);
        return path.equals(path(setting.standard())) && !Files.exists(path) ? Optional.empty() : Optional.of(path);
    }

    private NodeConfig.Peers peers() {
        Optional<Path> peersFile = given(Setting.PEERS_FILE, this::path);
        Optional<RawSettings.RawValue> list = given.get(Setting.PEERS);
        if (peersFile.isPresent() && list.isPresent()) {
            problems.add(list.get().place(), "give either peers or peersFile, not both");
        }
        String place = list.map(RawSettings.RawValue::place).orElse(Setting.PEERS.key());
        return peersFile
                .<NodeConfig.Peers>map(NodeConfig.Peers.InFile::new)
                .orElseGet(() -> new NodeConfig.Peers.Fixed(PeerEntries.parse(given.peers(), place, problems)));
    }

    private Path endorsementsFile(NodeConfig.Peers peers) {
        Path sibling = peers instanceof NodeConfig.Peers.InFile(Path list) ? list : file;
        return given(Setting.ENDORSEMENTS_FILE, this::path).orElse(sibling.resolveSibling(EndorsementsFile.NAME));
    }

    private NodeConfig.Log log() {
        return new NodeConfig.Log(
                value(Setting.LOG_FORMAT, text -> constant(LogFormat.values(), text)),
                value(Setting.LOG_LEVEL, text -> constant(Level.values(), text)));
    }

    /** Reads the connection timeouts (protocol.md, Connections). */
    private NodeConfig.PeerTimes peerTimes() {
        NodeConfig.PeerTimes times =
                new NodeConfig.PeerTimes(
                        value(Setting.HANDSHAKE_TIMEOUT, Durations::parsePositive),
                        value(Setting.DIAL_BACKOFF_INITIAL, Durations::parsePositive),
                        value(Setting.DIAL_BACKOFF_MAX, Durations::parsePositive),
                        value(Setting.PING_INTERVAL, Durations::parsePositive));
        if (times.dialBackoffInitial().compareTo(times.dialBackoffMax()) > 0) {
            problems.add(Setting.DIAL_BACKOFF_INITIAL.key(), "is longer than " + Setting.DIAL_BACKOFF_MAX.key());
        }
        return times;
    }

    private Timeouts consensusTimes() {
        Timeouts times =
                new Timeouts(
                        value(Setting.CONSENSUS_PROPOSE, Durations::parsePositive),
                        value(Setting.CONSENSUS_PREVOTE, Durations::parsePositive),
                        value(Setting.CONSENSUS_PRECOMMIT, Durations::parsePositive),
                        value(Setting.CONSENSUS_MAX, Durations::parsePositive),
                        value(Setting.CONSENSUS_RESEND, Durations::parsePositive));
        if (times.propose().compareTo(times.ceiling()) > 0) {
            problems.add(Setting.CONSENSUS_PROPOSE.key(), "is longer than " + Setting.CONSENSUS_MAX.key());
        }
        return times;
    }

    private <T> T value(Setting setting, Function<String, T> parser) {
        return given(setting, parser).orElseGet(() -> parser.apply(setting.standard()));
    }

    private <T> Optional<T> given(Setting setting, Function<String, T> parser) {
        return given.get(setting).flatMap(text -> problems.parse(text.place(), text.text(), parser));
    }

    /** Parses a path, expanding a leading {@code ~} to the home directory. */
    private Path path(String text) {
        boolean atHome = text.equals("~") || text.startsWith("~/");
        try {
            return Path.of(atHome ? home + text.substring(1) : text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    "\""
                            + text
                            + "\" cannot name a file ("
                            + e.getReason()
                            + "); for letters beyond ASCII set LC_ALL=C.UTF-8",
                    e);
        }
    }

    public static NetworkType network(String text) {
        return Arrays.stream(NetworkType.values())
                .filter(type -> NodeConfig.nameOf(type).equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" is not Testnet or Mainnet"));
    }

    static Set<String> commaSeparated(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static List<RecoveryId> recoveries(String text) {
        return commaSeparated(text).stream().sorted().map(RecoveryId::parse).toList();
    }

    private static Set<String> methods(String text) {
        Set<String> names = commaSeparated(text);
        List<String> known = OpenRpc.read().methods().stream().map(ApiMethod::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("no method \"" + name + "\": there are " + String.join(", ", known));
            }
        }
        return names;
    }

    private static int positive(String text) {
        String digits = withoutSeparators(text);
        if (!POSITIVE.matcher(digits).matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not a whole number from 1 to 999999999");
        }
        return Integer.parseInt(digits);
    }

    /** YAML allows digit separators, as in 100_000. */
    private static String withoutSeparators(String number) {
        return number.replace("_", "");
    }

    private static Long keepBlocks(String text) {
        try {
            long blocks = Long.parseLong(withoutSeparators(text));
            if (blocks >= Housekeeping.MIN_KEPT) {
                return blocks;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below.
        }
        throw new IllegalArgumentException(
                "\"" + text + "\" is not a number of blocks from " + Housekeeping.MIN_KEPT + " on");
    }

    private static Hash hash(String text) {
        if (!HASH.matcher(text).matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not a hash of 64 hexadecimal digits");
        }
        return Hash.fromHex(text.toLowerCase(Locale.ROOT));
    }

    public static String name(String text) {
        if (!NAME.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a name of 1 to 63 lower-case letters, digits, - and .");
        }
        return text;
    }

    private static <E extends Enum<E>> E constant(E[] constants, String text) {
        List<String> names = Stream.of(constants).map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
        int index = names.indexOf(text.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new IllegalArgumentException("\"" + text + "\" is not one of " + String.join(", ", names));
        }
        return constants[index];
    }
}
