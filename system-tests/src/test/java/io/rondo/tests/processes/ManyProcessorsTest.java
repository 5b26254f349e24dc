package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.formats.Parquet;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands in a heap of 256 MB, whose JVM is told of 64 processors. What fits with one slot succeeds, and what does not ends in words. */
@Tag("full")
class ManyProcessorsTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

    record Row(long id, byte[] noise) {}

    /** Two tables do not fit into the heap. */
    static final class OwnTable implements Mapper<Long, Void, String, Long> {
        private byte[][] table;

        @Override
        public void setup(TaskContext context) {
            table = new byte[140][MIB];
        }

        @Override
        public void map(Long n, Void none, Emitter<String, Long> out) {
            out.emit("rows", work(table, n));
        }
    }

    static final class Model implements AutoCloseable {
        final byte[][] table = new byte[100][MIB];

        Model() {
            System.out.println("loaded");
        }

        @Override
        public void close() {
            System.out.println("closed");
        }
    }

    static final class SharedTable implements Mapper<Long, Void, String, Long> {
        @Override
        public void map(Long n, Void none, Emitter<String, Long> out) throws Exception {
            out.emit("rows", work(TaskContext.current().shared("model", task -> new Model()).table, n));
        }
    }

    /** Fills the heap with small objects, and then allocates for ever without a result. */
    static final class Stuck implements Mapper<Long, Void, String, Long> {
        private Object[] chain;
        private Object garbage;

        @Override
        public void map(Long n, Void none, Emitter<String, Long> out) {
            try {
                while (true) {
                    chain = new Object[] {chain, new long[100]};
                }
            } catch (OutOfMemoryError full) {
                for (int i = 0; i < 1_000; i++) {
                    chain = (Object[]) chain[0];
                }
            }
            System.out.println("stuck");
            while (garbage != this) {
                garbage = new long[100];
            }
        }
    }

    private static long work(byte[][] table, long n) {
        byte[] row = table[(int) (n % table.length)];
        long sum = 1;
        for (int i = 0; i < 50_000; i++) {
            sum += row[i];
        }
        return sum;
    }

    private static Row row(long id) {
        byte[] noise = new byte[1_000];
        new SplittableRandom(id).nextBytes(noise);
        return new Row(id, noise);
    }

    public static final class Jobs implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String out = args.get(1);
            switch (args.get(0)) {
                case "parquet" ->
                    plan.read(Range.of(10 * 30_000, 10))
                            .mapWithKey((id, none) -> row(id))
                            .write(Parquet.rows(out));
                case "tasks" ->
                    plan.read(Range.of(40_000, 4))
                            .map(OwnTable.class)
                            .fold(Long::sum)
                            .write(Text.values(out));
                case "declared" ->
                    plan.read(Range.of(40_000, 1))
                            .map(OwnTable.class)
                            .stateless()
                            .fold(Long::sum)
                            .write(Text.values(out));
                case "shared" ->
                    plan.read(Range.of(40_000, 4))
                            .map(SharedTable.class)
                            .fold(Long::sum)
                            .write(Text.values(out));
                default -> plan.read(Range.of(1, 1)).map(Stuck.class).write(Text.values(out));
            }
        }
    }

    private Process start(String job, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of(
                "-XX:+UseParallelGC",
                "-XX:ActiveProcessorCount=64",
                "-Xmx256m",
                "-Xmn64m",
                "-Djava.io.tmpdir=" + directory,
                "io.rondo.cli.SubmitCommand",
                "--quiet",
                emptyJar().toString(),
                Jobs.class.getName(),
                job,
                directory.resolve("out").toString()));
        return new ProcessBuilder(ChildJvm.command(words.toArray(String[]::new)))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    /** The command finds the program on its own class path. */
    private Path emptyJar() throws IOException {
        Path jar = directory.resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        return jar;
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("log"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private void run(int exitCode, String job, String... options) throws Exception {
        Process process = start(job, options);
        try {
            assertEquals(exitCode, process.waitFor(), this::log);
        } finally {
            process.destroyForcibly();
        }
    }

    private List<Path> parts() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .toList();
        }
    }

    private void assertAllRowsAreCounted() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path part : parts()) {
            text.append(Files.readString(part));
        }
        assertEquals("40000\n", text.toString());
    }

    @Test
    @Tag("smoke")
    void writersOfParquetNeverFillTheHeap() throws Exception {
        run(0, "parquet", "-XX:+ExitOnOutOfMemoryError");
        assertEquals(10, parts().size());
    }

    @Test
    @Tag("smoke")
    void tasksThatFitOnlyAloneAreRepeatedAlone() throws Exception {
        run(0, "tasks");
        assertAllRowsAreCounted();
    }

    @Test
    void aDeclaredStepGetsOnlyTheInstancesThatFit() throws Exception {
        run(0, "declared", "-XX:+ExitOnOutOfMemoryError");
        assertAllRowsAreCounted();
    }

    @Test
    @Tag("smoke")
    void aSharedTableIsLoadedOnceAndClosed() throws Exception {
        run(0, "shared", "-XX:+ExitOnOutOfMemoryError");
        assertAllRowsAreCounted();
        assertEquals(List.of("loaded", "closed"), log().lines().toList());
    }

    @Test
    void aTaskThatIsStuckInAFullHeapEndsItsCommand() throws Exception {
        run(1, "stuck");
        assertTrue(log().contains("ran out of memory") && log().contains("RONDO_HEAP_MB"), this::log);
        assertFalse(Files.exists(directory.resolve("out")));
    }

    @Test
    void aSignalEndsACommandWhoseHeapIsFullAndTheNextRunRecovers() throws Exception {
        Process process = start("stuck");
        try {
            Conditions.until("the heap is full", () -> log().contains("stuck") || !process.isAlive());
            process.destroy();
            assertTrue(process.waitFor() != 0);
        } finally {
            process.destroyForcibly();
        }
        run(0, "shared");
        assertAllRowsAreCounted();
    }
}
