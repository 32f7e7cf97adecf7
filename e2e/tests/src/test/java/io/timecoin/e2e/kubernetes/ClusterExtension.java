package io.timecoin.e2e.kubernetes;

import java.util.Set;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;

/**
 * Provides the cluster that a test requests. It is created once, with the operator installed, and deleted after its
 * last test.
 */
final class ClusterExtension implements ExecutionCondition, ParameterResolver, ResourceLocksProvider {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(ClusterExtension.class);

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        ClusterLayout layout = layout(context);
        return layout.provider()
                .map(ConditionEvaluationResult::enabled)
                .orElseGet(() -> ConditionEvaluationResult.disabled(layout.skipReason()));
    }

    @Override
    public Set<Lock> provideForClass(Class<?> test) {
        return switch (test.getAnnotation(OnCluster.class).value()) {
            case ONE_NODE -> Set.of(new Lock(OnCluster.NODES, ResourceAccessMode.READ));
            case THREE_ZONES -> Set.of();
        };
    }

    private static ClusterLayout layout(ExtensionContext context) {
        return context.getRequiredTestClass().getAnnotation(OnCluster.class).value();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ClusterLayout layout = layout(context);
        // Only one class needs workers, and they use a third of a core while they run.
        ExtensionContext owner =
                switch (layout) {
                    case ONE_NODE -> context.getRoot();
                    case THREE_ZONES -> context;
                };
        return owner.getStore(STORE).computeIfAbsent(layout, TestCluster::start, TestCluster.class);
    }
}
