package io.timecoin.simulator.scenario;

/**
 * A defect that {@link DefectiveBuild} plants in the real code, and the scenario that must find it.
 *
 * @param name as the documentation calls it
 * @param type binary name of the class, after {@code io.timecoin.}
 * @param methods a regular expression for the names of the methods to change
 * @param violation a part of the sentence with which the scenario fails
 * @param firstSeed where the search starts, for a defect that few seeds find
 */
public record Defect(
        String name,
        String type,
        String methods,
        Mutation mutation,
        Scenario scenario,
        String violation,
        int firstSeed) {
    /** Creates a defect for which the search starts at seed 1. */
    public Defect(String name, String type, String methods, Mutation mutation, Scenario scenario, String violation) {
        this(name, type, methods, mutation, scenario, violation, 1);
    }

    /** What the methods do instead. A result is a Boolean, an Integer, a Long or an empty Optional. */
    sealed interface Mutation {}

    /** They return this result at once. */
    record Returns(Object result) implements Mutation {}

    /** These void methods return at once. */
    record DoesNothing() implements Mutation {}

    /** Their calls of a method with this name, including those in their lambdas, yield this result. */
    record CallReturns(String callee, Object result) implements Mutation {}

    /** These instance methods get null as their first argument, so they cannot tell one object from another. */
    record IgnoresArgument() implements Mutation {}

    @Override
    public String toString() {
        return name;
    }
}
