package io.timecoin.simulator.network;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.BlockVerdict;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Membership;
import java.util.List;
import java.util.Optional;

/** Writes a long certified chain directly to simulated disks, signed by the nodes that receive it. */
public final class ChainGenerator {
    private ChainGenerator() {}

    /** Fills the disks of nodes that have not run yet with the same blocks, up to a height. */
    public static void write(VirtualNetwork network, List<VirtualNode> nodes, long height) {
        ChainState state = ChainState.genesis(network.genesis());
        while (state.height() < height) {
            Block block = next(network.genesis(), state);
            BlockVerdict.Valid valid = valid(network, state, block);
            ChainState after = valid.after();
            CertifiedBlock certified = new CertifiedBlock(block, certify(network, nodes, block, after));
            nodes.forEach(node -> node.disk().append(certified, valid));
            state = after;
        }
    }

    /** Gives unstarted nodes a block 1 with this rule set number, as a later release would produce it. */
    static void writeWithRules(VirtualNetwork network, List<VirtualNode> nodes, int number) {
        ChainState state = ChainState.genesis(network.genesis());
        Block usual = next(network.genesis(), state);
        BlockHeader header = usual.header();
        Block block =
                new Block(
                        new BlockHeader(
                                number,
                                1,
                                header.previousHash(),
                                header.merkleRoot(),
                                header.timestamp(),
                                header.blockReward()),
                        usual.transactions(),
                        usual.masternodeRewards());
        List<UtxoChange> changes = valid(network, state, usual).changes();
        ChainState after = state.after(block, changes);
        CertifiedBlock certified = new CertifiedBlock(block, certify(network, nodes, block, after));
        nodes.forEach(node -> node.disk().append(certified, new BlockVerdict.Valid(after, changes)));
    }

    private static Block next(Genesis genesis, ChainState state) {
        return BlockBuilder.next(
                genesis, state, Membership.genesis(genesis.memberSet()), new BlockTerms(genesis.rules()), List.of(), 0);
    }

    private static BlockVerdict.Valid valid(VirtualNetwork network, ChainState state, Block block) {
        Genesis genesis = network.genesis();
        BlockRules rules =
                new BlockRules(
                        genesis,
                        new TransactionRules(genesis.type(), genesis.hash(), network.keys()).under(genesis.rules()));
        BlockVerdict verdict =
                rules.check(state, Membership.genesis(genesis.memberSet()), block, _ -> Optional.empty(), _ -> false);
        return switch (verdict) {
            case BlockVerdict.Valid valid -> valid;
            case BlockVerdict.Invalid(_, String sentence) -> throw new Violation(sentence);
        };
    }

    private static CommitCertificate certify(
            VirtualNetwork network, List<VirtualNode> nodes, Block block, ChainState after) {
        Hash utxo = after.utxo().digest();
        Bytes signed =
                SignedBytes.vote(
                        network.chainId(), block.height(), 0, VoteStep.PRECOMMIT, Optional.of(block.hash()), utxo);
        List<CommitSignature> signatures =
                nodes.stream()
                        .map(VirtualNode::signer)
                        .map(signer -> new CommitSignature(signer.publicKey(), signer.sign(signed)))
                        .toList();
        return new CommitCertificate(block.height(), 0, block.hash(), utxo, signatures);
    }
}
