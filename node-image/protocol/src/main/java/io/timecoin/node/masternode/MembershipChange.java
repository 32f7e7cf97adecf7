package io.timecoin.node.masternode;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.PublicKey;

/** A committed registration or deregistration that is queued to take effect. */
public sealed interface MembershipChange {
    /** The key of the affected masternode. */
    PublicKey key();

    /**
     * A masternode joins.
     *
     * @param deposit the registration output; spending it deregisters the masternode
     */
    record Join(Member member, OutPoint deposit) implements MembershipChange {
        @Override
        public PublicKey key() {
            return member.publicKey();
        }
    }

    record Leave(PublicKey key) implements MembershipChange {}
}
