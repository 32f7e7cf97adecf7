package io.timecoin.timecli.finality;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Calls;
import io.timecoin.api.Results;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.InputParser;
import io.timecoin.cli.context.CliContext;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.FinalityVerifier;
import io.timecoin.node.chain.BincodeException;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.timecli.option.NodeOptions;
import io.timecoin.timecli.option.OutputOption;
import io.timecoin.timecli.option.SavedResult;
import java.io.IOException;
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
                "Verifies a transaction's finality certificate. The masternode set is derived "
                        + "from the genesis and from verified blocks that changed it. With --genesis and "
                        + "--certificate, no node is needed unless the set has changed; a check without a node cannot see a rewind.")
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

    public FinalityCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Hash id = InputParser.transactionId(txid);
        Genesis network =
                genesis.isPresent() ? SavedResult.genesis(genesis.get()) : node.call(context, Calls.genesis());
        FinalityCertificate proof = parse(certificateText(id));
        MemberSet masternodes = masternodes(network, proof.set());
        Optional<String> fault = fault(proof, id, network.hash(), masternodes);
        if (fault.isEmpty() && certificate.isPresent() && (genesis.isEmpty() || proof.set() != GENESIS_SET)) {
            fault = faultAfterRewind(proof);
        }
        int approvals = proof.approvals().size();
        int members = masternodes.size();
        if (output.isText()) {
            context.terminal()
                    .print(
                            fault.map(reason -> "not proven: " + reason)
                                    .orElse(
                                            "final: certificate %d/%d is valid for genesis %s"
                                                    .formatted(approvals, members, network.hash())));
        } else {
            ObjectNode result =
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("txid", id.toHex())
                            .put("final", fault.isEmpty())
                            .put("approvals", approvals)
                            .put("masternodes", members)
                            .put("genesis", network.hash().toHex());
            fault.ifPresent(reason -> result.put("fault", reason));
            output.print(context.terminal(), result);
        }
        return (fault.isEmpty() ? ExitCode.OK : ExitCode.FAILED).number();
    }

    /** Returns why the certificate does not prove the transaction final; empty if it does. */
    private static Optional<String> fault(FinalityCertificate proof, Hash txid, Hash chainId, MemberSet masternodes) {
        return proof.txid().equals(txid)
                ? new FinalityVerifier(chainId, proof.set(), masternodes, new Ed25519()).faultOf(proof)
                : Optional.of("the certificate is for another transaction, " + proof.txid());
    }

    /** A node serves no certificate that a rewind has ended, but a payer may have kept one. */
    private Optional<String> faultAfterRewind(FinalityCertificate proof) throws RpcException, InterruptedException {
        try (RpcClient client = node.client(context)) {
            boolean counts =
                    proof.set() >= client.status().seats().firstSet()
                            || client.find(Calls.transaction(proof.txid()))
                                    .filter(known -> known.state() != Results.KnownTransaction.State.PENDING)
                                    .isPresent();
            return counts
                    ? Optional.empty()
                    : Optional.of(
                            "the chain was rewound after voter set %d signed it, and no block holds the transaction"
                                    .formatted(proof.set()));
        }
    }

    private MemberSet masternodes(Genesis network, long set) throws RpcException, InterruptedException {
        if (set == GENESIS_SET) {
            return network.memberSet();
        }
        try (RpcClient client = node.client(context)) {
            return (genesis.isEmpty() && recoveries.isEmpty()
                            ? MemberSetVerifier.trusting(network, client)
                            : new MemberSetVerifier(network, client, recoveries))
                    .of(set);
        }
    }

    private String certificateText(Hash id) throws IOException, RpcException, InterruptedException {
        return certificate.isPresent()
                ? SavedResult.certificate(certificate.get())
                : node.call(context, Calls.finalityProof(id)).certificate().toHex();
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
