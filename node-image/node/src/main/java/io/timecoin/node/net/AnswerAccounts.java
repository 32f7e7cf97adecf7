package io.timecoin.node.net;

import io.timecoin.node.wire.Encoding;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Decides when a request for blocks is answered, so that the answers that peers have yet to read fit into memory
 * (protocol.md, Accounts). Requests wait for room in their order of arrival, and a peer gets its next answer only once
 * it has read the last. Confined to the I/O thread, except for the callback of {@link Account#begin}.
 *
 * <p>A line that has begun cannot be taken back. So a peer that all but stops reading loses its connection if others
 * wait for its room.
 */
final class AnswerAccounts {
    /**
     * The room of one answer: a full block in CBOR. A longer one counts as no more, so that no single peer can keep the
     * others waiting; {@link NetworkSettings#maxAnswerBytes} bounds those.
     */
    static final long ANSWER_BYTES = 4L << 20;

    /** Unread messages of this many bytes delay no answer, neither of their peer nor of a room. */
    static final long SPARE_BYTES = 512 * 1024;

    /** How many full answers voters, and the pool, may have under way. */
    static final int ANSWERS_OF_VOTERS = 3;

    static final int ANSWERS_OF_POOL = 2;

    /** A peer is stalled if its backlog lasts for this many {@linkplain #check checks}, in which it reads less. */
    static final int STALLED_CHECKS = 5;

    static final long PROGRESS_BYTES = 1L << 20;

    private enum Stage {
        IDLE,
        /** It has room for an answer. */
        ADMITTED,
        /** The event loop has its request. */
        ANSWERING
    }

    private final Executor thread;
    private final Room voters = new Room(ANSWERS_OF_VOTERS);
    private final Room pool = new Room(ANSWERS_OF_POOL);

    /** A block takes up to five times as much in JSON, which only reference nodes and old releases need. */
    private final Room votersInJson = new Room(1);

    private final Room poolInJson = new Room(1);

    /**
     * @param thread runs a task on the I/O thread, after the present one
     */
    AnswerAccounts(Executor thread) {
        this.thread = thread;
    }

    /**
     * Opens the account of a new connection.
     *
     * @param resume called when {@link Account#mayAnswer} should be asked again
     * @param drop closes the connection of a stalled peer
     */
    Account open(Runnable resume, Runnable drop) {
        return new Account(resume, drop);
    }

    /** Drops the stalled peers that keep others waiting. Call it once a second. */
    void check() {
        List.of(voters, pool, votersInJson, poolInJson).forEach(Room::check);
    }

    private final class Room {
        final Set<Account> accounts = new LinkedHashSet<>();
        final SequencedSet<Account> waiting = new LinkedHashSet<>();
        private final long limit;
        long taken;

        Room(int answers) {
            limit = answers * ANSWER_BYTES + SPARE_BYTES;
        }

        boolean isFull() {
            return taken + ANSWER_BYTES > limit;
        }

        void serve() {
            while (!waiting.isEmpty() && !isFull()) {
                Account next = waiting.removeFirst();
                next.admit();
                thread.execute(next.resume);
            }
        }

        void check() {
            accounts.forEach(Account::check);
            while (!waiting.isEmpty()) {
                List<Account> stalled = accounts.stream().filter(Account::isStalled).toList();
                if (stalled.stream().mapToLong(account -> account.unread).sum() <= SPARE_BYTES) {
                    return;
                }
                Account largest = Collections.max(stalled, Comparator.comparingLong(account -> account.unread));
                largest.close();
                largest.drop.run();
            }
        }
    }

    /** The account of one connection. */
    final class Account {
        private final Runnable resume;
        private final Runnable drop;
        private Room room = poolInJson;
        private Stage stage = Stage.IDLE;
        private long unread;

        /** Its part of {@link Room#taken}. */
        private long taken;

        /** Whether a request waits for this peer's own last answer. */
        private boolean waitsForItself;

        private int slowChecks;
        private long readInSlowChecks;

        private Account(Runnable resume, Runnable drop) {
            this.resume = resume;
            this.drop = drop;
        }

        /** Applies the result of a handshake. The caller must ask {@link #mayAnswer} again. */
        void classify(boolean isPooled, Encoding encoding) {
            Room next =
                    switch (encoding) {
                        case CBOR -> isPooled ? pool : voters;
                        case JSON -> isPooled ? poolInJson : votersInJson;
                    };
            if (next != room) {
                Room left = room;
                left.accounts.remove(this);
                left.waiting.remove(this);
                left.taken -= taken;
                taken = 0;
                room = next;
                stage = stage == Stage.ADMITTED ? Stage.IDLE : stage;
                update();
                left.serve();
            }
        }

        /** Whether there is room for an answer, which is then kept for it. If not, the connection is resumed later. */
        boolean mayAnswer() {
            if (stage == Stage.IDLE && unread <= SPARE_BYTES) {
                if (room.isFull()) {
                    room.waiting.add(this);
                } else {
                    admit();
                }
            } else if (stage != Stage.ADMITTED) {
                waitsForItself = true;
            }
            return stage == Stage.ADMITTED;
        }

        private void admit() {
            stage = Stage.ADMITTED;
            recount();
        }

        /** Begins the admitted answer, and returns the callback that any thread must run once it has been queued. */
        Runnable begin() {
            stage = Stage.ANSWERING;
            return () ->
                    thread.execute(() -> {
                        stage = Stage.IDLE;
                        update();
                    });
        }

        /** Sets the bytes of the queued messages that are for this peer alone. */
        void setUnread(long bytes) {
            unread = bytes;
            if (bytes == 0) {
                forgetSlowness();
            }
            update();
        }

        /** Notes that the socket has taken this many bytes of any message. */
        void written(long bytes) {
            readInSlowChecks += bytes;
            if (readInSlowChecks >= PROGRESS_BYTES) {
                forgetSlowness();
            }
        }

        private void forgetSlowness() {
            slowChecks = 0;
            readInSlowChecks = 0;
        }

        private void check() {
            slowChecks += unread > 0 ? 1 : 0;
        }

        private boolean isStalled() {
            return slowChecks > STALLED_CHECKS;
        }

        private void update() {
            recount();
            room.serve();
            if (waitsForItself && stage == Stage.IDLE && unread <= SPARE_BYTES) {
                waitsForItself = false;
                thread.execute(resume);
            }
        }

        private void recount() {
            long now = stage == Stage.IDLE ? Math.min(unread, ANSWER_BYTES) : ANSWER_BYTES;
            if (now == 0) {
                room.accounts.remove(this);
            } else if (taken == 0) {
                room.accounts.add(this);
            }
            room.taken += now - taken;
            taken = now;
        }

        /** An answer that the event loop is building keeps its room until it is done. */
        void close() {
            room.waiting.remove(this);
            waitsForItself = false;
            stage = stage == Stage.ADMITTED ? Stage.IDLE : stage;
            setUnread(0);
        }
    }
}
