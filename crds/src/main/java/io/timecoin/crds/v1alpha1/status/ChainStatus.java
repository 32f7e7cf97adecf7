package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The chain as most of the nodes see it. */
@ApiBlock
public record ChainStatus(
        @JsonPropertyDescription("Height of the head.") long height,
        @JsonPropertyDescription("Hash of the head.") @Nullable String headHash,
        @JsonPropertyDescription("Slot of the last block.") @SchemaFrom(type = String.class)
                @Nullable Instant lastBlockTime,
        @JsonPropertyDescription("When the head was last seen to advance.")
                @SchemaFrom(type = String.class)
                @Nullable Instant advancedAt,
        @JsonPropertyDescription("Masternodes that the chain counts.") int members,
        @JsonPropertyDescription("Votes that a block needs.") int quorum,
        @JsonPropertyDescription("Since when fewer masternodes than the quorum are live.")
                @SchemaFrom(type = String.class)
                @Nullable Instant quorumLostSince,
        @JsonPropertyDescription("Slots without a block in time, as the nodes count them.")
                long missedSlots,
        @JsonPropertyDescription("The line by which others join the chain.") @Nullable String join,
        @JsonPropertyDescription("Masternodes of the chain that are live, whoever runs them.")
                int live,
        @JsonPropertyDescription("Masternodes of the chain that run an older version than others.")
                int outdated,
        @JsonPropertyDescription(
                        "The masternodes of the chain, whoever runs them; above 60 only those that are away, wait to stop or run an older version, 100 at most.")
                List<ChainMemberStatus> masternodes,
        @JsonPropertyDescription("Which rules the chain follows, and for whom the next ones wait.")
                @Nullable RulesStatus rules) {
    public ChainStatus {
        masternodes = masternodes == null ? List.of() : List.copyOf(masternodes);
    }

    /** Without the masternodes. */
    public ChainStatus(
            long height,
            @Nullable String headHash,
            @Nullable Instant lastBlockTime,
            @Nullable Instant advancedAt,
            int members,
            int quorum,
            @Nullable Instant quorumLostSince,
            long missedSlots,
            @Nullable String join) {
        this(
                height,
                headHash,
                lastBlockTime,
                advancedAt,
                members,
                quorum,
                quorumLostSince,
                missedSlots,
                join,
                0,
                0,
                List.of(),
                null);
    }

    /** The same with these masternodes, and the rules that they follow. */
    public ChainStatus withMasternodes(
            int live,
            int outdated,
            List<ChainMemberStatus> masternodes,
            @Nullable RulesStatus rules) {
        return new ChainStatus(
                height,
                headHash,
                lastBlockTime,
                advancedAt,
                members,
                quorum,
                quorumLostSince,
                missedSlots,
                join,
                live,
                outdated,
                masternodes,
                rules);
    }

    /** Without a line. */
    public ChainStatus(
            long height,
            @Nullable String headHash,
            @Nullable Instant lastBlockTime,
            @Nullable Instant advancedAt,
            int members,
            int quorum,
            @Nullable Instant quorumLostSince,
            long missedSlots) {
        this(
                height,
                headHash,
                lastBlockTime,
                advancedAt,
                members,
                quorum,
                quorumLostSince,
                missedSlots,
                null);
    }
}
