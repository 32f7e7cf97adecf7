package io.timecoin.operator.rollout.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.simulation.Behaviour;
import io.timecoin.operator.rollout.simulation.FakeNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The status of a chain's masternodes, of which only gold-0 belongs to this network. */
class ChainMembersTest {

    private final FakeNetwork network = new FakeNetwork(Instant.EPOCH, Duration.ofSeconds(2));

    @Test
    void listsEveryMasternodeWithItsVersionAndLiveness() {
        start("gold-0", "1.10.0");
        start("others/gold-0", "1.9.0");
        start("others/gold-1", "1.10.0");
        start("others/gold-2", "1.10.0");
        network.advance(Duration.ofSeconds(10));
        network.stop("others/gold-2");

        ChainStatus chain = look();

        assertThat(chain.live()).isEqualTo(3);
        assertThat(chain.outdated()).isEqualTo(1);
        assertThat(chain.masternodes())
                .containsExactly(
                        new ChainMemberStatus("id-gold-0", "gold-0", true, true, "1.10.0", false, null, null),
                        new ChainMemberStatus("id-others/gold-0", "gold-0", false, true, "1.9.0", true, null, null),
                        new ChainMemberStatus("id-others/gold-1", "gold-1", false, true, "1.10.0", false, null, null),
                        new ChainMemberStatus("id-others/gold-2", "gold-2", false, false, null, false, null, null));
    }

    @Test
    void largeChainListsOnlyNotableMasternodes() throws Exception {
        start("gold-0", "1.1.0");
        for (int i = 0; i < 150; i++) {
            start("others/gold-" + i, i < 3 ? "1.0.0" : "1.1.0");
        }
        network.advance(Duration.ofSeconds(4));
        assertThat(look().masternodes())
                .extracting(ChainMemberStatus::name)
                .containsExactly("gold-0", "gold-1", "gold-2");

        for (int i = 0; i < 150; i++) {
            network.stop("others/gold-" + i);
        }

        assertThat(look().masternodes()).hasSize(100);
        assertThat(new JsonMapper().writeValueAsString(look().masternodes()).length()).isLessThan(20_000);
    }

    private void start(String name, String version) {
        Revision revision = Revision.of(Networks.withImage(Networks.gold(1), "time-node:" + version));
        network.define(revision, Behaviour.GOOD);
        network.add(name, "gold", Tier.GOLD, Optional.empty());
        network.assign(name, revision.id());
    }

    private ChainStatus look() {
        Observation own = network.observeThoseOf("gold");
        TimeNetwork resource = Networks.resource(Networks.gold(own.masternodes().size()));
        return ChainMembers.of(ReconcileInput.of(resource, own, TimeNetworkStatus.builder().build(), network.now()));
    }
}
