package io.timecoin.crds.check;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import java.util.List;

/** The result of validating a manifest. */
public sealed interface CheckResult {

    /** The manifest is valid. Holds the TimeNetwork with its defaults applied. */
    record Accepted(TimeNetwork network) implements CheckResult {}

    /** The manifest is invalid. Holds at least one problem. */
    record Refused(List<Problem> problems) implements CheckResult {
        public Refused {
            problems = List.copyOf(problems);
        }
    }
}
