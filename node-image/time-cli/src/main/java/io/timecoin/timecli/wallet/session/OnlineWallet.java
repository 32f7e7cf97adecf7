package io.timecoin.timecli.wallet.session;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Plural;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.ProgressReporter;
import io.timecoin.wallet.Account;
import io.timecoin.wallet.AddressScan;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.Outbox;
import io.timecoin.wallet.Pace;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.SpendOutcome;
import io.timecoin.wallet.SpendReader;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletBalance;
import io.timecoin.wallet.WalletException;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Pairs an open wallet with a node of its network for the duration of one command. */
public record OnlineWallet(
        CliContext context,
        WalletFile file,
        RpcClient client,
        Genesis genesis,
        RpcWalletNode node,
        Consumer<String> progress,
        boolean ownsFile)
        implements AutoCloseable {
    /** Opens the wallet and connects; rejects a node of another network. */
    public static OnlineWallet open(CliContext context, WalletOptions wallet, NodeOptions options)
            throws WalletException, IOException, RpcException, InterruptedException {
        return open(context, wallet, options, Optional.empty());
    }

    /**
     * Like {@link #open(CliContext, WalletOptions, NodeOptions)}.
     *
     * @param longestWait for another program that has the wallet open; empty for no limit
     */
    public static OnlineWallet open(
            CliContext context, WalletOptions wallet, NodeOptions options, Optional<Duration> longestWait)
            throws WalletException, IOException, RpcException, InterruptedException {
        WalletFile file = wallet.open(context, longestWait);
        try {
            return connect(context, file, options, true);
        } catch (RpcException | InterruptedException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Connects an already open wallet, which {@link #close} leaves open. */
    public static OnlineWallet connect(CliContext context, WalletFile file, NodeOptions options)
            throws RpcException, InterruptedException {
        return connect(context, file, options, false);
    }

    private static OnlineWallet connect(CliContext context, WalletFile file, NodeOptions options, boolean ownsFile)
            throws RpcException, InterruptedException {
        RpcClient client = options.client(context, file.wallet());
        Genesis genesis;
        try {
            genesis = client.call(Calls.genesis());
            requireSameChain(file.wallet(), genesis);
        } catch (RpcException | InterruptedException | RuntimeException e) {
            client.close();
            throw e;
        }
        ProgressReporter progress = new ProgressReporter(context);
        return new OnlineWallet(
                context, file, client, genesis, new RpcWalletNode(client, progress), progress, ownsFile);
    }

    /**
     * The wallet's signatures are invalid on any other chain. The chain ID is computed from the settings, not trusted.
     */
    private static void requireSameChain(Wallet wallet, Genesis genesis) {
        if (!wallet.chainId().equals(genesis.hash())) {
            throw CommandException.badInput(
                    "this wallet belongs to the chain %s, and the node to %s with the chain %s; choose another node (--rpc-url) or wallet (-w). If its network was deleted, so were its coins: move the wallet's file away, and run time-cli wallet create"
                            .formatted(wallet.chainId(), genesis.network(), genesis.hash()));
        }
    }

    public Wallet wallet() {
        return file.wallet();
    }

    public NodeSync sync() {
        return new NodeSync(context, client, genesis);
    }

    public AddressScan scan() {
        return new AddressScan(node, progress);
    }

    /**
     * Adds used addresses that the wallet lacks because it was restored from an older copy.
     *
     * @param wanted the number of addresses that are about to be issued
     */
    public void discoverUsedAddresses(int wanted) throws NodeException, InterruptedException, IOException {
        addAddresses(scan().countIfOutdated(wallet(), wanted));
    }

    /**
     * Like {@link #discoverUsedAddresses}, but also past many unused addresses, which takes about a second. Every
     * figure that claims to cover the whole wallet needs that.
     *
     * @param gap the number of consecutive unused addresses that ends the scan
     * @return whether it has found any
     */
    public boolean discoverAllAddresses(int gap) throws NodeException, InterruptedException, IOException {
        keepUp();
        return addAddresses(scan().count(wallet(), gap));
    }

    /** Lets a wallet that is in regular use go on paying IDs on a pruned node; see {@link SpendReader#keepUp}. */
    public void keepUp() throws NodeException, InterruptedException, IOException {
        new SpendReader(file, node, AddressScan.GAP, progress).keepUp();
    }

    private boolean addAddresses(int count) throws IOException {
        int before = wallet().derived();
        if (count > before) {
            file.learn(content -> content.withDerived(count));
            context.terminal()
                    .printErr(
                            "added %s that another copy of this wallet has handed out"
                                    .formatted(Plural.of(count - before, "address")));
        }
        return count > before;
    }

    /** Derives every key, so a command calls this once. Once it signs, an interrupt reports the transactions. */
    public Account account() {
        Account account = new Account(file, node, Pace.of(context.clock()), progress, context.terminal()::printErr);
        account.beforeSending(this::reportOnInterrupt);
        return account;
    }

    /** Makes an interrupt say that these transactions are not cancelled. */
    public void reportOnInterrupt(List<Hash> txids) {
        context.terminal()
                .onInterrupt(
                        "this does not cancel the payment, which may still become final as %s. Do not pay again: time-cli wallet resend completes it, and time-cli wallet history shows its state"
                                .formatted(txids.stream().map(Hash::toHex).collect(Collectors.joining(", "))));
    }

    /** Returns what some addresses hold, without the keys that {@link #account} needs. */
    public WalletBalance balances(Collection<Address> owners, List<PendingSpend> signed)
            throws NodeException, InterruptedException {
        return WalletBalance.of(node, owners, signed, context.clock().instant(), progress);
    }

    public Outbox outbox() {
        return new Outbox(file, node, Pace.of(context.clock()), progress);
    }

    /** Drops the pending transactions that are decided, and reports those that failed. */
    public Map<Hash, SpendOutcome> settle() throws NodeException, InterruptedException, IOException {
        Map<Hash, SpendOutcome> decided = outbox().settle();
        decided.forEach((txid, outcome) -> {
            if (outcome instanceof SpendOutcome.Failed(String reason)) {
                context.terminal()
                        .printErr("the earlier transaction " + txid + " has failed and paid nothing: " + reason);
            }
        });
        keepUp();
        return decided;
    }

    @Override
    public void close() throws IOException {
        client.close();
        if (ownsFile) {
            file.close();
        }
    }
}
