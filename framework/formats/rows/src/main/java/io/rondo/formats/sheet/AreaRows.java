package io.rondo.formats.sheet;

import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.sheet.Workbook.Table;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The rows of an area, without blank ones, the totals of its tables, and those that the options leave out. */
final class AreaRows implements Workbook.Rows {
    private static final int HEAD_ROWS = 1000;

    private final Area area;
    private final GridOptions options;
    private final int skipped;
    private final int footer;
    private final Workbook.Rows rows;

    /** The rows that may yet turn out to be the footer. Totals count among them. */
    private final Deque<SheetRow> ahead = new ArrayDeque<>();

    AreaRows(Area area, GridOptions options, Consumer<String> notes) throws IOException {
        this.area = area;
        this.options = options;
        skipped = Math.max(options.skippedRows(), area.range().firstRow() - 1);
        footer = options.footerRows();
        rows = new PositionedRows(area.workbook(), area.sheet(), notes);
    }

    /** The rows among which the header is looked for. */
    static List<SheetRow> head(Area area, GridOptions options) throws IOException {
        List<SheetRow> head = new ArrayList<>();
        try (var first = new AreaRows(area, options, note -> {})) {
            for (SheetRow row; head.size() < HEAD_ROWS && (row = first.next()) != null; ) {
                head.add(row);
            }
        }
        return head;
    }

    static SortedMap<Integer, List<String>> textsByNumber(List<SheetRow> rows) {
        SortedMap<Integer, List<String>> texts = new TreeMap<>();
        rows.forEach(row -> texts.put(row.number(), row.texts()));
        return texts;
    }

    @Override
    public SheetRow next() throws IOException {
        for (SheetRow row; (row = nextAboveFooter()) != null; ) {
            for (Table table : area.tables()) {
                if (table.range().hasRow(row.number()) && !table.withoutTotals().hasRow(row.number())) {
                    row = row.without(table.range());
                }
            }
            if (!row.isBlank() && !(row.cell(0).value() instanceof String first && options.beginsComment(first))) {
                return options.trims() ? row.trimmed() : row;
            }
        }
        return null;
    }

    private SheetRow nextAboveFooter() throws IOException {
        while (ahead.size() <= footer) {
            SheetRow whole = rows.next();
            if (whole == null || whole.number() > area.range().lastRow()) {
                return null;
            }
            SheetRow row = whole.within(area.range());
            if (row.number() > skipped && !row.isBlank()) {
                ahead.add(row);
            }
        }
        return ahead.remove();
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
