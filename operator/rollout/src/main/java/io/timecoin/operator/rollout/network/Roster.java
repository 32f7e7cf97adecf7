package io.timecoin.operator.rollout.network;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups the masternodes by comparing the chain's registrations with the spec.
 *
 * @param registered registered masternodes, with or without a seat; rollouts and gates cover them
 * @param following unregistered nodes that follow the chain: RPC-only nodes, and any node of a joined chain; rollouts
 *     and gates cover them too
 * @param joining masternodes that are in the spec but not registered yet
 * @param leaving masternodes that are registered but no longer in the spec
 * @param gone masternodes that are in neither, but still have resources
 * @param lost masternodes that are declared lost, and keep their resources while they are registered
 * @param isKnown whether a node reported the registrations; otherwise they are derived from the stored status
 */
public record Roster(
        List<Masternode> registered,
        List<Masternode> following,
        List<Masternode> joining,
        List<Masternode> leaving,
        List<Masternode> gone,
        List<Masternode> lost,
        boolean isKnown) {
    public Roster {
        registered = List.copyOf(registered);
        following = List.copyOf(following);
        joining = List.copyOf(joining);
        leaving = List.copyOf(leaving);
        gone = List.copyOf(gone);
        lost = List.copyOf(lost);
    }

    /** Groups the observed masternodes. */
    public static Roster of(TimeNetworkSpec spec, Observation observed, TimeNetworkStatus previous, Instant now) {
        List<Masternode> all = observed.masternodes();
        Set<String> members = members(observed, now);
        boolean joins = spec.chain().join() != null;
        boolean isFirst = previous.stable() == null;
        Set<String> wanted = wanted(spec);
        Predicate<Masternode> isWanted = one -> wanted.contains(one.name());
        Predicate<Masternode> isThere = one -> one.assigned().isPresent() || one.instance().isPresent();
        Predicate<Masternode> mayCount = one -> one.tier() != Tier.NONE;
        boolean isFixed = !observed.registrations().isPossible();
        Predicate<Masternode> isMember =
                members.isEmpty()
                        ? one -> !(joins && isFirst) && wasRegistered(one, isWanted.test(one), previous)
                        : one -> observed.registrations().nodeId(one).filter(members::contains).isPresent();
        Predicate<Masternode> isLost = one -> spec.isLost(one.name());
        Predicate<Masternode> counts = (isFixed ? mayCount : mayCount.and(isMember)).and(isLost.negate());
        // A masternode that was declared lost by mistake keeps running while the chain lists it.
        Predicate<Masternode> isKept = counts.or(isWanted).or(isLost.and(isMember));
        Predicate<Masternode> follows =
                counts.negate()
                        .and(isWanted)
                        .and(one -> joins || !mayCount.test(one))
                        .and(one -> isFirst || isThere.test(one));
        return new Roster(
                matching(all, counts),
                matching(all, follows),
                matching(all, isWanted.and(counts.negate()).and(mayCount.or(follows.negate()))),
                isFixed ? List.of() : matching(all, counts.and(isWanted.negate())),
                matching(all, isThere.and(isKept.negate())),
                matching(all, isThere.and(isLost).and(isMember)),
                !members.isEmpty());
    }

    /**
     * Returns the roster under {@code spec.deregistered}: all masternodes leave, and stay as full nodes.
     *
     * @param isRegistering matches a masternode whose registration may be pending; it joins first, or it would join
     *     unattended
     */
    public Roster deregistering(Predicate<Masternode> isRegistering) {
        Predicate<Masternode> joins = isRegistering.or(one -> one.tier() == Tier.NONE);
        List<Masternode> fullNodes =
                Stream.concat(
                                following.stream(),
                                joining.stream().filter(joins.negate().and(one -> one.assigned().isPresent())))
                        .distinct()
                        .toList();
        return new Roster(registered, fullNodes, matching(joining, joins), registered, gone, lost, isKnown);
    }

    /** Whether a pool of the spec has this masternode. */
    public static boolean isWanted(TimeNetworkSpec spec, Masternode masternode) {
        return wanted(spec).contains(masternode.name());
    }

    /** Returns all masternodes that exist or are in the spec, except the {@link #lost} ones. */
    public List<Masternode> all() {
        return Stream.of(registered, following, joining, gone).flatMap(List::stream).distinct().toList();
    }

    /** Returns the masternodes that rollouts and gates cover, in observation order. */
    public List<Masternode> rolloutTargets(Observation observed) {
        return matching(observed.masternodes(), one -> registered.contains(one) || following.contains(one));
    }

    /** Returns the roster after this masternode's next step: registration, deregistration or removal. */
    public Roster after(Masternode changed) {
        boolean leaves = leaving.contains(changed);
        boolean joins = joining.contains(changed);
        boolean votes = changed.tier() != Tier.NONE;
        return new Roster(
                joins && votes ? with(registered, changed) : without(registered, changed),
                joins && !votes ? with(following, changed) : following,
                without(joining, changed),
                without(leaving, changed),
                leaves ? with(gone, changed) : without(gone, changed),
                lost,
                isKnown);
    }

    private static List<Masternode> with(List<Masternode> all, Masternode changed) {
        return Stream.concat(all.stream(), Stream.of(changed)).toList();
    }

    private static List<Masternode> without(List<Masternode> all, Masternode changed) {
        return matching(all, one -> !one.equals(changed));
    }

    /** Returns the registered node IDs, according to the node with the highest head. */
    private static Set<String> members(Observation observed, Instant now) {
        return Network.of(observed, now).head().stream()
                .flatMap(ObservedSeats::registeredIds)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** At the first start the genesis has all masternodes; later a new one appears in the status before it starts. */
    private static boolean wasRegistered(Masternode masternode, boolean wanted, TimeNetworkStatus previous) {
        if (previous.stable() == null) {
            return wanted || masternode.assigned().isPresent();
        }
        boolean scaled =
                Optional.ofNullable(previous.scaling())
                        .filter(scaling -> scaling.masternode().equals(masternode.name()))
                        .filter(Roster::isUnregistered)
                        .isPresent();
        return masternode.assigned().isPresent() && !scaled;
    }

    private static boolean isUnregistered(ScalingStatus scaling) {
        return switch (scaling.step()) {
            case SYNCING, JOINING, REMOVING -> true;
            case LEAVING -> false;
        };
    }

    private static Set<String> wanted(TimeNetworkSpec spec) {
        return spec.masternodes().stream()
                .flatMap(pool -> spec.ordinals(pool).mapToObj(ordinal -> pool.name() + "-" + ordinal))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static List<Masternode> matching(List<Masternode> all, Predicate<Masternode> condition) {
        return all.stream().filter(condition).toList();
    }
}
