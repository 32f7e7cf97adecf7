package io.timecoin.operator.rollout.status;

/** Why a condition is as it is. */
enum ConditionReason {
    /** Nothing is wrong. */
    AS_EXPECTED("AsExpected"),
    /** Nobody answers, so it cannot be told. */
    NO_ANSWER("NoAnswer"),
    /** The network starts for the first time. */
    BOOTSTRAPPING("Bootstrapping"),
    /** Fewer masternodes are live than a block needs. */
    QUORUM_LOST("QuorumLost"),
    /** The head has not moved for longer than a slot and some rounds. */
    BLOCKS_STOPPED("BlocksStopped"),
    /** The newest block has a slot in the future, because clocks were ahead. */
    CHAIN_AHEAD_OF_CLOCK("ChainAheadOfClock"),
    /** Blocks come, but some masternodes do not sign them. */
    MEMBERS_SILENT("MembersSilent"),
    /** Fewer masternodes approve payments than make one final. */
    PAYMENTS_STOPPED("PaymentsStopped"),
    /** Pairs of masternodes without a connection, or with more than one. */
    CONNECTIONS_MISSING("ConnectionsMissing"),
    /** The masternodes are connected, but the connections with some peer keep ending within a minute. */
    PEER_FLAPPING("PeerFlapping"),
    /** A masternode signs nothing more. */
    MASTERNODES_HALTED("MasternodesHalted"),
    /** The network sleeps, as its spec asks. */
    HIBERNATED("Hibernated"),
    /** A masternode that is to sleep has to stay awake for now, or does not exist. */
    CANNOT_SLEEP("CannotSleep"),
    /** The network has slept; masternodes start, and blocks reach the present. */
    WAKING("Waking"),
    /** Masternodes report different versions. */
    VERSION_SKEW("VersionSkew"),
    /** The masternodes of the waves go one after the other. */
    IN_PROGRESS("InProgress"),
    /** A container runs, and does not answer as a masternode does. */
    NOT_A_MASTERNODE("NotAMasternode"),
    /** All are judged but those that were down before. */
    MASTERNODES_DOWN("MasternodesDown"),
    /** A change waits for {@code rollout.paused}, or a failure for a change of the spec. */
    PAUSED("Paused"),
    /** The change failed and was taken back. */
    ROLLED_BACK("RolledBack"),
    /** The change failed and could not be taken back. */
    FAILED("Failed"),
    /** The platform does not let a masternode be made. */
    OBJECT_REFUSED("ObjectRefused"),
    /** A change waits until masternodes may be replaced. */
    OUTSIDE_WINDOW("OutsideWindow"),
    /** A rollout holds at its canaries for {@code rollout.soak}. */
    SOAKING("Soaking"),
    /** A rollout holds at its canaries until it is promoted. */
    AWAITING_PROMOTION("AwaitingPromotion"),
    /** Masternodes join or leave, one at a time. */
    SCALING("Scaling"),
    /** A masternode cannot be registered: there are no coins to lock. */
    COLLATERAL_MISSING("CollateralMissing"),
    /** More masternodes would leave than the quorum can spare at once, and nobody has confirmed that. */
    UNCONFIRMED("Unconfirmed"),
    /** A standby of the network needs the endorsement of other owners. */
    ENDORSEMENT_MISSING("EndorsementMissing"),
    /** The network's voters are a quorum, and no block has seated its standby yet. */
    SEATING("Seating"),
    /** A masternode lost its seat for silence, and returns after an hour at the head. */
    UNSEATED("Unseated"),
    /** All seats are taken. */
    NO_FREE_SEAT("NoFreeSeat"),
    /** Fewer than four seats tolerate no faulty voter. */
    TOO_FEW_SEATS("TooFewSeats"),
    /** One of the last four voters is absent, and keeps its seat until it is replaced. */
    ABSENT_VOTER_SEATED("AbsentVoterSeated"),
    /** No masternode of the network is registered, as {@code spec.deregistered} asks, and the chain has their locks. */
    DEREGISTERED("Deregistered"),
    /** The chain cannot go on without the masternodes that {@code spec.deregistered} would take away. */
    LEAVE_REFUSED("LeaveRefused"),
    /** The genesis lets no such masternode join or leave. */
    ADMISSION_CLOSED("AdmissionClosed");

    private final String text;

    ConditionReason(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }
}
