package io.timecoin.node.certificate.commit;

/**
 * A consensus message that has passed {@link ConsensusVerifier}. A vote comes from a voter of its height, a proposal
 * comes from the leader of its round and has a valid proof of any lock it claims, and a certificate holds valid
 * precommits from a quorum.
 */
public final class Verified<T> {
    private final T message;

    Verified(T message) {
        this.message = message;
    }

    /** Skips verification. Use only for messages that this node signed, or verified before storing them. */
    public static <T> Verified<T> trusted(T message) {
        return new Verified<>(message);
    }

    public T message() {
        return message;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Verified<?> that && message.equals(that.message);
    }

    @Override
    public int hashCode() {
        return message.hashCode();
    }

    @Override
    public String toString() {
        return message.toString();
    }
}
