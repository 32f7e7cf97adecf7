package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.backup.LogSource;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Asks {@code time-node mirror}, which runs in the same Pod. */
record MirrorClient(int port) implements LogSource {
    /** An entry is read from disk, which a mirror that is syncing keeps busy. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** An entry, and the txids of a full mempool. */
    private static final int MAX_ANSWER_BYTES = LogEntry.MAX_BYTES + (4 << 20);

    @Override
    public MirrorState state() throws IOException {
        return call(STATE, Bytes.EMPTY, MirrorState::fromBytes);
    }

    @Override
    public Bytes genesis() throws IOException {
        return call(GENESIS, Bytes.EMPTY, Function.identity());
    }

    @Override
    public Optional<Hash> blockHash(long height) throws IOException {
        return call(
                BLOCK_HASH,
                new BincodeWriter().u64(height).toBytes(),
                answer -> Optional.of(answer).filter(hash -> hash.length() > 0).map(Hash::new));
    }

    @Override
    public Increment next(Cursor cursor) throws IOException {
        return call(NEXT, cursor.toBytes(), Increment::fromBytes);
    }

    private <T> T call(String path, Bytes body, Function<Bytes, T> decoder) throws IOException {
        HttpURLConnection request =
                (HttpURLConnection)
                        URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setConnectTimeout(Math.toIntExact(TIMEOUT.toMillis()));
        request.setReadTimeout(Math.toIntExact(TIMEOUT.toMillis()));
        request.setDoOutput(true);
        request.setFixedLengthStreamingMode(body.length());
        request.setRequestProperty("Connection", "close");
        boolean isAnswer;
        Bytes answer;
        try {
            try (OutputStream out = request.getOutputStream()) {
                out.write(body.toArrayUnsafe());
            }
            isAnswer = request.getResponseCode() == HttpURLConnection.HTTP_OK;
            try (InputStream in = isAnswer ? request.getInputStream() : request.getErrorStream()) {
                answer = in == null ? Bytes.EMPTY : Bytes.wrap(in.readNBytes(MAX_ANSWER_BYTES));
            }
        } catch (IOException e) {
            throw new IOException("the mirror does not answer (%s): see its log".formatted(e.getMessage()), e);
        }
        if (!isAnswer) {
            throw new IOException(answer.toUtf8());
        }
        try {
            return decoder.apply(answer);
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the operator cannot read the mirror's answer (%s): upgrade it".formatted(e.getMessage()), e);
        }
    }
}
