package io.timecoin.cli.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortClaimTest {
    @Test
    void aClaimedBlockIsPassedOverBeforeAnyNodeListensInIt() {
        try (PortClaim one = PortClaim.any(2);
                PortClaim other = PortClaim.any(2)) {
            assertThat(other.block()).isNotEqualTo(one.block());
            assertThatThrownBy(() -> PortClaim.first(Stream.of(one.block()), 2))
                    .hasMessage("all blocks of ports are in use");
        }
    }

    @Test
    void aBlockWhoseConsoleOrNodeListensIsPassedOver() throws IOException {
        try (PortClaim own = PortClaim.any(PortBlock.SLOTS)) {
            // Within the claimed ports, and with an unclaimed marker.
            PortBlock shifted = new PortBlock(own.block().base() + 10);
            for (int port : List.of(shifted.console(), shifted.rpc(1))) {
                try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                    assertThatThrownBy(() -> PortClaim.first(Stream.of(shifted), 2))
                            .isInstanceOf(CommandException.class);
                }
            }
            try (PortClaim claim = PortClaim.first(Stream.of(shifted), 2)) {
                assertThat(claim.block()).isEqualTo(shifted);
            }
        }
    }

    @Test
    void outgoingConnectionsNeverGetAClaimedPort() {
        try (PortClaim claim = PortClaim.any(1)) {
            assertThat(claim.block().base() + PortBlock.SIZE).isLessThan(32_768);
        }
    }
}
