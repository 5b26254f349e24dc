package io.rondo.tests.tables;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.Rounds;
import io.rondo.tests.tables.TableProgram.Written;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random programs on random tables give the same in batches, on a cluster, as in the local runner: the same records,
 * in the same order where one is promised, and the same counters. {@code -Drondo.programs} sets the number of programs
 * of {@link #manyPrograms}, and {@code -Drondo.seed} the first seed.
 */
class RandomTablesTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int SEEDS_PER_LIBRARY = 1_000;
    private static final int SEEDS_AT_ONCE = 50;
    private static final int MAX_FAILURES = 5;

    /** The programs under test, by their seeds. The cluster's tasks run in this JVM. */
    private static final Map<Long, TableProgram> RUNNING = new ConcurrentHashMap<>();

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger compared = new AtomicInteger();

    @TempDir
    Path directory;

    /** Takes the seed, the directory of the outputs, and whether joins are bounded. */
    public static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) throws Exception {
            RUNNING.get(args.number(0)).define(plan, Path.of(args.get(1)), Boolean.parseBoolean(args.get(2)));
        }
    }

    @Test
    @Tag("full")
    void aFewPrograms() throws Exception {
        run(8, 2);
    }

    @Test
    @Tag("full")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void manyPrograms() throws Exception {
        run(Integer.getInteger("rondo.programs", Rounds.of(100, 300)), 24);
    }

    private void run(int programs, int schemas) throws Exception {
        long seed = SEED;
        Settings unsynced = Settings.of(Map.of("rondo.durability", "none"));
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small().with(unsynced))) {
            while (wanted(programs) > 0) {
                long number = Math.floorDiv(seed, SEEDS_PER_LIBRARY);
                long last = (number + 1) * SEEDS_PER_LIBRARY;
                try (Library library = new Library(number, schemas, directory.resolve("library"))) {
                    while (seed < last && wanted(programs) > 0) {
                        long end = Math.min(last, seed + Math.min(wanted(programs), SEEDS_AT_ONCE));
                        LongStream.range(seed, end).parallel().forEach(one -> check(one, library, cluster));
                        seed = end;
                    }
                }
                Disk.deleteTree(directory.resolve("library"));
            }
        }
        System.out.printf("compared %d programs, with the seeds %d to %d%n", compared.get(), SEED, seed - 1);
        assertAll(failures.stream().map(failure -> () -> {
            throw failure;
        }));
    }

    private int wanted(int programs) {
        return failures.size() < MAX_FAILURES ? programs - compared.get() : 0;
    }

    private void check(long seed, Library library, MiniCluster cluster) {
        Path outputs = directory.resolve("outputs-" + seed);
        try {
            RUNNING.put(seed, new TableProgram(seed, library));
            compare(seed, outputs, library, cluster);
            Disk.deleteTree(outputs);
        } catch (TableProgram.TooLarge e) {
            return;
        } catch (Exception | AssertionError e) {
            failures.add(new AssertionError("seed " + seed + ", " + RUNNING.get(seed) + e, e));
        } finally {
            RUNNING.remove(seed);
        }
        compared.incrementAndGet();
    }

    private static void compare(long seed, Path outputs, Library library, MiniCluster cluster) throws Exception {
        TableProgram program = RUNNING.get(seed);
        Path plain = outputs.resolve("plain");
        Path batched = outputs.resolve("batched");
        // The bound counts records, so its step runs as one task. That run cannot tell which file a key belongs in.
        LocalJobRunner.run(job(seed, outputs.resolve("bounded"), true));
        LocalJobRunner.Result oracle = LocalJobRunner.run(job(seed, plain, false));
        TestJob job = job(seed, batched, false).setting("rondo.max-attempts", 1);
        assertEquals(own(oracle.counters()), own(cluster.run(job).counters()), "counters");
        for (int number = 0; number < program.outputs().size(); number++) {
            Written output = program.outputs().get(number);
            Path files = Files.createDirectories(plain.resolve(String.valueOf(number)));
            for (var part : oracle.files()
                    .getOrDefault(number == 0 ? "main" : "main-" + (number + 1), Map.of())
                    .entrySet()) {
                Files.write(files.resolve(part.getKey()), part.getValue());
            }
            List<String> expected = lines(files, output, library);
            List<String> found = lines(batched.resolve(String.valueOf(number)), output, library);
            assertSame(
                    "the records of #" + output.dataset(),
                    expected.stream().sorted(),
                    found.stream().sorted());
            assertSame(
                    "the order of #" + output.dataset(),
                    expected.stream().map(line -> ordered(line, output)),
                    found.stream().map(line -> ordered(line, output)));
        }
    }

    private static TestJob job(long seed, Path outputs, boolean bounded) {
        List<String> arguments = List.of(String.valueOf(seed), outputs.toString(), String.valueOf(bounded));
        return new TestJob(Job.class, arguments, List.of(), RUNNING.get(seed).settings(), false);
    }

    private static Map<String, Long> own(Map<String, Long> counters) {
        Map<String, Long> own = new TreeMap<>(counters);
        own.entrySet().removeIf(counter -> !counter.getKey().startsWith("random.") || counter.getValue() == 0);
        return own;
    }

    private static List<String> lines(Path output, Written written, Library library) throws Exception {
        List<Path> parts;
        try (Stream<Path> files = Files.list(output)) {
            parts = files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList();
        }
        if (written.format() != null && !parts.isEmpty()) {
            return written.format().read(output, library.classOf(written.schema()));
        }
        List<String> lines = new ArrayList<>();
        for (Path part : parts) {
            lines.addAll(Files.readAllLines(part));
        }
        return lines;
    }

    /** The part of a line whose order is promised. */
    private static String ordered(String line, Written output) {
        int tab = line.indexOf('\t');
        return switch (output.order()) {
            case OF_KEYS -> line.substring(0, Math.max(0, tab));
            case OF_VALUES -> line.substring(tab + 1);
            default -> "";
        };
    }

    /** Reports only the first difference. */
    private static void assertSame(String what, Stream<String> expectedLines, Stream<String> foundLines) {
        List<String> expected = expectedLines.toList();
        List<String> found = foundLines.toList();
        String sizes = "%s (%d expected, %d found)".formatted(what, expected.size(), found.size());
        for (int i = 0; i < Math.min(expected.size(), found.size()); i++) {
            assertEquals(expected.get(i), found.get(i), sizes + " at " + i);
        }
        assertTrue(expected.size() == found.size(), sizes);
    }
}
