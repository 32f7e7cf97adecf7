package io.timecoin.node.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;

/**
 * What {@code time-node check-backup} has found, after it has restored a backup to a temporary directory. Keys are in
 * hex, and times in ISO 8601.
 *
 * @param genesis the content of {@code genesis.json}
 * @param folder the full copy that it restored, as {@code spec.restore.folder} names it; empty if there is none
 * @param lastEntry the end of the log, as {@code spec.restore.lastEntry} names it; empty for a backup on a claim
 * @param blockTime the timestamp of the newest block
 * @param completeUntil up to when the log says that it has every final payment; empty if it does not say
 * @param finalPayments how many final payments are in no block
 * @param masternodes all that are registered after the newest block
 * @param quorum how many voters must sign the next block
 * @param keys the encrypted keys, which nothing has verified; empty if the backup has none
 * @param peerAnswers whether a node of this chain answers at one of the given addresses
 */
public record BackupReport(
        String genesis,
        String folder,
        String lastEntry,
        long height,
        String blockHash,
        String blockTime,
        String completeUntil,
        long finalPayments,
        List<ReportedMasternode> masternodes,
        int quorum,
        String keys,
        boolean peerAnswers) {
    /** The value of {@code spec.restore.lastEntry} with which a restore reads no log. */
    public static final String NO_ENTRY = "none";

    private static final JsonMapper JSON =
            JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    /** A registered masternode. */
    public record ReportedMasternode(String name, String publicKey, boolean votes) {}

    public BackupReport {
        masternodes = List.copyOf(masternodes);
    }

    /** Returns one line. */
    public String toJson() {
        return JSON.valueToTree(this).toString();
    }

    /**
     * Decodes the output of {@link #toJson}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static BackupReport parse(String json) {
        try {
            return JSON.readValue(json, BackupReport.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }
}
