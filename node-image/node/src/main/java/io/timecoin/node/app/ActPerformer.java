package io.timecoin.node.app;

import io.timecoin.node.core.Act;
import io.timecoin.node.core.NodeReport;
import io.timecoin.node.log.NodeLog;
import io.timecoin.node.metrics.NodeMetrics;
import io.timecoin.node.rpc.NodeNotices;
import java.util.List;
import java.util.function.Consumer;

/**
 * Performs the core's externally visible effects: socket writes, log lines, metrics and client notifications. It runs
 * on the event loop, so it must not block.
 */
record ActPerformer(
        SocketActs sockets,
        NodeLog log,
        NodeMetrics metrics,
        NodeNotices notices,
        Submissions submissions,
        RecoveryRequests recoveryRequests,
        OldGarbage garbage)
        implements Consumer<List<Act>> {
    @Override
    public void accept(List<Act> acts) {
        sockets.perform(acts);
        acts.forEach(this::tell);
    }

    private void tell(Act act) {
        switch (act) {
            case Act.OnSockets _ -> {}
            case Act.Answer(long ticket, var outcome) -> submissions.answer(ticket, outcome);
            case Act.RecoveryAnswered(long ticket, var answer) ->
                    recoveryRequests.answer(ticket, answer);
            case Act.Notify(var notice) -> {
                metrics.count(notice);
                notices.publish(notice);
                submissions.notice(notice);
                garbage.changed();
            }
            case NodeReport report -> {
                log.write(report);
                metrics.count(report);
                notices.publish(report);
                garbage.notice(report);
            }
        }
    }
}
