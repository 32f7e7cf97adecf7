package io.timecoin.operator.controller.objectstore;

import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.CA;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.ENDPOINT;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.FORCE_PATH_STYLE;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.GENESIS;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.GENESIS_HASH;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.KEEP;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.PROXY;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.REGION;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.URL;

import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The command line of an {@link ObjectStoreCommand}. */
record Arguments(Path directory, Map<String, String> options) {
    private static final List<String> OF_LOCATION = List.of(URL, ENDPOINT, REGION, CA, FORCE_PATH_STYLE, PROXY);

    /** Parses a command that takes the options of a {@link Location}, and its own. */
    static Arguments parse(List<String> words, List<String> own) {
        List<String> allowed = Stream.concat(OF_LOCATION.stream(), own.stream()).toList();
        String usage =
                "%s takes a directory, then any of %s, each once and with a value"
                        .formatted(words.getFirst(), String.join(", ", allowed));
        if (words.size() % 2 != 0) {
            throw new ObjectStoreException(usage);
        }
        Map<String, String> options = new HashMap<>();
        for (int index = 2; index < words.size(); index += 2) {
            String option = words.get(index);
            if (!allowed.contains(option) || options.put(option, words.get(index + 1)) != null) {
                throw new ObjectStoreException(usage);
            }
        }
        return new Arguments(Path.of(words.get(1)), Map.copyOf(options));
    }

    Optional<String> find(String option) {
        return Optional.ofNullable(options.get(option));
    }

    Location location() {
        return Location.parse(
                require(URL),
                find(ENDPOINT),
                find(REGION),
                find(CA).map(Path::of),
                forcePathStyle(),
                find(PROXY).map(EgressProxy::parse));
    }

    private boolean forcePathStyle() {
        String text = find(FORCE_PATH_STYLE).orElse(String.valueOf(options.containsKey(ENDPOINT)));
        if (!text.matches("true|false")) {
            throw new ObjectStoreException("%s is %s: write true or false".formatted(FORCE_PATH_STYLE, text));
        }
        return Boolean.parseBoolean(text);
    }

    int keep() {
        String text = require(KEEP);
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < 1) {
            throw new ObjectStoreException("%s is %s: keep 1 backup or more".formatted(KEEP, text));
        }
        return Integer.parseInt(text);
    }

    Hash genesis() throws IOException {
        if (options.containsKey(GENESIS) == options.containsKey(GENESIS_HASH)) {
            throw new ObjectStoreException("name the chain with either %s or %s".formatted(GENESIS, GENESIS_HASH));
        }
        if (options.containsKey(GENESIS)) {
            return LocalBackup.genesisHash(Path.of(require(GENESIS)));
        }
        String hex = require(GENESIS_HASH);
        if (!hex.matches("\\p{XDigit}{64}")) {
            throw new ObjectStoreException("%s is %s: give 64 hexadecimal digits".formatted(GENESIS_HASH, hex));
        }
        return Hash.fromHex(hex);
    }

    private String require(String option) {
        return find(option).orElseThrow(() -> new ObjectStoreException(option + " is required"));
    }
}
