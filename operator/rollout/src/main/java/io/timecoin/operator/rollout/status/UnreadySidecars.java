package io.timecoin.operator.rollout.status;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.Optional;

/** Reports the Pods that another container keeps out of the RPC Service, although their nodes run and vote. */
record UnreadySidecars(List<Masternode> masternodes) {
    /** Returns the problem if it leaves clients without any Pod. */
    Optional<String> outage() {
        return describe()
                .filter(_ -> masternodes.stream().noneMatch(Masternode::ready))
                .map("no Pod is ready, so the RPC Service has no endpoint; "::concat);
    }

    /** Names all such masternodes, and the cause of the first: the Pods of a pool have the same containers. */
    Optional<String> describe() {
        List<Masternode> affected = masternodes.stream().filter(one -> one.unreadySidecar().isPresent()).toList();
        String names = MessageText.abbreviate(affected.stream().map(Masternode::name).toList());
        return affected.stream()
                .findFirst()
                .map(first ->
                        "running but not ready: %s; %s: %s"
                                .formatted(names, first.name(), first.unreadySidecar().orElseThrow()));
    }
}
