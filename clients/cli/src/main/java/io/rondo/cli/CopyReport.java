package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.cli.copy.Copy;
import io.rondo.cli.copy.CopyAdvice;
import io.rondo.cli.copy.CopyArguments;
import io.rondo.cli.copy.Transfer;
import io.rondo.client.engine.IdleRuns;
import io.rondo.command.Printout;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.formats.table.Table;
import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** What {@code bin/copy} prints. */
record CopyReport(List<Transfer> transfers) {
    /** The codes with which readers and writers refuse a value. */
    private static final Set<String> OF_VALUES = Set.of("file-corrupt", "not-serialisable", "connector-refused");

    /** Why a job has not succeeded. */
    static String of(JobStatus end, CopyArguments given) {
        var failure = end.failure();
        if (failure == null) {
            return FailureText.of(end);
        }
        return CopyAdvice.reworded(FailureText.of(end), failure.advice())
                + (failure.advice().containsKey(Advice.ON_TYPES.forProgram()) && OF_VALUES.contains(failure.code())
                        ? "\n" + CopyAdvice.forValues(given)
                        : "");
    }

    Printout ofDryRun() {
        List<String> lines = new ArrayList<>();
        for (Transfer transfer : transfers) {
            Table table = transfer.table();
            lines.add(table.name() + ": " + transfer.action().word() + " " + transfer.target()
                    + (table.key().isEmpty() ? "" : "; key " + String.join(", ", table.key()))
                    + transfer.rising().map("; rising "::concat).orElse(""));
            lines.add("  " + table.schema());
        }
        lines.add("Nothing was changed.");
        return Printout.done(
                PreviewReport.lines(lines),
                new JsonObject()
                        .with("dryRun", true)
                        .with("tables", transfers.stream().map(CopyReport::json).toList()));
    }

    private static JsonObject json(Transfer transfer) {
        JsonObject fields = TableReport.json(transfer.table())
                .with("target", transfer.target())
                .with("action", transfer.action().word());
        transfer.rising().ifPresent(column -> fields.with("rising", column));
        return fields;
    }

    JsonObject json(ReportingEngine.Ended end) {
        JsonObject document = JobJson.document(end.status(), end.outputs());
        var failure = end.status().failure();
        if (failure != null) {
            document.with(
                    "failure",
                    JobJson.failure(failure).with("message", CopyAdvice.reworded(failure.message(), failure.advice())));
        }
        return document.with(
                "tables",
                IntStream.range(0, transfers.size())
                        .mapToObj(i -> json(transfers.get(i))
                                .with("rows", count(end.status(), Copy.COPIED, i))
                                .with("deleted", count(end.status(), Copy.DELETED, i)))
                        .toList());
    }

    String text(JobStatus status) {
        if (IdleRuns.isIdle(status.job())) {
            return JobReport.ending(status, List.of());
        }
        int width = transfers.stream()
                .mapToInt(transfer -> transfer.target().length())
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        long total = 0;
        for (int i = 0; i < transfers.size(); i++) {
            String name = transfers.get(i).target();
            long rows = count(status, Copy.COPIED, i);
            long deleted = count(status, Copy.DELETED, i);
            lines.add(name
                    + " ".repeat(width - name.length() + 2)
                    + Quantities.count(rows, "row")
                    + (deleted == 0 ? "" : ", " + Quantities.count(deleted) + " deleted"));
            total += rows;
        }
        long rejects = status.counters().getOrDefault(CounterNames.REJECTED_ROWS, 0L);
        lines.add((rejects == 0 ? "Copied " : "Read ") + Quantities.count(total, "row") + " of "
                + Quantities.count(transfers.size(), "table")
                + (rejects == 0 ? "." : ", and set " + Quantities.count(rejects, "bad row") + " aside."));
        return PreviewReport.lines(lines);
    }

    private static long count(JobStatus status, String group, int transfer) {
        return status.state() == JobState.SUCCEEDED
                ? status.counters().getOrDefault(CounterNames.of(group, Integer.toString(transfer)), 0L)
                : 0;
    }
}
