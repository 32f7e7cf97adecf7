package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.KnownRules;
import io.timecoin.timenet.command.watch.NetworkWait;
import io.timecoin.timenet.command.watch.WaitCondition;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.NetworkClient;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** Changes a network's image and reports the result of the rollout. */
record ImageChange(CliContext context, NetworkClient network) {
    /** Whether the spec names this image and all masternodes already run it. */
    boolean isNoOp(String image) {
        TimeNetworkStatus status = network.status();
        boolean wanted = network.desired().getSpec().image().equals(image);
        return wanted && image.equals(status.image()) && status.failedRevision() == null;
    }

    /** Applies the spec, waits for the rollout, and returns the exit code. */
    int apply(TimeNetwork wanted, WaitLimit limit) throws IOException, InterruptedException {
        TimeNetworkStatus before = network.status();
        Optional<String> refusal = KnownRules.refusal(before, wanted.getSpec().image());
        if (refusal.isPresent()) {
            throw CommandException.failed(refusal.get());
        }
        Set<String> told = Set.copyOf(network.events());
        network.change(wanted);
        context.terminal()
                .printErr(StatusLines.atHeight(before, wanted.getSpec().image() + " requested"));
        return new NetworkWait(
                        context, network, WaitCondition.image(wanted.getSpec().image()), told)
                .await(limit, ending -> ending.printChange(before));
    }
}
