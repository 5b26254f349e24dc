package io.rondo.cli.copy;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.table.GeneratedRows;
import io.rondo.formats.table.Location;
import java.util.List;
import java.util.Map;

/** Gives the {@link Advice} of errors in the options of {@code bin/copy}. */
public final class CopyAdvice {
    private static final String REWRITE =
            "copy the target to a new one with --type COLUMN=TYPE, and go on with that one";
    private static final String AS_IN_TARGET =
            "Give the target's type with --type COLUMN=TYPE. If that type is too narrow, " + REWRITE;

    /** Regular expressions with their replacements, in the order in which they apply. */
    private static final List<Map.Entry<String, String>> REWORDINGS = List.of(
            Map.entry("The record Row_\\w+ does", "The source does"),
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
            Map.entry("with @Decimal, or (with --type) in bin/copy", "$1"),
            Map.entry(
                    "Give it SaveMode\\.OVERWRITE, or leave out asFile\\(\\)",
                    "Name a directory, without a format's suffix"),
            Map.entry("--changed-files (skip|read)", "-D rondo.changed-files=$1"));

    private CopyAdvice() {}

    public static String reworded(String message, Map<String, String> advice) {
        String text = GeneratedRows.withoutClassNames(Advice.forCommand(message, advice));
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
