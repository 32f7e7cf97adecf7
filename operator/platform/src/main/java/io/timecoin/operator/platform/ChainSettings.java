package io.timecoin.operator.platform;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.crds.v1alpha1.spec.Admission;
import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.masternode.AdmissionRule;
import java.util.Optional;

/** Applies a network's genesis to its spec, which may leave the chain's settings out. */
public final class ChainSettings {
    private ChainSettings() {}

    /**
     * Returns the network with the block interval and admission of the genesis. Use the result only for decisions:
     * validation may reject it if it were stored.
     *
     * @param genesis empty for a new chain, and for a joined one until a node has fetched it
     */
    public static TimeNetwork resolve(TimeNetwork network, Optional<Genesis> genesis) {
        return genesis.map(known -> withGenesisSettings(known, network)).orElse(network);
    }

    /**
     * Says how to correct a spec that names another first rule set than the genesis, or that disagrees with it on
     * {@code Endorsed}. The CRD cannot refuse those edits, because the genesis decides what an omitted field means.
     */
    public static Optional<String> contradiction(ChainSpec chain, Genesis genesis) {
        if (FirstRuleSet.differs(chain, genesis)) {
            return Optional.of(FirstRuleSet.refusal(genesis));
        }
        boolean isEndorsed = genesis.admission() == AdmissionRule.ENDORSED;
        if (chain.join() == null
                && chain.admission() != null
                && (chain.admission() == Admission.ENDORSED) != isEndorsed) {
            return Optional.of(
                    "spec.chain.admission is %s, but the genesis has %s, which cannot change: leave the field out"
                            .formatted(admission(GenesisFile.admission(chain)), admission(genesis.admission())));
        }
        return Optional.empty();
    }

    private static TimeNetwork withGenesisSettings(Genesis genesis, TimeNetwork network) {
        ChainSpec chain = network.getSpec().chain();
        // An owner who has written Closed wants no masternode to join or leave, whatever the genesis would allow.
        if (chain.join() == null && chain.admission() == Admission.CLOSED) {
            return network;
        }
        ObjectNode tree = (ObjectNode) TimeNetworkCodec.toTree(network);
        tree.withObject("/spec/chain")
                .put("blockInterval", TimeSpan.ofSeconds(genesis.blockIntervalSeconds()).toString())
                .put("admission", admission(genesis.admission()));
        return TimeNetworkCodec.fromTree(tree);
    }

    private static String admission(AdmissionRule rule) {
        return switch (rule) {
            case CLOSED -> "Closed";
            case COLLATERAL -> "Collateral";
            case FREE -> "Free";
            case ENDORSED -> "Endorsed";
        };
    }
}
