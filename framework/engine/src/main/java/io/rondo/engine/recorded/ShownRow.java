package io.rondo.engine.recorded;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Excerpt;
import io.rondo.engine.data.bytecode.Beans;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.Properties;
import io.rondo.engine.recorded.reject.RowText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A record as {@code show} prints it: a cell for each component of its value, or one for all of it. */
record ShownRow(List<Cell> cells) {
    /** The columns share this width, but each may have {@link #CELL_CHARS}. */
    private static final int TABLE_CHARS = 120;

    private static final int CELL_CHARS = 40;
    private static final String GAP = "  ";

    /** No component can have this name. */
    private static final String KEY = "(key)";

    record Cell(String column, String text, boolean number) {
        static Cell of(String column, Object value) {
            return new Cell(column, Excerpt.shortened(textOf(value), TABLE_CHARS), value instanceof Number);
        }
    }

    static ShownRow of(Object value) {
        List<Cell> cells = new ArrayList<>();
        Optional<Properties> properties = value == null ? Optional.empty() : Properties.of(value.getClass());
        properties.ifPresent(found -> found.all().forEach(part -> cells.add(Cell.of(part.name(), part.of(value)))));
        if (properties.isEmpty() && value != null && isShownByFields(value.getClass())) {
            Beans.fields(value.getClass())
                    .forEach(field -> cells.add(Cell.of(field.getName(), Beans.shown(field, value))));
        }
        if (cells.isEmpty()) {
            cells.add(Cell.of("value", value));
        }
        return new ShownRow(cells);
    }

    static ShownRow of(Object key, Object value) {
        List<Cell> cells = new ArrayList<>(List.of(Cell.of(KEY, key)));
        cells.addAll(of(value).cells);
        return new ShownRow(cells);
    }

    /** Plain beans are, and other classes of the program that have no text of their own. */
    private static boolean isShownByFields(Class<?> type) {
        return Beans.lacksText(type) || (Beans.mayBeOne(type) && PlainRecords.isPlainRow(type));
    }

    private static String textOf(Object value) {
        if (value instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, TABLE_CHARS));
        } else if (value instanceof BigDecimal decimal && Math.abs((long) decimal.scale()) < TABLE_CHARS) {
            return decimal.toPlainString();
        }
        return RowText.of(value);
    }

    /** The names of the columns, a rule and the rows, each with a line feed. Rows of several classes share columns by name. */
    static String table(List<ShownRow> rows) {
        if (rows.isEmpty()) {
            return "No rows.\n";
        }
        Set<String> columns = new LinkedHashSet<>();
        rows.forEach(row -> row.cells.forEach(cell -> columns.add(cell.column)));
        int most = Math.max(CELL_CHARS, TABLE_CHARS / columns.size() - GAP.length());
        List<List<String>> aligned =
                columns.stream().map(column -> aligned(column, rows, most)).toList();
        StringBuilder table = new StringBuilder();
        for (int line = 0; line < aligned.get(0).size(); line++) {
            StringBuilder text = new StringBuilder();
            for (List<String> column : aligned) {
                text.append(column.get(line)).append(GAP);
            }
            table.append(text.toString().stripTrailing()).append('\n');
        }
        return table.toString();
    }

    /** A column's name, a rule and its texts, all of one width. */
    private static List<String> aligned(String column, List<ShownRow> rows, int most) {
        List<Cell> cells = rows.stream().map(row -> row.cell(column)).toList();
        List<String> texts = new ArrayList<>(List.of(column, ""));
        cells.forEach(cell -> texts.add(Excerpt.shortened(cell.text, most)));
        texts.replaceAll(text -> ControlCharacters.escaped(text).replace("\t", "\\t"));
        int width = texts.stream().mapToInt(ShownRow::width).max().orElseThrow();
        texts.set(1, "-".repeat(width));
        boolean right = cells.stream().anyMatch(Cell::number);
        texts.replaceAll(
                text -> right ? " ".repeat(width - width(text)) + text : text + " ".repeat(width - width(text)));
        return texts;
    }

    private Cell cell(String column) {
        return cells.stream()
                .filter(cell -> cell.column.equals(column))
                .findFirst()
                .orElse(new Cell(column, "", false));
    }

    private static int width(String text) {
        return text.codePointCount(0, text.length());
    }
}
