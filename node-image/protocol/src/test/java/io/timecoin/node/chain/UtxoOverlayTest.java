package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UtxoOverlayTest {
    private static final Utxo COIN = Utxo.of(new OutPoint(Hash.ZERO, 1), new TxOutput(1_000, Bytes.utf8("owner")));

    private final Map<OutPoint, Utxo> stored = new HashMap<>();
    private int reads;
    private final UtxoOverlay overlay =
            new UtxoOverlay(outpoint -> {
                reads++;
                return Optional.ofNullable(stored.get(outpoint));
            });

    @Test
    void anOutputIsReadOnceForAPaymentAndItsBlock() {
        stored.put(COIN.outpoint(), COIN);

        assertThat(overlay.find(COIN.outpoint())).contains(COIN);
        overlay.clear();

        assertThat(overlay.findAll(List.of(COIN.outpoint()))).containsExactly(COIN);
        assertThat(reads).isOne();
    }

    @Test
    void aPrefetchReadsOnlyWhatIsUnknownAndServesTheLookups() {
        OutPoint missing = new OutPoint(Hash.ZERO, 2);
        stored.put(COIN.outpoint(), COIN);

        overlay.prefetch(List.of(COIN.outpoint()));
        overlay.prefetch(List.of(COIN.outpoint(), missing));

        assertThat(reads).isEqualTo(2);
        assertThat(overlay.find(COIN.outpoint())).contains(COIN);
        assertThat(overlay.find(missing)).isEmpty();
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void aLargeCommitLeavesNoSpentOutputInTheCache() {
        stored.put(COIN.outpoint(), COIN);
        assertThat(overlay.find(COIN.outpoint())).contains(COIN);

        overlay.apply(Collections.nCopies(UtxoOverlay.MAX_EVICTED + 1, new UtxoChange.Spent(COIN)));
        stored.clear();
        overlay.clear();

        assertThat(overlay.find(COIN.outpoint())).isEmpty();
    }

    @Test
    void aChangeThatNoLookupSawStillEvictsTheCachedOutput() {
        stored.put(COIN.outpoint(), COIN);
        assertThat(overlay.find(COIN.outpoint())).contains(COIN);

        overlay.apply(List.of(new UtxoChange.Spent(COIN)));
        stored.clear();
        overlay.clear();

        assertThat(overlay.find(COIN.outpoint())).isEmpty();
    }

    @Test
    void changesApplyInTheirOrderInABatchLookup() {
        overlay.apply(List.of(new UtxoChange.Spent(COIN)));
        overlay.apply(List.of(new UtxoChange.Created(COIN)));

        assertThat(overlay.findAll(List.of(COIN.outpoint()))).containsExactly(COIN);
        assertThat(reads).isZero();
    }

    @Test
    void nothingIsRememberedFromBeforeAChange() {
        assertThat(overlay.find(COIN.outpoint())).isEmpty();

        overlay.apply(List.of(new UtxoChange.Created(COIN)));
        assertThat(overlay.find(COIN.outpoint())).contains(COIN);
        stored.put(COIN.outpoint(), COIN);
        overlay.clear();
        assertThat(overlay.find(COIN.outpoint())).contains(COIN);

        overlay.apply(List.of(new UtxoChange.Spent(COIN)));
        assertThat(overlay.find(COIN.outpoint())).isEmpty();
        stored.clear();
        overlay.clear();
        assertThat(overlay.find(COIN.outpoint())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClearedChangeNoLongerHidesTheBaseSet(boolean wasLookedUp) {
        overlay.apply(List.of(new UtxoChange.Created(COIN)));
        if (wasLookedUp) {
            assertThat(overlay.find(COIN.outpoint())).contains(COIN);
        }

        overlay.clear();

        assertThat(overlay.find(COIN.outpoint())).isEmpty();
    }
}
