package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.timecoin.cli.CommandException;
import io.timecoin.timenet.kubernetes.CredentialPlugin.Credential;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends a plugin's token with each request. It runs the plugin again only when the token has expired or is refused. */
final class PluginLogin implements Interceptor {
    private static final String HEADER = "Authorization";

    private final Supplier<Credential> plugin;
    private final Clock clock;
    private Credential credential;

    /** Why the last renewal before a request failed. The next request tries again. */
    private Optional<CommandException> failure = Optional.empty();

    PluginLogin(Credential first, Supplier<Credential> plugin, Clock clock) {
        this.credential = first;
        this.plugin = plugin;
        this.clock = clock;
    }

    /** Renewing here gives the user time to answer a prompt: the request's timeout has not begun. */
    @Override
    public synchronized void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (credential.token().isPresent() && !clock.instant().isBefore(credential.expiresAt())) {
            try {
                credential = plugin.get();
                failure = Optional.empty();
            } catch (CommandException e) {
                // The client would lose this in a retry, and never end the request. The server
                // refuses the old token, and afterFailure reports the plugin's failure.
                failure = Optional.of(e);
            }
        }
        header().ifPresent(value -> builder.setHeader(HEADER, value));
    }

    /** Retries a refused request once. Of several that had the same token, only the first runs the plugin. */
    @Override
    public synchronized CompletableFuture<Boolean> afterFailure(
            BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED || header().isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        if (header().equals(Optional.ofNullable(response.request().header(HEADER)))) {
            if (failure.isPresent()) {
                throw failure.get();
            }
            credential = plugin.get();
        }
        header().ifPresent(value -> builder.setHeader(HEADER, value));
        return CompletableFuture.completedFuture(true);
    }

    private Optional<String> header() {
        return credential.token().map(token -> "Bearer " + token);
    }
}
