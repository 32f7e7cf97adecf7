package io.timecoin.operator.platform.kubernetes;

import io.timecoin.crds.v1alpha1.TimeNetwork;

/**
 * Derives the names of a network's Kubernetes objects.
 *
 * @param network name of the TimeNetwork
 */
public record Names(String network) {
    /** Container of the node in the Pod of a masternode. */
    public static final String CONTAINER = "node";

    /** Name of the node container's RPC port. */
    public static final String RPC_PORT = "rpc";

    /** Volume with the data of a masternode, in its Pod. */
    public static final String DATA_VOLUME = "data";

    /** Volume with the masternode's key. */
    public static final String KEY_VOLUME = "key";

    /** Volume with the node's settings file. */
    public static final String SETTINGS_VOLUME = "settings";

    /** Volume for the node's temporary files. */
    public static final String TMP_VOLUME = "tmp";

    /** Entry of the ConfigMap with the genesis. */
    public static final String GENESIS_ENTRY = "genesis.json";

    /** Entry of a Secret with a private key, in PEM. */
    public static final String KEY_ENTRY = "key.pem";

    /** Entry of a masternode's key Secret with the public key, in hexadecimal digits. */
    public static final String PUBLIC_KEY_ENTRY = "public-key";

    /** Entry of a masternode's key Secret with the token of its RPC port. */
    public static final String RPC_TOKEN_ENTRY = "rpc-token";

    /** Entry of the console's Secret with its access key; the other entries are named after masternodes. */
    public static final String CONSOLE_KEY_ENTRY = "key";

    /** Port of the console's Pod and of its Service. */
    public static final int CONSOLE_PORT = 8081;

    public static Names of(TimeNetwork network) {
        return new Names(network.getMetadata().getName());
    }

    /** Deployment, Service, Secret, RBAC objects and request ConfigMap of the console. */
    public String console() {
        return network + "-console";
    }

    /** CronJob that takes backups. */
    public String backups() {
        return network + "-backup";
    }

    /** Deployment and claim of the continuous backup. */
    public String backupLog() {
        return network + "-backup-log";
    }

    /** Pod in which {@code timenet restore} verifies a backup. */
    public String backupCheck() {
        return network + "-backup-check";
    }

    /** ConfigMap with the encrypted keys that each backup carries. */
    public String backupKeys() {
        return network + "-backup-keys";
    }

    /** Service that exposes the peer-to-peer port of one masternode. */
    public String ownPeerService(String masternode) {
        return statefulSet(masternode) + "-p2p";
    }

    /** StatefulSet of a masternode. */
    public String statefulSet(String masternode) {
        return network + "-" + masternode;
    }

    /** The only Pod of a masternode's StatefulSet. */
    public String pod(String masternode) {
        return statefulSet(masternode) + "-0";
    }

    /** Secret with the key of a masternode. */
    public String keySecret(String masternode) {
        return statefulSet(masternode) + "-key";
    }

    /** Volume claim of a masternode, as the StatefulSet controller names it. */
    public String claim(String masternode) {
        return DATA_VOLUME + "-" + pod(masternode);
    }

    /** Headless Service by which masternodes find one another. */
    public String peerService() {
        return network + "-p2p";
    }

    /** Service that exposes the peer-to-peer port outside the cluster. */
    public String externalPeerService() {
        return network + "-p2p-external";
    }

    public String rpcService() {
        return network + "-rpc";
    }

    /** Service that selects only the nodes of tier None. */
    public String rpcOnlyService() {
        return network + "-rpc-only";
    }

    /** Secret with the tokens of clients, which every node accepts. */
    public String rpcClientSecret() {
        return network + "-rpc-client";
    }

    public String genesis() {
        return network + "-genesis";
    }

    /** Secret with the funding key of a Testnet network, if the spec names none. */
    public String fundingSecret() {
        return network + "-funding";
    }

    /** Lease that a process holds while it spends from the funding key. */
    public String fundingLease() {
        return network + "-funding";
    }

    public String peers() {
        return network + "-peers";
    }

    /** Settings of the nodes, by the hash of their text. */
    public String settings(String hash) {
        return network + "-settings-" + hash;
    }

    /** Whether a name was produced by {@link #settings}. */
    public boolean isSettings(String name) {
        return name.startsWith(settings(""));
    }

    /** Job that repairs the data of a masternode. */
    public String repairJob() {
        return network + "-repair";
    }

    /**
     * Job of a preflight check, by its hash. With the longest network name, 48 characters, it has the 63 that a Job may
     * have.
     */
    public String preflightJob(String hash) {
        return network + "-check-" + hash.substring(0, 8);
    }

    /** Job that fills the volume of a masternode from a backup. */
    public String restoreJob(String masternode) {
        return statefulSet(masternode) + "-restore";
    }

    /** ConfigMap with a copy of the stable revision and the rollout history. */
    public String rollouts() {
        return network + "-rollouts";
    }

    /** ControllerRevision that stores a revision. */
    public String revision(String id) {
        return network + "-" + id;
    }
}
