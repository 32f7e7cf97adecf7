package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the TimeNetwork conditions, in the order of the status. */
public enum ConditionType {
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
    /** Every registered masternode of the network has a vote; only on an open chain from rule set 3 on. */
    SEATED("Seated"),
    /**
     * The seats tolerate a faulty voter; on an open chain from rule set 3 on, and while a voter is lost or abstains.
     */
    FAULT_TOLERANT("FaultTolerant"),
    /** The masternodes in {@code spec.hibernate} are hibernated; present only while it lists any. */
    HIBERNATED("Hibernated"),
    /** No masternode's disk is almost full, or will be soon; absent if none reports its disk. */
    DISK_SPACE_AVAILABLE("DiskSpaceAvailable"),
    /** Present only while payments keep a rule set from activating. */
    PROTOCOL_UPGRADABLE("ProtocolUpgradable"),
    /** Manual action is needed. */
    DEGRADED("Degraded"),
    /** Every volume holds its masternode's data, and has the size and reclaim policy of the spec. */
    VOLUMES_MATCH("VolumesMatch"),
    /** Present only while a pool's {@code env} has variables that are ignored. */
    VARIABLES_APPLIED("VariablesApplied"),
    /** Present only while a pool's rewards go to an address whose key nobody has. */
    REWARDS_SPENDABLE("RewardsSpendable"),
    /** Present only while the ServiceMonitor that the spec asks for cannot be created. */
    MONITORED("Monitored"),
    /** The last scheduled backup completed in time; only with {@code spec.backup}. */
    BACKED_UP("BackedUp"),
    /** The object store has everything that was final a minute ago; only with a continuous backup. */
    BACKUP_CURRENT("BackupCurrent"),
    /** A backup carries the current keys; only with {@code spec.backup}, on Mainnet or with recipients. */
    KEYS_BACKED_UP("KeysBackedUp"),
    /** The console's Pod is ready; only while the console is enabled. */
    CONSOLE_AVAILABLE("ConsoleAvailable"),
    /** Present only while the Secret with the funding key is missing. */
    FUNDING_KEY_AVAILABLE("FundingKeyAvailable"),
    /** The quorum survives the loss of any one host or zone. */
    MASTERNODES_SPREAD("MasternodesSpread"),
    /** The spec has its outcome: it is applied, or {@link #STALLED}. A pipeline waits for this. */
    SETTLED("Settled"),
    /** Work is in progress; a summary for kstatus. */
    RECONCILING("Reconciling"),
    /** Work cannot continue without manual action; a summary for kstatus. */
    STALLED("Stalled");

    private final String text;

    ConditionType(String text) {
        this.text = text;
    }

    /** Returns the condition's type; empty if only a newer operator knows it. */
    public static Optional<ConditionType> of(Condition condition) {
        return Stream.of(values()).filter(type -> type.matches(condition)).findFirst();
    }

    public String text() {
        return text;
    }

    /** Whether the condition has this type. */
    public boolean matches(Condition condition) {
        return text.equals(condition.getType());
    }

    /** Returns the status's condition of this type. */
    public Optional<Condition> findIn(TimeNetworkStatus status) {
        return status.conditions().stream().filter(this::matches).findFirst();
    }

    /** Whether the status has this condition, and it is True. */
    public boolean isTrueIn(TimeNetworkStatus status) {
        return findIn(status).filter(ConditionStatus.TRUE::matches).isPresent();
    }
}
