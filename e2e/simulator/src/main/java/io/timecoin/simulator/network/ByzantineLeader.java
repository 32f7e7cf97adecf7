package io.timecoin.simulator.network;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.finality.MempoolView;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import io.timecoin.node.wire.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Changes the payments of a leader's blocks, and makes the fees, rewards and Merkle root match, so that only the check of the payments can
 * refuse them. All peers get the same block: a node that accepts it commits it.
 */
public final class ByzantineLeader {
    private enum Forgery {
        REPEATED_PAYMENT,
        CHILDREN_FIRST,
        UNCERTIFIED_PAYMENTS
    }

    private final VirtualNode node;
    private final Genesis genesis;
    private final Random random;

    /** What replaces each honest proposal, by its signature. */
    private final Map<Bytes, Message> sent = new HashMap<>();

    public ByzantineLeader(VirtualNode node, Genesis genesis, Random random) {
        this.node = node;
        this.genesis = genesis;
        this.random = random;
    }

    /** Returns the message that peers receive instead of the honest one. */
    Message tamper(Message message) {
        return message instanceof CompactProposal honest
                        && honest.outline().proposer().equals(node.signer().publicKey().toHex())
                        && honest.outline().block().height() == node.height() + 1
                ? sent.computeIfAbsent(honest.outline().signature(), _ -> forge(honest))
                : message;
    }

    private Message forge(CompactProposal honest) {
        MempoolView mempool = node.core().finality().contents();
        List<PendingView> payments = new ArrayList<>();
        honest.txids().forEach(txid -> mempool.pending(txid).ifPresent(payments::add));
        if (payments.isEmpty()) {
            return honest;
        }
        switch (Forgery.values()[random.nextInt(Forgery.values().length)]) {
            case REPEATED_PAYMENT -> payments.add(payments.get(random.nextInt(payments.size())));
            case CHILDREN_FIRST -> Collections.reverse(payments);
            case UNCERTIFIED_PAYMENTS ->
                    mempool.pending().stream()
                            .filter(payment -> !payment.isFinal())
                            .forEach(payments::add);
        }
        Block block =
                BlockBuilder.next(
                        genesis,
                        node.disk().head(),
                        node.disk().membership(),
                        BlockTerms.of(honest.outline().block()).orElseThrow(),
                        payments.stream().map(PendingView::transaction).toList(),
                        payments.stream().mapToLong(PendingView::fee).sum());
        return ByzantineVoter.propose(honest.outline(), block, node.signer(), genesis.hash());
    }
}
