package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Output;
import io.rondo.api.SaveMode;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Schema;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that a copy writes. A path with a format's suffix is one file, and any other a directory. */
record FileTarget(String format, boolean isOneFile) {
    private static final Pattern SUFFIX = Pattern.compile(
            "\\.(csv|tsv|jsonl?|ndjson|avro|parquet|orc|xlsx?|db|sqlite3?|duckdb|txt|xml|sql|zip|xz|lz4|gz)(?:\\.(?:gz|bz2|zst))?$");

    private static final Set<String> FLAT_FORMATS = Set.of("csv", "tsv");
    private static final Set<Class<?>> NESTED = Set.of(List.class, Map.class, Row.class);

    static FileTarget of(CopyArguments given) {
        Matcher suffix = SUFFIX.matcher(given.to().toLowerCase(Locale.ROOT));
        Optional<String> format = given.one("format");
        if (given.to().matches("(?is).*\\.(avro|parquet)\\.(gz|bz2|zst)")) {
            throw new IllegalPlan("Avro and Parquet are compressed inside. Leave out the last suffix.");
        }
        return suffix.find()
                ? new FileTarget(format.orElse(suffix.group(1)), true)
                : new FileTarget(format.orElse("parquet"), false);
    }

    /**
     * A table's name as that of a directory. Characters that could hide it, leave its parent, or make it a pattern or a partition
     * become {@code ~} and their bytes in hexadecimal. A percent sign would be decoded in a URI.
     */
    static String escaped(String table) {
        return escaped(table, "^[_ ]| $|[^\\p{L}\\p{M}\\p{N}_ -]");
    }

    /** The same for a directory that nobody lists, and a name that may have been escaped by an earlier copy. */
    static String escapedInCatalog(String table) {
        return escaped(table, "^ | $|[^\\p{L}\\p{M}\\p{N}_ ~-]");
    }

    private static String escaped(String table, String unsafe) {
        return Pattern.compile(unsafe)
                .matcher(table)
                .replaceAll(found -> HexFormat.of()
                        .withPrefix("~")
                        .withUpperCase()
                        .formatHex(found.group().getBytes(StandardCharsets.UTF_8)));
    }

    boolean isFlat() {
        return FLAT_FORMATS.contains(format);
    }

    boolean keepsNanos() {
        return !format.equals("parquet") && !format.equals("avro");
    }

    void write(Rows rows, Transfer transfer) {
        Schema schema = rows.schema();
        for (String column : schema.names()) {
            if (isFlat() && NESTED.contains(schema.typeOf(column))) {
                schema = schema.with(column, String.class); // as JSON
            }
        }
        rows.conform(schema).write(output(transfer));
    }

    private Output<Object, Record> output(Transfer transfer) {
        Output<Object, Record> files = files(transfer.target())
                .mode(
                        switch (transfer.action()) {
                            case REPLACE -> SaveMode.OVERWRITE;
                            case APPEND, APPEND_NEW -> SaveMode.APPEND;
                            default -> SaveMode.ERROR_IF_EXISTS;
                        });
        if (transfer.action().appends() && !isFlat()) { // readers of CSV go by position
            files = files.addingColumns();
        }
        return isOneFile ? files.asFile() : files;
    }

    Output<Object, Record> files(String path) {
        return switch (format) {
            case "csv" -> Csv.rows(path);
            case "tsv" -> Csv.rows(path, CsvOptions.DEFAULT.withDelimiter('\t'));
            case "json", "jsonl", "ndjson" -> Json.rows(path);
            case "avro" -> Avro.rows(path);
            case "parquet" -> Parquet.rows(path);
            default ->
                throw new IllegalPlan("Files are written as csv, tsv, json, avro or parquet, not as " + format
                        + ". A database is named by its URL, such as jdbc:sqlite:shop.db.");
        };
    }
}
