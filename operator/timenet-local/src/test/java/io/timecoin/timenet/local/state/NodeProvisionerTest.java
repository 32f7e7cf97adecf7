package io.timecoin.timenet.local.state;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.JoinSpec;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.Assignment;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProvisionerTest {
    @TempDir private Path folder = Path.of("");

    @Test
    void eachMasternodeGetsPlaceKeyAndConfiguration() throws IOException {
        NetworkFolder network = network();

        prepare(network);

        NodeFolder silver = network.node("silver-0");
        assertThat(silver.assignment()).contains(new Assignment(1, "silver", Tier.SILVER, 0, ""));
        assertThat(Files.readString(silver.configuration()))
                .contains(
                        "name: \"silver-0\"",
                        "network: \"Testnet\"",
                        "listen: \"127.0.0.1:24102\"",
                        "listen: \"127.0.0.1:24152\"",
                        silver.key().toString());
    }

    @Test
    void theNodesShareOnePrivateTokenThatStaysAndAUsersOwnIsKept() throws IOException {
        NetworkFolder network = network();
        prepare(network);
        String token = Files.readString(network.rpcToken());
        Path gold = network.node("gold-0").configuration();
        Files.writeString(gold, Files.readString(gold).replace(network.rpcToken().toString(), "/etc/own.token"));

        prepare(network);

        assertThat(network.rpcToken()).hasContent(token);
        assertThat(token).matches("[0-9a-f]{64}\\s*");
        assertThat(Files.getPosixFilePermissions(network.rpcToken()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(network.node("silver-0").configuration()).content().contains(network.rpcToken().toString());
        assertThat(gold).content().contains("/etc/own.token").doesNotContain(network.rpcToken().toString());
    }

    /** Uses a network that joined a chain and advertises an address. */
    @Test
    void aNodeThatJoinsAsksForTheGenesisWhichTheFirstGivesToAll() throws IOException {
        NetworkFolder network = network();
        PublicKey key = MasternodeKey.generate().publicKey();
        String address = Address.of(key, NetworkType.TESTNET).toString();
        Genesis genesis =
                new Genesis(
                        "theirs",
                        NetworkType.TESTNET,
                        2,
                        NetworkType.TESTNET.genesisTime(),
                        AdmissionRule.CLOSED,
                        RuleSet.NEWEST,
                        List.of(new Member(key, MasternodeTier.FREE, address, "a")),
                        List.of());
        String hash = genesis.hash().toHex();
        TimeNetwork joined =
                TimeNetworkCodec.parse(
                        """
                        metadata: {name: joined}
                        spec:
                          image: time-node:1.0.0
                          chain: {network: Testnet, join: {genesisHash: %s, trusted: {height: 7, hash: %s}}}
                          peers: [{address: "a.example:24100"}]
                          masternodes: [{name: free, tier: Free, replicas: 2}]
                        """
                                .formatted(hash, hash));
        StateFiles.writeText(network.advertised(), "203.0.113.5\n");

        new NodeProvisioner(network, new PortBlock(24_100)).prepare(joined);

        assertThat(Files.readString(network.node("free-1").configuration()))
                .contains(
                        "genesisHash: \"" + hash,
                        "trustedHeight: 7",
                        "listen: \"0.0.0.0:24152\"",
                        "advertise: \"203.0.113.5:24152\"");

        JoinSpec join = requireNonNull(joined.getSpec().chain().join());
        Path told = Files.createDirectories(network.node("free-1").data()).resolve("genesis.json");
        Files.writeString(told, genesis.toJson().replace("theirs", "others"));
        JoinedGenesis.persist(network, join);
        assertThat(network.genesis()).doesNotExist();
        Files.writeString(told, genesis.toJson());
        JoinedGenesis.persist(network, join);
        assertThat(network.genesis()).hasContent(genesis.toJson());
    }

    @Test
    void aKeyIsReadableByItsOwnerOnly() throws IOException {
        NetworkFolder network = network();

        prepare(network);

        Path key = network.node("gold-0").key();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key))).isEqualTo("rw-------");
        assertThat(Files.readString(key)).startsWith("-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEI");
    }

    @Test
    void preparingAgainChangesNothing() throws IOException {
        NetworkFolder network = network();
        List<NodeProvisioner.Provisioned> first = prepare(network);
        FileTime written = Files.getLastModifiedTime(network.peers());

        List<NodeProvisioner.Provisioned> second = prepare(network);

        assertThat(second).isEqualTo(first);
        assertThat(Files.getLastModifiedTime(network.peers())).isEqualTo(written);
    }

    @Test
    void whatAPersonHasSetForANodeStaysWhenTheNetworkChanges() throws IOException {
        NetworkFolder network = network();
        prepare(network);
        Path settings = network.node("gold-0").configuration();
        Files.writeString(
                settings,
                Files.readString(settings).replace("p2p:\n", "p2p:\n  encryption: required\n")
                        + "keepBlocks: 100000\ndialBackoffMax: 9s\n");

        new NodeProvisioner(network, new PortBlock(24_300)).prepare(TestNetworks.withImage("time-node:1.0.0"));

        assertThat(Files.readString(settings))
                .contains("encryption: \"required\"", "keepBlocks: 100000", "\"9s\"", ":24351");
    }

    @Test
    void localNodesDialAsOthersDo() throws IOException {
        NetworkFolder network = network();

        prepare(network);

        assertThat(network.node("gold-0").configuration()).content().doesNotContain("dialBackoff");
    }

    @Test
    void aDamagedFileOfANodeIsNamed() throws IOException {
        NetworkFolder network = network();
        prepare(network);
        Path settings = network.node("gold-0").configuration();
        Files.writeString(settings, "name: gold-0\np2p: {listen\n");

        assertThatThrownBy(() -> prepare(network)).hasMessageContainingAll(settings.toString(), "is not YAML");
    }

    @Test
    void peersAreListedWithIdentityAndAddress() throws IOException {
        NetworkFolder network = network();

        List<NodeProvisioner.Provisioned> prepared = prepare(network);

        Optional<String> id = prepared.stream().map(node -> NodeId.of(node.key()).toHex()).findFirst();
        assertThat(Files.readString(network.peers()))
                .contains("id: \"" + id.orElseThrow() + "\"", "address: \"127.0.0.1:24151\"");
    }

    @Test
    void whoHasLeftGivesUpPlaceAndChainAndHasTheSameKeyWhenItComesAgain() throws IOException {
        NetworkFolder network = network();
        List<NodeProvisioner.Provisioned> first = prepare(network);
        NodeFolder free = network.node("free-0");
        Files.createDirectories(free.data());

        new NodeProvisioner(network, new PortBlock(24_100)).retire(TestNetworks.withImage("time-node:1.0.0"), free);

        assertThat(network.nodes()).extracting(NodeFolder::name).containsExactly("bronze-0", "gold-0", "silver-0");
        assertThat(free.data()).doesNotExist();
        assertThat(Files.readString(network.peers())).doesNotContain("free-0");
        assertThat(prepare(network)).isEqualTo(first);
    }

    private NetworkFolder network() {
        return new NetworkFolder(folder.resolve("net work"));
    }

    private static List<NodeProvisioner.Provisioned> prepare(NetworkFolder network) throws IOException {
        return new NodeProvisioner(network, new PortBlock(24_100)).prepare(TestNetworks.withImage("time-node:1.0.0"));
    }
}
