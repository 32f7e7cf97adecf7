package io.timecoin.simulator.model;

/**
 * An honest voter, packed into two words.
 *
 * @param disk what it stores
 * @param sent what it has signed. Anybody may receive that at any later time, or never
 */
record Voter(long disk, long sent) implements Comparable<Voter> {
    /** The values of {@link Field#SEAT}. */
    static final int STAYS = 0;

    static final int LEAVES = 1;
    static final int JOINS = 2;

    static final Voter NEW = new Voter(0, 0);

    enum Field {
        /** Whether it votes in all sets, only in the first, or in all but the first. */
        SEAT(0, 2),
        /** The height of its newest block. */
        HEAD(2, 4),
        /** It signs nothing below this height: its old head after a repair, or a recovery or rewind block. */
        WAITS_FOR(6, 4),
        /** After a lost disk, the lowest height at which a closing block lets it sign again; otherwise 0. */
        MUTE_UNTIL(10, 4),
        /** The height whose decision ends its pause, or 0. */
        PAUSED_FOR(14, 4),
        /** The voter set to which its claims and debts belong. */
        LOCKS_SET(18, 3),
        CLAIMS(21, 3),
        /** The payments that a closing block must hold. */
        DEBTS(24, 3),
        /** The debts that it has approved in this set. */
        APPROVED(27, 3),
        /** Carried payments that it has yet to store; only with {@link Flaw#CARRIED_PAYMENTS_ARE_STORED_LATER}. */
        UNSTORED(30, 3),
        /** 1 if it was not restored from the backup of the rewind. */
        UNMARKED(33, 1),
        ROUND(34, 1),
        /** One bit for each content of a closing block that it has found good at this height. */
        VERDICTS(35, 8),

        /** A set of payments for each voter set, as in {@link Facts#inSet}. */
        SIGNED_CLAIMS(64, 15),
        SIGNED_APPROVALS(79, 15),
        /** Like {@link #VERDICTS}, for each of two rounds. */
        PREVOTES(94, 16);

        private final boolean isOnDisk;
        private final int shift;
        private final long mask;

        Field(int offset, int bits) {
            this.isOnDisk = offset < Long.SIZE;
            this.shift = offset % Long.SIZE;
            this.mask = (1L << bits) - 1;
        }
    }

    int get(Field field) {
        return (int) (((field.isOnDisk ? disk : sent) >>> field.shift) & field.mask);
    }

    Voter with(Field field, int value) {
        if ((value & ~field.mask) != 0) {
            throw new IllegalArgumentException(field + " cannot hold " + value);
        }
        long change = (long) (get(field) ^ value) << field.shift;
        return field.isOnDisk ? new Voter(disk ^ change, sent) : new Voter(disk, sent ^ change);
    }

    Voter plus(Field field, int bits) {
        return with(field, get(field) | bits);
    }

    Voter minus(Field field, int bits) {
        return with(field, get(field) & ~bits);
    }

    boolean has(Field field, int bits) {
        return Payments.contains(get(field), bits);
    }

    boolean votesIn(int set) {
        return get(Field.SEAT) != (set == 0 ? JOINS : LEAVES);
    }

    boolean isMute() {
        return get(Field.MUTE_UNTIL) > 0;
    }

    boolean isPaused() {
        return get(Field.PAUSED_FOR) > 0;
    }

    Voter withoutLocks() {
        return with(Field.CLAIMS, 0).with(Field.DEBTS, 0).with(Field.APPROVED, 0).with(Field.UNSTORED, 0);
    }

    /** Forgets the rounds of a height that has been decided. */
    Voter withoutRounds() {
        return with(Field.ROUND, 0).with(Field.VERDICTS, 0).with(Field.PREVOTES, 0);
    }

    @Override
    public int compareTo(Voter other) {
        return disk != other.disk ? Long.compare(disk, other.disk) : Long.compare(sent, other.sent);
    }
}
