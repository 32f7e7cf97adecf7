package io.timecoin.node.net;

import static io.timecoin.node.net.AnswerAccounts.ANSWERS_OF_POOL;
import static io.timecoin.node.net.AnswerAccounts.ANSWERS_OF_VOTERS;
import static io.timecoin.node.net.AnswerAccounts.ANSWER_BYTES;
import static io.timecoin.node.net.AnswerAccounts.PROGRESS_BYTES;
import static io.timecoin.node.net.AnswerAccounts.SPARE_BYTES;
import static io.timecoin.node.net.AnswerAccounts.STALLED_CHECKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.WireLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AnswerAccountsTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final AnswerAccounts accounts = new AnswerAccounts(tasks::add);
    private final List<String> answered = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    /** A connection whose requests are answered as soon as its account allows. */
    private final class Peer {
        final AnswerAccounts.Account account;
        private final String name;
        private final Queue<Long> answers = new ArrayDeque<>();

        Peer(String name, boolean isPooled, Encoding encoding) {
            this.name = name;
            account = accounts.open(this::answer, () -> dropped.add(name));
            account.classify(isPooled, encoding);
        }

        Peer ask(long answerBytes) {
            answers.add(answerBytes);
            answer();
            runTasks();
            return this;
        }

        private void answer() {
            while (!answers.isEmpty() && account.mayAnswer()) {
                Runnable queued = account.begin();
                answered.add(name);
                account.setUnread(answers.remove());
                queued.run();
            }
        }

        void readAll() {
            account.setUnread(0);
            runTasks();
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private Peer voter(String name) {
        return new Peer(name, false, Encoding.CBOR);
    }

    private List<Peer> fillRoomOfVoters() {
        List<Peer> holders =
                IntStream.range(0, ANSWERS_OF_VOTERS).mapToObj(i -> voter("holder " + i).ask(ANSWER_BYTES)).toList();
        answered.clear();
        return holders;
    }

    private void pass(int checks, Runnable beforeEach) {
        for (int i = 0; i < checks; i++) {
            beforeEach.run();
            accounts.check();
            runTasks();
        }
    }

    @Test
    void theAnswersInCborFitBelowTheLimitAtWhichPeersAreDropped() {
        assertThat((ANSWERS_OF_VOTERS + ANSWERS_OF_POOL) * (ANSWER_BYTES + SPARE_BYTES))
                .isLessThan(ListeningNetwork.settings().maxAnswerBytes());
    }

    @Test
    void requestsWaitForRoomInTheirOrderAndAPeerThatAsksAgainGoesLast() {
        Peer holder = fillRoomOfVoters().getFirst().ask(ANSWER_BYTES);
        Peer first = voter("first").ask(ANSWER_BYTES);
        Peer second = voter("second").ask(ANSWER_BYTES);
        assertThat(answered).isEmpty();

        holder.readAll();
        assertThat(answered).containsExactly("first");
        first.readAll();
        second.readAll();

        assertThat(answered).containsExactly("first", "second", "holder 0");
    }

    @Test
    void neitherThePoolNorOneVoterKeepsAnotherVoterWaiting() {
        for (Encoding encoding : Encoding.values()) {
            IntStream.range(0, 10).forEach(_ -> new Peer("pooled", true, encoding).ask(ANSWER_BYTES));
        }
        new Peer("greedy", false, Encoding.JSON).ask(WireLimits.LINE_BYTES);
        voter("greedy").ask(WireLimits.LINE_BYTES).ask(ANSWER_BYTES).ask(ANSWER_BYTES);

        voter("honest").ask(ANSWER_BYTES);

        assertThat(answered).contains("honest");
    }

    @Test
    void aStalledPeerIsDroppedOnlyOnceOthersWaitAndASlowOneIsNot() {
        List<Peer> holders = fillRoomOfVoters();
        Runnable slowReads =
                () -> {
                    holders.getFirst().account.written(1);
                    holders.stream().skip(1).forEach(peer -> peer.account.written(PROGRESS_BYTES / STALLED_CHECKS + 1));
                };
        pass(10 * STALLED_CHECKS, slowReads);
        assertThat(dropped).isEmpty();

        voter("next").ask(ANSWER_BYTES);
        voter("last").ask(ANSWER_BYTES);
        pass(STALLED_CHECKS, slowReads);

        assertThat(dropped).containsExactly("holder 0");
        assertThat(answered).containsExactly("next");
    }

    @Test
    void aSmallBacklogIsNotDroppedForTheRoomThatOthersTake() {
        voter("small").ask(SPARE_BYTES);
        List<Peer> holders = fillRoomOfVoters();
        voter("next").ask(ANSWER_BYTES);

        pass(2 * STALLED_CHECKS, () -> holders.forEach(peer -> peer.account.written(PROGRESS_BYTES)));

        assertThat(dropped).isEmpty();
    }

    @Test
    void aClosedConnectionKeepsItsRoomUntilItsAnswerIsBuilt() {
        AnswerAccounts.Account gone = new Peer("gone", true, Encoding.JSON).account;
        assertThat(gone.mayAnswer()).isTrue();
        Runnable queued = gone.begin();
        gone.close();
        new Peer("next", true, Encoding.JSON).ask(1);
        assertThat(answered).isEmpty();

        queued.run();
        runTasks();

        assertThat(answered).containsExactly("next");
    }

    @Test
    void aPeerThatBecomesAVoterLeavesItsRoomToThePool() {
        Peer voter = new Peer("voter", true, Encoding.JSON).ask(ANSWER_BYTES);
        new Peer("pooled", true, Encoding.JSON).ask(1);

        voter.account.classify(false, Encoding.CBOR);
        runTasks();

        assertThat(answered).containsExactly("voter", "pooled");
    }
}
