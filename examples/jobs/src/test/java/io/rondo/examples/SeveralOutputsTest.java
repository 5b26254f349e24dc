package io.rondo.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job with two outputs in the store and two on the local file system publishes all of them or none. */
@MiniClusterTest(shared = true)
class SeveralOutputsTest {
    @TempDir
    Path directory;

    private Path input;

    /** Counts words. Words that occur once go to named outputs on both kinds of storage. */
    static final class Divided implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.output("once", Text.table(args.get(2)));
            plan.output("once-too", Text.table(args.get(3)));
            plan.output("empty", Text.table(args.get(4)));
            plan.read(Text.lines(args.get(0)))
                    .map(WordCount.Words.class)
                    .reduce(Divide.class)
                    .write(Text.table(args.get(1)));
        }

        static final class Divide implements Reducer<String, Long, String, Long> {
            private TaskContext context;

            @Override
            public void setup(TaskContext taskContext) {
                context = taskContext;
            }

            @Override
            public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
                if (word.endsWith("fails")) {
                    throw new IllegalStateException("the last word");
                }
                long sum = 0;
                for (long count : counts) {
                    sum += count;
                }
                if (sum > 1) {
                    out.emit(word, sum);
                } else {
                    Emitter<String, Long> once = context.output("once");
                    if (once != context.<String, Long>output("once")) {
                        throw new IllegalStateException("an output for each record that asks for it");
                    }
                    once.emit(word, sum);
                    context.<String, Long>output("once-too").emit(word, sum);
                }
            }
        }
    }

    @BeforeEach
    void writeInput() throws IOException {
        input = Files.writeString(directory.resolve("in"), "one two two\n");
    }

    private JobStatus run(MiniCluster cluster, String run) {
        return cluster.outcome(TestJob.of(
                Divided.class,
                input,
                "rondo:/" + run + "/many",
                "rondo:/" + run + "/once",
                directory.resolve(run).resolve("once"),
                directory.resolve(run).resolve("empty")));
    }

    private static String inStore(MiniCluster cluster, String path) {
        return new String(cluster.store().readAll(path), StandardCharsets.US_ASCII);
    }

    @Test
    void allOutputsAppear(MiniCluster cluster) throws IOException {
        JobStatus end = run(cluster, "good");
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        assertEquals("two\t2\n", inStore(cluster, "/good/many/part-r-00000"));
        assertEquals("one\t1\n", inStore(cluster, "/good/once/part-r-00000"));
        assertEquals("one\t1\n", Files.readString(directory.resolve("good/once/part-r-00000")));
        for (String output : new String[] {"once", "empty"}) {
            assertTrue(Files.exists(directory.resolve("good").resolve(output).resolve("_SUCCESS")), output);
        }
        assertTrue(cluster.store().status("/good/many/_SUCCESS").isPresent());
    }

    @Test
    void noOutputAppearsIfOneExists(MiniCluster cluster) throws IOException {
        Path precious =
                Files.createDirectories(directory.resolve("refused/empty")).resolve("precious");
        Files.createFile(precious);
        RondoException refused = assertThrows(RondoException.class, () -> run(cluster, "refused"));
        assertEquals("output-exists", refused.code());
        assertTrue(Files.exists(precious));
        assertNoOutputs(cluster, "refused");
    }

    @Test
    void noOutputAppearsIfTheJobFailsAtItsEnd(MiniCluster cluster) throws IOException {
        Files.writeString(input, "one two two zzz-fails\n");
        JobStatus end = run(cluster, "failed");
        assertEquals(JobState.FAILED, end.state());
        assertFalse(Files.exists(directory.resolve("failed/empty")));
        assertNoOutputs(cluster, "failed");
    }

    /** Its mapper uses a named output before a shuffle. */
    static final class FromTheMapper implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.output("aside", Text.table(args.get(2)));
            plan.read(Text.lines(args.get(0))).map(Aside.class).fold(Long::sum).write(Text.table(args.get(1)));
        }

        static final class Aside implements Mapper<Long, String, String, Long> {
            private TaskContext context;

            @Override
            public void setup(TaskContext taskContext) {
                context = taskContext;
            }

            @Override
            public void map(Long offset, String line, Emitter<String, Long> out) {
                context.<String, Long>output("aside").emit(line, 1L);
                out.emit(line, 1L);
            }
        }
    }

    /** Its reducer catches all exceptions of a named output. */
    static final class Careless implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.output("aside", Text.table(args.get(2)));
            plan.read(Text.lines(args.get(0)))
                    .map(WordCount.Words.class)
                    .reduce(Swallow.class)
                    .write(Text.table(args.get(1)));
        }

        static final class Swallow implements Reducer<String, Long, String, Long> {
            private TaskContext context;

            @Override
            public void setup(TaskContext taskContext) {
                context = taskContext;
            }

            @Override
            public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
                try {
                    context.<Object, Long>output("aside")
                            .emit(
                                    new Object() {
                                        @Override
                                        public String toString() {
                                            throw new IllegalStateException("no text");
                                        }
                                    },
                                    1L);
                } catch (RuntimeException e) {
                    out.emit(word, 1L);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {FromTheMapper.class, SortedFromTheMapper.class})
    void aMapperBeforeAShuffleWritesEachRecordOnceToANamedOutput(Class<? extends Program> program, MiniCluster cluster)
            throws Exception {
        Path aside = directory.resolve(program.getSimpleName());
        TestJob job = TestJob.of(program, input, aside + "-main", aside).reducers(2);
        List<String> expected =
                Files.readAllLines(input).stream().map(line -> line + "\t1").toList();
        assertEquals(expected, LocalJobRunner.run(job).text("aside").lines().toList());
        cluster.run(job);
        assertEquals(expected, Files.readAllLines(aside.resolve("part-m-00000")));
    }

    @Test
    void aRecordThatCannotBeWrittenFailsTheJobEvenIfUserCodeCaughtTheException(MiniCluster cluster) {
        JobStatus end = runWithAside(cluster, Careless.class, "careless");
        assertTrue(end.failure().message().contains("no text"), end.failure()::toString);
    }

    /** Sorts its records, so its mapper also runs on the client to take a sample. */
    static final class SortedFromTheMapper implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.output("aside", Text.table(args.get(2)));
            plan.read(Text.lines(args.get(0)))
                    .map(FromTheMapper.Aside.class)
                    .sorted()
                    .write(Text.table(args.get(1)));
        }
    }

    private JobStatus runWithAside(MiniCluster cluster, Class<? extends Program> program, String run) {
        JobStatus end =
                cluster.outcome(TestJob.of(program, input, "rondo:/" + run + "/main", "rondo:/" + run + "/aside"));
        assertEquals(JobState.FAILED, end.state());
        assertTrue(cluster.store().status("/" + run + "/main").isEmpty());
        assertTrue(cluster.store().status("/" + run + "/aside").isEmpty());
        return end;
    }

    private void assertNoOutputs(MiniCluster cluster, String run) throws IOException {
        assertTrue(cluster.store().status("/" + run + "/many").isEmpty());
        assertTrue(cluster.store().status("/" + run + "/once").isEmpty());
        try (Stream<Path> left = Files.list(directory.resolve(run))) {
            assertEquals(
                    List.of(),
                    left.map(Path::getFileName)
                            .map(Path::toString)
                            .filter(name -> !name.equals("empty"))
                            .toList());
        }
    }
}
