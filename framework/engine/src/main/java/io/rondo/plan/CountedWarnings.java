package io.rondo.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The warnings that tasks give through counters, so that they reach the submitter from any machine, and only once. */
public final class CountedWarnings {
    private CountedWarnings() {}

    /** @param counters of a task or a job */
    public static List<String> of(Map<String, Long> counters) {
        List<String> warnings = new ArrayList<>();
        long rows = counters.getOrDefault(CounterNames.WINDOWS_1252_ROWS, 0L);
        if (rows > 0) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "Text that is not UTF-8 was read as Windows-1252, in %,d %s of %s. To name the character set, use"
                            + " CsvOptions.withCharset or -D rondo.csv=charset=NAME.",
                    rows,
                    rows == 1 ? "row" : "rows",
                    examples(counters, CounterNames.WINDOWS_1252_FILE, rows, "CSV", " and other files")));
        }
        long replaced = counters.getOrDefault(CounterNames.REPLACED_PARTITIONS, 0L);
        if (replaced > 0) {
            warnings.add("The job replaces the rows in "
                    + examples(
                            counters, CounterNames.REPLACED_PARTITION, replaced, "partitions", " and other partitions")
                    + ", but its input is incremental, so rows that earlier runs put there are not read again. To keep"
                    + " them beside late rows, append instead of overwriting partitions.");
        }
        return warnings;
    }

    /** The places that counters with this prefix name, which may account for less than the total. */
    private static String examples(Map<String, Long> counters, String prefix, long total, String none, String more) {
        List<String> places = new ArrayList<>();
        long elsewhere = total;
        for (var counter : new TreeMap<>(counters).entrySet()) {
            if (counter.getKey().startsWith(prefix)) {
                places.add(counter.getKey().substring(prefix.length()));
                elsewhere -= counter.getValue();
            }
        }
        return places.isEmpty() ? none : String.join(", ", places) + (elsewhere > 0 ? more : "");
    }
}
