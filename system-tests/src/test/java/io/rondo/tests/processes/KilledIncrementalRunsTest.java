package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.fault.FaultPoint;
import io.rondo.client.Rondo;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.commands.Commands;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The job has a position too, on a disk or in a bucket. */
@Tag("full")
class KilledIncrementalRunsTest extends KilledRuns {
    @Test
    void afterAKillAtEachStepOfAnIncrementalRunEachRowIsThereOnce() throws Exception {
        List<String> jobs = new ArrayList<>();
        for (String step : stepsOfIncrementalRun("new_rehearsal")) {
            jobs.add(withPosition("new_" + jobs.size()) + ":" + step);
        }
        String held = withPosition("new_held");
        startUntilReached(
                Stream.concat(jobs.stream(), Stream.of(held + ":RUN_DECIDED")).toList());
        String reset = "position reset " + directory.resolve(held).resolve("position");
        assertEquals("output-reserved", end(rondo, held));
        assertEquals(
                "output-reserved", Commands.run(2, reset).at("/failure/code").asText());
        kill();
        assertEquals(
                "output-reserved", Commands.run(2, reset).at("/failure/code").asText());
        assertTrue(run(held).nothingNew());
        assertNewRowsOnce(held, 2);
        for (int i = 0; i < jobs.size(); i++) {
            String name = jobs.get(i).split(":", 2)[0];
            String show = "position show " + directory.resolve(name).resolve("position");
            assertTrue(Commands.run(0, show).at("/exists").asBoolean(), jobs.get(i));
            rerun(name, i % 2 == 0);
        }
    }

    @Test
    @Tag("faults")
    @EnabledIfSystemProperty(named = "rondo.kills", matches = ".+")
    void afterAKillAtEachStepAPositionInABucketLeavesEachRowOnce() throws Exception {
        withBucket((objects, bucket) -> {
            List<String> jobs = new ArrayList<>();
            for (String step : stepsOfIncrementalRun("new_bucket")) {
                jobs.add(withPosition("new_bucket_" + jobs.size()) + ":" + step);
            }
            startUntilReached(jobs);
            kill();
            for (int i = 0; i < jobs.size(); i++) {
                String name = jobs.get(i).split(":", 2)[0];
                setHeartbeat(objects, bucket, name, 0);
                rerun(name, i % 2 == 0);
                assertEquals(
                        2,
                        objects.keys(bucket).stream()
                                .filter(key -> key.startsWith(name + "/"))
                                .count(),
                        jobs.get(i));
            }
        });
    }

    /** Each time that a run which replaces a position reaches a point of its commit. */
    private List<String> stepsOfIncrementalRun(String name) throws Exception {
        withPosition(name);
        List<FaultPoint> points = new CopyOnWriteArrayList<>();
        try (Rondo counted = Faults.under(points::add, () -> DoomedRuns.engine(directory.toString()))) {
            DoomedRuns.run(counted, directory.toString(), url, name);
        }
        Map<FaultPoint, Integer> times = new HashMap<>();
        return points.stream()
                .filter(point -> point.name().matches("RUN_.*|OUTPUT_.*|SINK_(PREPARED|PUBLISHED)"))
                .map(point -> point + "#" + times.merge(point, 1, Integer::sum))
                .toList();
    }

    /** Runs an incremental job on one file, and adds a second. */
    private String withPosition(String name) throws Exception {
        addFile(table(name), 1);
        run(name);
        addFile(name, 2);
        return name;
    }

    private void addFile(String name, int number) throws IOException {
        Path in = Files.createDirectories(directory.resolve(name).resolve("in"));
        Files.writeString(in.resolve("file-" + number), number + "\n");
    }

    private void rerun(String name, boolean withMore) throws Exception {
        if (withMore) {
            addFile(name, 3);
        }
        run(name);
        assertNewRowsOnce(name, withMore ? 3 : 2);
        assertTrue(run(name).nothingNew(), name);
    }

    private void assertNewRowsOnce(String name, int rows) throws IOException {
        List<String> ids =
                IntStream.rangeClosed(1, rows).mapToObj(String::valueOf).toList();
        assertEquals(ids, Postgres.sql(server.url(), "SELECT id FROM " + name + " ORDER BY id"), name);
        List<String> lines = new ArrayList<>();
        try (DirectoryStream<Path> parts =
                Files.newDirectoryStream(directory.resolve(name).resolve("out"), "part-*")) {
            for (Path part : parts) {
                lines.addAll(Files.readAllLines(part));
            }
        }
        assertEquals(
                ids,
                lines.stream().map(line -> line.replaceAll("\\D", "")).sorted().toList(),
                name);
        assertEquals(List.of(), hidden(directory.resolve(name)), name);
    }
}
