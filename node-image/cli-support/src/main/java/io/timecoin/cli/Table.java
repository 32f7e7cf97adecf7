package io.timecoin.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Formats rows of text as aligned columns.
 *
 * @param optional the columns that a narrow terminal may omit, the most useful first
 */
public record Table(List<String> header, List<List<String>> rows, List<String> optional) {
    /** The width of a file or a pipe. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    private static final String GAP = "  ";

    /** Cells that say nothing, and get no line of their own. */
    private static final Set<String> EMPTY = Set.of("", "-");

    public Table {
        header = List.copyOf(header);
        rows = rows.stream().map(List::copyOf).toList();
        optional = List.copyOf(optional);
    }

    /** Creates a table that never omits a column. */
    public Table(List<String> header, List<List<String>> rows) {
        this(header, rows, List.of());
    }

    /** Prints the table to standard output, fitted to the terminal if it is one. */
    public void print(Terminal terminal) {
        lines(terminal.width()).forEach(terminal::print);
    }

    /** The lines, the header first. */
    public List<String> lines() {
        return lines(UNLIMITED);
    }

    /**
     * The lines within a width in characters. If need be, the widest columns move below their rows. Optional columns
     * fill the room that is left. No word is cut, so that an ID can be copied.
     */
    public List<String> lines(int maxWidth) {
        List<Integer> widths = IntStream.range(0, header.size()).mapToObj(this::width).toList();
        TreeSet<Integer> columns =
                IntStream.range(0, header.size())
                        .filter(column -> !optional.contains(header.get(column)))
                        .boxed()
                        .collect(Collectors.toCollection(TreeSet::new));
        TreeSet<Integer> below = new TreeSet<>();
        while (columns.size() > 1 && total(columns, widths) > maxWidth) {
            Integer widest =
                    Collections.max(columns.tailSet(columns.first(), false), Comparator.comparing(widths::get));
            columns.remove(widest);
            below.add(widest);
        }
        for (String name : optional) {
            Integer column = header.indexOf(name);
            columns.add(column);
            if (total(columns, widths) > maxWidth) {
                columns.remove(column);
            }
        }
        List<String> lines = new ArrayList<>(List.of(line(header, columns, widths)));
        for (List<String> row : rows) {
            lines.add(line(row, columns, widths));
            below.stream()
                    .filter(column -> !EMPTY.contains(row.get(column)))
                    .forEach(column -> lines.addAll(detail(header.get(column), row.get(column), maxWidth)));
        }
        return List.copyOf(lines);
    }

    private int width(int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).reduce(header.get(column).length(), Math::max);
    }

    private static int total(Set<Integer> columns, List<Integer> widths) {
        return columns.stream().mapToInt(widths::get).sum() + GAP.length() * (columns.size() - 1);
    }

    private static String line(List<String> row, Set<Integer> columns, List<Integer> widths) {
        return columns.stream()
                .map(i -> row.get(i) + " ".repeat(widths.get(i) - row.get(i).length()))
                .collect(Collectors.joining(GAP))
                .stripTrailing();
    }

    private static List<String> detail(String name, String cell, int maxWidth) {
        List<String> lines = new ArrayList<>();
        String line = GAP + (name.isEmpty() ? "" : name.toLowerCase(Locale.ROOT) + ":");
        for (String word : cell.split(" ", -1)) {
            if (line.length() + 1 + word.length() > maxWidth) {
                lines.add(line);
                line = GAP + " ";
            }
            line += " " + word;
        }
        lines.add(line);
        return lines;
    }
}
