package io.timecoin.simulator.check;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.wire.BlockMessage.BlockResponse;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.history.DecidedChain;
import io.timecoin.simulator.history.NetworkHistory;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks what a voter may prevote: a block of its chain and slot, whose payments the current set has certified, parents
 * first. Those of a closing block need no certificate.
 */
final class BlockContentChecker implements Checker {
    private record Content(BlockHeader header, boolean closes, List<Hash> txids) {}

    private final NetworkHistory history;

    /** A hash covers only the header, and a faulty voter may send it with several bodies. */
    private final Map<Hash, Set<Content>> seen = new HashMap<>();

    private final Set<Hash> sound = new HashSet<>();

    BlockContentChecker(NetworkHistory history) {
        this.history = history;
    }

    @Override
    public void beforeEvent(VirtualNode node, NodeEvent event) {
        if (event instanceof NodeEvent.Peers(PeerEvent.MessageReceived(_, Message message))) {
            note(message);
        }
    }

    /**
     * A leader prevotes the block that it has built, even if only forged bodies with its hash have reached any node so
     * far.
     */
    @Override
    public void made(VirtualNode node, NodeEffect effect) {
        if (effect instanceof NodeAction.Send(_, Message message) && (node.isByzantine() || isSeen(message))) {
            note(message);
        }
    }

    private boolean isSeen(Message message) {
        return switch (message) {
            case CompactProposal compact -> isSeen(compact.outline());
            case BlockProposal proposal -> seen.containsKey(proposal.block().hash());
            case Message _ -> false;
        };
    }

    private void note(Message message) {
        switch (message) {
            case CompactProposal compact -> note(compact.outline().block(), compact::txids);
            case BlockProposal proposal -> note(proposal.block(), () -> txids(proposal.block()));
            case BlockResponse(Block block) -> note(block, () -> txids(block));
            case Message _ -> {}
        }
    }

    private void note(Block block, Supplier<List<Hash>> txids) {
        if (!sound.contains(block.hash())) {
            boolean closes = BlockTerms.of(block).filter(DecidedChain::closes).isPresent();
            seen.computeIfAbsent(block.hash(), _ -> new HashSet<>())
                    .add(new Content(block.header(), closes, txids.get()));
        }
    }

    private static List<Hash> txids(Block block) {
        return block.transactions().stream().skip(1).map(Transaction::txid).toList();
    }

    /**
     * Checks a block that the node prevotes. Its leader's prevote comes before any peer has it, and is checked with the
     * next.
     */
    void check(VirtualNode node, long height, Hash block) {
        List<Optional<String>> faults =
                seen.getOrDefault(block, Set.of()).stream().map(content -> faultOf(content, height)).toList();
        if (faults.contains(Optional.<String>empty())) {
            sound.add(block);
            seen.remove(block);
        } else if (!faults.isEmpty()) {
            throw new Violation(
                    "%s votes for a block at height %d that %s"
                            .formatted(node, height, faults.getFirst().orElseThrow()));
        }
    }

    private Optional<String> faultOf(Content content, long height) {
        DecidedChain chain = history.chain();
        Instant time = Instant.ofEpochSecond(content.header().timestamp());
        boolean fitsSchedule =
                time.equals(chain.slotAfter(height - 1)) || chain.extraAfter(height - 1).equals(Optional.of(time));
        if (!content.header().previousHash().equals(chain.at(height - 1).block()) || !fitsSchedule) {
            return Optional.of("is of another chain or slot");
        }
        Set<Hash> before = new HashSet<>();
        Set<OutPoint> spent = new HashSet<>();
        for (Hash txid : content.txids()) {
            if (!content.closes() && !history.payments().certifiedIn(txid).contains(chain.setAfter(height - 1))) {
                return Optional.of("holds " + txid + ", which its voter set has not certified");
            }
            for (OutPoint coin : history.payments().find(txid).map(Transaction::spends).orElse(List.of())) {
                if (!spent.add(coin) || chain.spender(coin, height - 1).isPresent()) {
                    return Optional.of("spends an output twice");
                }
                if (!before.contains(coin.txid()) && !chain.holds(coin.txid(), height - 1)) {
                    return Optional.of("holds " + txid + " before its parent");
                }
            }
            before.add(txid);
        }
        return Optional.empty();
    }
}
