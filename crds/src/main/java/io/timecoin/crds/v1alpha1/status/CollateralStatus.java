package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** An unspent output that was locked for a masternode, and that its pool's {@code collateralAddress} owns. */
@ApiBlock
public record CollateralStatus(
        @JsonPropertyDescription("Name of the masternode.") @Required String masternode,
        @JsonPropertyDescription("Public key of the masternode.") @Required String publicKey,
        @JsonPropertyDescription("Address that owns the collateral.") @Required String address,
        @JsonPropertyDescription("Amount in TIME.") @Required String amount,
        @JsonPropertyDescription("The registration transaction, whose output 0 is the collateral.") @Required
                String txid,
        @JsonPropertyDescription("Locked while the masternode is registered with it, then Released.") @Required
                CollateralState state,
        @JsonPropertyDescription("How the owner spends released collateral, or why the state may be outdated.")
                @Nullable String message) {
    public CollateralStatus {
        requireNonNull(masternode, "status.collateral.masternode");
        requireNonNull(publicKey, "status.collateral.publicKey");
        requireNonNull(address, "status.collateral.address");
        requireNonNull(amount, "status.collateral.amount");
        requireNonNull(txid, "status.collateral.txid");
        requireNonNull(state, "status.collateral.state");
    }
}
