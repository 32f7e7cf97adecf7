package io.timecoin.operator.controller;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.controller.jobs.UploaderPoll;
import io.timecoin.operator.controller.membership.RegistrationAttempt;
import io.timecoin.operator.controller.observe.VersionCache;
import io.timecoin.operator.controller.resources.NodeConfigFile;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.platform.kubernetes.FundingLeases;

/**
 * Holds results that later reconciles can reuse while the live objects are unchanged.
 *
 * @param settled per object found up to date: the inputs that its desired state was built from
 * @param geneses per genesis ConfigMap: the parsed genesis
 * @param keys per key Secret: the public key derived from its private key
 * @param revisions per ControllerRevision: the parsed content
 * @param lastRevisions per revision in use, by network and ID: its content, to recreate it if it is deleted
 * @param lastSettings per settings ConfigMap in use, by network and name: its text, for the same purpose
 * @param attempts per key Secret: the masternode's last attempt to register or deregister
 * @param consoleOutcomes per console ConfigMap: the outcome of its request
 * @param notices per Pod: what its current process was last told about its claim
 * @param uploaders up to when the continuous backups were complete
 * @param leases since when other holders have had the networks' funding Leases
 */
record Caches(
        VersionCache<Object> settled,
        VersionCache<Genesis> geneses,
        VersionCache<PublicKey> keys,
        VersionCache<RevisionContent> revisions,
        VersionCache<RevisionContent> lastRevisions,
        VersionCache<NodeConfigFile> lastSettings,
        VersionCache<RegistrationAttempt> attempts,
        VersionCache<String> consoleOutcomes,
        VersionCache<VolumeNotices.Sent> notices,
        UploaderPoll uploaders,
        FundingLeases leases) {
    Caches() {
        this(
                new VersionCache<>(),
                new VersionCache<>(),
                new VersionCache<>(),
                new VersionCache<>(),
                new VersionCache<>(),
                new VersionCache<>(),
                new VersionCache<>(),
                new VersionCache<>(),
                new VersionCache<>(),
                new UploaderPoll(),
                new FundingLeases());
    }
}
