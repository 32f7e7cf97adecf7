package io.timecoin.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.sync.SyncEffect.Disconnect;
import io.timecoin.node.sync.SyncEffect.RequestBlocks;
import io.timecoin.node.sync.SyncEffect.StoreBackfilled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackfillTest {
    private static final ConnectionId FIRST = new ConnectionId(1);
    private static final ConnectionId SECOND = new ConnectionId(2);
    private static final int HEAD = 500;
    private static final int LOWEST = 300;

    private final List<CertifiedBlock> chain = chain();
    private final List<SyncEffect> effects = new ArrayList<>();
    private Optional<String> fault = Optional.empty();

    private static List<CertifiedBlock> chain() {
        List<CertifiedBlock> chain = new ArrayList<>();
        Hash previous = Hash.ZERO;
        for (int height = 0; height <= HEAD; height++) {
            BlockHeader header = new BlockHeader(1, height, previous, Hash.ZERO, height, 0);
            Block block = new Block(header, List.of(), List.of());
            previous = block.hash();
            chain.add(new CertifiedBlock(block, new CommitCertificate(height, 0, previous, Hash.ZERO, List.of())));
        }
        return chain;
    }

    /** Starts at the head, with two peers that have the blocks from these heights. */
    private BlockSync backfill(SyncSettings settings, long firstFrom, long secondFrom) {
        Hash below = chain.get(LOWEST - 1).block().hash();
        Backfill backfill = new Backfill(settings, LOWEST, below, SyncFixture.datesFrom(LOWEST), _ -> fault);
        BlockSync sync =
                new BlockSync(settings, HEAD, 2, false, _ -> Optional.empty(), backfill, SyncFixture.nothingLost());
        sync.peerReady(FIRST, SyncFixture.NODE_ONE, true);
        sync.peerReady(SECOND, SyncFixture.NODE_TWO, true);
        sync.prunedBelow(FIRST, firstFrom);
        sync.prunedBelow(SECOND, secondFrom);
        effects.addAll(sync.proved(FIRST, HEAD));
        effects.addAll(sync.proved(SECOND, HEAD));
        return sync;
    }

    private BlockSync backfill() {
        return backfill(SyncSettings.DEFAULT, 1, 1);
    }

    private List<CertifiedBlock> blocks(int start, int end) {
        return chain.subList(start, end + 1);
    }

    private void answer(BlockSync sync, int start, int end) {
        receive(sync, FIRST, blocks(start, end));
    }

    private void receive(BlockSync sync, ConnectionId from, List<CertifiedBlock> blocks) {
        effects.clear();
        effects.addAll(sync.received(from, blocks));
        effects.addAll(sync.timerFired(new SyncTimer.BlocksArrived()));
    }

    private List<Integer> kept() {
        return effects.stream()
                .flatMap(effect ->
                        effect instanceof StoreBackfilled(CertifiedBlock block)
                                ? IntStream.of((int) block.height()).boxed()
                                : IntStream.empty().boxed())
                .toList();
    }

    @Test
    void asksOnePeerAtATimeFromTheTopDown() {
        BlockSync sync = backfill();

        assertThat(effects.getFirst()).isEqualTo(new RequestBlocks(FIRST, 199, 299));
        answer(sync, 199, 299);

        assertThat(kept()).hasSize(101).startsWith(299, 298).endsWith(199);
        assertThat(effects).contains(new RequestBlocks(FIRST, 98, 198));
        assertThat(sync.backfillRemaining()).isEqualTo(198);
    }

    @Test
    void endsAtTheFirstBlock() {
        BlockSync sync = backfill();
        answer(sync, 199, 299);
        answer(sync, 98, 198);
        assertThat(effects).contains(new RequestBlocks(FIRST, 1, 97));
        answer(sync, 1, 97);

        assertThat(kept()).endsWith(2, 1);
        assertThat(sync.backfillRemaining()).isZero();
        assertThat(effects).doesNotHaveAnyElementsOfTypes(RequestBlocks.class);
    }

    @Test
    void fetchesNoMoreThanAreKept() {
        BlockSync sync = backfill(SyncSettings.DEFAULT.withKeptBlocks(250), 1, 1);

        assertThat(effects.getFirst()).isEqualTo(new RequestBlocks(FIRST, 251, 299));
        answer(sync, 251, 299);

        assertThat(sync.backfillRemaining()).isZero();
        sync.committed(2 * HEAD);
        assertThat(sync.backfillRemaining()).as("it does not begin again").isZero();
    }

    @Test
    void asksForFewerWhereAnAnswerDoesNotHoldAll() {
        BlockSync sync = backfill();

        answer(sync, 199, 208);
        assertThat(kept()).isEmpty();
        assertThat(effects).contains(new RequestBlocks(SECOND, 290, 299));
        receive(sync, SECOND, blocks(290, 299));

        assertThat(kept()).hasSize(10);
        assertThat(effects).as("and for more again").contains(new RequestBlocks(SECOND, 270, 289));
    }

    @Test
    void blamesWhoeverSendsAnotherBlockAndAsksTheNext() {
        BlockSync sync = backfill();
        BlockHeader header = new BlockHeader(1, 299, Hash.ZERO, Hash.ZERO, 7, 0);
        CertifiedBlock other =
                new CertifiedBlock(new Block(header, List.of(), List.of()), chain.get(299).certificate());

        List<CertifiedBlock> answer = new ArrayList<>(blocks(199, 298));
        answer.add(other);

        receive(sync, FIRST, answer);

        assertThat(kept()).isEmpty();
        assertThat(effects).contains(new Disconnect(FIRST, "block 299 is not the parent of block 300"));
        assertThat(effects)
                .anySatisfy(effect ->
                        assertThat(effect)
                                .isInstanceOfSatisfying(
                                        RequestBlocks.class, ask -> assertThat(ask.peer()).isEqualTo(SECOND)));
    }

    @Test
    void blamesWhoeverSendsABlockWithAFault() {
        BlockSync sync = backfill();
        fault = Optional.of("its certificate does not hold");

        answer(sync, 199, 299);

        assertThat(kept()).isEmpty();
        assertThat(effects).contains(new Disconnect(FIRST, "its certificate does not hold"));
    }

    @Test
    void asksAnotherWhereOneDoesNotAnswer() {
        BlockSync sync = backfill();
        effects.clear();

        effects.addAll(sync.timerFired(new SyncTimer.RequestExpired(FIRST, 199)));

        assertThat(effects).contains(new RequestBlocks(SECOND, 199, 299));
    }

    @Test
    void asksAnotherWhereOneIsGone() {
        BlockSync sync = backfill();
        effects.clear();

        effects.addAll(sync.peerGone(FIRST));

        assertThat(effects).contains(new RequestBlocks(SECOND, 199, 299));
    }

    @Test
    void takesNoAnswerOfOthersOrToOtherQuestions() {
        BlockSync sync = backfill();

        receive(sync, SECOND, blocks(199, 299));
        assertThat(effects).isEmpty();

        answer(sync, 1, 100);
        assertThat(kept()).isEmpty();
    }

    @Test
    void asksOnlyForBlocksThatThePeerHasNotPruned() {
        backfill(SyncSettings.DEFAULT, 300, 250);

        assertThat(effects.getFirst()).isEqualTo(new RequestBlocks(SECOND, 250, 299));
    }

    @Test
    void pollsThePeersInTurnUntilOneHasTheBlocks() {
        BlockSync sync = backfill(SyncSettings.DEFAULT, 300, 300);
        assertThat(effects).isEmpty();

        assertThat(sync.committed(HEAD + 1)).containsExactly(new SyncEffect.RequestStatus(SECOND));
        assertThat(sync.committed(HEAD + 2)).containsExactly(new SyncEffect.RequestStatus(FIRST));
        sync.prunedBelow(FIRST, 1);

        assertThat(sync.proved(FIRST, HEAD + 2)).contains(new RequestBlocks(FIRST, 199, 299));
    }

    @Test
    void newBlocksGoBeforeOldOnes() {
        BlockSync sync = backfill();
        sync.proved(FIRST, HEAD + 5);

        answer(sync, 199, 299);

        assertThat(kept()).hasSize(101);
        assertThat(effects)
                .filteredOn(RequestBlocks.class::isInstance)
                .containsExactly(new RequestBlocks(FIRST, HEAD + 1, HEAD + 5));
    }
}
