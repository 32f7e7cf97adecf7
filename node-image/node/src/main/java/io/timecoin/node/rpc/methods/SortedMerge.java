package io.timecoin.node.rpc.methods;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** Merges sorted sources into one sorted stream, reading little more of each than is consumed. */
final class SortedMerge {
    /** Most addresses have a few entries, so pages start small and double. */
    private static final int FIRST_PAGE = 8;

    private static final int LARGEST_PAGE = 256;

    private SortedMerge() {}

    /** A source that is read in pages. */
    interface Source<T> {
        /** Returns up to {@code limit} elements after {@code last}, or from the start; fewer only at the end. */
        List<T> page(Optional<T> last, int limit);
    }

    /** Merges the sources. Equal elements are emitted once, from the first source that has them. */
    static <T> Stream<T> of(List<Source<T>> sources, Comparator<T> order) {
        PriorityQueue<Reader<T>> readers =
                new PriorityQueue<>(
                        Comparator.<Reader<T>, T>comparing(Reader::head, order)
                                .thenComparingInt(reader -> reader.rank));
        for (int rank = 0; rank < sources.size(); rank++) {
            Reader<T> reader = new Reader<>(sources.get(rank), rank);
            if (!reader.page.isEmpty()) {
                readers.add(reader);
            }
        }
        return Stream.generate(() -> take(readers, order)).takeWhile(Optional::isPresent).map(Optional::orElseThrow);
    }

    private static <T> Optional<T> take(PriorityQueue<Reader<T>> readers, Comparator<T> order) {
        if (readers.isEmpty()) {
            return Optional.empty();
        }
        T least = readers.element().head();
        while (!readers.isEmpty() && order.compare(readers.element().head(), least) == 0) {
            Reader<T> reader = readers.remove();
            if (reader.advance()) {
                readers.add(reader);
            }
        }
        return Optional.of(least);
    }

    private static final class Reader<T> {
        private final Source<T> source;
        private final int rank;
        private int limit = FIRST_PAGE;
        private List<T> page;
        private int position;

        Reader(Source<T> source, int rank) {
            this.source = source;
            this.rank = rank;
            this.page = source.page(Optional.empty(), limit);
        }

        T head() {
            return page.get(position);
        }

        /** Returns false at the end. */
        boolean advance() {
            position++;
            if (position == limit) {
                limit = Math.min(2 * limit, LARGEST_PAGE);
                page = source.page(Optional.of(page.getLast()), limit);
                position = 0;
            }
            return position < page.size();
        }
    }
}
