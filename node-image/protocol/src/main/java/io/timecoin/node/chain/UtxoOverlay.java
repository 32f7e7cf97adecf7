package io.timecoin.node.chain;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A set of unspent outputs with changes that the set below does not know yet. What was found below is remembered, for it is
 * asked for several times; so the set below must change only as this one has.
 */
public final class UtxoOverlay implements UtxoSource {
    /** Outputs that are remembered beyond {@link #clear}, some 5 MB: a block asks again for what its payments spend. */
    private static final int MOST_FOUND = 16_384;

    private final UtxoSource below;
    private final Function<OutPoint, Optional<Utxo>> findBelow;
    private Map<OutPoint, Optional<Utxo>> changed = new LinkedHashMap<>();
    private Map<OutPoint, Optional<Utxo>> found = new LinkedHashMap<>();

    /** Without changes. */
    public UtxoOverlay(UtxoSource below) {
        this.below = below;
        this.findBelow = below::find;
    }

    @Override
    public Optional<Utxo> find(OutPoint outpoint) {
        if (changed.containsKey(outpoint)) {
            return changed.get(outpoint);
        }
        return found.computeIfAbsent(outpoint, findBelow);
    }

    /** Finds these outputs at once, so that none of them has to be looked for later. */
    public void findAhead(List<OutPoint> outpoints) {
        List<OutPoint> unknown =
                outpoints.stream()
                        .filter(outpoint ->
                                !found.containsKey(outpoint) && !changed.containsKey(outpoint))
                        .toList();
        List<Utxo> outputs = below.findAll(unknown);
        unknown.forEach(outpoint -> found.put(outpoint, Optional.empty()));
        outputs.forEach(utxo -> found.put(utxo.outpoint(), Optional.of(utxo)));
    }

    @Override
    public List<Utxo> findAll(List<OutPoint> outpoints) {
        findAhead(outpoints);
        return UtxoSource.super.findAll(outpoints);
    }

    /** Applies the changes in order. */
    public void apply(List<UtxoChange> changes) {
        for (UtxoChange change : changes) {
            found.remove(change.utxo().outpoint());
            changed.put(
                    change.utxo().outpoint(),
                    switch (change) {
                        case UtxoChange.Created(Utxo utxo) -> Optional.of(utxo);
                        case UtxoChange.Spent _ -> Optional.empty();
                    });
        }
    }

    /** Forgets the changes: the set below has them by now. */
    public void clear() {
        // To clear a map takes as long as it ever was large.
        if (!changed.isEmpty()) {
            changed = new LinkedHashMap<>();
        }
        if (found.size() > MOST_FOUND) {
            found = new LinkedHashMap<>();
        }
    }
}
