package io.timecoin.simulator.scenario;

/**
 * A defect that {@link DefectiveBuild} plants in the real code, and the scenario that must find it.
 *
 * @param name as the documentation calls it
 * @param type binary name of the class, after {@code io.timecoin.}
 * @param methods a regular expression for the names of the methods to change
 * @param violation a part of the sentence with which the scenario fails
 * @param firstSeed where the search starts: a seed that has found the defect, if few do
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

    /**
     * What the methods do instead. A result is a Boolean, an Integer, a Long, an empty Optional, or an empty List,
     * which stands for an empty Stream.
     */
    sealed interface Mutation {}

    /** They return this result at once. */
    record Returns(Object result) implements Mutation {}

    /** These void methods return at once. */
    record DoesNothing() implements Mutation {}

    /** Their calls of a method with this name, including those in their lambdas, yield this result. */
    record CallReturns(String callee, Object result) implements Mutation {}

    /** These instance methods get null as their first argument, so they cannot tell one object from another. */
    record IgnoresArgument() implements Mutation {}

    /**
     * They call the public static method of this class that has their name, with their object and their arguments. If
     * it returns a result, that is theirs; otherwise they continue.
     */
    record Calls(Class<?> substitutes) implements Mutation {}

    @Override
    public String toString() {
        return name;
    }
}
