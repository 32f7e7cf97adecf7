package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Table;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A network that takes the next of its states at each poll, and stays in the last. An empty state is a deleted network.
 */
final class ScriptedNetwork implements InvocationHandler {
    private final List<Optional<TimeNetwork>> states;
    private int polls;

    ScriptedNetwork(List<Optional<TimeNetwork>> states) {
        this.states = states;
    }

    /** Returns a platform that can only find this network. */
    Platform platform() {
        NetworkClient network = proxy(NetworkClient.class, this);
        return proxy(Platform.class, (_, method, _) -> method.getName().equals("identity") ? "a stub" : network);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        return switch (method.getName()) {
            case "name" -> "testnet";
            case "isObservedSince" -> {
                polls++;
                yield true;
            }
            case "desired" -> state();
            case "status" -> state().getStatus();
            case "events" -> List.of();
            case "unmanagedReason" -> Optional.empty();
            case "stoppedNodes" -> List.of();
            case "started", "masternodes" -> 4L;
            case "arguments" -> "";
            case "hint" -> "inspect with: timenet status";
            case "table" -> new Table(List.of("NAME"), List.of());
            case "setPaused" -> {
                // The first state is the one before the write.
                polls = 2;
                yield null;
            }
            case "change" -> state();
            case "require", "requireObtainable", "annotate" -> null;
            default -> throw new UnsupportedOperationException(method.getName());
        };
    }

    private TimeNetwork state() {
        return states.get(Math.clamp(polls - 1, 0, states.size() - 1))
                .orElseThrow(() -> CommandException.notFound("network testnet is gone"));
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
