package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.status.CheckJobStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.CheckJob;
import io.timecoin.operator.rollout.ClientBaseline;
import io.timecoin.operator.rollout.network.CheckJobResult;
import io.timecoin.operator.rollout.network.ClientService;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.network.UserChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The checks of a {@link FakeOperator} that look at the network as its users do. */
final class FakeUserChecks {
    /** The runs of the user's check that the platform has started, in order. */
    final List<CheckJobStatus> runs = new ArrayList<>();

    /** Returns the result of a run, on a platform that has Jobs. */
    Optional<Function<CheckJobStatus, CheckJobResult>> job = Optional.empty();

    /** The masternodes that do not know the current client token. */
    Predicate<FakeNode> refusesToken = _ -> false;

    /** The masternodes that are too busy to answer a client. */
    Predicate<FakeNode> isBusy = _ -> false;

    UserChecks of(Observation observed, TimeNetworkStatus stored, Function<String, FakeNode> nodes) {
        Map<String, ClientService> clients = new TreeMap<>();
        for (Masternode masternode : observed.masternodes()) {
            if (ClientBaseline.isNeeded(stored) && masternode.status().isPresent()) {
                FakeNode node = nodes.apply(masternode.name());
                clients.put(
                        masternode.name(),
                        isBusy.test(node)
                                ? new ClientService.Unanswered("busy", true)
                                : new ClientService.Answered(
                                        refusesToken.test(node),
                                        node.refusesClients ? List.of("sendrawtransaction") : List.of()));
            }
        }
        Optional<CheckJobStatus> run = CheckJob.running(stored);
        run.filter(one -> !runs.contains(one)).ifPresent(runs::add);
        return new UserChecks(
                clients,
                job.map(result -> run.map(result).orElseGet(CheckJobResult.Pending::new))
                        .orElseGet(CheckJobResult.Unsupported::new));
    }
}
