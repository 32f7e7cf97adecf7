package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.loop.InboxReader;
import io.timecoin.node.net.NetworkSettings;
import io.timecoin.node.net.Transport;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.TransportContract;
import io.timecoin.node.wire.BlockMessage.GetBlocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The real transport keeps the contract, over loopback. */
class PeerGatewayTest extends TransportContract {
    /** Linux's {@code IP_MINTTL}. At 255, a socket silently drops every packet, and that needs no privileges. */
    private static final IntegerUnixChannelOption MIN_TTL = new IntegerUnixChannelOption("IP_MINTTL", 0, 21);

    private final List<Host> running = new ArrayList<>();
    private final List<EventLoopGroup> frozenLoops = new ArrayList<>();

    @AfterEach
    void shutDownAll() {
        for (EventLoopGroup loop : frozenLoops) {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }
        List.copyOf(running).forEach(Host::shutDown);
    }

    @Override
    protected Host start() {
        try {
            Host host = new SocketHost();
            running.add(host);
            return host;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected FrozenHost startFrozen() {
        assumeTrue(Epoll.isAvailable(), "only Linux reports the state of a TCP connection");
        Transport transport = Transport.best();
        frozenLoops.add(transport.newLoop("frozen"));
        BlockingQueue<Channel> accepted = new LinkedBlockingQueue<>();
        Channel server =
                new ServerBootstrap()
                        .group(frozenLoops.getLast())
                        .channel(transport.serverChannel())
                        .childOption(ChannelOption.AUTO_READ, false)
                        .childHandler(Transport.onInit(accepted::add))
                        .bind(InetAddress.getLoopbackAddress(), 0)
                        .syncUninterruptibly()
                        .channel();
        return new FrozenHost() {
            @Override
            public PeerAddress address() {
                return addressOf((InetSocketAddress) server.localAddress());
            }

            @Override
            public void cutOff(int connections) throws InterruptedException {
                server.config().setOption(MIN_TTL, 255);
                for (int i = 0; i < connections; i++) {
                    accepted.take().config().setOption(MIN_TTL, 255);
                }
            }
        };
    }

    @Test
    void aRequestForBlocksStaysChargedUntilItsTickHasSent() throws Exception {
        SocketHost host = (SocketHost) start();
        CountDownLatch released = new CountDownLatch(1);
        host.gateway.messageReceived(new ConnectionId(1), new GetBlocks(1, 2), released::countDown);

        host.next();
        assertThat(released.getCount()).isOne();

        host.gateway.perform(List.of());
        released.await();
    }

    private static PeerAddress addressOf(InetSocketAddress bound) {
        return new PeerAddress(bound.getAddress().getHostAddress(), bound.getPort());
    }

    private final class SocketHost implements Host {
        private final PeerGateway gateway =
                new PeerGateway(
                        NetworkSettings.defaults(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        Encryption.OFF);
        private final InetSocketAddress bound;

        SocketHost() throws IOException {
            bound = gateway.network().listen();
        }

        @Override
        public PeerAddress address() {
            return addressOf(bound);
        }

        @Override
        public void perform(NodeAction.NetworkAction action) {
            gateway.perform(List.of(action));
        }

        @Override
        public PeerEvent next() {
            return ((NodeEvent.Peers) new InboxReader(gateway.inbox()).next()).event();
        }

        @Override
        public void shutDown() {
            running.remove(this);
            gateway.network().shutdown();
        }
    }
}
