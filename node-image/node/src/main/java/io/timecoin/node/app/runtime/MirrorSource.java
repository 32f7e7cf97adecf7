package io.timecoin.node.app.runtime;

import io.timecoin.node.backup.LogSource;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.MempoolView;
import io.timecoin.node.rpc.methods.NodeUnavailableException;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.store.backup.LogCutter;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Answers the uploader of a continuous backup from a running mirror. */
record MirrorSource(Node node, Genesis chain) implements LogSource {
    @Override
    public MirrorState state() throws IOException {
        return answer(() -> {
            NodeStatus status = node.status();
            LogCutter now = cutter(_ -> List.of());
            return new MirrorState(
                    chain.hash(), now.branch(), now.height(), ChainMirror.hasCaughtUp(status), status.peers().size());
        });
    }

    @Override
    public Bytes genesis() {
        return Bytes.utf8(chain.toJson());
    }

    @Override
    public Optional<Hash> blockHash(long height) throws IOException {
        return answer(() -> node.store().certificate(height).map(CommitCertificate::block));
    }

    @Override
    public Increment next(Cursor cursor) throws IOException {
        return answer(() -> cutter(MempoolView::finalPayments).next(cursor));
    }

    /** Only this runs on the event loop. Blocks and certificates are read from the store afterwards. */
    private LogCutter cutter(Function<MempoolView, List<Transaction>> payments) throws InterruptedException {
        return node.ask(core ->
                new LogCutter(
                        node.store(),
                        node.store().height(),
                        core.membership(),
                        core.recoveries().stream().mapToLong(RecoveryId::height).max().orElse(0),
                        payments.apply(core.finality().contents()),
                        core.paymentCoverage().confirmedAt()));
    }

    private interface Question<T> {
        T ask() throws IOException, InterruptedException;
    }

    private static <T> T answer(Question<T> question) throws IOException {
        try {
            return question.ask();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the mirror is stopping", e);
        } catch (NodeUnavailableException | StoreException e) {
            throw new IOException("the mirror cannot answer: " + e.getMessage(), e);
        }
    }
}
