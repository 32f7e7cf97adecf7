package io.timecoin.timenet.recovery;

import static java.util.Objects.requireNonNull;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.certificate.recovery.RecoverySignature;
import io.timecoin.node.certificate.recovery.SignedStatement;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Collects the survivors' statements and signatures. Owners exchange them in a file, which holds no secrets and need
 * not be trusted: every node verifies all of it.
 */
final class StatementExchange {

    /** Far below the longest string that a JSON parser takes by default. */
    private static final int LINE_BYTES = 1 << 16;

    private final SharedPayments shared = new SharedPayments();
    private final Optional<Path> file;
    private final String genesis;
    private final List<Voter> survivors;
    private final Map<NodeId, SignedStatement> statements = new TreeMap<>();
    private final Map<NodeId, RecoverySignature> signatures = new TreeMap<>();

    /** Whether a record was refused, which invalidates all earlier statements. */
    private boolean renewed;

    /** The JSON of the file, in hex. The statements are the lines of one record, which may still lack some. */
    record Content(
            String genesis, List<String> survivors, List<String> statements, List<String> signatures, boolean renewed) {
        Content {
            requireNonNull(genesis, "it names no genesis");
            survivors = List.copyOf(survivors);
            statements = List.copyOf(statements);
            signatures = List.copyOf(signatures);
        }
    }

    /**
     * Starts from the file, if there is one.
     *
     * @throws CommandException if it is damaged, or belongs to another recovery
     */
    StatementExchange(Optional<Path> file, Hash genesis, List<Voter> survivors) {
        this.file = file;
        this.genesis = genesis.toHex();
        this.survivors = List.copyOf(survivors);
        file.ifPresent(path -> StateFiles.read(path, Content.class).ifPresent(content -> load(path, content)));
    }

    private void load(Path path, Content content) {
        if (!content.genesis().equals(genesis)) {
            throw CommandException.badInput(path + " belongs to another chain, with genesis " + content.genesis());
        }
        if (!content.survivors().equals(survivorIds())) {
            throw CommandException.badInput(
                    "%s names %d survivors, and --lost leaves %d or other ones: all owners must name the same lost voters. If another voter is lost now, start a new file"
                            .formatted(path, content.survivors().size(), survivors.size()));
        }
        renewed = content.renewed();
        try {
            RecoveryRecord.fromBytes(Bytes.fromHex(String.join("", content.statements())))
                    .statements()
                    .forEach(this::add);
            content.signatures().stream().map(Bytes::fromHex).map(RecoverySignature::fromBytes).forEach(this::add);
        } catch (IllegalArgumentException e) {
            throw CommandException.badInput(
                    "%s is damaged (%s): copy it again, or start a new file".formatted(path, e.getMessage()));
        }
    }

    /** A changed statement changes the record, which invalidates all earlier signatures. */
    void add(SignedStatement statement) {
        SignedStatement before = statements.put(NodeId.of(statement.statement().author()), shared.share(statement));
        if (!statement.equals(before)) {
            signatures.clear();
        }
    }

    void add(RecoverySignature signature) {
        signatures.put(NodeId.of(signature.signer()), signature);
    }

    /** Discards all statements. Every survivor must renew its own before any signs, or they invalidate each other. */
    void renew() {
        statements.clear();
        signatures.clear();
        renewed = true;
    }

    boolean needsNewStatement(Voter voter) {
        return renewed && !statements.containsKey(voter.id());
    }

    Optional<SignedStatement> statement(Voter voter) {
        return Optional.ofNullable(statements.get(voter.id()));
    }

    List<Voter> missingStatements() {
        return survivors.stream().filter(voter -> !statements.containsKey(voter.id())).toList();
    }

    List<Voter> missingSignatures() {
        return survivors.stream().filter(voter -> !signatures.containsKey(voter.id())).toList();
    }

    private List<String> survivorIds() {
        return survivors.stream().map(voter -> voter.id().toHex()).sorted().toList();
    }

    RecoveryRecord record() {
        return new RecoveryRecord(List.copyOf(statements.values()));
    }

    List<RecoverySignature> signatures() {
        return List.copyOf(signatures.values());
    }

    private static List<String> lines(Bytes bytes) {
        return IntStream.iterate(0, start -> start < bytes.length(), start -> start + LINE_BYTES)
                .mapToObj(start -> bytes.slice(start, Math.min(bytes.length(), start + LINE_BYTES)).toHex())
                .toList();
    }

    /** Writes the file, if there is one. */
    void save() {
        file.ifPresent(path ->
                StateFiles.write(
                        path,
                        new Content(
                                genesis,
                                survivorIds(),
                                lines(record().toBytes()),
                                signatures.values().stream().map(one -> one.toBytes().toHex()).toList(),
                                renewed)));
    }
}
