package io.timecoin.node.app.config;

import io.timecoin.api.text.PathText;
import io.timecoin.node.settings.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the valid settings that do not mean what their author probably intended. No warning quotes a value. */
final class SettingWarnings {
    /** Seconds have at most three decimals, so only this unit can lose a part. */
    private static final Pattern PART_OF_MILLISECOND = Pattern.compile("\\.0*[1-9][0-9]* ?ms");

    private static final Pattern NOT_IN_ORIGIN = Pattern.compile("[\\s\\p{Z}\\p{Cf}*;$\"'\\p{Pi}\\p{Pf}]");

    private SettingWarnings() {}

    /** Returns the warnings, each with the place of its setting. */
    static List<String> of(RawSettings given, Function<String, Path> paths) {
        return Stream.of(Setting.values())
                .flatMap(setting ->
                        given
                                .get(setting)
                                .flatMap(value ->
                                        ofValid(setting, value.text(), paths)
                                                .map(mistake -> value.place() + ": " + mistake))
                                .stream())
                .toList();
    }

    private static Optional<String> ofValid(Setting setting, String text, Function<String, Path> paths) {
        try {
            return mistake(setting, text, paths);
        } catch (IllegalArgumentException invalid) {
            // The reader reports an invalid value as an error.
            return Optional.empty();
        }
    }

    private static Optional<String> mistake(Setting setting, String text, Function<String, Path> paths) {
        return switch (setting) {
            case DATA_DIR -> PathText.mistake(paths.apply(text));
            case GENESIS_FILE,
                    KEY_FILE,
                    RPC_TOKEN_FILE,
                    RPC_CLIENT_TOKEN_DIR,
                    RPC_TLS_CERT_FILE,
                    RPC_TLS_KEY_FILE,
                    PEERS_FILE,
                    USED_KEYS_DIR,
                    ENDORSEMENTS_FILE ->
                    Optional.of(paths.apply(text))
                            .filter(path -> text.isEmpty() || !Files.exists(path))
                            .flatMap(PathText::mistake);
            case STOP_TIMEOUT,
                    NEW_RULES_AFTER,
                    UNSEAT_AFTER,
                    SETTLE_AFTER,
                    SETTLE_INTERVAL,
                    HANDSHAKE_TIMEOUT,
                    DIAL_BACKOFF_INITIAL,
                    DIAL_BACKOFF_MAX,
                    PING_INTERVAL,
                    CONSENSUS_PROPOSE,
                    CONSENSUS_PREVOTE,
                    CONSENSUS_PRECOMMIT,
                    CONSENSUS_RESEND,
                    CONSENSUS_MAX ->
                    when(PART_OF_MILLISECOND.matcher(text).find(), "is rounded down to whole milliseconds");
            case P2P_LISTEN, P2P_ADVERTISE, RPC_LISTEN -> AddressSettings.mistake(AddressSettings.parse(text));
            case RPC_ORIGINS ->
                    when(
                            ConfigReader.commaSeparated(text).stream().anyMatch(NOT_IN_ORIGIN.asPredicate()),
                            "has an entry that matches no origin; separate them with commas, without quotation marks or wildcards");
            case RPC_METHODS ->
                    when(ConfigReader.commaSeparated(text).isEmpty(), "is empty, so all methods are served");
            // These are read exactly or refused. The peers may be in a file, so SetupFiles checks
            // them.
            case NAME,
                    NETWORK,
                    KEEP_BLOCKS,
                    TRUSTED_HEIGHT,
                    TRUSTED_HASH,
                    RECOVERIES,
                    GENESIS_HASH,
                    P2P_ENCRYPTION,
                    RPC_CALLS_PER_SECOND,
                    PEERS,
                    LOG_FORMAT,
                    LOG_LEVEL ->
                    Optional.empty();
        };
    }

    private static Optional<String> when(boolean applies, String mistake) {
        return applies ? Optional.of(mistake) : Optional.empty();
    }
}
