package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.cli.copy.Comparison.Result;
import io.rondo.cli.copy.Differences.Sample;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import java.util.ArrayList;
import java.util.List;

/** What {@code bin/copy --compare} prints. */
final class ComparisonReport {
    private ComparisonReport() {}

    /** @param quiet whether the text names only the tables that differ */
    static Printout of(List<Result> tables, boolean quiet) {
        List<String> lines = new ArrayList<>();
        tables.stream().filter(table -> !quiet || !table.isEqual()).forEach(table -> describe(table, lines));
        long differing = tables.stream().filter(table -> !table.isEqual()).count();
        String all = Quantities.count(tables.size(), "table");
        if (differing > 0) {
            lines.add("The copy differs from its source in " + differing + " of " + all + ". Nothing was changed.");
        } else if (!quiet) {
            lines.add("The copy of " + all + " equals its source.");
        }
        ExitCode exit = differing == 0 ? ExitCode.SUCCEEDED : ExitCode.FAILED;
        return new Printout(
                exit,
                PreviewReport.lines(lines),
                new JsonObject()
                        .with("equal", differing == 0)
                        .with(
                                "tables",
                                tables.stream().map(ComparisonReport::json).toList())
                        .with("exitCode", exit.number()));
    }

    private static void describe(Result table, List<String> lines) {
        String verdict = table.isEqual() ? "equal" : table.exists() ? "differs" : "does not exist";
        lines.add(table.target() + ": " + verdict + "; the source has "
                + Quantities.count(table.rows().rows(), "row"));
        if (!table.missingColumns().isEmpty()) {
            lines.add("  missing columns: " + String.join(", ", table.missingColumns()));
        }
        if (table.exists()) {
            describe("missing row", table.rows().missing(), table.key(), lines);
            describe("extra row", table.rows().extra(), table.key(), lines);
            describe("changed row", table.rows().changed(), table.key(), lines);
        }
    }

    private static void describe(String noun, Sample sample, List<String> key, List<String> lines) {
        if (sample.rows() > 0) {
            lines.add("  " + Quantities.count(sample.rows(), noun)
                    + (sample.rows() > sample.keys().size() ? ", such as:" : ":"));
            sample.keys()
                    .forEach(values ->
                            lines.add("    " + (key.isEmpty() ? "" : String.join(", ", key) + " = ") + values));
        }
    }

    private static JsonObject json(Result table) {
        return new JsonObject()
                .with("name", table.name())
                .with("target", table.target())
                .with("equal", table.isEqual())
                .with("exists", table.exists())
                .with("key", table.key())
                .with("rows", table.rows().rows())
                .with("missingColumns", table.missingColumns())
                .with("missing", json(table.rows().missing()))
                .with("extra", json(table.rows().extra()))
                .with("changed", json(table.rows().changed()));
    }

    private static JsonObject json(Sample sample) {
        return new JsonObject().with("rows", sample.rows()).with("keys", sample.keys());
    }
}
