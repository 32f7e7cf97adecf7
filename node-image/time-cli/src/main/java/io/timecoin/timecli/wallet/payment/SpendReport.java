package io.timecoin.timecli.wallet.payment;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Terminal;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.wallet.SpendOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reports the outcome of a command's transactions. It never fails, because coins may already have moved.
 *
 * @param fee units of 10^-8 TIME
 * @param took the time from before signing to the last outcome
 */
public record SpendReport(Map<Hash, SpendOutcome> outcomes, long fee, Duration took) {
    private record QuorumStatus(int approvals, int masternodes) {}

    /** Exit code 4 while anything may still become final, and 1 if anything has failed. */
    public static ExitCode exitCode(Collection<SpendOutcome> outcomes) {
        if (outcomes.stream().anyMatch(SpendOutcome.Pending.class::isInstance)) {
            return ExitCode.TIMED_OUT;
        }
        return outcomes.stream().anyMatch(SpendOutcome.Failed.class::isInstance) ? ExitCode.FAILED : ExitCode.OK;
    }

    /**
     * Prints the result and returns the exit code.
     *
     * @param details fields for {@code -o json}
     * @param remark follows the sentence that reports success
     */
    public int print(OnlineWallet wallet, OutputOption output, ObjectNode details, String remark)
            throws InterruptedException {
        Terminal terminal = wallet.context().terminal();
        ExitCode code = exitCode(outcomes.values());
        if (code == ExitCode.OK) {
            terminal.onInterrupt(
                    "the payment is final, so do not pay again. Its transactions: "
                            + outcomes.keySet().stream().map(Hash::toHex).collect(Collectors.joining(", ")));
        }
        List<Hash> alive =
                outcomes.keySet().stream()
                        .filter(txid -> !(outcomes.get(txid) instanceof SpendOutcome.Failed))
                        .toList();
        Optional<QuorumStatus> quorum =
                code == ExitCode.OK ? quorum(wallet.client(), alive.getLast()) : Optional.empty();
        if (output.isText()) {
            alive.forEach(txid -> terminal.print(txid.toHex()));
        } else if (!alive.isEmpty()) {
            output.print(terminal, json(alive.getFirst(), details, quorum));
        }
        if (code == ExitCode.OK && output.isText()) {
            terminal.printErr(
                    "final in %d ms%s; fee %s TIME%s"
                            .formatted(
                                    took.toMillis(),
                                    quorum.map(one -> ", certificate " + one.approvals() + "/" + one.masternodes())
                                            .orElse(""),
                                    Amounts.text(fee),
                                    remark));
        } else if (code != ExitCode.OK && (output.isText() || alive.isEmpty())) {
            explain(code, alive.size()).forEach(terminal::printErr);
        }
        if (!alive.isEmpty() && terminal.outFailed()) {
            terminal.printErr("time-cli: the payment was sent; do not pay again. Its transactions:");
            outcomes.forEach((txid, outcome) -> terminal.printErr(txid + "  " + describe(outcome)));
        }
        return code.number();
    }

    private ObjectNode json(Hash first, ObjectNode details, Optional<QuorumStatus> quorum) {
        boolean allFinal = exitCode(outcomes.values()) == ExitCode.OK;
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("txid", first.toHex());
        json.setAll(details);
        json.put("fee", Amounts.decimal(fee)).put("final", allFinal);
        if (allFinal) {
            json.put("millis", took.toMillis());
        }
        quorum.ifPresent(one -> json.put("approvals", one.approvals()).put("masternodes", one.masternodes()));
        ArrayNode list = json.putArray("transactions");
        outcomes.forEach((txid, outcome) -> {
            ObjectNode one = list.addObject().put("txid", txid.toHex());
            switch (outcome) {
                case SpendOutcome.Final _ -> one.put("state", "final");
                case SpendOutcome.Pending(String reason) -> one.put("state", "pending").put("reason", reason);
                case SpendOutcome.Failed(String reason) -> one.put("state", "failed").put("reason", reason);
            }
        });
        return json;
    }

    private List<String> explain(ExitCode code, int alive) {
        List<String> lines = new ArrayList<>();
        outcomes.forEach((txid, outcome) -> {
            if (!(outcome instanceof SpendOutcome.Final)) {
                lines.add(txid + "  " + describe(outcome));
            }
        });
        if (code == ExitCode.TIMED_OUT) {
            lines.add("time-cli: sent, and not final yet. Do not pay again: time-cli wallet resend completes it");
        } else {
            lines.add(
                    alive == 0
                            ? "time-cli: nothing was paid"
                            : "time-cli: only %d of %d transactions were paid; see time-cli wallet history"
                                    .formatted(alive, outcomes.size()));
        }
        return lines;
    }

    public static String describe(SpendOutcome outcome) {
        return switch (outcome) {
            case SpendOutcome.Final _ -> "final";
            case SpendOutcome.Pending(String reason) -> "pending: " + reason;
            case SpendOutcome.Failed(String reason) -> "failed: " + reason;
        };
    }

    /** Empty if the node does not respond; the payment is final regardless. */
    private static Optional<QuorumStatus> quorum(RpcClient node, Hash txid) throws InterruptedException {
        try {
            int masternodes =
                    (int)
                            node.call(Calls.masternodes()).stream()
                                    .filter(one -> !one.path("seat").asText().equals("standby"))
                                    .count();
            return node.find(Calls.finalityProof(txid))
                    .map(proof -> new QuorumStatus(proof.voters().size(), masternodes));
        } catch (RpcException e) {
            return Optional.empty();
        }
    }
}
