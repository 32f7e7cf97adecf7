package io.timecoin.simulator.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Visits every reachable state of a model breadth first, so the trace of a violation is a shortest one. */
final class Explorer<S> {
    /**
     * @param trace the steps that lead to the violation
     */
    record Result(int states, Optional<String> violation, List<String> trace) {}

    private final Model<S> model;
    private final VisitedStates visited;

    private Explorer(Model<S> model) {
        this.model = model;
        this.visited = new VisitedStates(model.pack(model.initial()));
    }

    static <S> Result explore(Model<S> model) {
        return new Explorer<>(model).run();
    }

    private Result run() {
        for (int index = 0; index < visited.size(); index++) {
            S state = model.unpack(visited.get(index));
            Optional<String> violation = model.violation(state);
            if (violation.isPresent()) {
                return new Result(visited.size(), violation, traceTo(index));
            }
            int parent = index;
            model.steps(state, (_, _, next) -> visited.add(model.pack(next), parent));
        }
        return new Result(visited.size(), Optional.empty(), List.of());
    }

    private List<String> traceTo(int last) {
        List<String> trace = new ArrayList<>();
        for (int index = last; index > 0; index = visited.parentOf(index)) {
            trace.addFirst(stepBetween(visited.get(visited.parentOf(index)), visited.get(index)));
        }
        return trace;
    }

    private String stepBetween(long[] from, long[] to) {
        List<String> names = new ArrayList<>();
        model.steps(
                model.unpack(from),
                (name, payments, next) -> {
                    if (Arrays.equals(model.pack(next), to)) {
                        names.add(payments == 0 ? name : name + " " + Payments.names(payments));
                    }
                });
        return names.getFirst();
    }
}
