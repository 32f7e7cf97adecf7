package io.timecoin.node.sync;

/**
 * What a peer has said about its chain.
 *
 * @param answered whether it has said how far its chain goes, since it connected or last timed out
 * @param lowest the lowest block that it has
 * @param proven highest height for which it showed a valid certificate
 * @param claimed its height by a certificate that this node cannot check yet
 * @param committed a height that some honest node has, by a proof from before the peer timed out
 */
record PeerChain(boolean answered, long lowest, long proven, long claimed, long committed) {
    static final PeerChain UNKNOWN = new PeerChain(false, 1, 0, 0, 0);

    /** Whether it can give the block of this height. */
    boolean has(long height) {
        return lowest <= height && height <= proven;
    }

    /** Whether it says, without proof, that it can give the block of this height. */
    boolean claims(long height) {
        return lowest <= height && height <= claimed;
    }

    PeerChain keeping(long from) {
        return new PeerChain(answered, from, proven, claimed, committed);
    }

    PeerChain claiming(long height) {
        return new PeerChain(answered, lowest, proven, height, committed);
    }

    PeerChain proved(long height) {
        return new PeerChain(true, lowest, Math.max(height, proven), claimed, committed);
    }

    /**
     * The peer must prove its height again before it is asked again. Only the blocks below its head are certain to exist
     * elsewhere: a faulty peer that withholds the head must not keep this node from voting on it.
     */
    PeerChain afterTimeout() {
        return new PeerChain(false, lowest, 0, 0, Math.max(committed, proven - 1));
    }

    /** Only signatures of current voters make a height certain: former voters may sell their keys. */
    PeerChain inNextSet() {
        return new PeerChain(answered, lowest, proven, claimed, 0);
    }
}
