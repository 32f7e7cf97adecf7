package io.timecoin.node.chain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A UTXO view that layers pending changes over a base set. Lookups in the base set are cached, so it must receive only
 * changes that were also applied to this overlay.
 */
public final class UtxoOverlay implements UtxoSource {
    /** Cached outputs that survive {@link #clear}, about 12 MB: the inputs of two full blocks, for their validation. */
    private static final int MAX_CACHED = 36_000;

    /** More changes than this drop the whole cache: evicting them one by one would take over 10 ms. */
    static final int MAX_EVICTED = 16_384;

    private final UtxoSource below;
    private final Function<OutPoint, Optional<Utxo>> findBelow;
    private Map<OutPoint, Optional<Utxo>> changed = new LinkedHashMap<>();
    private Map<OutPoint, Optional<Utxo>> found = new LinkedHashMap<>();

    /** Changes that no lookup has needed yet. A commit's are usually stored before one does. */
    private final List<List<UtxoChange>> unindexed = new ArrayList<>();

    /** Creates an overlay without changes. */
    public UtxoOverlay(UtxoSource below) {
        this.below = below;
        this.findBelow = below::find;
    }

    @Override
    public Optional<Utxo> find(OutPoint outpoint) {
        index();
        if (changed.containsKey(outpoint)) {
            return changed.get(outpoint);
        }
        return found.computeIfAbsent(outpoint, findBelow);
    }

    @Override
    public void prefetch(List<OutPoint> outpoints) {
        index();
        List<OutPoint> unknown = new ArrayList<>();
        for (OutPoint outpoint : outpoints) {
            if (!found.containsKey(outpoint) && !changed.containsKey(outpoint)) {
                unknown.add(outpoint);
            }
        }
        List<Utxo> outputs = below.findAll(unknown);
        unknown.forEach(outpoint -> found.put(outpoint, Optional.empty()));
        outputs.forEach(utxo -> found.put(utxo.outpoint(), Optional.of(utxo)));
    }

    /** Applies the changes in order. The list must not change afterwards. */
    public void apply(List<UtxoChange> changes) {
        if (changes.size() > MAX_EVICTED) {
            found = new LinkedHashMap<>();
        } else {
            changes.forEach(change -> found.remove(change.utxo().outpoint()));
        }
        unindexed.add(changes);
    }

    private void index() {
        if (!unindexed.isEmpty()) {
            unindexed.forEach(this::index);
            unindexed.clear();
        }
    }

    private void index(List<UtxoChange> changes) {
        for (UtxoChange change : changes) {
            changed.put(
                    change.utxo().outpoint(),
                    switch (change) {
                        case UtxoChange.Created(Utxo utxo) -> Optional.of(utxo);
                        case UtxoChange.Spent _ -> Optional.empty();
                    });
        }
    }

    /** Discards the pending changes. Call it once the base set contains them. */
    public void clear() {
        unindexed.clear();
        // Map.clear() takes time proportional to the map's peak size.
        if (!changed.isEmpty()) {
            changed = new LinkedHashMap<>();
        }
        if (found.size() > MAX_CACHED) {
            found = new LinkedHashMap<>();
        }
    }
}
