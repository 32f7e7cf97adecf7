package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Connects an open wallet to a node to report its balance and send payments at most once. Not thread-safe. */
public final class Account {
    private final WalletFile file;
    private final WalletNode node;
    private final Pace pace;
    private final Consumer<String> progress;
    private final Consumer<String> notices;
    private final Outbox outbox;
    private final Map<Address, OwnedKey> keys;

    /**
     * The cost of an order before it is sent. Amounts are units of 10^-8 TIME.
     *
     * @param order includes the transactions that an earlier attempt signed
     * @param plan the transactions still to sign; empty for a repeated request
     * @param holdings before the payment
     * @param left the spendable balance once the payment is final
     */
    public record Quote(Order order, PaymentPlan plan, Holdings holdings, long left) {}

    /** An order and the outcome of each of its transactions, in order. */
    public record Receipt(Order order, Map<Hash, SpendOutcome> outcomes) {}

    /** @param progress receives progress messages during long operations, and notices */
    public Account(WalletFile file, WalletNode node, Pace pace, Consumer<String> progress) {
        this(file, node, pace, progress, progress);
    }

    /** @param notices receives what the user must read, such as why a fee is higher than usual */
    public Account(
            WalletFile file,
            WalletNode node,
            Pace pace,
            Consumer<String> progress,
            Consumer<String> notices) {
        this.notices = notices;
        this.file = file;
        this.node = node;
        this.pace = pace;
        this.progress = progress;
        this.outbox = new Outbox(file, node, pace, progress);
        this.keys = file.keys();
    }

    /** Returns the derived addresses in order, then the imported ones. */
    public List<Address> addresses() {
        return List.copyOf(keys.keySet());
    }

    public Outbox outbox() {
        return outbox;
    }

    public Holdings holdings() throws NodeException, InterruptedException {
        return Holdings.of(node.outputs(keys.keySet()), file.wallet().pending(), pace.now());
    }

    /** Returns the IDs of pending transactions that belong to a payment identical to this request. */
    public List<Hash> pendingLike(Order request) {
        Wallet wallet = file.wallet();
        Set<Hash> equal =
                wallet.orders().stream()
                        .filter(request::isSameRequestAs)
                        .flatMap(order -> order.txids().stream())
                        .collect(Collectors.toSet());
        List<TxOutput> outputs =
                request.recipients().stream()
                        .map(one -> Spending.output(one.amount(), one.address()))
                        .toList();
        // Release 1.0.0 kept no orders, so its transactions are recognized by their outputs.
        return wallet.pending().stream()
                .filter(spend ->
                        equal.contains(spend.txid())
                                || spend.transaction().outputs().containsAll(outputs))
                .map(PendingSpend::txid)
                .toList();
    }

    /**
     * Plans a payment without side effects. If the wallet knows the request's ID, only the unpaid part is planned.
     *
     * @throws WalletException if the ID belongs to another payment, an address is on another network, funds are
     *     insufficient, or the node does not confirm a previously final transaction of this ID
     */
    public Quote quote(Order request) throws WalletException, NodeException, InterruptedException {
        for (Recipient recipient : request.recipients()) {
            if (recipient.address().network() != file.wallet().network()) {
                throw new WalletException(
                        WalletException.Reason.BAD_INPUT,
                        recipient.address()
                                + " is an address of the "
                                + recipient.address().network().wireName());
            }
        }
        Order order = request.id().flatMap(file.wallet()::order).orElse(request);
        if (!order.isSameRequestAs(request)) {
            throw new WalletException(
                    WalletException.Reason.BAD_INPUT,
                    "the id "
                            + request.id().orElseThrow()
                            + " belongs to a payment with other recipients or amounts; nothing was sent");
        }
        requireStillFinal(order);
        Holdings holdings = holdings();
        PaymentPlan plan = plan(order, holdings.coins(Holdings.State.SPENDABLE));
        long away =
                Recipient.total(
                        plan.paid().stream()
                                .filter(one -> !keys.containsKey(one.address()))
                                .toList());
        return new Quote(
                order, plan, holdings, holdings.sum(Holdings.State.SPENDABLE) - away - plan.fee());
    }

    /** Never pays again automatically, because anyone who kept a dropped transaction can resubmit it. */
    private void requireStillFinal(Order order)
            throws WalletException, NodeException, InterruptedException {
        for (Order.Part part : order.parts()) {
            // One output for each recipient, and the change.
            int outputs = part.paid().size() + 1;
            if (file.wallet().pending(part.txid()).isEmpty()
                    && !outbox.isFinal(part.txid(), outputs)) {
                throw new WalletException(
                        WalletException.Reason.UNCONFIRMED,
                        "the payment %s was final as %s, but this node does not confirm it: %s. Nothing was sent; see accepting-payments.md, After a rewind"
                                .formatted(
                                        order.id().orElse(""),
                                        part.txid(),
                                        node.isPruned()
                                                ? "it has pruned old blocks, so ask a node that keeps all blocks"
                                                : "the node is behind, or a rewind has dropped the payment"));
            }
        }
    }

    private PaymentPlan plan(Order order, List<Coin> coins)
            throws WalletException, NodeException, InterruptedException {
        if (!order.isOpen()) {
            return PaymentPlan.EMPTY;
        }
        PaymentPlan cheapest =
                order.sweep()
                        ? PaymentPlan.sweep(coins, order.recipients().getFirst().address())
                        : PaymentPlan.pay(coins, order.unpaid(), node.rules());
        if (FeeBySize.isPaid(cheapest) || !node.needsFeeBySize()) {
            return cheapest;
        }
        PaymentPlan plan =
                order.sweep()
                        ? FeeBySize.sweep(cheapest)
                        : FeeBySize.pay(coins, order.unpaid(), node.rules()).orElse(cheapest);
        notices.accept(
                FeeBySize.isPaid(plan)
                        ? "blocks are crowded, so the fee follows the payment's size: 0.001 TIME per 1,000 bytes"
                        : "blocks are crowded, and the coins are too small to pay for their size, so the payment may have to wait");
        return plan;
    }

    /**
     * Signs and stores a quote's transactions, then submits every pending transaction of the order. If this throws
     * anything other than an {@link InterruptedException}, nothing was submitted.
     *
     * @param timeout how long to wait for each transaction to become final
     * @throws WalletException if another transaction has spent one of the coins since the quote
     */
    public Receipt send(Quote quote, Duration timeout)
            throws WalletException, NodeException, InterruptedException, IOException {
        requireNoConflict(quote.plan().coins());
        List<PendingSpend> signed = new ArrayList<>();
        List<Order.Part> parts = new ArrayList<>(quote.order().parts());
        for (PaymentPlan.Draft draft : quote.plan().drafts()) {
            if (!signed.isEmpty()) {
                progress.accept(
                        "signing transaction "
                                + (signed.size() + 1)
                                + " of "
                                + quote.plan().drafts().size());
            }
            signed.add(sign(draft.coins(), draft.outputs()));
            parts.add(new Order.Part(signed.getLast().txid(), draft.paid(), draft.fee()));
        }
        Order order = quote.order().withParts(parts);
        Wallet wallet = file.update(content -> content.withOrder(order, signed));
        List<PendingSpend> pending =
                order.txids().stream().flatMap(txid -> wallet.pending(txid).stream()).toList();
        Map<Hash, SpendOutcome> delivered =
                outbox.deliver(pending, timeout, pending.equals(signed));
        Map<Hash, SpendOutcome> outcomes = new LinkedHashMap<>();
        order.txids()
                .forEach(txid ->
                        outcomes.put(txid, delivered.getOrDefault(txid, new SpendOutcome.Final())));
        return new Receipt(order, Collections.unmodifiableMap(outcomes));
    }

    /**
     * Signs, stores and submits one transaction with arbitrary outputs, such as a {@link Registration}.
     *
     * @return its ID and outcome
     * @throws WalletException if another transaction spends one of the coins
     */
    public Map<Hash, SpendOutcome> send(List<Coin> coins, List<TxOutput> outputs, Duration timeout)
            throws WalletException, NodeException, InterruptedException, IOException {
        requireNoConflict(coins);
        PendingSpend spend = sign(coins, outputs);
        file.update(content -> content.withPending(spend));
        return outbox.deliver(List.of(spend), timeout, true);
    }

    /** A double spend may freeze a coin permanently, so the node is queried again just before signing. */
    private void requireNoConflict(List<Coin> coins)
            throws WalletException, NodeException, InterruptedException {
        Set<OutPoint> free =
                node.outputs(coins.stream().map(Coin::owner).collect(Collectors.toSet())).stream()
                        .filter(output ->
                                !(output.hold().orElse(null) instanceof WalletNode.Hold.Spend))
                        .map(output -> output.coin().outpoint())
                        .collect(Collectors.toSet());
        for (Coin coin : coins) {
            if (!free.contains(coin.outpoint())) {
                throw new WalletException(
                        WalletException.Reason.IN_USE,
                        "another transaction has just spent the coin "
                                + coin.outpoint()
                                + ", so this wallet's keys are in use elsewhere; nothing was signed");
            }
        }
    }

    private PendingSpend sign(List<Coin> coins, List<TxOutput> outputs) {
        return Spending.sign(
                file.wallet().chainId(),
                coins,
                outputs,
                owner -> Objects.requireNonNull(keys.get(owner), "a coin of this wallet").signer(),
                pace.now());
    }
}
