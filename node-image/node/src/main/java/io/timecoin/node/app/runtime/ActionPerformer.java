package io.timecoin.node.app.runtime;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.log.NodeLog;
import io.timecoin.node.metrics.NodeMetrics;
import io.timecoin.node.rpc.NotificationPublisher;
import java.util.List;
import java.util.function.Consumer;

/**
 * Performs the core's externally visible effects: socket writes, log lines, metrics and client notifications. It runs
 * on the event loop, so it must not block.
 */
record ActionPerformer(
        PeerGateway sockets,
        KnownPeersFile knownPeers,
        NodeLog log,
        NodeMetrics metrics,
        NotificationPublisher notices,
        Submissions submissions,
        RecoveryRequests recoveryRequests,
        VolumeCheck volume,
        CommitPreparer commits,
        GcScheduler gcScheduler)
        implements Consumer<List<NodeAction>> {
    @Override
    public void accept(List<NodeAction> acts) {
        sockets.perform(acts);
        acts.forEach(this::dispatch);
    }

    private void dispatch(NodeAction act) {
        switch (act) {
            case NodeAction.NetworkAction _ -> {}
            case NodeAction.Answer(long ticket, var outcome) -> submissions.answer(ticket, outcome);
            case NodeAction.RecoveryAnswered(long ticket, var answer) -> recoveryRequests.answer(ticket, answer);
            case NodeAction.PrepareCommit request -> commits.start(request);
            case NodeAction.SaveAddresses(var peers) -> knownPeers.save(peers);
            case NodeAction.Notify(var notice) -> {
                metrics.count(notice);
                notices.publish(notice);
                submissions.onNotice(notice);
                gcScheduler.onPaymentActivity();
            }
            case NodeReport report -> {
                if (report instanceof NodeReport.DiskSettled) {
                    // One small write, at most once in a process.
                    volume.settle();
                }
                log.write(report);
                metrics.count(report);
                notices.publish(report);
                gcScheduler.onReport(report);
            }
        }
    }
}
