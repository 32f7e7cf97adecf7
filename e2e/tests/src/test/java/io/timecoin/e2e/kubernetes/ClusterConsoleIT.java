package io.timecoin.e2e.kubernetes;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.e2e.ConsoleTab;
import io.timecoin.e2e.PrefixProxy;
import io.timecoin.e2e.RunningCommand;
import io.timecoin.e2e.TestBrowser;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.status.NodeStatus;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's Pod in a browser, behind a proxy with a path prefix. Its buttons reach the operator. */
@OnCluster(ClusterLayout.ONE_NODE)
@Order(5)
class ClusterConsoleIT {
    private final TestNetwork network;
    private final Timenet timenet;

    ClusterConsoleIT(TestCluster cluster, @TempDir Path folder) {
        network = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void itsPagesShowTheNetworkAndItsButtonsDoWhatTheyShowed() {
        try (TestBrowser browser = TestBrowser.open()) {
            network.bringUp();
            network.patch("{\"spec\": {\"console\": {\"enabled\": true}}}");
            network.await("with a console", status -> TestNetwork.isTrue(status, "ConsoleAvailable"));
            try (RunningCommand forward = timenet.startProcess(network.withOptions("console"));
                    PrefixProxy proxy = new PrefixProxy(forward.awaitLine("http"));
                    TestBrowser.Window window = browser.newWindow()) {
                ConsoleTab tab = new ConsoleTab(window.page(proxy.keyedAddress("")));

                thePagesShowTheNetwork(tab);
                aPendingImageIsNamedAndResumed(tab);
                aPromotionThatAnEditHasOvertakenIsRefused(tab);
                theRolloutIsAborted(tab);

                assertThat(proxy.strays()).isEmpty();
            }
        }
    }

    private void thePagesShowTheNetwork(ConsoleTab tab) {
        assertThat(tab.at("#live")).hasText("4 of 4");
        tab.follow("Connections");
        assertThat(tab.at("#established")).hasText("6");

        tab.follow("Explorer");
        String newest = tab.at("tbody th").first().innerText();
        assertThat(tab.at("tbody th").first()).not().hasText(newest);

        NodeStatus.RecentBlock block = network.node("gold-0").orElseThrow().chain().recent().getLast();
        tab.search(block.hash().substring(0, 12));
        assertThat(tab.at("#hash")).hasText(block.hash());
        tab.search("Gold-0");
        assertThat(tab.at("h1")).hasText("gold-0");
    }

    private void aPendingImageIsNamedAndResumed(ConsoleTab tab) {
        tab.follow("Rollout");
        network.patch(
                """
                {"spec": {"image": "%s", "rollout": {"paused": true, "canary": 1, "promotion": "Manual"}}}
                """
                        .formatted(Images.NEXT_NODE));
        assertThat(tab.at("#pending-image")).hasText(Images.NEXT_NODE);

        tab.at("#resume").click();

        assertOutcome(tab, "Rollouts were resumed at");
        assertThat(spec().rollout().paused()).isFalse();
        assertThat(tab.at(".waves")).containsText("The canaries have passed");
    }

    private void aPromotionThatAnEditHasOvertakenIsRefused(ConsoleTab tab) {
        String question =
                tab.confirm("#promote", () -> network.patch("{\"spec\": {\"rollout\": {\"maxUnavailable\": 1}}}"));

        assertThat(question).contains(Images.NEXT_NODE);
        assertOutcome(tab, "Nothing was changed: the network has changed meanwhile");
        assertThat(network.find().orElseThrow().getMetadata().getAnnotations())
                .doesNotContainKey("time-coin.io/promote");
    }

    private void theRolloutIsAborted(ConsoleTab tab) {
        // The page may still have the offers from before the edit.
        network.await("aware of the edit", network::isAboutSpec);
        tab.page().reload();

        assertThat(tab.confirm("#roll-back", () -> {})).contains(Images.NODE);

        assertOutcome(tab, "accepted the request to roll back to " + Images.NODE);
        assertThat(spec().image()).isEqualTo(Images.NODE);
        assertThat(tab.at("#step")).hasText("Aborted");
        assertThat(tab.at(".events")).containsText("the console asked to roll back to " + Images.NODE);
    }

    /** Waits for the end of the request, so that another outcome fails at once. */
    private static void assertOutcome(ConsoleTab tab, String expected) {
        assertThat(tab.at("#outcome:is(.done, .failed)").innerText()).contains(expected);
    }

    private TimeNetworkSpec spec() {
        return network.find().orElseThrow().getSpec();
    }
}
