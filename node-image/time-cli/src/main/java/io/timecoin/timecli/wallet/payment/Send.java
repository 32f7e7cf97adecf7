package io.timecoin.timecli.wallet.payment;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.timecli.wallet.session.WalletSubcommand;
import io.timecoin.wallet.Account;
import io.timecoin.wallet.AddressBook;
import io.timecoin.wallet.AddressScan;
import io.timecoin.wallet.Holdings;
import io.timecoin.wallet.NodeException;
import io.timecoin.wallet.Order;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.PaymentPlan;
import io.timecoin.wallet.Recipient;
import io.timecoin.wallet.SpendOutcome;
import io.timecoin.wallet.Wallet;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Pays one or more addresses and waits until the payment is final. */
@Command(
        name = "send",
        aliases = "send-to-address",
        description =
                "Pays one or more addresses and waits until the payment is final. Exit code 4 means that"
                        + " it is pending: do not pay again, but repeat the command with the same --id, or"
                        + " run wallet resend.")
public final class Send extends WalletSubcommand {
    private static final String EVERYTHING = "all";

    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();
    @Mixin private final SpendOptions spending = new SpendOptions();

    @Parameters(
            index = "0",
            paramLabel = "ADDRESS",
            description = "The recipient: an address, or a link from time-cli request.")
    private String receiver = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "AMOUNT",
            description = "TIME as an exact decimal, such as 12.5, or all. Default: the amount in the link.")
    private String amount = "";

    @Parameters(index = "2..*", paramLabel = "ADDRESS AMOUNT", description = "More recipients of the same payment.")
    private List<String> others = new ArrayList<>();

    @Option(
            names = "--id",
            paramLabel = "KEY",
            description =
                    "Makes the command idempotent: the wallet pays each KEY once, however often it is repeated, also after a restore.")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--only-to-others",
            description = "Refuse an address of this wallet, because wallet deposits would not list the payment.")
    private boolean onlyToOthers;

    public Send(CliContext context) {
        super(context);
    }

    @Override
    public Integer call() throws Exception {
        Order request = CommandException.validate(this::request);
        try (OnlineWallet online = OnlineWallet.open(context, wallet, node, spending.givenTimeout())) {
            online.sync().await(spending.timeout());
            boolean repeated = id.flatMap(online.wallet()::order).isPresent();
            if (!repeated && request.sweep()) {
                online.discoverAllAddresses(AddressScan.GAP);
            } else if (!repeated && id.isPresent()) {
                online.discoverUsedAddresses(0);
            }
            if (onlyToOthers) {
                refuseOwnAddresses(request, online.wallet());
            }
            Account account = online.account();
            id.flatMap(online.wallet()::order).map(Order::txids).ifPresent(online::reportOnInterrupt);
            List<Hash> equal = repeated ? List.of() : account.pendingLike(request);
            if (!repeated && equal.isEmpty() && !spending.isDryRun()) {
                account.awaitQuorum(spending.timeout());
            }
            List<Hash> forgotten = account.forgottenLike(request);
            Map<Hash, SpendOutcome> decided = spending.isDryRun() ? Map.of() : online.settle();
            checkForDuplicate(
                    Stream.concat(equal.stream(), forgotten.stream().filter(decided::containsKey)).toList(), decided);
            Account.Prepared payment;
            try {
                payment = account.prepare(request);
            } catch (WalletException e) {
                // An old copy of the file may have the coins at addresses that it lacks.
                if (e.reason() != WalletException.Reason.INSUFFICIENT_FUNDS
                        || !online.discoverAllAddresses(AddressScan.GAP)) {
                    throw e;
                }
                account = online.account();
                payment = account.prepare(request);
            }
            return send(online, account, payment);
        }
    }

    private int send(OnlineWallet online, Account account, Account.Prepared payment)
            throws WalletException, NodeException, InterruptedException, IOException {
        // A repeated request that leaves nothing to sign costs nothing, so skip the prompt.
        boolean signs = !payment.plan().drafts().isEmpty();
        if ((signs || spending.isDryRun())
                && !spending.approve(
                        cost(payment, account, online.wallet().book()),
                        payment.plan().fee(),
                        context.terminal(),
                        output,
                        wallet)) {
            return ExitCode.OK.number();
        }
        String remark = signs ? unsentRemark(payment, account) : "; signed by an earlier command with this id";
        Instant start = context.clock().instant();
        Account.Receipt receipt = account.send(payment, spending.timeout());
        ObjectNode details =
                JsonNodeFactory.instance.objectNode().put("amount", Amounts.decimal(receipt.order().amount()));
        id.ifPresent(key -> details.put("id", key).put("repeated", !signs));
        return new SpendReport(
                        receipt.outcomes(), receipt.order().fee(), Duration.between(start, context.clock().instant()))
                .print(online, output, details, remark);
    }

    /**
     * Looks as far ahead as {@code wallet deposits}, because the file may be a copy that lacks the newest addresses.
     */
    private static void refuseOwnAddresses(Order request, Wallet wallet) {
        Set<Address> own = new HashSet<>(wallet.addresses(0, wallet.derived() + AddressScan.GAP));
        wallet.imported().forEach(seed -> own.add(OwnedKey.of(seed).address(wallet.network())));
        for (Recipient recipient : request.recipients()) {
            CommandException.require(
                    !own.contains(recipient.address()),
                    "%s is an address of this wallet, so the payment would be no deposit; nothing was sent. Book it internally"
                            .formatted(recipient.address()));
        }
    }

    private Order request() {
        if (others.size() % 2 != 0) {
            throw CommandException.badInput(
                    "\"" + others.getLast() + "\" has no amount: give an ADDRESS and an AMOUNT for each recipient");
        }
        PaymentRequest first = PaymentRequest.parse(receiver);
        if (isEverything(amount) && others.isEmpty() && first.amount().isEmpty()) {
            return Order.sweep(id, first.to());
        }
        List<Recipient> recipients = new ArrayList<>(List.of(recipient(first, amount)));
        for (int i = 0; i < others.size(); i += 2) {
            recipients.add(recipient(PaymentRequest.parse(others.get(i)), others.get(i + 1)));
        }
        return Order.pay(id, recipients);
    }

    private static boolean isEverything(String amount) {
        return amount.strip().equalsIgnoreCase(EVERYTHING);
    }

    private static Recipient recipient(PaymentRequest request, String amount) {
        if (amount.isBlank()) {
            return new Recipient(
                    request.to(),
                    request.amount()
                            .orElseThrow(() ->
                                    CommandException.badInput("give an amount to send: TIME, such as 12.5, or all")));
        }
        Optional<Long> given = isEverything(amount) ? Optional.empty() : Optional.of(InputParser.amount(amount));
        if (request.amount().isPresent() && !request.amount().equals(given)) {
            throw CommandException.badInput(
                    "the link asks for "
                            + Amounts.text(request.amount().get())
                            + " TIME: leave the amount out, or give the address alone");
        }
        return new Recipient(
                request.to(),
                given.orElseThrow(() -> CommandException.badInput("all can be sent to one recipient only")));
    }

    /** Stops a user who retries a pending payment from paying twice. A new ID signals an intended second payment. */
    private void checkForDuplicate(List<Hash> equal, Map<Hash, SpendOutcome> decided) {
        List<Hash> alive = equal.stream().filter(txid -> !(decided.get(txid) instanceof SpendOutcome.Failed)).toList();
        if (alive.isEmpty()) {
            return;
        }
        Optional<Hash> pending = alive.stream().filter(txid -> !decided.containsKey(txid)).findFirst();
        String found =
                pending.map(txid -> "an equal payment is pending as " + txid)
                        .orElse("an equal payment was pending and is now final as " + alive.getFirst());
        if (id.isEmpty() && !spending.isDryRun()) {
            throw CommandException.badInput(
                    found
                            + "; nothing more was sent. "
                            + (pending.isPresent() ? "time-cli wallet resend completes it. " : "")
                            + "To pay a second time, give a new --id");
        }
        context.terminal().printErr(found);
    }

    private ObjectNode cost(Account.Prepared payment, Account account, AddressBook book)
            throws NodeException, InterruptedException {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        List<Recipient> recipients = payment.order().recipients();
        if (recipients.size() == 1) {
            name(recipients.getFirst(), book, json);
        } else {
            ArrayNode list = json.putArray("recipients");
            recipients.forEach(one -> name(one, book, list.addObject()).put("amount", Amounts.decimal(one.amount())));
        }
        PaymentPlan plan = payment.plan();
        json.put("amount", Amounts.decimal(plan.amount())).put("fee", Amounts.decimal(plan.fee()));
        // A large wallet is counted only for a dry run, so that its payments are as quick as any.
        OptionalLong spendable =
                payment.spendable().isEmpty() && spending.isDryRun()
                        ? OptionalLong.of(account.balances().sum(Holdings.State.SPENDABLE))
                        : payment.spendable();
        boolean isForScript = spending.isDryRun() && !output.isForPerson(context.terminal());
        if (isForScript) {
            json.put("change", Amounts.decimal(plan.change()));
        }
        spendable.ifPresent(before ->
                json.put(isForScript ? "left" : "spendable afterwards", Amounts.decimal(before - payment.cost())));
        return plan.drafts().size() == 1 ? json : json.put("transactions", plan.drafts().size());
    }

    private static ObjectNode name(Recipient recipient, AddressBook book, ObjectNode json) {
        json.put("to", recipient.address().toString());
        book.label(recipient.address()).ifPresent(label -> json.put("label", label));
        return json;
    }

    private static String unsentRemark(Account.Prepared payment, Account account)
            throws NodeException, InterruptedException {
        long held = payment.order().sweep() ? account.balances().unspendable().total() : 0;
        return held > 0
                ? "; "
                        + Amounts.text(held)
                        + " TIME are pending, locked or frozen and were not sent: see time-cli wallet balance"
                : "";
    }
}
