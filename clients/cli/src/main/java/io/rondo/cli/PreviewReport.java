package io.rondo.cli;

import io.rondo.api.io.FileSlice;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Excerpt;
import io.rondo.base.text.Json;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.command.Printout;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.table.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code bin/show} prints. */
final class PreviewReport {
    /** Further columns go into a table of their own below. */
    private static final int TABLE_WIDTH = 120;

    /** As many as the printed record has at most, which a note says. */
    private static final int MAX_COLUMNS = 250;

    private static final int CELL_CHARS = 40;
    private static final String GAP = "  ";
    private static final Pattern NUMBER_TYPE = Pattern.compile("(?i)short|int|integer|long|float|double|Big.*");

    /** Letters of East Asia and emoji take two places of a terminal. */
    private static final Pattern WIDE = Pattern.compile(
            "[\\u1100-\\u115f\\u2e80-\\ua4cf\\uac00-\\ud7a3\\uf900-\\ufaff\\uff01-\\uff60\\x{1f300}-\\x{1faff}\\x{20000}-\\x{3fffd}]");

    private static final Pattern WITHOUT_WIDTH = Pattern.compile("[\\p{Mn}\\p{Me}\\p{Cf}]");

    private final String path;
    private final int files;
    private final long bytes;

    PreviewReport(String path, List<FileSlice> files) {
        this.path = path;
        this.files = files.size();
        this.bytes = files.stream().mapToLong(FileSlice::fileLength).sum();
    }

    /** For a path without a byte. */
    Printout ofNothing() {
        return Printout.done(
                ControlCharacters.escaped(path) + " is empty.",
                document().with("columns", List.of()).with("rows", List.of()));
    }

    private JsonObject document() {
        return new JsonObject().with("path", path).with("files", files).with("bytes", bytes);
    }

    Printout of(Preview preview) {
        JsonObject document = document()
                .with("format", preview.format().word())
                .with("compression", preview.compression())
                .with("dialect", preview.dialect())
                .with(
                        "columns",
                        preview.columns().stream()
                                .map(column -> new JsonObject()
                                        .with("name", column.name())
                                        .with("type", column.type())
                                        .with("fromDirectory", column.fromDirectory()))
                                .toList())
                .with("rows", plain(preview.rows()))
                .with("record", preview.source())
                .with("read", preview.read())
                .with("notes", preview.notes());
        return Printout.done(text(preview), document);
    }

    /** The value with only such parts as JSON has. */
    static Object plain(Object value) {
        if (value instanceof Row row) {
            Map<Object, Object> members = new LinkedHashMap<>();
            row.schema().names().forEach(name -> members.put(name, plain(row.get(name))));
            return members;
        } else if (value instanceof List<?> list) {
            return list.stream().map(PreviewReport::plain).toList();
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, entry) -> entries.put(plain(key), plain(entry)));
            return entries;
        }
        boolean number = value instanceof Number some && Double.isFinite(some.doubleValue());
        return value == null || number || value instanceof Boolean ? value : ScalarType.format(value);
    }

    private String text(Preview preview) {
        List<String> head = new ArrayList<>();
        head.add(path + ": " + preview.format().title()
                + (preview.compression().equals("none") ? "" : ", " + preview.compression())
                + ", " + (files == 1 ? "" : Quantities.count(files, "file") + ", ") + Quantities.bytes(bytes) + ", "
                + Quantities.count(preview.columns().size(), "column"));
        if (!preview.dialect().isEmpty()) {
            head.add("Dialect: " + preview.dialect());
        }
        String ofDirectories = preview.columns().stream()
                .filter(Preview.Column::fromDirectory)
                .map(Preview.Column::name)
                .collect(Collectors.joining(", "));
        if (!ofDirectories.isEmpty()) {
            head.add("From the names of directories: " + ofDirectories);
        }
        List<String> parts = new ArrayList<>(List.of(lines(head)));
        parts.addAll(tables(preview.columns(), preview.rows()));
        if (!preview.source().isEmpty()) {
            parts.add(preview.source() + "\n\n// " + preview.read());
        }
        if (!preview.notes().isEmpty()) {
            parts.add(lines(preview.notes()));
        }
        return String.join("\n\n", parts);
    }

    static String lines(List<String> lines) {
        return lines.stream().map(ControlCharacters::escaped).collect(Collectors.joining("\n"));
    }

    static List<String> tables(List<Preview.Column> columns, List<List<Object>> rows) {
        List<String> tables = new ArrayList<>();
        List<String> lines = List.of();
        for (int i = 0; i < Math.min(MAX_COLUMNS, columns.size()); i++) {
            List<String> cells = aligned(columns, rows, i);
            if (lines.isEmpty()) {
                lines = cells;
            } else if (width(lines.get(0) + GAP + cells.get(0)) > TABLE_WIDTH) {
                tables.add(table(lines));
                lines = cells;
            } else {
                for (int row = 0; row < cells.size(); row++) {
                    lines.set(row, lines.get(row) + GAP + cells.get(row));
                }
            }
        }
        if (!lines.isEmpty()) {
            tables.add(table(lines));
        }
        return tables;
    }

    private static String table(List<String> lines) {
        return lines.stream().map(String::stripTrailing).collect(Collectors.joining("\n"));
    }

    /** A column's name, its type, a rule and its values, all of one width. */
    private static List<String> aligned(List<Preview.Column> columns, List<List<Object>> rows, int index) {
        Preview.Column column = columns.get(index);
        int most = Math.max(CELL_CHARS, TABLE_WIDTH / columns.size() - GAP.length());
        List<String> cells = Stream.concat(
                        Stream.of(column.name(), column.type(), ""),
                        rows.stream().map(row -> cell(row.get(index))))
                .map(text ->
                        ControlCharacters.escaped(Excerpt.shortened(text, most)).replace("\t", "\\t"))
                .collect(Collectors.toCollection(ArrayList::new));
        int width = cells.stream().mapToInt(PreviewReport::width).max().orElseThrow();
        cells.set(2, "-".repeat(width));
        boolean right = NUMBER_TYPE.matcher(column.type()).matches();
        cells.replaceAll(
                text -> right ? " ".repeat(width - width(text)) + text : text + " ".repeat(width - width(text)));
        return cells;
    }

    private static String cell(Object value) {
        if (value instanceof List || value instanceof Map || value instanceof Row) {
            return Json.of(plain(value));
        }
        return value == null ? "null" : ScalarType.format(value);
    }

    private static int width(String text) {
        return (int) (text.codePointCount(0, text.length())
                + WIDE.matcher(text).results().count()
                - WITHOUT_WIDTH.matcher(text).results().count());
    }
}
