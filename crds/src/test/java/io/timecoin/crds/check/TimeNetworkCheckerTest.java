package io.timecoin.crds.check;

import static io.timecoin.crds.check.Documents.accepted;
import static io.timecoin.crds.check.Documents.problems;
import static io.timecoin.crds.check.Documents.valid;
import static io.timecoin.crds.check.Documents.with;
import static io.timecoin.crds.check.Documents.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which manifests are accepted, and the error messages for the others. */
class TimeNetworkCheckerTest {

    private static final TimeNetworkChecker CHECKER = new TimeNetworkChecker();
    private static final String FORTY = "a".repeat(40);

    @Test
    void aValidDocumentComesBackWithItsDefaults() {
        TimeNetwork network = accepted(CHECKER.check(valid()));

        assertThat(network.getMetadata().getName()).isEqualTo("testnet");
        assertThat(network.getSpec().rollout().gates().samples()).isEqualTo(3);
        assertThat(network.getSpec().masternodes().get(1).storage().size()).isEqualTo("10Gi");
    }

    @Test
    void aValueThatOnlyTheSchemaAdmitsIsRefusedByItsPath() {
        String backup = "{schedule: '@hourly', claimName: backups, keep: 3000000000}";
        String containers = "[{name: prepare, command: sleep 1}]";

        assertThat(problems(CHECKER.check(with("/spec/backup", backup))))
                .containsExactly("spec.backup.keep: must be an integer up to 2147483647");
        assertThat(problems(CHECKER.check(with("/spec/masternodes/1/initContainers", containers))))
                .containsExactly("spec.masternodes[1].initContainers[0].command: must be a list");
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void everyManifestIsValid(Path manifest) throws IOException {
        assertThat(problems(CHECKER.check(Files.readString(manifest)))).isEmpty();
    }

    @Test
    void theMainnetExampleHasBackupsAndKeepsRewardsOffSigningKeys() throws IOException {
        TimeNetwork mainnet = TimeNetworkCodec.parse(Files.readString(Path.of("../manifests/networks/mainnet.yaml")));

        assertThat(mainnet.getSpec().backup()).isNotNull();
        assertThat(mainnet.getSpec().masternodes()).allMatch(pool -> pool.rewardAddress() != null);
    }

    static Stream<Path> manifests() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../manifests/networks"))) {
            List<Path> manifests = files.filter(f -> f.toString().endsWith(".yaml")).toList();
            assertThat(manifests).hasSizeGreaterThanOrEqualTo(3);
            return manifests.stream();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            value = {
                "/metadata/name ~ time-1",
                "/spec/image ~ time-node:1.0.0",
                "/spec/image ~ registry.example.org:5000/time/time-node:1.0.0-rc.1_x",
                "/spec/image ~ time-node:1.0.0@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
                "/spec/imagePullPolicy ~ Never",
                "/spec/imagePullSecrets ~ [{name: pull}]",
                "/spec/chain/blockInterval ~ 1s",
                "/spec/chain/blockInterval ~ 1h",
                "/spec/chain/genesisTime ~ null",
                "/spec/chain/genesisTime ~ `\"2026-11-01T00:00:00Z\"`",
                "/spec/chain/allocations ~ [{address: TIME0111111111111111111111111111111111, amount: \"1000000\"}]",
                "/spec/masternodes ~ [{name: a, tier: Gold, replicas: 3}]",
                "/spec/masternodes ~ [{name: a, tier: Gold}, {name: b, tier: Gold}, {name: c, tier: Gold}]",
                "/spec/masternodes ~ [{name: a, tier: Gold, replicas: 1000}]",
                "/spec/masternodes/0/rewardAddress ~ TIME0111111111111111111111111111111111",
                "/spec/masternodes/0/resources ~ {requests: {cpu: 1, memory: 512Mi}}",
                "/spec/masternodes/0/labels ~ {team: chain}",
                "/spec/masternodes/0/env ~ [{name: TIME_LOG_FORMAT, value: json}]",
                "/spec/masternodes/0/env ~ [{name: TIME_LOG_LEVEL, valueFrom: {secretKeyRef: {name: mine, key: level}}}]",
                "/spec/masternodes/0/env ~ [{name: _JAVA_OPTIONS, value: -Xmx300m}]",
                "/spec/masternodes/0/envFrom ~ [{configMapRef: {name: mine}, prefix: TIME_}]",
                "/spec/masternodes/0/serviceAccountName ~ chain.reader",
                "/spec/masternodes/0/volumes ~ [{name: logs, emptyDir: {sizeLimit: 1Gi}}]",
                "/spec/masternodes/0/volumeMounts ~ [{name: logs, mountPath: /logs}]",
                "/spec/masternodes/0/initContainers ~ [{name: proxy, image: \"proxy:1\", restartPolicy: Always}]",
                "/spec/peers ~ [{address: \"seed.example.org:24100\"}, {address: \"seed:65535\"}]",
                "/spec/peers ~ [{address: \"[2001:db8::7]:24100\"}, {address: \"[::ffff:192.0.2.7]:24100\"}]",
                "/spec/rpc/service ~ {type: LoadBalancer, loadBalancerSourceRanges: [\"2001:db8::/32\"]}",
                "/spec/rollout/maxUnavailable ~ Quorum",
                "/spec/rollout/maxUnavailable ~ 1",
                "/spec/rollout/maxUnavailable ~ 25%",
                "/spec/rollout/maxUnavailable ~ 100%",
                "/spec/rollout/reserve ~ null",
                "/spec/rollout/reserve ~ 0",
                "/spec/rollout/gates/handshakes ~ {minSuccess: 0%, stableFor: 500ms}",
                "/spec/rollout/gates/interval ~ 100ms",
                "/spec/rollout/gates/interval ~ 10m",
                "/spec/rollout/progressDeadline ~ 11s",
                "/spec/rollout/paused ~ true",
                "/spec/rollout/restartAt ~ today",
                "/spec/rpc/service ~ {type: NodePort, annotations: {a: b}}",
                "/status ~ {phase: Running, chain: {height: 3}}"
            })
    void accepts(String field, String value) {
        assertThat(problems(CHECKER.check(with(field, value)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            quoteCharacter = '`',
            value = {
                "/apiVersion ~ v1 ~ apiVersion: \"v1\" is not allowed: it must be time-coin.io/v1alpha1",
                "/kind ~ Pod ~ kind: \"Pod\" is not allowed: it must be TimeNetwork",
                "/metadata/name ~ Test_Net ~ metadata.name must be lower-case letters, digits and '-', begin with a letter and not end with '-': Services are named after it",
                "/metadata/name ~ 1net ~ metadata.name must be lower-case letters, digits and '-', begin with a letter and not end with '-': Services are named after it",
                "/spec/image ~ time-node ~ spec.image: image must be name:tag, such as time-node:1.1.0",
                "/spec/image ~ `time-node:1 0` ~ spec.image: image must be name:tag, such as time-node:1.1.0",
                "/spec/image ~ Time-Node:1.0.0 ~ spec.image: image must be name:tag, such as time-node:1.1.0",
                "/spec/image ~ \"time-node:\" ~ spec.image: image must be name:tag, such as time-node:1.1.0",
                "/spec/chain/network ~ Devnet ~ spec.chain.network: \"Devnet\" is not allowed: it must be Mainnet or Testnet",
                "/spec/chain/blockInterval ~ 0s ~ spec.chain.blockInterval: blockInterval must be from 1s to 1h",
                "/spec/chain/blockInterval ~ 61m ~ spec.chain.blockInterval: blockInterval must be from 1s to 1h",
                "/spec/chain/blockInterval ~ 2 ~ spec.chain.blockInterval: 2 is not allowed (write 2s): Time between blocks, from 1s to 1h. Slots are aligned to the genesis time. Ignored with join.",
                "/spec/chain/blockInterval ~ fast ~ spec.chain.blockInterval: \"fast\" is not allowed: Time between blocks, from 1s to 1h. Slots are aligned to the genesis time. Ignored with join. (form ^([0-9]{1,6}([.][0-9]{1,3})? ?(ms|s|m|h) ?){1,4}$)",
                "/spec/chain/genesisTime ~ 2026-02-30T00:00:00Z ~ spec.chain.genesisTime: \"2026-02-30T00:00:00Z\" is not a date-time",
                "/spec/chain/allocations ~ [{address: TIME1111111111111111111111111111111111, amount: \"1\"}] ~ spec.chain.allocations: addresses begin with TIME0 on Testnet and with TIME1 on Mainnet",
                "/spec/masternodes ~ [] ~ spec.masternodes: has 0 items: from 1 to 16",
                "/spec/masternodes ~ [{name: a, tier: Gold, replicas: 2}] ~ spec.masternodes: a network needs 3 masternodes or more in all pools together, not counting tier None",
                "/spec/masternodes ~ [{name: a, tier: Gold, replicas: 1000}, {name: b, tier: Gold}] ~ spec.masternodes: a network may have 1000 masternodes at most",
                "/spec/masternodes ~ [{name: a, tier: Gold, replicas: 2}, {name: a, tier: Free}] ~ spec.masternodes: names of pools must be unique",
                "/spec/masternodes/1/name ~ Free ~ spec.masternodes[1].name: \"Free\" is not allowed: Name of the pool, unique in the network. Its masternodes are named <network>-<name>-<ordinal>. (form ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$)",
                "/spec/masternodes/1/tier ~ Golden ~ spec.masternodes[1].tier: \"Golden\" is not allowed: it must be Bronze or Free or Gold or None or Silver",
                "/spec/masternodes/1/replicas ~ -1 ~ spec.masternodes[1].replicas: -1 is not allowed: it must be from 0 to 1000",
                "/spec/masternodes/1/replicas ~ 1001 ~ spec.masternodes[1].replicas: 1001 is not allowed: it must be from 0 to 1000",
                "/spec/masternodes/1/replicas ~ many ~ spec.masternodes[1].replicas: \"many\" is not allowed: it must be a whole number",
                "/spec/masternodes/0/rewardAddress ~ TIME1111111111111111111111111111111111 ~ spec.masternodes: rewardAddress begins with TIME0 on Testnet and with TIME1 on Mainnet",
                "/spec/masternodes/0/collateralAddress ~ TIME1111111111111111111111111111111111 ~ spec.masternodes: collateralAddress begins with TIME0 on Testnet and with TIME1 on Mainnet",
                "/spec/masternodes/0/collateralAddress ~ TIME0ChangeThisToYourAddressXXXXZHmUky ~ spec.masternodes[0].collateralAddress: nobody has the key of this placeholder: use an address from time-cli wallet addresses",
                "/spec/masternodes ~ [{name: a, tier: Gold, replicas: 3}, {name: rpc, tier: None, collateralAddress: TIME0111111111111111111111111111111111}] ~ spec.masternodes[1].collateralAddress: tiers None and Free lock no collateral: remove collateralAddress",
                "/spec/masternodes/0/storage ~ {maxSize: 10G} ~ spec.masternodes[0].storage.maxSize: maxSize must be at least size: raise it too, or remove it",
                "/spec/masternodes/0/storage ~ {size: 0Gi} ~ spec.masternodes[0].storage.size: \"0Gi\" is not allowed: Size of the volume. A smaller value applies only to new volumes. (form ^[1-9][0-9]{0,9}(Ki|Mi|Gi|Ti|k|M|G|T)?$)",
                "/spec/masternodes/0/env ~ [{name: TIME_X, secret: {}}] ~ spec.masternodes[0].env[0].secret: unknown field; known here: name, value, valueFrom",
                "/spec/masternodes/0/env ~ [{name: TIME_X, value: x, valueFrom: {}}] ~ spec.masternodes[0].env[0].valueFrom: a variable has value or valueFrom, not both",
                "/spec/masternodes/0/volumes ~ [{emptyDir: {}}] ~ spec.masternodes[0].volumes[0].name: is required",
                "/spec/masternodes/0/volumes ~ [{name: key, emptyDir: {}}] ~ spec.masternodes[0].volumes: data, genesis, key, peers, settings and tmp are reserved volume names: choose another name",
                "/spec/masternodes/0/initContainers ~ [{name: node, image: \"proxy:1\"}] ~ spec.masternodes[0].initContainers: node is a reserved container name: choose another name",
                "/spec/masternodes/0/resources ~ {limit: {}} ~ spec.masternodes[0].resources.limit: unknown field; did you mean limits?",
                "/spec/rollout/maxUnavailable ~ 0 ~ spec.rollout.maxUnavailable: maxUnavailable must be Quorum, a number from 1 to 1000, or a percentage from 1% to 100%",
                "/spec/rollout/maxUnavailable ~ 99999999999 ~ spec.rollout.maxUnavailable: maxUnavailable must be Quorum, a number from 1 to 1000, or a percentage from 1% to 100%",
                "/spec/rollout/maxUnavailable ~ 0% ~ spec.rollout.maxUnavailable: maxUnavailable must be Quorum, a number from 1 to 1000, or a percentage from 1% to 100%",
                "/spec/rollout/maxUnavailable ~ all ~ spec.rollout.maxUnavailable: maxUnavailable must be Quorum, a number from 1 to 1000, or a percentage from 1% to 100%",
                "/spec/rollout/maxUnavailable ~ [1] ~ spec.rollout.maxUnavailable: [1] is not allowed: it must be a whole number or a string",
                "/spec/rollout/reserve ~ -1 ~ spec.rollout.reserve: -1 is not allowed: it must be from 0 to 1000",
                "/spec/rollout/canary ~ -1 ~ spec.rollout.canary: -1 is not allowed: it must be from 0 to 1000",
                "/spec/rollout/gates/handshakes ~ {minSuccess: 101%} ~ spec.rollout.gates.handshakes.minSuccess: \"101%\" is not allowed: Share of the handshakes started within stableFor that must have completed. (form ^(100|[0-9]{1,2})%$)",
                "/spec/rollout/gates/blocks ~ {minAdvance: 0} ~ spec.rollout.gates.blocks.minAdvance: 0 is not allowed: it must be from 1 to 1000",
                "/spec/rollout/gates/samples ~ 0 ~ spec.rollout.gates.samples: 0 is not allowed: it must be from 1 to 100",
                "/spec/rollout/gates/interval ~ 99ms ~ spec.rollout.gates.interval: interval must be from 100ms to 10m",
                "/spec/rollout/progressDeadline ~ 10s ~ spec.rollout.progressDeadline: progressDeadline must be 1s or more and longer than gates.handshakes.stableFor: no wave could pass",
                "/spec/rollout/paused ~ later ~ spec.rollout.paused: \"later\" is not allowed: it must be true or false",
                "/spec/rollout/onFailure ~ Retry ~ spec.rollout.onFailure: \"Retry\" is not allowed: it must be Pause or Rollback",
                "/spec/peers ~ [{address: seed}] ~ spec.peers[0].address: \"seed\" is not allowed: Address of the peer: host:port or [IPv6 address]:port. (form ^([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}$)",
                "/spec/peers ~ [{address: \"2001:db8::7:24100\"}] ~ spec.peers[0].address: \"2001:db8::7:24100\" is not allowed: Address of the peer: host:port or [IPv6 address]:port. (form ^([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}$)",
                "/spec/peers ~ [{address: \"seed:65536\"}] ~ spec.peers[0].address: the port of a peer must be from 1 to 65535",
                "/spec/imagee ~ x ~ spec.imagee: unknown field; did you mean image?",
                "/spec/masternodes/0/replica ~ 2 ~ spec.masternodes[0].replica: unknown field; did you mean replicas?",
                "/spec/rollout/gates/handshakes ~ {minSuccess: 90} ~ spec.rollout.gates.handshakes.minSuccess: 90 is not allowed (write 90%): Share of the handshakes started within stableFor that must have completed.",
                "/spec/masternodes/0/initContainers ~ [{name: a, args: [null]}] ~ spec.masternodes[0].initContainers[0].args[0]: is empty: give it a value, or remove it from the list",
                "/specs ~ {} ~ specs: unknown field; did you mean spec?",
                "/metadata/lables ~ {} ~ metadata.lables: unknown field; did you mean labels?",
                "/spec/masternodes/0/labels ~ {team: 1} ~ spec.masternodes[0].labels.team: 1 is not allowed: it must be a quoted string"
            })
    void refuses(String field, String value, String problem) {
        assertThat(problems(CHECKER.check(with(field, value)))).containsExactly(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "/apiVersion, apiVersion: is required",
        "/metadata/name, metadata.name: is required",
        "/spec, spec: is required",
        "/spec/image, spec.image: is required",
        "/spec/chain, spec.chain: is required",
        "/spec/chain/network, spec.chain.network: is required",
        "/spec/masternodes, spec.masternodes: is required",
        "/spec/masternodes/0/tier, spec.masternodes[0].tier: is required"
    })
    void refusesADocumentWithout(String field, String problem) {
        assertThat(problems(CHECKER.check(without(field)))).containsExactly(problem);
    }

    @Test
    void aDocumentOfAnotherKindIsToldOnlyThat() {
        var document = with("/kind", "Deployment");
        Documents.set(document, "/spec/selector", "{}");

        assertThat(problems(CHECKER.check(document)))
                .containsExactly("kind: \"Deployment\" is not allowed: it must be TimeNetwork");
    }

    @Test
    void aLineBreakIsNoPartOfAName() {
        assertThat(problems(CHECKER.check(with("/spec/masternodes/0/name", "\"gold\\n\""))))
                .singleElement()
                .asString()
                .startsWith("spec.masternodes[0].name: \"gold\\n\" is not allowed");
    }

    @Test
    void refusesTierFreeOnMainnet() {
        assertThat(problems(CHECKER.check(with("/spec/chain/network", "Mainnet"))))
                .containsExactly(
                        "spec.masternodes: tier Free is for Testnet only: on Mainnet use Bronze, Silver or Gold");
    }

    @Test
    void refusesFreeAdmissionOnMainnet() {
        var document = with("/spec/chain", "{network: Mainnet, admission: Free}");
        Documents.set(document, "/spec/masternodes", "[{name: gold, tier: Gold, replicas: 3}]");

        assertThat(problems(CHECKER.check(document)))
                .containsExactly(
                        "spec.chain.admission: admission Free is for Testnet only: on Mainnet use Endorsed, Collateral or Closed");
    }

    @Test
    void boundsTheNamesOfStatefulSets() {
        String problem =
                "<metadata.name>-<pool>-<number> names a StatefulSet and may have 52 characters at most: shorten metadata.name or the pool's name";

        // 40 + "-" + 4 + "-" + 1 digit = 47, and with a pool name of 9 letters 52
        var fits = with("/metadata/name", FORTY);
        Documents.set(fits, "/spec/masternodes/0/name", "ninechars");
        var tooLong = with("/metadata/name", FORTY);
        Documents.set(tooLong, "/spec/masternodes/0/name", "tencharact");

        assertThat(problems(CHECKER.check(fits))).isEmpty();
        assertThat(problems(CHECKER.check(tooLong))).containsExactly(problem);
    }

    @Test
    void namesEveryProblemOfTheStructureAtOnce() {
        var document = with("/spec/rollout/gates/samples", "0");
        Documents.set(document, "/spec/chain/blockInterval", "soon");

        assertThat(problems(CHECKER.check(document)))
                .hasSize(2)
                .anyMatch(problem -> problem.startsWith("spec.rollout.gates.samples"))
                .anyMatch(problem -> problem.startsWith("spec.chain.blockInterval"));
    }
}
