package io.timecoin.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/**
 * Writes a report on each network of a failed test, before the test removes it. JUnit registers this for every class.
 */
public final class FailureReports implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    private static final Path DIRECTORY = Path.of("target", "reports").toAbsolutePath();

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw reported(context, failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw reported(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw reported(context, failure);
    }

    private static Throwable reported(ExtensionContext context, Throwable failure) {
        if (!(failure instanceof TestAbortedException)) {
            String name = context.getRequiredTestClass().getSimpleName();
            context.getTestInstances().stream()
                    .flatMap(instances -> instances.getAllInstances().stream())
                    .flatMap(test -> networksOf(test).stream())
                    .distinct()
                    .forEach(network -> write(name, network, failure));
        }
        return failure;
    }

    private static List<Reportable> networksOf(Object test) {
        return ReflectionSupport.streamFields(
                        test.getClass(),
                        field -> Reportable.class.isAssignableFrom(field.getType()),
                        HierarchyTraversalMode.TOP_DOWN)
                .flatMap(field -> ReflectionSupport.tryToReadFieldValue(field, test).toOptional().stream())
                .map(Reportable.class::cast)
                .toList();
    }

    /** Writes reports into a new directory. An error is attached to the test's failure, and does not replace it. */
    static void write(String test, Reportable networks, Throwable failure) {
        try {
            networks.report(Files.createTempDirectory(Files.createDirectories(DIRECTORY), test + "-"));
        } catch (IOException | RuntimeException | AssertionError e) {
            failure.addSuppressed(e);
        }
    }
}
