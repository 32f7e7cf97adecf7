package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.platform.kubernetes.StoreOptions;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that name a {@link Location}. URLs stay text here, because picocli would quote a password in one. */
final class LocationOptions {
    @Option(names = StoreOptions.URL, required = true)
    private String url = "";

    @Option(names = StoreOptions.ENDPOINT)
    private Optional<String> endpoint = Optional.empty();

    @Option(names = StoreOptions.REGION)
    private Optional<String> region = Optional.empty();

    @Option(names = StoreOptions.CA)
    private Optional<Path> ca = Optional.empty();

    @Option(names = StoreOptions.FORCE_PATH_STYLE, arity = "1")
    private Optional<Boolean> forcePathStyle = Optional.empty();

    @Option(names = StoreOptions.PROXY)
    private Optional<String> proxy = Optional.empty();

    Location location() {
        return Location.parse(
                url, endpoint, region, ca, forcePathStyle.orElse(endpoint.isPresent()), proxy.map(EgressProxy::parse));
    }
}
