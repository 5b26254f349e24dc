package io.rondo.cli.copy;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.table.GeneratedRows;
import io.rondo.formats.table.Location;
import java.util.Map;

/** Gives the {@link Advice} of errors in the options of {@code bin/copy}. */
public final class CopyAdvice {
    private CopyAdvice() {}

    public static String reworded(String message, Map<String, String> advice) {
        return GeneratedRows.withoutClassNames(Advice.forCommand(message, advice));
    }

    /** The ways on after a value was refused. */
    public static String forValues(CopyArguments given) {
        boolean appends = given.has("append") || (given.has("incremental") && !given.mirrors());
        String widen = given.to().startsWith(Location.JDBC) && !given.to().startsWith("jdbc:sqlite:")
                ? "widen it with ALTER TABLE"
                : Advice.REWRITE;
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
