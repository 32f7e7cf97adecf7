package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.DiskState;
import io.timecoin.node.settings.VolumeNotice;
import io.timecoin.node.settings.VolumeNotice.Origin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeCheckTest {
    @TempDir private Path data = Path.of("");
    @TempDir private Path pods = Path.of("");

    private final List<DiskState> core = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # what the data names, the origin of volume b, what the core learns
                    none, FIRST,    FIRST
                    none, KNOWN,    CURRENT
                    none, REPLACED, nothing
                    none, VOUCHED,  CURRENT
                    b,    FIRST,    FIRST
                    b,    KNOWN,    CURRENT
                    b,    REPLACED, CURRENT
                    b,    VOUCHED,  CURRENT
                    a,    FIRST,    nothing
                    a,    KNOWN,    nothing
                    a,    REPLACED, nothing
                    a,    VOUCHED,  CURRENT
                    """)
    void aNewPodIsUnverifiedUntilANoticeFitsItsData(String named, Origin origin, String learned) {
        if (!named.equals("none")) {
            ranOn(named);
        }
        VolumeCheck check = start("new");
        assertThat(check.isVerified()).isFalse();

        check.told(new VolumeNotice("b", origin));

        boolean isVerified = !learned.equals("nothing");
        assertThat(core).isEqualTo(isVerified ? List.of(DiskState.valueOf(learned)) : List.of());
        assertThat(check.isVerified()).isEqualTo(isVerified);
        assertThat(start("new").isVerified()).as("after a restart of the container").isEqualTo(isVerified);
        assertThat(isAtHomeOn("b")).as("in the next Pod").isEqualTo(isVerified);
    }

    @Test
    void aCopyThatWasWaitedOutBelongsToItsNewVolumeAndNoLongerToTheOld() {
        ranOn("a");
        VolumeCheck check = start("new");
        check.told(new VolumeNotice("b", Origin.KNOWN));

        check.settle();

        assertThat(isAtHomeOn("a")).isFalse();
        assertThat(isAtHomeOn("b")).isTrue();
    }

    @Test
    void aLossThatWasWaitedOutWithoutTheOperatorIsNotWaitedOutAgain() {
        ranOn("a");
        start("new").settle();

        VolumeCheck restarted = start("new");
        assertThat(restarted.isVerified()).isTrue();
        restarted.told(new VolumeNotice("b", Origin.REPLACED));

        assertThat(isAtHomeOn("b")).isTrue();
    }

    @Test
    void underAnOperatorWithoutNoticesTheStoreAloneDecides() {
        ranOn("a");

        assertThat(new VolumeCheck(data, Optional.of(pods.resolve("new")), false, core::add).isVerified()).isTrue();
    }

    @Test
    void aRollbackOfTheOperatorEndsTheWaitForANoticeButNotForAKnownCopy() {
        ranOn("a");
        VolumeCheck copy = start("told");
        copy.told(new VolumeNotice("b", Origin.KNOWN));
        copy.noticesEnded();
        assertThat(core).isEmpty();

        start("untold").noticesEnded();

        assertThat(core).containsExactly(DiskState.CURRENT);
    }

    private void ranOn(String volume) {
        start("first").told(new VolumeNotice(volume, Origin.KNOWN));
        core.clear();
    }

    private boolean isAtHomeOn(String volume) {
        VolumeCheck check = start("next on " + volume);
        check.told(new VolumeNotice(volume, Origin.REPLACED));
        return check.isVerified();
    }

    private VolumeCheck start(String pod) {
        return new VolumeCheck(data, Optional.of(pods.resolve(pod)), true, core::add);
    }
}
