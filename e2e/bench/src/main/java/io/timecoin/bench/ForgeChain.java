package io.timecoin.bench;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Generates the store of a masternode with a long chain by signing blocks directly with the network's keys. {@code
 * ./timenet bench node} then syncs another node from it.
 *
 * <p>The arguments are {@code FOLDER BLOCKS}. It writes {@code genesis.json}, {@code member.pem}, {@code observer.pem}
 * (a key outside the voter set) and the data directory {@code member}.
 */
public final class ForgeChain {
    private static final int MASTERNODES = 4;
    private static final int BLOCK_INTERVAL_SECONDS = 2;

    /** Blocks per write batch, which share one disk sync. */
    private static final int BLOCKS_PER_WRITE = 500;

    private final Path folder;
    private final Ed25519 signatures = new Ed25519();
    private final List<Signer> signers =
            IntStream.range(0, MASTERNODES)
                    .mapToObj(i -> signatures.signer(seed("masternode " + i)))
                    .toList();
    private final Genesis genesis;

    private ForgeChain(Path folder, int blocks) {
        this.folder = folder;
        this.genesis =
                new Genesis(
                        "bench",
                        NetworkType.TESTNET,
                        BLOCK_INTERVAL_SECONDS,
                        Instant.now().getEpochSecond() - (long) blocks * BLOCK_INTERVAL_SECONDS,
                        signers.stream().map(ForgeChain::member).toList(),
                        List.of());
    }

    /** Writes the genesis, the keys and the chain. */
    public static void main(String[] arguments) throws IOException, ConfigException {
        AmazonCorrettoCryptoProvider.install();
        int blocks = Integer.parseInt(arguments[1]);
        new ForgeChain(Path.of(arguments[0]), blocks).write(blocks);
    }

    private void write(int blocks) throws IOException, ConfigException {
        Files.writeString(folder.resolve("genesis.json"), genesis.toJson());
        KeyFile.create(folder.resolve("member.pem"), seed("masternode 0"));
        KeyFile.create(folder.resolve("observer.pem"), seed("observer"));
        StoreIdentity identity = new StoreIdentity(genesis, signers.getFirst().publicKey());
        try (ChainStore store = ChainStore.open(folder.resolve("member"), identity)) {
            ChainState state = ChainState.genesis(genesis);
            store.write(List.of(commit(genesis.block(), state)));
            while (state.height() < blocks) {
                List<Write> batch = new ArrayList<>();
                for (int i = 0; i < BLOCKS_PER_WRITE && state.height() < blocks; i++) {
                    Block block = BlockBuilder.next(genesis, state, genesis.memberSet());
                    state = state.after(block, created(block));
                    batch.add(commit(block, state));
                }
                store.write(batch);
            }
        }
    }

    private Write.Commit commit(Block block, ChainState after) {
        return new Write.Commit(
                new CertifiedBlock(block, certify(block, after)),
                after,
                created(block),
                Optional.empty());
    }

    /** Returns a certificate signed by exactly a quorum. */
    private CommitCertificate certify(Block block, ChainState after) {
        Hash utxo = after.utxo().digest();
        Bytes signed =
                SignedBytes.vote(
                        genesis.hash(),
                        block.height(),
                        0,
                        VoteStep.PRECOMMIT,
                        Optional.of(block.hash()),
                        utxo);
        List<CommitSignature> precommits =
                signers.stream()
                        .limit(genesis.memberSet().quorum())
                        .map(signer -> new CommitSignature(signer.publicKey(), signer.sign(signed)))
                        .toList();
        return new CommitCertificate(block.height(), 0, block.hash(), utxo, precommits);
    }

    private static List<UtxoChange> created(Block block) {
        return block.transactions().stream()
                .flatMap(transaction -> Utxo.createdBy(transaction).stream())
                .<UtxoChange>map(UtxoChange.Created::new)
                .toList();
    }

    private static Member member(Signer signer) {
        String address = Address.of(signer.publicKey(), NetworkType.TESTNET).toString();
        return new Member(
                signer.publicKey(),
                MasternodeTier.FREE,
                address,
                "free-" + NodeId.of(signer.publicKey()).toHex().substring(0, 4));
    }

    private static Bytes seed(String name) {
        return Sha256.hash(Bytes.utf8(name)).bytes();
    }
}
