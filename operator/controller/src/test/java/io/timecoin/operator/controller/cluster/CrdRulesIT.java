package io.timecoin.operator.controller.cluster;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Checks every CRD validation rule on a real API server: a rejected value, its message, and a similar accepted value.
 */
@ExtendWith(ApiServer.class)
class CrdRulesIT {
    private static final String YAML =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: rules, namespace: default}
            spec:
              image: time-node:1.0.0
              chain: {network: Testnet, blockInterval: 2s}
              masternodes:
              - {name: gold, tier: Gold, replicas: 2, storage: {size: 10Gi}}
              - {name: free, tier: Bronze, replicas: 1}
              rollout: {canary: 0}
            """;

    /** Format: original text ~ rejected replacement ~ message ~ accepted replacement. */
    private static final List<String> REFUSED =
            List.of(
                    "size: 10Gi ~ size: 10Gi, maxSize: 10G ~ maxSize must be at least size ~ size: 10Gi, maxSize: 10240Mi",
                    "tier: Bronze ~ tier: None ~ not counting tier None ~ tier: Silver",
                    "rollout: {canary: 0} ~ inheritedMetadata: {labels: {time-coin.io/network: a}} ~ each label needs a valid key ~ inheritedMetadata: {labels: {example.com/team: a}}",
                    "rollout: {canary: 0} ~ inheritedMetadata: {annotations: {cost center: a}} ~ each annotation needs a valid key ~ inheritedMetadata: {annotations: {cost-center: a b}}",
                    "rollout: {canary: 0} ~ p2p: {tls: {secretName: a}} ~ tls is for rpc ~ rpc: {tls: {secretName: a}}",
                    "rollout: {canary: 0} ~ p2p: {tlsOffloaded: true} ~ tlsOffloaded is for rpc ~ rpc: {tlsOffloaded: true}",
                    "replicas: 2 ~ replicas: 2, env: [{name: A, value: a, valueFrom: {secretKeyRef: {name: a, key: a}}}] ~ a variable has value or valueFrom, not both ~ replicas: 2, env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}]",
                    "replicas: 2 ~ replicas: 2, volumes: [{name: data}] ~ are reserved volume names ~ replicas: 2, volumes: [{name: cache}]",
                    "replicas: 2 ~ replicas: 2, initContainers: [{name: node}] ~ node is a reserved container name ~ replicas: 2, initContainers: [{name: proxy}]",
                    "canary: 0 ~ window: {start: \"22:00\", duration: 25h} ~ duration must be from 1m to 24h ~ window: {start: \"22:00\", duration: 24h}",
                    "canary: 0 ~ window: {start: \"22:00\", duration: 1h, timeZone: Europe/Atlantis} ~ timeZone must be UTC or a name such as Europe/Berlin ~ window: {start: \"22:00\", duration: 1h, timeZone: Europe/Berlin}",
                    "rollout: {canary: 0} ~ rpc: {service: {perMasternode: true}} ~ perMasternode is for p2p.service ~ p2p: {service: {perMasternode: true}}",
                    "name: rules ~ name: 1rules ~ metadata.name must be lower-case letters, digits and '-' ~ name: rules-1",
                    "name: gold, ~ `name: abcdefghijklmnopqrstuvwxyzabcdefg,` ~ Too long: may not be more than 32 ~ `name: abcdefghijklmnopqrstuvwxyzabcdef,`",
                    "time-node:1.0.0 ~ time-node ~ image must be name:tag, such as time-node:1.1.0 ~ time-node:1.0.0-rc.1",
                    "blockInterval: 2s ~ blockInterval: 2h ~ blockInterval must be from 1s to 1h ~ blockInterval: 59m 60.0 s",
                    "blockInterval: 2s ~ `blockInterval: 2s, allocations: [{address: TIME1111111111111111111111111111111111, amount: \"1\"}]` ~ addresses begin with TIME0 on Testnet and with TIME1 on Mainnet ~ `blockInterval: 2s, allocations: [{address: TIME0111111111111111111111111111111111, amount: \"1\"}]`",
                    "blockInterval: 2s ~ `blockInterval: 2s, admission: Endorsed, firstRuleSet: 2` ~ admission Endorsed needs firstRuleSet 3 or later ~ `blockInterval: 2s, admission: Endorsed, firstRuleSet: 3`",
                    "replicas: 2 ~ replicas: 1 ~ a network needs 3 masternodes or more in all pools together ~ replicas: 3",
                    "replicas: 2 ~ replicas: 1000 ~ a network may have 1000 masternodes at most ~ replicas: 999",
                    "name: free ~ name: gold ~ names of pools must be unique ~ name: silver",
                    "replicas: 2 ~ `replicas: 2, rewardAddress: TIME1111111111111111111111111111111111` ~ rewardAddress begins with TIME0 on Testnet and with TIME1 on Mainnet ~ `replicas: 2, rewardAddress: TIME0111111111111111111111111111111111`",
                    "replicas: 2 ~ `replicas: 2, collateralAddress: TIME1111111111111111111111111111111111` ~ collateralAddress begins with TIME0 on Testnet and with TIME1 on Mainnet ~ `replicas: 2, collateralAddress: TIME0111111111111111111111111111111111`",
                    "replicas: 2 ~ `replicas: 2, collateralAddress: TIME0ChangeThisToYourAddressXXXXZHmUky` ~ nobody has the key of this placeholder ~ `replicas: 2, collateralAddress: TIME0111111111111111111111111111111111`",
                    "tier: Bronze ~ `tier: Free, collateralAddress: TIME0111111111111111111111111111111111` ~ tiers None and Free lock no collateral ~ `tier: Bronze, collateralAddress: TIME0111111111111111111111111111111111`",
                    "canary: 0 ~ maxUnavailable: 0% ~ `maxUnavailable must be Quorum, a number from 1 to 1000, or a percentage from 1% to 100%` ~ maxUnavailable: 25%",
                    "canary: 0 ~ canary: 0, soak: 30m ~ soak and promotion: Manual hold a rollout at its canaries ~ canary: 1, soak: 30m",
                    "canary: 0 ~ canary: 0, promotion: Manual ~ set canary to 1 or more ~ canary: 1, promotion: Manual",
                    "canary: 0 ~ canary: 1, promotion: Manual, strategy: AllAtOnce ~ a strategy other than AllAtOnce ~ canary: 1, soak: 0s, strategy: AllAtOnce",
                    "canary: 0 ~ progressDeadline: 10s ~ progressDeadline must be 1s or more and longer than gates.handshakes.stableFor ~ progressDeadline: 0h0m11s",
                    "rollout: {canary: 0} ~ `peers: [{address: \"seed:65536\"}]` ~ the port of a peer must be from 1 to 65535 ~ `peers: [{address: \"seed:65535\"}]`",
                    "rollout: {canary: 0} ~ restore: {rewind: true} ~ set either claimName or objectStore ~ restore: {rewind: true, objectStore: {url: 's3://b'}}",
                    "rollout: {canary: 0} ~ restore: {rewind: true, claimName: a, objectStore: {url: 's3://b'}} ~ set either claimName or objectStore ~ restore: {rewind: true, claimName: a}",
                    "rollout: {canary: 0} ~ restore: {rewind: true, claimName: a, lastEntry: none} ~ lastEntry needs objectStore ~ restore: {rewind: true, objectStore: {url: 's3://b'}, lastEntry: none}",
                    "rollout: {canary: 0} ~ backup: {schedule: a, claimName: a, objectStore: {url: 's3://b/../c'}} ~ spec.backup.objectStore.url in body should match ~ backup: {schedule: a, claimName: a, objectStore: {url: 's3://b/v1.0/c/'}}",
                    "rollout: {canary: 0} ~ restore: {rewind: true, objectStore: {url: 's3://b', endpoint: 'https://me:pw@s3.example'}} ~ spec.restore.objectStore.endpoint in body should match ~ restore: {rewind: true, objectStore: {url: 's3://b', endpoint: 'http://[::1]:9000'}}",
                    "canary: 0 ~ `gates: {interval: 99ms}` ~ interval must be from 100ms to 10m ~ `gates: {interval: 100ms}`",
                    "canary: 0} ~ `canary: 0}\n  rpc: {service: {loadBalancerSourceRanges: [10.0.0.0/8]}}` ~ loadBalancerSourceRanges needs type LoadBalancer ~ `canary: 0}\n  rpc: {service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}}`",
                    "name: rules, ~ `name: a-name-that-is-much-too-long-for-what-is-to-be-named-after-it,` ~ names a StatefulSet and may have 52 characters at most ~ `name: a-name-of-forty-four-characters-which-fits-i,`");

    private static final String JOIN =
            "join: {genesisHash: %1$s, trusted: {height: 3, hash: %1$s}}".formatted("ab".repeat(32));

    private static final String JOINED =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: rules, namespace: default}
            spec:
              image: time-node:1.0.0
              chain: {network: Testnet, %s}
              peers: [{address: "seed:24100"}]
              masternodes: [{name: watch, tier: None, replicas: 1}]
              restore: {claimName: backups, rewind: false}
            """
                    .formatted(JOIN);

    /** For a manifest that joins a chain. Format: original text ~ rejected replacement ~ message. */
    private static final List<String> REFUSED_BESIDE_JOIN =
            List.of(
                    "Testnet ~ Testnet, blockInterval: 2s ~ the joined chain decides blockInterval",
                    "Testnet ~ Testnet, admission: Free ~ the joined chain decides admission",
                    "Testnet ~ Testnet, genesisTime: \"2026-11-01T00:00:00Z\" ~ the joined chain decides genesisTime",
                    "Testnet ~ Testnet, allocations: [{address: TIME0111111111111111111111111111111111, amount: \"1\"}] ~ the joined chain decides allocations",
                    "Testnet ~ Testnet, firstRuleSet: 1 ~ the joined chain decides firstRuleSet",
                    "replicas: 1 ~ replicas: 0 ~ a network that joins a chain needs 1 node or more",
                    "[{address: \"seed:24100\"}] ~ [] ~ chain.join needs the address of a node of that chain",
                    "rewind: false ~ rewind: true ~ set rewind to false");

    /** For updates of an existing network. Format: original text ~ rejected replacement ~ message. */
    private static final List<String> FIXED =
            List.of(
                    "blockInterval: 2s ~ blockInterval: 2s, %s ~ the chain of a network cannot change".formatted(JOIN),
                    "network: Testnet ~ network: Mainnet ~ network cannot change once the network exists",
                    "blockInterval: 2s ~ blockInterval: 3s ~ blockInterval cannot change once the network exists",
                    "blockInterval: 2s ~ `blockInterval: 2s, genesisTime: \"2026-11-01T00:00:00Z\"` ~ genesisTime cannot change once the network exists",
                    "blockInterval: 2s ~ `blockInterval: 2s, allocations: [{address: TIME0111111111111111111111111111111111, amount: \"1\"}]` ~ allocations cannot change once the network exists",
                    "blockInterval: 2s ~ `blockInterval: 2s, admission: Free` ~ admission cannot change once the network exists",
                    "blockInterval: 2s ~ `blockInterval: 2s, fundingSecret: coins` ~ fundingSecret cannot change once the network exists",
                    "tier: Gold ~ tier: Silver ~ tier of a pool cannot change",
                    "tier: Gold ~ `tier: Gold, rewardAddress: TIME0111111111111111111111111111111111` ~ rewardAddress of a pool cannot change",
                    "tier: Gold ~ `tier: Gold, collateralAddress: TIME0111111111111111111111111111111111` ~ collateralAddress of a pool cannot be added",
                    "size: 10Gi ~ `size: 10Gi, storageClassName: fast` ~ storageClassName of a pool cannot change");

    private static final String FREE_ON_MAINNET =
            "tier Free is for Testnet only: on Mainnet use Bronze, Silver or Gold";

    private static final String FREE_ADMISSION =
            "admission Free is for Testnet only: on Mainnet use Endorsed, Collateral or Closed";

    private static final String RECOVERY_DROPPED = "new nodes need recovery.accepted to follow the chain";

    private static final Path CRD = Path.of("../../crds/timenetworks.time-coin.io.yaml");

    @ParameterizedTest
    @FieldSource("REFUSED")
    void rejectsInvalidAndAcceptsValidSpecs(String row, ApiServer.Running server) {
        List<String> cells = cells(row);
        String part = cells.get(0);
        KubernetesClient client = server.admin();
        assertThat(YAML).contains(part);
        assertThat(create(client, YAML.replace(part, cells.get(1)))).contains(cells.get(2));
        assertThat(create(client, YAML.replace(part, cells.get(3)))).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("REFUSED_BESIDE_JOIN")
    void rejectsFieldsThatConflictWithJoin(String row, ApiServer.Running server) {
        List<String> cells = cells(row);
        KubernetesClient client = server.admin();
        assertThat(create(client, JOINED)).isEmpty();
        assertThat(create(client, JOINED.replace(cells.get(0), cells.get(1)))).contains(cells.get(2));
    }

    @Test
    void rejectsTierFreeOnlyOnMainnet(ApiServer.Running server) {
        KubernetesClient client = server.admin();
        String free = YAML.replace("tier: Bronze", "tier: Free");

        assertThat(create(client, free.replace("Testnet", "Mainnet"))).contains(FREE_ON_MAINNET);
        assertThat(create(client, free)).isEmpty();
        assertThat(create(client, YAML.replace("Testnet", "Mainnet"))).isEmpty();

        String admitting = YAML.replace("blockInterval: 2s", "blockInterval: 2s, admission: Free");
        assertThat(create(client, admitting.replace("Testnet", "Mainnet"))).contains(FREE_ADMISSION);
        assertThat(create(client, admitting)).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("FIXED")
    void rejectsChangesToImmutableFields(String row, ApiServer.Running server) {
        List<String> cells = cells(row);
        String part = cells.get(0);
        KubernetesClient client = server.admin();
        assertThat(YAML).contains(part);
        String existing = YAML.replace("name: rules", "name: changed");
        client.resource(parse(existing)).createOr(known -> known.update());

        assertThat(update(client, existing.replace(part, cells.get(1)))).contains(cells.get(2));
        assertThat(update(client, existing.replace("size: 10Gi", "size: 11Gi"))).isEmpty();
        assertThat(update(client, existing.replace(":1.0.0", ":1.1.0"))).isEmpty();
    }

    @Test
    void rejectsOmittingAnAcceptedRecovery(ApiServer.Running server) {
        KubernetesClient client = server.admin();
        String before = YAML.replace("name: rules", "name: recovered");
        String recovered = before + "  recovery: {accepted: [7-%s]}\n".formatted("ab".repeat(32));
        client.resource(parse(recovered)).create();

        assertThat(update(client, before)).contains(RECOVERY_DROPPED);
        assertThat(update(client, before + "  recovery: {accepted: []}\n")).isEmpty();
    }

    @Test
    void everyValidationRuleHasATestCase() throws IOException {
        List<String> proven = new ArrayList<>(List.of(FREE_ON_MAINNET, FREE_ADMISSION, RECOVERY_DROPPED));
        Stream.of(REFUSED, REFUSED_BESIDE_JOIN, FIXED)
                .flatMap(List::stream)
                .map(row -> cells(row).get(2))
                .forEach(proven::add);

        assertThat(new YAMLMapper().readTree(CRD.toFile()).findValues("x-kubernetes-validations"))
                .flatExtracting(rules -> rules.findValuesAsText("message"))
                .isNotEmpty()
                .allSatisfy(message -> assertThat(proven).anyMatch(message::contains));
    }

    /** Bounds, patterns and enumerations, read from the schema itself. */
    @Test
    void everyFieldBoundIsEnforcedAndReportsItsPath(ApiServer.Running server) throws IOException {
        JsonNode spec =
                new YAMLMapper().readTree(CRD.toFile()).at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        List<OutOfBounds> wrong = OutOfBounds.of(spec);
        assertThat(wrong).hasSizeGreaterThan(60);

        KubernetesClient client = server.admin();
        for (OutOfBounds one : wrong) {
            GenericKubernetesResource document = one.in(YAML);
            String refusal = message(() -> client.resource(document).dryRun().create());
            assertThat(refusal).as(one.toString()).contains(one.path());
        }
    }

    private static List<String> cells(String row) {
        return Stream.of(row.split(" ~ ")).map(cell -> cell.replace("`", "").strip()).toList();
    }

    private static String create(KubernetesClient client, String yaml) {
        return message(() -> client.resource(parse(yaml)).dryRun().create());
    }

    private static String update(KubernetesClient client, String yaml) {
        return message(() -> client.resource(parse(yaml)).dryRun().update());
    }

    private static String message(Runnable write) {
        try {
            write.run();
            return "";
        } catch (KubernetesClientException refused) {
            return refused.getStatus() == null
                    ? String.valueOf(refused.getMessage())
                    : refused.getStatus().getMessage();
        }
    }

    private static GenericKubernetesResource parse(String yaml) {
        return KUBERNETES.unmarshal(yaml, GenericKubernetesResource.class);
    }
}
