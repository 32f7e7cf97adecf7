package io.timecoin.simulator.forgery;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.simulator.network.VirtualNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** The ways in which one signature, or one of a quorum, can be wrong. */
record Forgeries(VirtualNode node, Signer outsider, Random random) {
    /** Signs with one key, and names another. */
    private record Impostor(PublicKey publicKey, Signer actual) implements Signer {
        @Override
        public Signature sign(Bytes message) {
            return actual.sign(message);
        }
    }

    MemberSet voters() {
        return node.disk().membership().set();
    }

    /** Returns a valid key without a seat, or a voter's name with the wrong key. */
    Signer wrongSigner() {
        return random.nextBoolean() ? outsider : new Impostor(any(voters().members()).publicKey(), node.signer());
    }

    /**
     * Returns a quorum of signatures, of which one is missing, repeated or by the wrong signer; more, if too few are
     * genuine.
     *
     * @param genuine at least one
     */
    <T> List<T> nearQuorum(List<T> genuine, Function<Signer, T> sign) {
        List<T> items = new ArrayList<>(genuine.subList(0, Math.clamp(voters().quorum() - 1, 1, genuine.size())));
        int kind = random.nextInt(4);
        while (kind > 0 && items.size() < voters().quorum()) {
            items.add(random.nextInt(items.size() + 1), kind == 1 ? any(items) : sign.apply(wrongSigner()));
        }
        return items;
    }

    boolean oneIn(int odds) {
        return random.nextInt(odds) == 0;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
