package io.timecoin.timecli.finality;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Calls;
import io.timecoin.api.Results;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletCalls;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.FinalityVerifier;
import io.timecoin.node.chain.BincodeException;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.option.SavedResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Verifies a transaction's finality certificate against the masternode set derived from the genesis. */
@Command(
        name = "finality",
        mixinStandardHelpOptions = true,
        description =
                "Verifies a transaction's finality certificate, or its block if it has none. The masternode set is derived "
                        + "from the genesis and from verified blocks that changed it. With --genesis and "
                        + "--certificate, no node is needed on a closed chain, or while the set is that of the genesis; a check without a node cannot see a rewind.")
public final class FinalityCommand implements Callable<Integer> {
    /** Number of the genesis masternode set; later sets are derived from the chain. */
    private static final long GENESIS_SET = 0;

    private final CliContext context;
    @Mixin private final NodeOptions node = new NodeOptions();
    @Mixin private final OutputOption output = new OutputOption();

    @Parameters(paramLabel = "TXID", description = "The transaction ID.")
    private String txid = "";

    @Option(
            names = "--genesis",
            paramLabel = "FILE",
            description =
                    "A trusted genesis file, such as the output of get-genesis -o json. Default: "
                            + "fetched from the node.")
    private Optional<Path> genesis = Optional.empty();

    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            description =
                    "A file with the certificate in hex, as printed by get-finality-proof. Default:"
                            + " fetched from the node.")
    private Optional<Path> certificate = Optional.empty();

    @Option(
            names = "--recovery",
            paramLabel = "ID",
            converter = RecoveryIds.class,
            description =
                    "A trusted recovery of the chain; may be repeated. Default without --genesis: those that the node reports.")
    private List<RecoveryId> recoveries = new ArrayList<>();

    private static final class RecoveryIds implements ITypeConverter<RecoveryId> {
        @Override
        public RecoveryId convert(String text) {
            try {
                return RecoveryId.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /**
     * @param block the height of the block whose certificate stands in for the transaction's own
     * @param fault why the transaction is not proven final
     */
    private record Verdict(int approvals, int masternodes, Optional<Long> block, Optional<String> fault) {}

    public FinalityCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Hash id = InputParser.transactionId(txid);
        Genesis network =
                genesis.isPresent() ? SavedResult.genesis(genesis.get()) : node.call(context, Calls.genesis());
        Verdict verdict =
                certificate.isPresent()
                        ? byCertificate(id, network, SavedResult.certificate(certificate.get()))
                        : byNode(id, network);
        if (output.isText()) {
            context.terminal()
                    .print(
                            verdict.fault()
                                    .map(reason -> "not proven: " + reason)
                                    .orElse(
                                            "final: certificate %d/%d%s is valid for genesis %s"
                                                    .formatted(
                                                            verdict.approvals(),
                                                            verdict.masternodes(),
                                                            verdict.block()
                                                                    .map(" of its block %d"::formatted)
                                                                    .orElse(""),
                                                            network.hash())));
        } else {
            ObjectNode result =
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("txid", id.toHex())
                            .put("final", verdict.fault().isEmpty())
                            .put("approvals", verdict.approvals())
                            .put("masternodes", verdict.masternodes())
                            .put("genesis", network.hash().toHex());
            verdict.block().ifPresent(height -> result.put("block", height));
            verdict.fault().ifPresent(reason -> result.put("fault", reason));
            output.print(context.terminal(), result);
        }
        return (verdict.fault().isEmpty() ? ExitCode.OK : ExitCode.FAILED).number();
    }

    /** A closing block takes payments that have no certificate. */
    private Verdict byNode(Hash id, Genesis network) throws RpcException, InterruptedException {
        try (RpcClient client = node.client(context)) {
            Bytes served;
            try {
                served = client.call(Calls.finalityProof(id)).certificate();
            } catch (RpcException refusal) {
                if (!refusal.reason().equals(RpcException.NOT_FOUND)) {
                    throw refusal;
                }
                long height =
                        client.find(WalletCalls.heightOf(id))
                                .flatMap(found -> found)
                                .filter(found -> found > 0)
                                .orElseThrow(() -> refusal);
                return byBlock(id, verifier(network, client).block(height));
            }
            return byCertificate(id, network, served.toHex());
        }
    }

    private static Verdict byBlock(Hash id, MemberSetVerifier.ProvenBlock proven) {
        CertifiedBlock block = proven.block();
        boolean holdsIt = block.block().transactions().stream().map(Transaction::txid).anyMatch(id::equals);
        return new Verdict(
                block.certificate().signatures().size(),
                proven.voters().size(),
                Optional.of(block.height()),
                holdsIt
                        ? Optional.empty()
                        : Optional.of("block %d does not hold the transaction".formatted(block.height())));
    }

    private Verdict byCertificate(Hash id, Genesis network, String hex) throws RpcException, InterruptedException {
        FinalityCertificate proof = parse(hex);
        // A closed chain keeps the voters of its genesis, although each closing block begins a set.
        boolean isOffline =
                genesis.isPresent()
                        && certificate.isPresent()
                        && recoveries.isEmpty()
                        && network.admission() == AdmissionRule.CLOSED;
        if (isOffline && fault(proof, id, network.hash(), network.memberSet()).isEmpty()) {
            return new Verdict(
                    proof.approvals().size(), network.memberSet().size(), Optional.empty(), Optional.empty());
        }
        MemberSet masternodes = masternodes(network, proof.set());
        Optional<String> fault = fault(proof, id, network.hash(), masternodes);
        if (fault.isEmpty() && certificate.isPresent() && (genesis.isEmpty() || proof.set() != GENESIS_SET)) {
            fault = faultOfEndedSet(proof);
        }
        return new Verdict(proof.approvals().size(), masternodes.size(), Optional.empty(), fault);
    }

    /** Returns why the certificate does not prove the transaction final; empty if it does. */
    private static Optional<String> fault(FinalityCertificate proof, Hash txid, Hash chainId, MemberSet masternodes) {
        return proof.txid().equals(txid)
                ? new FinalityVerifier(chainId, proof.set(), masternodes, new Ed25519()).faultOf(proof)
                : Optional.of("the certificate is for another transaction, " + proof.txid());
    }

    /**
     * A node serves no certificate that a rewind has ended, or whose payment the activation of rule set 4 has
     * forgotten, but a payer may have kept one. Every other payment of a closed set is in a block.
     */
    private Optional<String> faultOfEndedSet(FinalityCertificate proof) throws RpcException, InterruptedException {
        try (RpcClient client = node.client(context)) {
            NodeStatus status = client.status();
            boolean isRewound = proof.set() < status.seats().firstSet();
            boolean isClosed =
                    status.rules().inForce() >= RuleSet.FOURTH.number()
                            && proof.set() < status.seats().set()
                            && !client.call(Calls.isPruned());
            if (!(isRewound || isClosed)
                    || client.find(Calls.transaction(proof.txid()))
                            .filter(known -> known.state() != Results.KnownTransaction.State.PENDING)
                            .isPresent()) {
                return Optional.empty();
            }
            return Optional.of(
                    (isRewound
                                            ? "the chain was rewound after voter set %d signed it"
                                            : "voter set %d signed it and has ended")
                                    .formatted(proof.set())
                            + ", and no block holds the transaction");
        }
    }

    private MemberSet masternodes(Genesis network, long set) throws RpcException, InterruptedException {
        if (set == GENESIS_SET) {
            return network.memberSet();
        }
        try (RpcClient client = node.client(context)) {
            return verifier(network, client).of(set);
        }
    }

    private MemberSetVerifier verifier(Genesis network, RpcClient client) throws RpcException, InterruptedException {
        return genesis.isEmpty() && recoveries.isEmpty()
                ? MemberSetVerifier.trusting(network, client)
                : new MemberSetVerifier(network, client, recoveries);
    }

    private static FinalityCertificate parse(String hex) {
        try {
            return FinalityCertificate.fromBytes(Bytes.fromHex(hex));
        } catch (BincodeException e) {
            throw CommandException.badInput("invalid certificate: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw CommandException.badInput("invalid certificate: expected pairs of hex digits");
        }
    }
}
