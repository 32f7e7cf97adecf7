package io.timecoin.operator.rollout.simulation;

import io.timecoin.operator.rollout.network.Revision;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is wrong with a generated image or setting. An image names its fault in its repository, and a pool in its label
 * {@value #LABEL}, so a template alone says how its nodes behave.
 */
record Fault(String name, Behaviour behaviour, Optional<Defect> defect) {
    static final String LABEL = "fault";

    /** The label of a setting that the preflight refuses. */
    static final String MISTYPED = "MISTYPED";

    static final Fault NEVER_SIGNS = of(Behaviour.NEVER_SIGNS);
    static final Fault NEVER_PROPOSES = of(Defect.NEVER_PROPOSES);

    static final Fault SIGNS_ONCE = of(Defect.SIGNS_ONCE);
    static final Fault ABSTAINS = of(Defect.ABSTAINS);

    /** The faults that only users notice: those who pay, those who call a node, and their own check. */
    static final List<Fault> OF_USERS =
            List.of(
                    of(Defect.IGNORES_PAYMENTS),
                    of(Defect.REFUSES_CLIENTS),
                    new Fault("fails_check", Behaviour.GOOD, Optional.empty()));

    /** The faults that the gates find in a voter's first wave, or in the blocks. */
    static final List<Fault> ALL =
            Stream.concat(
                            Stream.of(Behaviour.values())
                                    .filter(behaviour -> behaviour != Behaviour.GOOD)
                                    .map(Fault::of),
                            Stream.of(Defect.values())
                                    .filter(defect -> defect != Defect.SIGNS_ONCE && defect != Defect.ABSTAINS)
                                    .filter(defect ->
                                            defect != Defect.IGNORES_PAYMENTS && defect != Defect.REFUSES_CLIENTS)
                                    .map(Fault::of))
                    .toList();

    static Fault of(Behaviour behaviour) {
        return new Fault(nameOf(behaviour), behaviour, Optional.empty());
    }

    private static Fault of(Defect defect) {
        return new Fault(nameOf(defect), Behaviour.GOOD, Optional.of(defect));
    }

    private static String nameOf(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    static Optional<Fault> ofImage(String image) {
        return Stream.of(ALL, List.of(SIGNS_ONCE, ABSTAINS), OF_USERS)
                .flatMap(List::stream)
                .filter(fault -> image.startsWith(fault.name + "/"))
                .findFirst();
    }

    /** The fault of its image, or else that of its pool's settings. */
    static Optional<Fault> of(FakeRevisions.Template template) {
        String label = template.labels().get(LABEL);
        return ofImage(template.image()).or(() -> ALL.stream().filter(fault -> fault.name.equals(label)).findFirst());
    }

    /** Makes a pool's nodes show this fault on a revision. */
    void define(FakeNetwork network, Revision revision, String pool) {
        network.define(revision, pool, behaviour);
        defect.ifPresent(hidden -> network.define(revision, pool, hidden));
    }
}
