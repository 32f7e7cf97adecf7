package io.timecoin.bench.harness;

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
import io.timecoin.node.chain.BlockKind;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.StoreIdentity;
import io.timecoin.node.store.db.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates the stores of a network with a long chain of empty blocks, by signing them directly with the voters' keys.
 *
 * <p>The arguments are {@code FOLDER BLOCKS SIGNATURES PACE}. It writes {@code genesis.json}, a key {@code NAME.pem}
 * for each name below, and a data directory for {@link #MEMBER} and for each {@link #voter}.
 */
public final class ForgeChain {
    public static final int VOTERS = 4;

    /** A node with the first voter's key. It runs without the other voters, so its chain keeps its length. */
    public static final String MEMBER = "member";

    /** A key outside the voter set, without data. */
    public static final String OBSERVER = "observer";

    /** The key that receives all rewards: one coin for each voter and scheduled block. */
    public static final String REWARDS = "rewards";

    /** The key to which the genesis pays {@link #SMALL_WALLET_COINS}. */
    public static final String SMALL_WALLET = "small-wallet";

    public static final int SMALL_WALLET_COINS = 100;

    /** Blocks per write batch, which share one disk sync. */
    private static final int BLOCKS_PER_WRITE = 500;

    /** The newest blocks, which nodes may send to each other, always have valid signatures. */
    private static final int ALWAYS_SIGNED = 20;

    private static final Signature NO_SIGNATURE = new Signature(Bytes.of(new byte[Signature.LENGTH]));

    /** Which blocks have valid signatures. Signing takes most of the time. */
    public enum Signatures {
        ALL,
        /** Enough to run the nodes, but not to sync from them or to verify a copy. */
        NEWEST
    }

    private final Path folder;
    private final int blocks;
    private final long firstSigned;
    private final List<Signer> signers = IntStream.range(0, VOTERS).mapToObj(i -> signer(voter(i))).toList();
    private final Genesis genesis;
    private final Hash chain;
    private ChainState state;
    private Membership membership;

    /** A block that has no certificate yet, with the new membership if the block changes it. */
    private record Built(Block block, ChainState after, List<UtxoChange> changes, Optional<Membership> membership) {}

    private ForgeChain(Path folder, int blocks, Signatures signatures, ForgedPace pace) {
        this.folder = folder;
        this.blocks = blocks;
        this.firstSigned = signatures == Signatures.ALL ? 0 : blocks - ALWAYS_SIGNED;
        String rewards = address(REWARDS).toString();
        this.genesis =
                new Genesis(
                        "bench",
                        NetworkType.TESTNET,
                        Math.toIntExact(pace.interval().toSeconds()),
                        Instant.now().minus(pace.gap.multipliedBy(blocks)).getEpochSecond(),
                        AdmissionRule.CLOSED,
                        pace.rules,
                        IntStream.range(0, VOTERS)
                                .mapToObj(i ->
                                        new Member(signers.get(i).publicKey(), MasternodeTier.FREE, rewards, voter(i)))
                                .toList(),
                        Collections.nCopies(
                                SMALL_WALLET_COINS,
                                new Genesis.Allocation(
                                        address(SMALL_WALLET).toString(), 10 * TxOutput.UNITS_PER_TIME)));
        this.chain = genesis.hash();
        this.state = ChainState.genesis(genesis);
        this.membership = Membership.genesis(genesis.memberSet());
    }

    /** Writes the genesis, the keys and the stores. */
    public static void main(String[] arguments) throws IOException, ConfigException {
        AmazonCorrettoCryptoProvider.install();
        new ForgeChain(
                        Path.of(arguments[0]),
                        Integer.parseInt(arguments[1]),
                        Signatures.valueOf(arguments[2]),
                        ForgedPace.valueOf(arguments[3]))
                .write();
    }

    /** Returns the name of a voter. Together, the voters continue the chain. */
    public static String voter(int index) {
        return "voter-" + index;
    }

    /** Returns the address of a key. */
    public static Address address(String name) {
        return Address.of(signer(name).publicKey(), NetworkType.TESTNET);
    }

    private void write() throws IOException, ConfigException {
        Files.writeString(folder.resolve("genesis.json"), genesis.toJson());
        KeyFile.create(folder.resolve(MEMBER + ".pem"), seed(voter(0)));
        for (String name : List.of(OBSERVER, REWARDS, SMALL_WALLET)) {
            KeyFile.create(folder.resolve(name + ".pem"), seed(name));
        }
        writeChain();
        for (int i = 0; i < VOTERS; i++) {
            KeyFile.create(folder.resolve(voter(i) + ".pem"), seed(voter(i)));
            copyStore(folder.resolve(voter(i)), identity(i));
        }
    }

    /** Builds each batch while the one before is signed and written. */
    private void writeChain() {
        try (ChainStore store = ChainStore.open(folder.resolve(MEMBER), identity(0))) {
            store.resume(genesis);
            CompletableFuture<Void> writing = CompletableFuture.allOf();
            while (state.height() < blocks) {
                List<Built> batch = new ArrayList<>();
                while (batch.size() < BLOCKS_PER_WRITE && state.height() < blocks) {
                    batch.add(buildNext());
                }
                writing.join();
                writing =
                        CompletableFuture.runAsync(
                                () -> store.write(batch.parallelStream().map(this::commit).toList()));
            }
            writing.join();
            // A voter without a signing record would abstain.
            store.write(List.of(new Write.SaveRecord(ConsensusRecord.committed(blocks).toBytes())));
        }
    }

    private Built buildNext() {
        BlockKind kind = genesis.schedule().soonestAfter(state.time(), genesis.rules());
        Block block =
                BlockBuilder.next(genesis, state, membership, kind, new BlockTerms(genesis.rules()), List.of(), 0);
        List<UtxoChange> changes =
                Utxo.createdBy(block.transactions().getFirst()).stream()
                        .<UtxoChange>map(UtxoChange.Created::new)
                        .toList();
        Membership before = membership;
        membership = before.after(block, genesis.type(), genesis.admission());
        state = state.after(block, changes);
        return new Built(block, state, changes, Optional.of(membership).filter(after -> !after.equals(before)));
    }

    private Write commit(Built built) {
        long height = built.block().height();
        Hash hash = built.after().hash();
        Hash utxo = built.after().utxo().digest();
        Bytes vote = SignedBytes.vote(chain, height, 0, VoteStep.PRECOMMIT, Optional.of(hash), utxo);
        List<CommitSignature> precommits =
                signers.stream()
                        .map(signer ->
                                new CommitSignature(
                                        signer.publicKey(), height < firstSigned ? NO_SIGNATURE : signer.sign(vote)))
                        .toList();
        return new Write.Commit(
                new CertifiedBlock(built.block(), new CommitCertificate(height, 0, hash, utxo, precommits)),
                built.after(),
                built.changes(),
                built.membership());
    }

    /** Copies the member's store for another key. RocksDB never changes a table file, so those are only linked. */
    private void copyStore(Path directory, StoreIdentity identity) throws IOException {
        Path source = folder.resolve(MEMBER);
        Path staged = Files.createDirectory(StoreFiles.prepareStaging(directory));
        try (Stream<Path> files = Files.list(source.resolve("chain"))) {
            for (Path file : files.toList()) {
                Path copy = staged.resolve(file.getFileName());
                if (file.toString().endsWith(".sst")) {
                    Files.createLink(copy, file);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
        try (Database database = Database.open(staged)) {
            database.write(writes -> StoreFiles.putIdentity(writes, identity));
        }
        StoreFiles.promoteStaging(directory);
    }

    private StoreIdentity identity(int voter) {
        return new StoreIdentity(genesis, signers.get(voter).publicKey());
    }

    private static Signer signer(String name) {
        return new Ed25519().signer(seed(name));
    }

    private static Bytes seed(String name) {
        return Sha256.hash(Bytes.utf8(name)).bytes();
    }
}
