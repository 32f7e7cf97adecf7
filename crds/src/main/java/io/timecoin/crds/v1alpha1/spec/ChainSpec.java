package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.TimeSpan;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Configures the chain that a network creates or joins. It is immutable once the network exists, because the genesis
 * block commits to it.
 */
@ApiBlock
@ValidationRule(
        value = "!has(self.join) || duration(self.blockInterval.replace(' ', '')) == duration('10m')",
        fieldPath = ".blockInterval",
        message = "the genesis of the joined chain decides blockInterval: leave it out")
@ValidationRule(
        value = "!has(self.join) || !has(self.admission) || self.admission == 'Closed'",
        fieldPath = ".admission",
        message = "the genesis of the joined chain decides admission: leave it out")
@ValidationRule(
        value = "!has(self.join) || !has(self.genesisTime)",
        fieldPath = ".genesisTime",
        message = "the genesis of the joined chain decides genesisTime: leave it out")
@ValidationRule(
        value = "!has(self.join) || !has(self.allocations) || size(self.allocations) == 0",
        fieldPath = ".allocations",
        message = "the genesis of the joined chain decides allocations: leave them out")
@ValidationRule(
        value =
                "has(self.join) == has(oldSelf.join) && (!has(self.join) || self.join.genesisHash == oldSelf.join.genesisHash)",
        fieldPath = ".join",
        message = "the chain of a network cannot change: create another network to join another chain")
@ValidationRule(
        value =
                "duration(self.blockInterval.replace(' ', '')) >= duration('1s') && duration(self.blockInterval.replace(' ', '')) <= duration('1h')",
        fieldPath = ".blockInterval",
        message = "blockInterval must be from 1s to 1h")
@ValidationRule(
        value =
                "!has(self.allocations) || self.allocations.all(a, a.address.startsWith(self.network == 'Mainnet' ? 'TIME1' : 'TIME0'))",
        fieldPath = ".allocations",
        message = "addresses begin with TIME0 on Testnet and with TIME1 on Mainnet")
@ValidationRule(
        value = "!has(self.admission) || self.admission != 'Free' || self.network == 'Testnet'",
        fieldPath = ".admission",
        message = "admission Free is for Testnet only: on Mainnet use Closed or Collateral")
@ValidationRule(
        value =
                "(has(self.admission) ? self.admission : 'Closed') == (has(oldSelf.admission) ? oldSelf.admission : 'Closed')",
        fieldPath = ".admission",
        message = "admission cannot change once the network exists")
@ValidationRule(
        value = "self.network == oldSelf.network",
        fieldPath = ".network",
        message = "network cannot change once the network exists")
@ValidationRule(
        value = "duration(self.blockInterval.replace(' ', '')) == duration(oldSelf.blockInterval.replace(' ', ''))",
        fieldPath = ".blockInterval",
        message = "blockInterval cannot change once the network exists")
@ValidationRule(
        value =
                "has(self.genesisTime) == has(oldSelf.genesisTime) && (!has(self.genesisTime) || self.genesisTime == oldSelf.genesisTime)",
        fieldPath = ".genesisTime",
        message = "genesisTime cannot change once the network exists")
@ValidationRule(
        value =
                "(has(self.allocations) ? self.allocations : []) == (has(oldSelf.allocations) ? oldSelf.allocations : [])",
        fieldPath = ".allocations",
        message = "allocations cannot change once the network exists")
@ValidationRule(
        value =
                "has(self.fundingSecret) == has(oldSelf.fundingSecret) && (!has(self.fundingSecret) || self.fundingSecret == oldSelf.fundingSecret)",
        fieldPath = ".fundingSecret",
        message = "fundingSecret cannot change once the network exists")
public record ChainSpec(
        @JsonPropertyDescription(
                        "Network type, which sets the ports and the address prefix. Either type is a chain of its own, not the public TIME Coin chain.")
                @Required
                ChainNetwork network,
        @JsonPropertyDescription(
                        "Time between blocks, from 1s to 1h. Slots are aligned to the genesis time. Ignored with join.")
                @Default("10m")
                @Size(max = TimeSpan.MAX_LENGTH)
                @Pattern(TimeSpan.PATTERN)
                TimeSpan blockInterval,
        @JsonPropertyDescription(
                        "Time of the genesis block in UTC, such as 2026-11-01T00:00:00Z. Default: the creation of the network, rounded up to the next slot.")
                @Pattern("^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$")
                @Size(max = 20)
                @SchemaFrom(type = String.class)
                @Nullable Instant genesisTime,
        @JsonPropertyDescription(
                        "Who may become a masternode after the genesis. Closed: nobody, so replicas cannot change. Collateral: anyone who locks the collateral of a tier above Free. Free: Free masternodes too; Testnet only. Ignored with join.")
                @Default("Closed")
                Admission admission,
        @JsonPropertyDescription("Initial balances, paid by the genesis block.") @Size(max = 64)
                List<Allocation> allocations,
        @JsonPropertyDescription(
                        "Secret whose key.pem entry pays the collateral of masternodes that join later. On Testnet, the genesis funds it and the operator creates it as NAME-funding by default.")
                @Size(max = 253)
                @Nullable String fundingSecret,
        @JsonPropertyDescription(
                        "Joins an existing chain instead of creating one. spec.peers must list at least one of its nodes. Omit the settings that its genesis defines.")
                @Nullable JoinSpec join) {

    public ChainSpec {
        requireNonNull(network, "spec.chain.network");
        blockInterval = requireNonNullElse(blockInterval, TimeSpan.ofSeconds(600));
        admission = requireNonNullElse(admission, Admission.CLOSED);
        allocations = allocations == null ? List.of() : List.copyOf(allocations);
    }

    /**
     * Creates the spec of a new chain, without {@code join}.
     *
     * @deprecated Kept for callers of an earlier release. Use the constructor with all components.
     */
    @Deprecated(since = "1.5.0")
    public ChainSpec(
            ChainNetwork network,
            TimeSpan blockInterval,
            @Nullable Instant genesisTime,
            Admission admission,
            List<Allocation> allocations,
            @Nullable String fundingSecret) {
        this(network, blockInterval, genesisTime, admission, allocations, fundingSecret, null);
    }
}
