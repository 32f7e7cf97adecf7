package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.chain.Rewards;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.KnownPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownPeersFileTest {
    private static final String ID = "ab".repeat(32);

    @TempDir Path dataDir;

    @Test
    void theNextStartReadsTheLastList() {
        try (KnownPeersFile file = new KnownPeersFile(dataDir)) {
            assertThat(file.load()).isEmpty();
            for (int i = 0; i < 100; i++) {
                file.save(List.of(at("host-" + i), at("2001:db8::7")));
            }
        }

        assertThat(load()).containsExactly(at("host-99"), at("2001:db8::7"));
    }

    @Test
    void blankLinesAndTrailingSpacesAreNoDamage() throws IOException {
        Files.writeString(
                dataDir.resolve(KnownPeersFile.NAME), "\n" + ID + " one:24100  \r\n   \n" + ID + " two:24100\n\n");

        assertThat(load()).containsExactly(at("one"), at("two"));
    }

    @Test
    void theLongestListFits() {
        int nodes = Rewards.MAX_MASTERNODES + KnownPeer.MAX_NON_VOTERS;
        // Each node has two addresses, and a colon adds brackets.
        List<KnownPeer> longest = Collections.nCopies(2 * nodes, at(":".repeat(253)));

        save(longest);

        assertThat(load()).hasSize(longest.size()).endsWith(longest.getLast());
    }

    @Test
    void anAddressCannotAddALineOrSpoilTheFile() {
        save(List.of(at("a:1\n" + ID + " b"), at("\u00e4"), at("[]"), at("good")));

        assertThat(load()).containsExactly(at("good"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0\0\0", "ID host", "ID host:0", "ab host:1"})
    void aDamagedFileIsIgnoredAndThenReplaced(String content) throws IOException {
        Files.writeString(dataDir.resolve(KnownPeersFile.NAME), content.replace("ID", ID));
        assertThat(load()).isEmpty();

        save(List.of(at("good")));

        assertThat(load()).containsExactly(at("good"));
    }

    @Test
    void aFileThatCanNeitherBeReadNorWrittenStopsNothing() throws IOException {
        Files.createDirectories(dataDir.resolve(KnownPeersFile.NAME).resolve("in-the-way"));

        save(List.of(at("good")));

        assertThat(load()).isEmpty();
    }

    private void save(List<KnownPeer> peers) {
        try (KnownPeersFile file = new KnownPeersFile(dataDir)) {
            file.save(peers);
        }
    }

    private List<KnownPeer> load() {
        try (KnownPeersFile file = new KnownPeersFile(dataDir)) {
            return file.load();
        }
    }

    private static KnownPeer at(String host) {
        return new KnownPeer(NodeId.fromHex(ID), new PeerAddress(host, 24_100));
    }
}
