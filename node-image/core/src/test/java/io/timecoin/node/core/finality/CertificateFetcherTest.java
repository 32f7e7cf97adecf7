package io.timecoin.node.core.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.finality.CertificateFetcher.Page;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.simulated.StubSignatures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CertificateFetcherTest {
    private static final Instant START = Instant.EPOCH;

    private final PublicKey one = new StubSignatures().signer("one").publicKey();
    private final PublicKey other = new StubSignatures().signer("other").publicKey();
    private final Set<Hash> here = new HashSet<>();
    private final CertificateFetcher requests = new CertificateFetcher(here::contains);

    @Test
    void eachMasternodeHasOneQuestionOpenHoweverMuchIsLackingAndHoweverOftenOneLooks() {
        requests.setMissing(txids(10_000));

        List<Page> asked = new ArrayList<>(requests.next(List.of(one, other), START));
        for (int i = 0; i < 100; i++) {
            asked.addAll(requests.next(List.of(one, other), START.plusMillis(i)));
        }

        assertThat(asked).extracting(Page::to).containsExactlyInAnyOrder(one, other);
        assertThat(asked).allSatisfy(page -> assertThat(page.txids()).hasSize(CertificateFetcher.PAGE_SIZE));
    }

    @Test
    void noTransactionIsAskedOfTwoAtOnce() {
        requests.setMissing(txids(2 * CertificateFetcher.PAGE_SIZE));

        List<Hash> asked =
                requests.next(List.of(one, other), START).stream().flatMap(page -> page.txids().stream()).toList();

        assertThat(asked).doesNotHaveDuplicates().hasSize(2 * CertificateFetcher.PAGE_SIZE);
    }

    @Test
    void anAnswerBringsTheNextPageWithoutWhatIsHere() {
        List<Hash> all = txids(3 * CertificateFetcher.PAGE_SIZE);
        requests.setMissing(all);
        Page first = requests.next(List.of(one), START).getFirst();
        here.addAll(first.txids());

        requests.answered(one);
        Page second = requests.next(List.of(one), START).getFirst();

        assertThat(second.txids()).doesNotContainAnyElementsOf(first.txids());
    }

    @Test
    void whoAnswersWithNothingOfUseIsNotAskedAgainAtOnce() {
        requests.setMissing(txids(1));
        requests.next(List.of(one), START);

        requests.answered(one);

        assertThat(requests.next(List.of(one), START)).isEmpty();
        assertThat(requests.next(List.of(one), START.plus(CertificateFetcher.REQUEST_TIMEOUT))).hasSize(1);
    }

    @Test
    void aQuestionThatIsNotAnsweredGoesToAnother() {
        requests.setMissing(txids(1));
        PublicKey first = requests.next(List.of(one, other), START).getFirst().to();

        Page again = requests.next(List.of(one, other), START.plus(CertificateFetcher.REQUEST_TIMEOUT)).getFirst();

        assertThat(again.to()).isNotEqualTo(first);
    }

    @Test
    void everyVoterIsAskedInTurnWhileRequestsTimeOut() {
        List<PublicKey> voters = List.of(one, other, new StubSignatures().signer("third").publicKey());
        requests.setMissing(txids(1));

        List<PublicKey> asked = new ArrayList<>();
        for (int turn = 0; turn < 6; turn++) {
            Instant now = START.plus(CertificateFetcher.REQUEST_TIMEOUT.multipliedBy(turn));
            requests.next(voters, now).forEach(page -> asked.add(page.to()));
        }

        assertThat(asked.subList(0, 3)).isEqualTo(voters);
        assertThat(asked.subList(3, 6)).isEqualTo(voters);
    }

    @Test
    void inventedTxidsThatKeepAllVotersBusyDoNotPinACertificateToOne() {
        List<Hash> txids = txids(10 * CertificateFetcher.PAGE_SIZE);
        requests.setMissing(txids);

        List<Page> pages = new ArrayList<>(requests.next(List.of(one, other), START));
        pages.addAll(requests.next(List.of(one, other), START.plus(CertificateFetcher.REQUEST_TIMEOUT)));

        assertThat(pages)
                .filteredOn(page -> page.txids().contains(txids.getFirst()))
                .extracting(Page::to)
                .containsExactly(one, other);
    }

    @Test
    void theRestOfAPartialAnswerIsAskedOfTheSameVoter() {
        List<Hash> txids = txids(2);
        requests.setMissing(txids);
        requests.next(List.of(one, other), START);
        here.add(txids.getFirst());

        requests.answered(one);

        assertThat(requests.next(List.of(one, other), START)).containsExactly(new Page(one, txids.subList(1, 2)));
    }

    @Test
    void aVoterThatTimedOutIsAskedLastForOtherCertificates() {
        requests.setMissing(txids(1));
        requests.next(List.of(one, other), START);
        requests.setMissing(txids(2).subList(1, 2));

        assertThat(requests.next(List.of(one, other), START.plus(CertificateFetcher.REQUEST_TIMEOUT)))
                .extracting(Page::to)
                .containsExactly(other);
    }

    @Test
    void aRequestForWhatIsWantedNoMoreMakesRoomForAnother() {
        requests.setMissing(txids(1));
        requests.next(List.of(one), START);
        List<Hash> ofNextLeader = txids(2).subList(1, 2);

        requests.setMissing(ofNextLeader);

        assertThat(requests.next(List.of(one), START)).containsExactly(new Page(one, ofNextLeader));
    }

    @Test
    void aRequestTimesOutWhenTheClockIsSetBack() {
        requests.setMissing(txids(1));
        requests.next(List.of(one, other), START);

        assertThat(requests.next(List.of(one, other), START.minusSeconds(3_600)))
                .extracting(Page::to)
                .containsExactly(other);
    }

    @Test
    void whatWasAskedOfOneWhoHasGoneIsAskedOfAnotherAtOnce() {
        requests.setMissing(txids(1));
        requests.next(List.of(one), START);

        assertThat(requests.next(List.of(other), START)).extracting(Page::to).containsExactly(other);
    }

    @Test
    void nothingIsAskedForThatIsWantedNoMore() {
        requests.setMissing(txids(100));
        requests.setMissing(List.of());

        assertThat(requests.next(List.of(one), START)).isEmpty();
    }

    private static List<Hash> txids(int count) {
        return IntStream.range(0, count).mapToObj(i -> Sha256.hash(Bytes.utf8("transaction " + i))).toList();
    }
}
