package io.timecoin.node.app;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.consensus.Timeouts;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.ConfiguredPeer;
import io.timecoin.node.rpc.http.BearerToken;
import io.timecoin.node.store.CopyProof;
import io.timecoin.node.store.StoreIdentity;
import java.util.List;
import java.util.Optional;

/**
 * All that a node is made of before it opens anything: its checked configuration and what the files say that it names.
 *
 * @param peers the list at the start
 * @param peersFile where the list may change later
 */
record NodeSetup(
        NodeConfig config,
        Genesis genesis,
        Ed25519 signatures,
        Signer signer,
        List<ConfiguredPeer> peers,
        Optional<PeersFile> peersFile,
        Optional<BearerToken> rpcToken,
        RpcCredentials rpcCredentials,
        AcceptedRecoveries recoveries,
        NodeRole role) {
    /**
     * Reads all that the configuration names.
     *
     * @throws BadConfiguration also where the node has to ask its peers for the genesis first
     */
    static NodeSetup read(NodeConfig config) throws BadConfiguration {
        return of(config, SetupFiles.read(config));
    }

    /** Adds the genesis to what the other files say; see {@link #read}. */
    static NodeSetup of(NodeConfig config, SetupFiles files) throws BadConfiguration {
        Genesis genesis =
                KnownGenesis.find(config)
                        .orElseThrow(() ->
                                new BadConfiguration(
                                        "the node does not have its genesis yet: start it, and it asks its peers"));
        return new NodeSetup(
                config,
                genesis,
                files.signatures(),
                files.signer(),
                files.peers(),
                files.peersFile(),
                files.rpcToken(),
                files.rpcCredentials(),
                AcceptedRecoveries.read(config),
                NodeRole.of(config, System.getenv()));
    }

    NodeSetup as(NodeRole other) {
        return new NodeSetup(
                config,
                genesis,
                signatures,
                signer,
                peers,
                peersFile,
                rpcToken,
                rpcCredentials,
                recoveries,
                other);
    }

    /** What makes a copy of the chain believable. */
    CopyProof copyProof() {
        return new CopyProof(genesis, signatures, config.trusted(), recoveries.current());
    }

    /** To whom the data on disk must belong. */
    StoreIdentity identity() {
        return new StoreIdentity(genesis, signer.publicKey());
    }

    /**
     * The network that the configuration names, where the genesis says another one. Such a node starts, and no peer
     * completes a handshake with it: so a wrong image shows itself at the gate for handshakes, not as a crash loop.
     */
    Optional<NetworkType> foreignNetwork() {
        return Optional.of(config.network()).filter(network -> network != genesis.type());
    }

    Timeouts timeouts() {
        NodeConfig.ConsensusTimes times = config.consensusTimes();
        return new Timeouts(
                times.propose(), times.prevote(), times.precommit(), times.max(), times.resend());
    }
}
