package io.timecoin.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A listener on the wildcard address accepts local clients over both IPv4 and IPv6. */
class TransportTest {
    private final EventLoopGroup loop = Transport.best().newLoop("test");

    @AfterEach
    void end() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, 127.0.0.1, 127.0.0.1",
        "0.0.0.0, ::1, 0:0:0:0:0:0:0:1",
        "::, 127.0.0.1, 127.0.0.1",
        "::, ::1, 0:0:0:0:0:0:0:1",
        "127.0.0.1, 127.0.0.1, 127.0.0.1",
        "::1, ::1, 0:0:0:0:0:0:0:1"
    })
    void clientsOfBothFamiliesComeInUnderTheirOwnAddress(String listen, String dial, String seen) throws Exception {
        BlockingQueue<String> clients = new LinkedBlockingQueue<>();
        Channel server =
                new ServerBootstrap()
                        .group(loop)
                        .channel(Transport.best().serverChannel())
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        clients.add(host(channel.remoteAddress()));
                                    }
                                })
                        .bind(new InetSocketAddress(listen, 0))
                        .sync()
                        .channel();
        int port = ((InetSocketAddress) server.localAddress()).getPort();

        try (Socket _ = new Socket(dial, port)) {
            assertThat(clients.take()).isEqualTo(seen);
        }
    }

    private static String host(SocketAddress address) {
        return ((InetSocketAddress) address).getAddress().getHostAddress();
    }
}
