package io.timecoin.node.certificate.recovery;

/** Thrown when statements or signatures do not form a valid recovery. The message is meant for the user. */
public final class RecoveryRefused extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    RecoveryRefused(String message) {
        super(message);
    }
}
