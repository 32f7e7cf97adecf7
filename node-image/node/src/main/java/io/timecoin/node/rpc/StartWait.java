package io.timecoin.node.rpc;

import io.timecoin.node.status.StartStep;
import java.util.Optional;

/**
 * What a node that cannot start yet says about its wait.
 *
 * @param reason the words for people
 * @param step how far it is, if the wait is a step whose length is known
 */
public record StartWait(String reason, Optional<StartStep> step) {}
