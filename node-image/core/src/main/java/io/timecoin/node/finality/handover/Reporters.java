package io.timecoin.node.finality.handover;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.masternode.Member;
import java.util.List;
import java.util.stream.LongStream;

/** Determines which masternodes take part in a lock handover and how many of their reports complete it. */
record Reporters(FinalityChain chain) {
    /** Whether the key was a voter in the set. */
    boolean votedIn(long set, PublicKey key) {
        return chain.setOf(set).filter(members -> members.contains(key)).isPresent();
    }

    /** Whether the key was a voter in this set or any later one, including the current set. */
    boolean votedSince(long set, PublicKey key) {
        return knownSets().anyMatch(number -> number >= set && votedIn(number, key));
    }

    /** Whether the key may forward the set's locks after a takeover. It need not have been a voter in that set. */
    boolean mayForwardLocks(long set, PublicKey key) {
        return chain.setOf(set).isPresent() && chain.members().contains(key);
    }

    /** Counts the keys that were voters in the set. */
    long countOf(long set, List<PublicKey> keys) {
        return keys.stream().filter(key -> votedIn(set, key)).count();
    }

    /** Whether these reporters include an honest voter of every quorum of the set, even if f of them lie. */
    boolean coverEveryQuorum(long set, List<PublicKey> reporters) {
        return chain.setOf(set)
                .filter(members -> countOf(set, reporters) >= members.faulty() + members.honestWitness())
                .isPresent();
    }

    /** Whether one of these is an honest current voter. Former voters do not count: they may have sold their keys. */
    boolean includeHonestVoter(List<PublicKey> takenOver) {
        return countOf(chain.set(), takenOver) > chain.members().faulty();
    }

    /** Returns the voters of every known set, any of which may hold a certificate of an ended set. */
    List<PublicKey> witnesses() {
        return knownSets()
                .mapToObj(chain::setOf)
                .flatMap(set -> set.orElseThrow().members().stream())
                .map(Member::publicKey)
                .distinct()
                .toList();
    }

    /** Returns the numbers of the sets whose voters this node knows, newest first. */
    LongStream knownSets() {
        return LongStream.iterate(chain.set(), set -> set >= 0 && chain.setOf(set).isPresent(), set -> set - 1);
    }
}
