package io.timecoin.operator.platform;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.timecoin.api.NodeAccess;
import io.timecoin.operator.rollout.network.ClientService;
import io.timecoin.operator.rollout.network.Instance;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * Calls the wallet's methods on masternodes as a client would, for the clients gate. No call has an effect.
 * Thread-safe.
 */
public final class ClientProbe {
    /** Without arguments, each of them either reads something or refuses the call as invalid. */
    static final List<String> METHODS =
            List.of(
                    "sendrawtransaction",
                    "getaddressmempool",
                    "getaddresssummary",
                    "getblockchaininfo",
                    "getblockcount",
                    "getblockhash",
                    "getfinalityproof",
                    "getgenesis",
                    "getmempoolinfo",
                    "getrawmempool",
                    "getrawtransaction",
                    "getrules",
                    "gettransaction",
                    "getutxostate",
                    "listdisputed",
                    "listtransfers",
                    "listunspent");

    /** The JSON-RPC errors of a method that is unknown, forbidden or broken. */
    private static final Set<Integer> UNSERVED = Set.of(-32_601, -32_006, -32_603);

    /** That of a batch beyond the caller's rate limit. A single call that is refused as busy has reached its method. */
    private static final int LIMIT_EXCEEDED = -32_005;

    private static final int TOO_MANY_REQUESTS = 429;

    /** The node has more calls than it can take now. */
    private static final class BusyException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** Some of the calls list the mempool, so a node that accepts a token is not asked in every reconcile. */
    private static final Duration REUSE_FOR = Duration.ofSeconds(30);

    /** They wait behind the heavy calls of real clients, and a reconcile waits for them. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** A rotation needs two tokens. Further ones would only cost a refused request each. */
    private static final int MAX_TOKENS = 4;

    /** Several times the answer of a full mempool. */
    private static final int MAX_ANSWER_BYTES = 16 << 20;

    private static final JsonMapper JSON = new JsonMapper();

    /**
     * A masternode to call.
     *
     * @param own its address over plain HTTP, and its own token or cookie
     * @param tokens the tokens of clients, the preferred one first
     * @param certificate the PEM of the certificate that it must present, if its clients use HTTPS
     */
    public record Target(
            String name, Instance instance, NodeAccess own, List<String> tokens, Optional<String> certificate) {
        public Target {
            tokens = List.copyOf(tokens);
        }

        /** Omits the tokens. */
        @Override
        public String toString() {
            return name;
        }
    }

    private record Finding(ClientService service, Optional<String> token, Instant at) {}

    private final HttpClient plain;
    private final Clock clock;
    private final Map<Target, Finding> recent = new ConcurrentHashMap<>();

    ClientProbe(HttpClient plain, Clock clock) {
        this.plain = plain;
        this.clock = clock;
    }

    /** Calls all masternodes at once, and returns by name what they serve. */
    public Map<String, ClientService> of(List<Target> targets) {
        Instant oldest = clock.instant().minus(REUSE_FOR);
        recent.values().removeIf(known -> known.at().isBefore(oldest));
        try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Map.Entry<String, ClientService>>> pending =
                    targets.stream()
                            .map(target ->
                                    CompletableFuture.supplyAsync(
                                            () -> Map.entry(target.name(), find(target).service()), calls))
                            .toList();
            return pending.stream()
                    .map(CompletableFuture::join)
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }
    }

    /** Returns the first client token that the masternode accepts. During a rotation, it may not know them all. */
    public Optional<String> acceptedToken(Target target) {
        return find(target).token();
    }

    private Finding find(Target target) {
        Finding found = recent.get(target);
        if (found == null) {
            found = ask(target);
            if (found.token().isPresent()) {
                recent.put(target, found);
            }
        }
        return found;
    }

    private Finding ask(Target target) {
        URI rpc = target.own().resolve("/");
        try {
            if (target.certificate().isEmpty()) {
                return ask(plain, rpc, target);
            }
            try (HttpClient tls =
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .connectTimeout(TIMEOUT)
                            .sslContext(PinnedCertificate.context(target.certificate().get()))
                            .build()) {
                return ask(tls, URI.create("https://" + rpc.getRawAuthority() + rpc.getRawPath()), target);
            }
        } catch (BusyException | HttpTimeoutException e) {
            return new Finding(
                    new ClientService.Unanswered("it is too busy, or hangs", true), Optional.empty(), clock.instant());
        } catch (ConnectException e) {
            return unanswered("connection refused");
        } catch (SSLException e) {
            return unanswered("TLS fails: " + e.getMessage());
        } catch (JsonProcessingException e) {
            return unanswered("its answer is not JSON");
        } catch (GeneralSecurityException e) {
            return unanswered("the certificate of rpc.tls cannot be read: " + e.getMessage());
        } catch (IOException e) {
            return unanswered(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unanswered("the request was interrupted");
        }
    }

    private Finding ask(HttpClient http, URI rpc, Target target) throws IOException, InterruptedException {
        for (String token : target.tokens().stream().limit(MAX_TOKENS).toList()) {
            Optional<List<String>> unserved = unserved(http, new NodeAccess(rpc, Optional.of(token)));
            if (unserved.isPresent()) {
                return new Finding(
                        new ClientService.Answered(false, unserved.get()), Optional.of(token), clock.instant());
            }
        }
        return unserved(http, new NodeAccess(rpc, target.own().secret()))
                .map(methods ->
                        new Finding(
                                new ClientService.Answered(!target.tokens().isEmpty(), methods),
                                Optional.empty(),
                                clock.instant()))
                .orElseGet(() -> unanswered("it refuses its own token too"));
    }

    /** Returns the methods that are not served; empty if the credential is refused. */
    private static Optional<List<String>> unserved(HttpClient http, NodeAccess node)
            throws IOException, InterruptedException {
        ArrayNode batch = JSON.createArrayNode();
        METHODS.forEach(method ->
                batch.addObject().put("jsonrpc", "2.0").put("id", method).put("method", method).putArray("params"));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(node.uri())
                        .timeout(TIMEOUT)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(batch.toString()));
        node.authorization().ifPresent(value -> request.header("Authorization", value));
        HttpResponse<byte[]> answer =
                http.send(request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_ANSWER_BYTES));
        return switch (answer.statusCode()) {
            case HttpURLConnection.HTTP_OK -> Optional.of(unservedIn(JSON.readTree(answer.body())));
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN -> Optional.empty();
            case TOO_MANY_REQUESTS, HttpURLConnection.HTTP_UNAVAILABLE -> throw new BusyException();
            default -> throw new IOException("JSON-RPC answers HTTP " + answer.statusCode());
        };
    }

    private static List<String> unservedIn(JsonNode answers) throws IOException {
        if (answers.at("/error/code").asInt() == LIMIT_EXCEEDED) {
            throw new BusyException();
        }
        Map<String, Integer> codes = new HashMap<>();
        answers.forEach(answer -> codes.put(answer.path("id").asText(), answer.at("/error/code").asInt()));
        if (!codes.keySet().containsAll(METHODS)) {
            throw new IOException("it leaves calls of a batch unanswered");
        }
        return METHODS.stream().filter(method -> UNSERVED.contains(codes.getOrDefault(method, 0))).toList();
    }

    private Finding unanswered(String cause) {
        return new Finding(new ClientService.Unanswered(cause, false), Optional.empty(), clock.instant());
    }
}
