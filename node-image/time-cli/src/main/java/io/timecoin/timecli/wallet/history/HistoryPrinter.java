package io.timecoin.timecli.wallet.history;

import io.timecoin.cli.Table;
import io.timecoin.cli.Terminal;
import io.timecoin.wallet.AddressBook;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Prints a history as its rows arrive, because that of a reward address does not fit in memory. Only a table waits for
 * all rows.
 */
final class HistoryPrinter {
    enum Form {
        TEXT,
        JSON,
        CSV
    }

    private final Terminal terminal;
    private final Form form;
    private final AddressBook book;
    private final List<List<String>> table = new ArrayList<>();
    private long rows;

    HistoryPrinter(Terminal terminal, Form form, AddressBook book) {
        this.terminal = terminal;
        this.form = form;
        this.book = book;
    }

    void print(HistoryRow row) {
        switch (form) {
            case TEXT -> table.add(row.cells(book).stream().map(cell -> cell.isEmpty() ? "-" : cell).toList());
            case JSON -> terminal.out().print((rows == 0 ? "[ " : ", ") + row.toJson(book).toPrettyString());
            case CSV -> {
                if (rows == 0) {
                    terminal.print(Csv.line(HistoryRow.COLUMNS));
                }
                terminal.print(Csv.line(row.cells(book)));
            }
        }
        rows++;
    }

    void finish() {
        List<String> lines =
                switch (form) {
                    case TEXT -> rows == 0 ? List.of("none") : new Table(headings(), table).lines(terminal.width());
                    case JSON -> List.of(rows == 0 ? "[ ]" : " ]");
                    case CSV -> rows == 0 ? List.of(Csv.line(HistoryRow.COLUMNS)) : List.of();
                };
        lines.forEach(terminal::print);
    }

    private static List<String> headings() {
        return HistoryRow.COLUMNS.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
    }
}
