package io.timecoin.operator.platform;

import static java.util.Objects.requireNonNullElse;

import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.wallet.OwnedKey;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** A registration or deregistration that a platform attempts until the chain reflects it. */
public sealed interface RegistrationRequest {
    /**
     * Registers a masternode of the spec.
     *
     * @param annotations the network's annotations
     */
    record Register(Masternodes.Desired desired, Map<String, String> annotations) implements RegistrationRequest {
        /** Returns the request for this masternode, if the network's spec has it. */
        public static Optional<Register> of(TimeNetwork network, String masternode) {
            Map<String, String> annotations = requireNonNullElse(network.getMetadata().getAnnotations(), Map.of());
            return Masternodes.find(network.getSpec(), masternode).map(desired -> new Register(desired, annotations));
        }

        @Override
        public String masternode() {
            return desired.name();
        }
    }

    /** Deregisters a masternode, which the spec may no longer list. */
    record Deregister(String masternode) implements RegistrationRequest {}

    String masternode();

    /**
     * Makes one attempt through a synced node. The caller must hold the lock of the funding key.
     *
     * @param key the masternode's key
     * @return what blocks the request; empty while it is pending
     */
    default Optional<RegistrationBlocker> attempt(
            MasternodeKey key,
            MasternodeKey funding,
            Genesis genesis,
            NodeAccess node,
            RegistrationStore sent,
            InstantSource clock)
            throws InterruptedException {
        try (RpcClient rpc = new RpcClient(node)) {
            Registrar registrar = new Registrar(genesis, rpc, OwnedKey.of(funding.seed()), sent, clock);
            return switch (this) {
                case Register(Masternodes.Desired desired, Map<String, String> annotations) ->
                        registrar.register(desired, key, annotations);
                case Deregister(String masternode) -> registrar.deregister(masternode, key);
            };
        }
    }

    /** Names the coins that the funding key must have, for an owner who has yet to create that key. */
    default String cost() {
        return switch (this) {
            case Register(Masternodes.Desired desired, _) ->
                    MasternodeTier.valueOf(desired.pool().tier().name()).collateralTime()
                            + " TIME as collateral, and a fee";
            case Deregister _ -> "a fee";
        };
    }
}
