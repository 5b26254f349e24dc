package io.rondo.cli.copy;

import io.rondo.formats.table.Location;
import java.util.List;
import java.util.Map;

/** Readers and sinks advise the author of a program. This gives their advice in the options of {@code bin/copy}. */
public final class CopyAdvice {
    private static final String CALL = "\\w+(?:\\((?:'.{1,6}?'|[^()]|\\([^()]*\\))*\\))?";
    private static final String REWRITE =
            "copy the target to a new one with --type COLUMN=TYPE, and go on with that one";
    private static final String AS_IN_TARGET =
            "Give the target's type with --type COLUMN=TYPE. If that type is too narrow, " + REWRITE;

    /** Regular expressions with their replacements, in the order in which they apply. */
    private static final List<Map.Entry<String, String>> REWORDINGS = List.of(
            Map.entry(" \\(Row_\\w+\\)|A record that was emitted cannot be written: .*?Exception: ", ""),
            Map.entry("The record Row_\\w+ does", "The source does"),
            Map.entry("CsvOptions\\." + CALL + " or (?=-D )|CsvOptions has .*?, and (?=-D )", ""),
            Map.entry("CsvOptions\\." + CALL + "(?=, or give no delimiter)", "-D rondo.csv=delimiter=CHARACTER"),
            Map.entry(": CsvOptions\\..*?(?=\\. Read it as an input)", ""),
            Map.entry(
                    "Choose another output, .* To add the new columns, call addingColumns\\(\\) on the output",
                    "Only Parquet, Avro and JSON can gain columns. Choose another output"),
            Map.entry(
                    "Choose another output, .* and addingColumns\\(\\) on the output",
                    AS_IN_TARGET + ". If the names differ, choose another output"),
            Map.entry(
                    "the record has (\\S+)\\. Declare it as \\S+, or let the table follow with mirroring\\(\\)",
                    "the source has $1. " + AS_IN_TARGET),
            Map.entry(
                    "the record has no such component\\. Add one, or let the table follow with mirroring\\(\\)",
                    "the source has no such column. Add it to the source, or make it optional in the table"),
            Map.entry(
                    "Rename the components?, or annotate (it|them) with @Column",
                    "Copy files with other columns apart"),
            Map.entry("To tell them apart, add a component with @Column\\(\".*?\"\\)", "Rename one of them"),
            Map.entry(
                    "To read the objects below (\\S+), use Json\\.rows\\(.*?\"\\)",
                    "Its rows lie below $1, so copy this file apart"),
            Map.entry(" To go on in each such case, add skipping.*? to the scan\\.", ""),
            Map.entry("Parse it into a class of java\\.time", "Give its type and pattern with --type"),
            Map.entry("with @Decimal, or (with --type) in bin/copy", "$1"),
            Map.entry(
                    " If that is intended, write with WriteMode\\.allowingSkippedRows\\(\\)\\.| A program can wait longer, with Jdbc\\.retryFor\\.| \\(see Jdbc\\.retryFor\\)",
                    ""),
            Map.entry("Jdbc\\.maxConnections", "--connections"),
            Map.entry("Load them with Jdbc\\.rows, reset", "Reset"),
            Map.entry(
                    "Give it SaveMode\\.OVERWRITE, or leave out asFile\\(\\)",
                    "Name a directory, without a format's suffix"),
            Map.entry("--changed-files (skip|read)", "-D rondo.changed-files=$1"));

    private CopyAdvice() {}

    public static String reworded(String message) {
        String text = message;
        for (Map.Entry<String, String> rewording : REWORDINGS) {
            text = text.replaceAll(rewording.getKey(), rewording.getValue());
        }
        return text;
    }

    /** The ways on after a value was refused. */
    public static String forValues(CopyArguments given) {
        boolean appends = given.has("append") || (given.has("incremental") && !given.has("rising"));
        String widen = given.to().startsWith(Location.JDBC) && !given.to().startsWith("jdbc:sqlite:")
                ? "widen it with ALTER TABLE"
                : REWRITE;
        return "If a value does not fit its column's type, "
                + (appends ? "give its pattern" : "choose another as with --type COLUMN=String, or give a pattern")
                + " as with --type COLUMN=LocalDate:d/M/yyyy."
                + (appends
                        ? " If the target's column is too narrow, " + widen + ". A new column takes any --type."
                        : "")
                + (Location.isAddress(given.from())
                        ? ""
                        : " For files, --sample N guesses from more rows. In CSV, -D rondo.csv='null= null=NA' makes a word null, and -D rondo.csv=decimal=point or decimal=comma settles 1,234.");
    }
}
