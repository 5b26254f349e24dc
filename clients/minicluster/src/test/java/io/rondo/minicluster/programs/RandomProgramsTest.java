package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Program;
import io.rondo.api.local.TestJob;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.minicluster.programs.ProgramSource.Shape;
import io.rondo.testing.Rounds;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares jobs with plain Java: groups are those of a HashMap, and the order is that of compareTo. Keys and values
 * have random types. {@code -Drondo.programs} sets the number of programs, and {@code -Drondo.seed} the first seed.
 *
 * <p>RandomTablesTest cannot stand in for this test. Its oracle is the local runner, which encodes keys as a cluster does.
 */
@MiniClusterTest(shared = true)
class RandomProgramsTest {
    private static final int PROGRAMS = Integer.getInteger("rondo.programs", Rounds.of(15, 40));
    private static final int PER_COMPILATION = 100;
    private static final long RECORDS = 60;
    private static final String PACKAGE = "io.rondo.minicluster.programs.generated";

    @TempDir
    Path directory;

    /** The workers of this JVM load programs from its class path, so the programs are compiled into it. */
    private final Path root;

    private final Path classes;

    RandomProgramsTest() throws Exception {
        root = Path.of(RandomProgramsTest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        classes = root.resolve(PACKAGE.replace('.', '/'));
    }

    @AfterEach
    void deleteClasses() throws IOException {
        if (Files.exists(classes)) {
            try (Stream<Path> files = Files.list(classes)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(classes);
        }
    }

    @Test
    @Tag("full")
    void jobsWithAnyTypesGiveWhatPlainJavaGives(MiniCluster cluster) throws Exception {
        long first = Long.getLong("rondo.seed", new Random().nextInt(1_000_000_000));
        System.out.println("seed " + first);
        for (int done = 0; done < PROGRAMS; done += PER_COMPILATION) {
            long from = first + done;
            long to = from + Math.min(PER_COMPILATION, PROGRAMS - done);
            compile(from, to);
            for (long seed = from; seed < to; seed++) {
                check(cluster, seed);
            }
        }
    }

    private void compile(long from, long to) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-nowarn", "-d", root.toString(), "-cp", System.getProperty("java.class.path")));
        for (long seed = from; seed < to; seed++) {
            Path source = directory.resolve("P" + seed + ".java");
            Files.writeString(source, ProgramSource.of(PACKAGE, "P" + seed, seed));
            arguments.add(source.toString());
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        assertEquals(0, compiler.run(null, null, null, arguments.toArray(String[]::new)), "compiled");
    }

    private void check(MiniCluster cluster, long seed) throws Exception {
        Class<? extends Program> program = Class.forName(PACKAGE + ".P" + seed).asSubclass(Program.class);
        Path output = directory.resolve("out-" + seed);
        int reducers = 1 + (int) (seed % 3);
        JobStatus end = cluster.outcome(TestJob.of(program, RECORDS, output).reducers(reducers));
        String about = "seed " + seed + ":\n" + ProgramSource.of(PACKAGE, "P" + seed, seed);
        assertEquals(JobState.SUCCEEDED, end.state(), () -> end.failure() + about);
        Method method = program.getMethod("key", long.class);
        method.setAccessible(true);
        Map<Long, Object> keys = new HashMap<>();
        for (long number = 0; number < RECORDS; number++) {
            keys.put(number, method.invoke(null, number));
        }
        Shape shape = Shape.valueOf((String) program.getField("SHAPE").get(null));
        List<List<List<Long>>> parts = read(output);
        if (shape == Shape.TOTAL_ORDER) {
            List<Long> all =
                    parts.stream().flatMap(List::stream).flatMap(List::stream).toList();
            requireOrder(all, keys, about);
            assertEquals(keys.keySet(), new HashSet<>(all), about);
            assertEquals(RECORDS, all.size(), about);
            return;
        }
        for (List<List<Long>> part : parts) {
            requireOrder(part.stream().map(group -> group.get(0)).toList(), keys, about);
            if (shape == Shape.SORTED_GROUPS) {
                part.forEach(group -> requireOrder(group, keys, about));
            }
        }
        List<Set<Long>> groups =
                parts.stream().flatMap(List::stream).map(Set::copyOf).toList();
        assertEquals(groups(keys, shape), new HashSet<>(groups), about);
        assertEquals(RECORDS, groups.stream().mapToInt(Set::size).sum(), about);
    }

    private static Set<Set<Long>> groups(Map<Long, Object> keys, Shape shape) {
        Map<Object, Set<Long>> groups = new HashMap<>();
        keys.forEach((number, key) -> {
            Object by = shape == Shape.GROUPS
                    ? key
                    : RandomValues.component(key.getClass().getRecordComponents()[0], key);
            groups.computeIfAbsent(RandomValues.byValue(by), any -> new TreeSet<>())
                    .add(number);
        });
        return new HashSet<>(groups.values());
    }

    private static void requireOrder(List<Long> numbers, Map<Long, Object> keys, String about) {
        for (int i = 1; i < numbers.size(); i++) {
            Object before = keys.get(numbers.get(i - 1));
            Object after = keys.get(numbers.get(i));
            assertTrue(
                    RandomValues.compare(before, after) <= 0, () -> before + " comes before " + after + " in " + about);
        }
    }

    /** The groups of numbers in each part file. */
    private static List<List<List<Long>>> read(Path output) throws IOException {
        List<List<List<Long>>> parts = new ArrayList<>();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList()) {
                parts.add(Files.readAllLines(file).stream()
                        .map(line -> Arrays.stream(line.split(" "))
                                .map(Long::valueOf)
                                .toList())
                        .toList());
            }
        }
        return parts;
    }
}
