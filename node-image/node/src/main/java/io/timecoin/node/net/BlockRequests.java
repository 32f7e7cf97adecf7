package io.timecoin.node.net;

import io.timecoin.node.wire.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BiConsumer;

/**
 * The {@linkplain ReadAccounts#isLargeRequest large requests} of one connection, which go to the event loop one at a
 * time, when its accounts allow. They stay charged to it while they wait, which bounds them. Confined to the I/O
 * thread.
 */
final class BlockRequests {
    private final ReadAccounts.Account reads;
    private final AnswerAccounts.Account answers;
    private final BiConsumer<Message, Runnable> eventLoop;

    /** With the callbacks that release their charges. */
    private final SequencedMap<Message, Runnable> waiting = new LinkedHashMap<>();

    /** Whether the first has had its turn. It takes no room before, because a turn may be long in coming. */
    private boolean hasHadTurn;

    /**
     * @param eventLoop takes a request, and the callback to run once its answer is queued
     */
    BlockRequests(ReadAccounts.Account reads, AnswerAccounts.Account answers, BiConsumer<Message, Runnable> eventLoop) {
        this.reads = reads;
        this.answers = answers;
        this.eventLoop = eventLoop;
    }

    /** Adds a request, unless the same one is still waiting. */
    void add(Message request, Runnable release) {
        if (waiting.putIfAbsent(request, release) != null) {
            release.run();
        }
        advance();
    }

    /** Whether later lines must wait too. Those of a voter do not, because its votes are among them. */
    boolean holdsBackLines() {
        return !waiting.isEmpty() && reads.isPooled();
    }

    /** Passes the first request on if it may go. Otherwise one of the accounts resumes the connection later. */
    void advance() {
        if (waiting.isEmpty()) {
            return;
        }
        hasHadTurn = hasHadTurn || reads.mayRequest();
        if (hasHadTurn && answers.mayAnswer() && reads.mayWork()) {
            hasHadTurn = false;
            Map.Entry<Message, Runnable> first = waiting.pollFirstEntry();
            Runnable answered = answers.begin();
            eventLoop.accept(
                    first.getKey(),
                    () -> {
                        first.getValue().run();
                        answered.run();
                    });
            // The next one must wait for this answer, and be resumed after it.
            advance();
        }
    }

    void clear() {
        waiting.values().forEach(Runnable::run);
        waiting.clear();
    }
}
