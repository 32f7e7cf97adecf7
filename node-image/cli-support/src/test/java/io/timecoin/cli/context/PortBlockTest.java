package io.timecoin.cli.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PortBlockTest {
    @Test
    void theFirstMasternodeAnswersAtTheTestnetsRpcPortAndTheOthersFollow() {
        PortBlock first = PortBlock.candidates(new TreeSet<>(), 4).findFirst().orElseThrow();

        assertThat(first.rpc(0)).isEqualTo(24_101);
        assertThat(first.rpc(1)).isEqualTo(24_102);
        assertThat(first.p2p(0)).isEqualTo(24_151);
    }

    @Test
    void theNextNetworkTakesTheNextBlockThatOverlapsNone() {
        assertThat(PortBlock.candidates(new TreeSet<>(List.of(24_100, 24_250)), 4).findFirst())
                .contains(new PortBlock(24_400));
    }

    @Test
    void noPortOfAFullBlockIsUsedTwice() {
        List<Integer> used = new PortBlock(24_100).used(PortBlock.SLOTS);

        assertThat(used)
                .doesNotHaveDuplicates()
                .doesNotContain(new PortBlock(24_100).marker())
                .allMatch(port -> port > 24_100 && port < 24_200);
    }

    @Test
    void aLargeNetworkContinuesInTheNextBlocksAndSkipsGapsThatAreTooSmall() {
        PortBlock ports = new PortBlock(24_100);

        assertThat(List.of(ports.rpc(48), ports.p2p(48), ports.rpc(49), ports.p2p(99)))
                .containsExactly(24_149, 24_199, 24_201, 24_352);
        assertThat(ports.used(PortBlock.MAX_SLOTS)).doesNotHaveDuplicates();
        assertThat(PortBlock.candidates(new TreeSet<>(List.of(24_300)), 100).findFirst())
                .contains(new PortBlock(24_400));
        assertThatThrownBy(() -> new PortBlock(65_300).used(100)).hasMessageContaining("--port-base below 65201");
    }

    @Test
    void aPortInUseIsNamedWithWhatToDo() throws IOException {
        try (ServerSocket foreign = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<Integer> ports = List.of(foreign.getLocalPort());

            assertThatThrownBy(() -> PortBlock.requireFree(ports))
                    .isInstanceOf(CommandException.class)
                    .hasMessageContainingAll("port " + foreign.getLocalPort(), "in use", "--port-base");
        }
    }

    @Test
    void aBaseBeyondTheLastPortIsRefused() {
        assertThatThrownBy(() -> new PortBlock(65_500)).hasMessageContaining("65400");
    }
}
