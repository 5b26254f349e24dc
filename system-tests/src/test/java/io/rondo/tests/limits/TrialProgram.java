package io.rondo.tests.limits;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Lookup;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import java.util.stream.IntStream;

/** Arguments: the output, what to do, and its input or size. */
public final class TrialProgram implements Program {
    record Note(long id, String text) {}

    record Blob(String text) {}

    @Override
    public void define(Plan plan, Args args) {
        String given = args.get(2);
        var out = Text.values(args.get(0));
        switch (args.get(1)) {
            case "lines" -> plan.read(Text.lines(given)).map(String::length).write(out);
            case "csv" ->
                plan.read(Csv.rows(given, Note.class))
                        .map(note -> note.text().length())
                        .write(out);
            case "json" ->
                plan.read(Json.rows(given, Note.class))
                        .map(note -> note.text().length())
                        .write(out);
            case "avro" ->
                plan.read(Avro.rows(given, Blob.class))
                        .map(blob -> blob.text().length())
                        .write(out);
            case "parquet" ->
                plan.read(Parquet.rows(given, Blob.class))
                        .map(blob -> blob.text().length())
                        .write(out);
            case "argument" -> numbers(plan, 1).write(out);
            case "maps" ->
                plan.read(Range.of(Long.parseLong(given), Integer.parseInt(given)))
                        .mapWithKey((n, none) -> n)
                        .write(out);
            case "reducers" ->
                numbers(plan, 1)
                        .reducers(Integer.parseInt(given))
                        .fold(Long::sum)
                        .write(out);
            case "name" -> numbers(plan, 1).write(out, n -> given);
            case "directories" -> numbers(plan, Integer.parseInt(given)).write(out, n -> n / 1_000 + "/" + n);
            case "lookup" -> lookup(plan, Integer.parseInt(given)).write(out);
            case "counters" -> counters(plan, Integer.parseInt(given)).write(out);
            case "job counters" ->
                countersOfTasks(plan, Integer.parseInt(given)).write(out);
            case "print" ->
                printed(plan, Integer.parseInt(given), Integer.parseInt(args.get(3)))
                        .write(out);
            case "shuffles" -> shuffles(plan, Integer.parseInt(given)).write(out);
            default -> throw new IllegalArgumentException(args.get(1));
        }
    }

    private static Dataset<Long, Long> numbers(Plan plan, int count) {
        return plan.read(Range.of(count, 1)).mapWithKey((n, none) -> n);
    }

    private static Dataset<Long, Integer> lookup(Plan plan, int texts) {
        Lookup<Long, String> table =
                numbers(plan, texts).map(n -> "x".repeat(10_000)).lookup();
        return numbers(plan, 1).map(n -> table.get(n).length());
    }

    private static Dataset<Long, Long> counters(Plan plan, int count) {
        var counters = IntStream.range(0, count)
                .mapToObj(i -> plan.counter("trial", "c" + i))
                .toList();
        return numbers(plan, 1).map(n -> {
            counters.forEach(counter -> counter.add(1));
            return n;
        });
    }

    /** Each task uses up to a hundred, and no two use the same. */
    private static Dataset<Long, Long> countersOfTasks(Plan plan, int count) {
        var counters = IntStream.range(0, count)
                .mapToObj(i -> plan.counter("trial", "c" + i))
                .toList();
        return plan.read(Range.of(count, count / 100 + 1)).mapWithKey((n, none) -> {
            counters.get(n.intValue()).add(1);
            return n;
        });
    }

    private static Dataset<Long, Long> printed(Plan plan, int kibibytes, int tasks) {
        return plan.read(Range.of(tasks, tasks)).mapWithKey((n, none) -> {
            String line = "x".repeat(1_023);
            for (int i = 0; i < kibibytes; i++) {
                System.out.println(line);
            }
            return n;
        });
    }

    private static Dataset<Long, Long> shuffles(Plan plan, int count) {
        Dataset<Long, Long> numbers = numbers(plan, 1);
        for (int i = 0; i < count; i++) {
            numbers = numbers.keyBy(n -> n + 1).fold(Long::sum);
        }
        return numbers;
    }
}
