package io.timecoin.operator.controller.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.status.StatusCodec;
import io.timecoin.operator.platform.ScriptedChain;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.simulation.Behaviour;
import io.timecoin.operator.rollout.simulation.FakeNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** The nodes of one network: a chain in step with the clock, asked over HTTP on loopback. */
final class ScriptedNodes implements AutoCloseable {

    private final FakeNetwork network;
    private final Map<String, HttpServer> servers = new ConcurrentHashMap<>();
    private Optional<ScriptedChain> chain = Optional.empty();
    private boolean paymentsHeld;
    private final AtomicInteger errors = new AtomicInteger();
    private final AtomicLong asked = new AtomicLong();
    private final List<String> finalized = new ArrayList<>();

    private final IntFunction<InetSocketAddress> listening;

    /** Nodes that listen where there is a free port on loopback. */
    ScriptedNodes(Duration blockInterval) {
        this(blockInterval, _ -> new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /** Nodes that listen at the addresses that this gives for their numbers, from 0. */
    ScriptedNodes(Duration blockInterval, IntFunction<InetSocketAddress> listening) {
        network = new FakeNetwork(Instant.now(), blockInterval);
        this.listening = listening;
    }

    /** A masternode of the genesis. */
    void add(String name, String pool, Tier tier) {
        prepare(name, pool, tier);
        synchronized (this) {
            network.admit(name);
        }
    }

    /** A masternode that the chain does not count; done again it changes nothing. */
    synchronized void prepare(String name, String pool, Tier tier) {
        network.prepare(name, pool, tier, Optional.empty());
        if (servers.containsKey(name)) {
            return;
        }
        try {
            HttpServer server = HttpServer.create(listening.apply(servers.size()), 0);
            server.createContext("/status", exchange -> answer(exchange, name));
            server.createContext("/finalize", exchange -> finalizeUpgrade(exchange, name));
            server.createContext("/", this::call);
            server.start();
            servers.put(name, server);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The chain begins: its masternodes have the keys of the genesis, and its coins are there. */
    synchronized void begin(Genesis genesis) {
        if (chain.isPresent()) {
            return;
        }
        genesis.members().forEach(member -> identify(member.name(), member.publicKey()));
        try {
            chain = Optional.of(new ScriptedChain(genesis));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void identify(String name, PublicKey key) {
        network.identify(name, NodeId.of(key).toHex());
    }

    /** What was sent to the nodes, each transaction once. */
    synchronized Set<Hash> transactions() {
        return chain.map(known -> Set.copyOf(known.received())).orElse(Set.of());
    }

    /** Whether blocks take no transactions. */
    synchronized void holdPayments(boolean now) {
        paymentsHeld = now;
    }

    /** Lets a block take what was sent; who joined or left by it counts, or not, from the next block on. */
    private void takePayments(ScriptedChain known) {
        known.advance();
        List<String> masternodes = known.masternodes();
        network.names().stream()
                .filter(name -> masternodes.contains(name) != network.isMember(name))
                .forEach(name -> network.change(name, masternodes.contains(name)));
    }

    /** Masternodes that the chain counts. */
    synchronized int members() {
        return network.quorum().members();
    }

    /** What nodes of this revision do; an image called missing cannot be pulled. */
    synchronized void define(Revision revision, Behaviour behaviour) {
        network.define(revision, behaviour);
        if (revision.image().contains("missing")) {
            network.loseImage(revision);
        }
    }

    /** Where the node of a Pod answers here. */
    Optional<URI> addressOf(Pod pod) {
        if (errors.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new IllegalStateException("the resolver of addresses fails, as a test asked");
        }
        return Labels.find(pod, Labels.MASTERNODE)
                .map(this::address)
                .map(address ->
                        URI.create(
                                "http://%s:%d"
                                        .formatted(address.getHostString(), address.getPort())));
    }

    /** Where a node listens. */
    InetSocketAddress address(String name) {
        return Optional.ofNullable(servers.get(name)).orElseThrow().getAddress();
    }

    /** So many of the next looks at a node end with an error. */
    void failNext(int looks) {
        errors.set(looks);
    }

    /** A Pod of this masternode started. */
    synchronized void start(String name, String revision) {
        network.assign(name, revision);
    }

    /** The host of a masternode is gone until it is repaired. */
    synchronized void breakHost(String name, boolean broken) {
        network.breakHost(name, broken);
    }

    synchronized void stop(String name) {
        network.stop(name);
    }

    /** Lets the chain catch up with the clock. */
    synchronized void tick() {
        Duration behind = Duration.between(network.now(), Instant.now());
        if (behind.isPositive()) {
            long before = network.height();
            network.advance(Duration.ofMillis(behind.toMillis() / 100 * 100));
            if (network.height() > before && !paymentsHeld) {
                chain.ifPresent(this::takePayments);
            }
        }
    }

    /** What the platform would see of a masternode. */
    synchronized Masternode masternode(String name) {
        return network.observe(name);
    }

    synchronized long height() {
        return network.height();
    }

    /** Tenths of a second in which too few masternodes were live. */
    synchronized long stepsWithoutQuorum() {
        return network.stepsWithoutQuorum();
    }

    synchronized long missedSlots() {
        return network.missedSlots();
    }

    /** How many times any of them was asked for its status. */
    long asked() {
        return asked.get();
    }

    /** The tokens that came with {@code POST /finalize}. */
    synchronized List<String> finalizations() {
        return List.copyOf(finalized);
    }

    private void answer(HttpExchange exchange, String name) throws IOException {
        asked.incrementAndGet();
        // Otherwise the chain would look halted while the scripted controller waits for a busy API
        // server.
        tick();
        switch (masternode(name).health()) {
            case Health.Answered answer -> {
                byte[] body =
                        StatusCodec.toTree(answer.status())
                                .toString()
                                .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
            case Health.NotAMasternode _ -> exchange.sendResponseHeaders(404, -1);
            case Health.Unreachable _, Health.NotRunning _ -> {}
        }
        exchange.close();
    }

    private void call(HttpExchange exchange) throws IOException {
        Optional<ScriptedChain> asked;
        synchronized (this) {
            asked = chain;
        }
        asked.orElseThrow().answer(exchange);
    }

    private void finalizeUpgrade(HttpExchange exchange, String name) throws IOException {
        synchronized (this) {
            finalized.add(name + " " + exchange.getRequestHeaders().getFirst("Authorization"));
        }
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    @Override
    public void close() {
        servers.values().forEach(server -> server.stop(0));
        chain.ifPresent(ScriptedChain::close);
    }
}
