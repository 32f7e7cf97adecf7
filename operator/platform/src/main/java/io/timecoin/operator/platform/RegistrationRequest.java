package io.timecoin.operator.platform;

import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.wallet.OwnedKey;
import java.time.InstantSource;
import java.util.Optional;

/** A registration or deregistration that a platform attempts until the chain reflects it. */
public sealed interface RegistrationRequest {
    /** Registers a masternode of the spec. */
    record Register(Masternodes.Desired desired) implements RegistrationRequest {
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
            Registrar registrar =
                    new Registrar(genesis, rpc, OwnedKey.of(funding.seed()), sent, clock);
            return switch (this) {
                case Register(Masternodes.Desired desired) -> registrar.register(desired, key);
                case Deregister(String masternode) -> registrar.deregister(masternode, key);
            };
        }
    }
}
