package io.timecoin.node.settings;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a platform tells a node about the volume that it runs on, with {@code POST /volume}. The data directory keeps
 * the ID, so a copy of it shows on any other volume (backup-reference.md, Replaced claims).
 *
 * @param id never used for another volume; on Kubernetes, the UID of the claim
 */
public record VolumeNotice(String id, Origin origin) {
    /**
     * The file by which a platform announces notices, so that a voter signs nothing before it has one. The file is
     * beside the peer list, so no setting names it, and older nodes ignore it.
     */
    public static final String MARKER_FILE = "verify-volume";

    /** The content of that file, for people who find it. Nodes check only that it exists. */
    public static final String MARKER_TEXT =
            "A voter in a new Pod signs once the operator has confirmed that its volume was not replaced.\n";

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,128}");

    /** What the platform knows about the volume's past. */
    public enum Origin {
        /** The key has never run on another volume. */
        FIRST,
        /** The platform has seen no replacement. Data that names no volume is current. */
        KNOWN,
        /** It has replaced another volume. Only data that names this one is current. */
        REPLACED,
        /** The owner vouches that its data is current, whichever volume that names. */
        VOUCHED;

        /** Returns the value in a request, such as {@code known}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the notice with the fields of a request; empty if one of them is invalid. */
    public static Optional<VolumeNotice> of(String id, String origin) {
        return Arrays.stream(Origin.values())
                .filter(known -> known.text().equals(origin) && ID.matcher(id).matches())
                .findFirst()
                .map(known -> new VolumeNotice(id, known));
    }
}
