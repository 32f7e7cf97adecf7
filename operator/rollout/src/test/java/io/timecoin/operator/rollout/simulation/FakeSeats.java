package io.timecoin.operator.rollout.simulation;

import io.timecoin.operator.rollout.network.Quorum;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The standbys of a {@link FakeNetwork} and who endorses them. Every owner endorses its own masternodes. */
final class FakeSeats {
    private record Endorsement(String owner, String masternode) {}

    final Set<String> standbys = new TreeSet<>();
    final Set<String> unseated = new TreeSet<>();

    /** Standbys whose heartbeats are not delivered. */
    final Set<String> unheard = new TreeSet<>();

    /** What each voter waits for that supports no change of seats. */
    final Map<String, String> frozenUntil = new TreeMap<>();

    /** Voters that have asked to leave, and wait for their motion. */
    final Set<String> departing = new TreeSet<>();

    /** Voters that have not finished the lock handover. */
    final Set<String> withoutLocks = new TreeSet<>();

    private final Set<Endorsement> endorsements = new HashSet<>();

    /** Whether a registration creates a standby, as under rule set 3. */
    boolean byMotion;

    /** Whether voters have stopped proposing motions. */
    boolean stalled;

    void endorse(String owner, String masternode) {
        endorsements.add(new Endorsement(owner, masternode));
    }

    /** Removes and returns the next standby that is synced and endorsed by a quorum. */
    Optional<String> takeNext(Set<String> voters, Predicate<String> isAtHead) {
        Optional<String> next = next(voters, isAtHead);
        next.ifPresent(standbys::remove);
        return next;
    }

    Optional<String> next(Set<String> voters, Predicate<String> isAtHead) {
        return standbys.stream()
                .filter(name -> !stalled && !unseated.contains(name) && isAtHead.test(name))
                .filter(name ->
                        voters.stream().filter(voter -> endorses(voter, name)).count()
                                >= new Quorum(voters.size()).votes())
                .findFirst();
    }

    private boolean endorses(String voter, String standby) {
        return ownerOf(voter).equals(ownerOf(standby))
                || endorsements.contains(new Endorsement(ownerOf(voter), standby));
    }

    private static String ownerOf(String name) {
        return name.substring(0, name.indexOf('/') + 1);
    }
}
