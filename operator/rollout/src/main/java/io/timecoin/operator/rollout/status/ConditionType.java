package io.timecoin.operator.rollout.status;

/** Lists the TimeNetwork conditions, in the order of the status. */
enum ConditionType {
    /** Enough masternodes are live for blocks to be decided. */
    READY("Ready"),
    /** Every pair of masternodes holds exactly one connection. */
    HANDSHAKES_HEALTHY("HandshakesHealthy"),
    /** The chain height increases. */
    BLOCKS_ADVANCING("BlocksAdvancing"),
    /** Enough masternodes approve payments for them to become final. */
    PAYMENTS_FINAL("PaymentsFinal"),
    /** All masternodes report one version. */
    VERSIONS_MATCH("VersionsMatch"),
    /** Every masternode runs what the spec asks for, and passed the gates. */
    ROLLOUT_COMPLETE("RolloutComplete"),
    /** There are as many masternodes as the spec asks for. */
    SCALED("Scaled"),
    /** Every registered masternode of the network has a vote; only on an open chain under rule set 3. */
    SEATED("Seated"),
    /** The seats tolerate a faulty voter; only on an open chain under rule set 3. */
    FAULT_TOLERANT("FaultTolerant"),
    /** The masternodes in {@code spec.hibernate} are hibernated; present only while it lists any. */
    HIBERNATED("Hibernated"),
    /** Manual action is needed. */
    DEGRADED("Degraded");

    private final String text;

    ConditionType(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }
}
