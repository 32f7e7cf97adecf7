package io.timecoin.operator.controller.apply;

import io.timecoin.operator.rollout.status.ConditionResult;

/**
 * Describes a problem that blocks the reconcile: nothing is created, replaced or deleted until it is resolved.
 *
 * @param message what is wrong with which object, and how to fix it
 */
public record Incident(Reason reason, String message) {
    /** Returns the incident as a False condition, for an optional component that must not block the network. */
    public ConditionResult toCondition(String condition) {
        return new ConditionResult(condition, false, reason.text(), message);
    }

    /** The cause of an incident. */
    public enum Reason {
        /** The key Secret of a registered masternode is missing. */
        KEY_SECRET_MISSING("KeySecretMissing"),
        /** A key Secret holds no key, or not the registered one. */
        KEY_MISMATCH("KeyMismatch"),
        /** A user-supplied Secret has no usable key. */
        KEYS_NOT_FOUND("KeysNotFound"),
        /** The spec names a key source other than the one that the masternodes' keys came from. */
        KEY_SOURCE_CHANGED("KeySourceChanged"),
        /** The genesis is missing while masternodes run its chain. */
        GENESIS_MISSING("GenesisMissing"),
        /** The stored genesis belongs to a different chain than the spec describes. */
        GENESIS_DIFFERS("GenesisDiffers"),
        /** The spec yields an invalid genesis. */
        GENESIS_REFUSED("GenesisRefused"),
        /** An object name that the network needs is taken by something else. */
        NAME_TAKEN("NameTaken"),
        /** A deleted network of the same name is still terminating. */
        PREDECESSOR_GOING("PredecessorGoing"),
        /** The network's namespace is terminating. */
        NAMESPACE_GOING("NamespaceGoing"),
        /** The API server rejects an object built from the spec. */
        OBJECT_REFUSED("ObjectRefused"),
        /** The stored spec has a value that the operator cannot parse. */
        SPEC_UNREADABLE("SpecUnreadable"),
        /** The storage class of a new volume does not exist. */
        STORAGE_CLASS_MISSING("StorageClassMissing"),
        /** The Secret that spec.rpc.tls names is missing or incomplete. */
        TLS_SECRET_MISSING("TlsSecretMissing"),
        /** A new network cannot be restored from the backup that its spec names. */
        RESTORE_FAILED("RestoreFailed"),
        /** The Pod templates of a revision are missing. */
        REVISION_MISSING("RevisionMissing");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** The reason in CamelCase, for conditions and events. */
        public String text() {
            return text;
        }
    }
}
