package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.base.fault.FaultPoint;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.iceberg.Iceberg;
import io.rondo.iceberg.IcebergTable;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.commands.Commands;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upserts into one Iceberg table get {@code kill -9}, each at another step, and others change it before their recovery. */
@Tag("full")
class KilledUpsertsTest extends KilledRuns {
    private static final List<FaultPoint> STEPS = List.of(
            FaultPoint.SINK_RESERVED,
            FaultPoint.ATTEMPT_WRITING,
            FaultPoint.SINK_PREPARING,
            FaultPoint.SINK_PREPARED,
            FaultPoint.RUN_DECIDING,
            FaultPoint.RUN_DECIDED,
            FaultPoint.SINK_PUBLISHING,
            FaultPoint.SINK_PUBLISHED,
            FaultPoint.SINK_CLEANING,
            FaultPoint.SINK_CLEANED,
            FaultPoint.RUN_ENDING);

    /** The upsert of step N has the keys from N times this on. */
    private static final int KEYS = 10;

    record Row(long id, String name) {}

    record Change(long id, String name, boolean gone) {}

    record Key(long id) {}

    /** Takes the directory, the catalog, a mode, and rows such as {@code 3=new}. The name "-" marks a row. */
    static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) {
            IcebergTable table = Iceberg.jdbc(args.get(1), args.get(0) + "/lake")
                    .password(() -> Postgres.PASSWORD)
                    .table("db.rows");
            if (args.get(2).equals("read")) {
                plan.read(table.read(Row.class))
                        .map(row -> row.id() + "=" + row.name())
                        .write(Text.values(args.get(3)));
                return;
            }
            String text = args.get(3);
            Dataset<Long, Row> rows = plan.read(Range.of(text.split(",").length, 1))
                    .mapWithKey((number, nothing) -> {
                        String[] words = text.split(",")[number.intValue()].split("=");
                        return new Row(Long.parseLong(words[0]), words[1]);
                    });
            switch (args.get(2)) {
                case "append" -> rows.write(table.append(Row.class).creatingTable());
                case "delete" -> rows.map(row -> new Key(row.id())).write(table.delete(Key.class));
                default ->
                    rows.map(row -> new Change(row.id(), row.name(), row.name().equals("-")))
                            .write(table.upsert(Change.class, "id").deletingMarked("gone"));
            }
        }
    }

    /** Takes the directory and the catalog, and starts an upsert for each step, which stops there for ever. */
    static final class Doomed {
        private Doomed() {}

        public static void main(String[] args) {
            for (FaultPoint step : STEPS) {
                Faults.under(DoomedRuns.listener(step.name()), () -> {
                    Thread thread = new Thread(() -> upsert(args[0], args[1], step));
                    thread.start();
                    return thread;
                });
            }
        }
    }

    private static void upsert(String directory, String catalog, FaultPoint step) {
        try (Rondo engine = DoomedRuns.engine(directory + "/" + step)) {
            engine.run(Job.class, directory, catalog, "upsert", rows(step, "0=new", "1=-", "2=new", "4=new"));
        } catch (JobFailed | InterruptedException e) {
            System.out.println(step + " has failed: " + e);
        }
    }

    private static String rows(FaultPoint step, String... rows) {
        return Stream.of(rows)
                .map(row -> STEPS.indexOf(step) * KEYS + (row.charAt(0) - '0') + row.substring(1))
                .collect(Collectors.joining(","));
    }

    private static String forEachStep(Function<FaultPoint, String> rows) {
        return STEPS.stream().map(rows).collect(Collectors.joining(","));
    }

    private static boolean isAfter(FaultPoint step, FaultPoint other) {
        return STEPS.indexOf(step) > STEPS.indexOf(other);
    }

    @Test
    void eachKeyIsThereOnceWithTheValueOfTheLastCommit() throws Exception {
        change("append", forEachStep(step -> rows(step, "0=old", "1=old", "2=old", "3=old")));
        BufferedReader lines = start(Doomed.class, List.of(directory.toString(), url));
        for (int i = 0; i < STEPS.size(); i++) {
            assertEquals(DoomedRuns.REACHED, lines.readLine(), Files.readString(directory.resolve("log")));
        }
        kill();
        // Without their links, the runs stay unknown to the next jobs, as they do to other engines.
        try (Stream<Path> files = Files.walk(directory.resolve("lake"))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith("run.link.")) {
                    Files.delete(file);
                }
            }
        }

        Predicate<FaultPoint> published = step -> isAfter(step, FaultPoint.SINK_PUBLISHING);
        change(
                "append",
                forEachStep(step -> published.test(step) ? rows(step, "5=other") : rows(step, "4=other", "5=other")));
        change("delete", forEachStep(step -> rows(step, "2=-")));
        JsonNode maintained = Commands.run(0, "maintain --keep-days 0 iceberg:" + server.url() + " db.rows");
        assertTrue(maintained.path("compactedFiles").asInt() > 1, maintained.toString());
        for (FaultPoint step : STEPS) {
            String state = Commands.run(0, "recover " + directory.resolve(step + "/runs"))
                    .at("/runs/0/state")
                    .asText();
            assertEquals(isAfter(step, FaultPoint.RUN_DECIDING) ? "FINISHED" : "UNDONE", state, step.name());
        }

        String expected = forEachStep(step -> published.test(step)
                ? rows(step, "0=new", "3=old", "4=new", "5=other")
                : isAfter(step, FaultPoint.RUN_DECIDING)
                        ? rows(step, "0=new", "2=new", "3=old", "4=new", "5=other")
                        : rows(step, "0=old", "1=old", "3=old", "4=other", "5=other"));
        assertEquals(Stream.of(expected.split(",")).sorted().toList(), read());
    }

    private void change(String mode, String argument) throws Exception {
        rondo.run(Job.class, directory.toString(), url, mode, argument);
    }

    private List<String> read() throws Exception {
        Path out = directory.resolve("out");
        change("read", out.toString());
        List<String> rows = new ArrayList<>();
        try (Stream<Path> files = Files.list(out)) {
            for (Path part : files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .toList()) {
                rows.addAll(Files.readAllLines(part));
            }
        }
        return rows.stream().sorted().toList();
    }
}
