package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.client.Job;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.minicluster.Misbehaving.How;
import io.rondo.minicluster.Misbehaving.Next;
import io.rondo.minicluster.Misbehaving.Where;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Crosses where a job's code misbehaves with how. Each job ends, with all its rows or with the cause. */
class MisbehavingCodeTest {
    private static final Map<String, String> SETTINGS = Map.of("rondo.max-attempts", "2");

    /** More than a reader's buffer and a batch hold, so that the engine reads and writes after the first record. */
    private static final int LINES = 3_000;

    @TempDir
    Path directory;

    /** A task process ends when any of its threads dies for lack of memory. */
    private boolean inTaskProcesses;

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> withoutACluster() throws IOException {
        Rondo rondo = Rondo.embedded(SETTINGS);
        return table(rondo).onClose(rondo::close);
    }

    @TestFactory
    @Tag("full")
    Stream<DynamicTest> inTheTaskProcessesOfACluster() throws IOException {
        ProcessCluster cluster = ProcessCluster.start(
                new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, Settings.of(SETTINGS)));
        inTaskProcesses = true;
        Rondo rondo = Rondo.connect(cluster.addresses());
        return table(rondo).onClose(rondo::close).onClose(cluster::close);
    }

    private Stream<DynamicTest> table(Rondo rondo) throws IOException {
        Files.write(
                directory.resolve("in"),
                IntStream.range(0, LINES).mapToObj(n -> n + "x".repeat(500)).toList());
        List<DynamicTest> cells = new ArrayList<>();
        for (Where where : Where.values()) {
            for (How how : How.values()) {
                boolean ofMapper = where != Where.COMBINER && !where.name().startsWith("REDUCE");
                for (Next next : ofMapper && how.thrown == null ? List.of(Next.values()) : List.of(Next.COMBINER)) {
                    cells.add(dynamicTest(where + " " + how + " " + next, () -> check(rondo, where, how, next)));
                }
            }
        }
        cells.add(dynamicTest("lambdas set the flag around steps that wait", () -> {
            Path out = directory.resolve("flags");
            rondo.job(Flags.class, "file:" + directory.resolve("in"), "file:" + out)
                    .submit()
                    .await();
            assertEquals(LINES, rowsIn(out));
        }));
        cells.add(dynamicTest("a thread emits after its task", () -> checkLateThread(rondo)));
        return cells.stream();
    }

    /** What the failure must name; empty if the job must succeed. */
    private Optional<String> cause(Where where, How how) {
        boolean inClose = where == Where.CLOSE || where == Where.REDUCERS_CLOSE;
        if (how == How.SETS_INTERRUPT_FLAG) {
            return Optional.empty();
        } else if (how.thrown == null) {
            return inClose
                    ? Optional.of("after cleanup")
                    : Optional.of(Misbehaving.THREAD).filter(thread -> where == Where.OWN_THREAD);
        } else if (where == Where.OWN_THREAD) {
            return Optional.of("out of memory").filter(cause -> how == How.OUT_OF_MEMORY && inTaskProcesses);
        }
        return Optional.of(
                how == How.OUT_OF_MEMORY && where != Where.CONSTRUCTOR
                        ? "out of memory"
                        : how.thrown.get().getClass().getName());
    }

    private void check(Rondo rondo, Where where, How how, Next next) throws Exception {
        Path out = directory.resolve(where.ordinal() + "-" + how.ordinal() + "-" + next.ordinal());
        Job job = rondo.job(Misbehaving.class, "file:" + directory.resolve("in"), "file:" + out, next.name())
                .setting("where", where.name())
                .setting("how", how.name())
                .accept("emitted-elsewhere") // or the planner would refuse each cell
                .submit();
        String cell = where + " " + how + " " + next;
        Optional<String> cause = cause(where, how);
        if (cause.isPresent()) {
            JobFailed failure = assertThrows(JobFailed.class, job::await, cell);
            assertTrue(failure.getMessage().contains(cause.get()), cell + ": " + failure);
            assertFalse(failure.code().equals("internal"), cell + ": " + failure);
            assertFalse(Files.exists(out));
        } else {
            job.await();
            int extra = how == How.EMITS || how == How.EMITS_TO_NAMED_OUTPUT ? 1 : 0;
            assertEquals(LINES + extra, rowsIn(out) + rowsIn(Path.of(out + "-aside")), cell);
        }
    }

    private static long rowsIn(Path output) throws IOException {
        long rows = 0;
        try (var parts = Files.newDirectoryStream(output, "part-*")) {
            for (Path part : parts) {
                rows += Files.readAllLines(part).size();
            }
        }
        return rows;
    }

    public static final class Flags implements Program {
        private static boolean interrupt(String line) {
            Thread.currentThread().interrupt();
            return true;
        }

        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .filter(Flags::interrupt)
                    .mapConcurrent(4, line -> line)
                    .filter(Flags::interrupt)
                    .pipe("cat")
                    .filter(Flags::interrupt)
                    .write(Text.values(args.get(1)));
        }
    }

    /** A thread of the map emits once the reduce has its records. The reduce waits until it is cancelled. */
    public static final class LateThread implements Program {
        record Leaves(Path gates) implements Mapper<Long, Void, Long, Long> {
            @Override
            public void map(Long n, Void none, Emitter<Long, Long> out) {
                out.emit(n, n);
                Runnable late = () -> {
                    Conditions.until("the reduce runs", () -> Files.exists(gates.resolve("reducing")));
                    out.emit(n, n);
                };
                new Thread(late, Misbehaving.THREAD).start();
            }
        }

        @Override
        public void define(Plan plan, Args args) {
            Path gates = Path.of(args.get(0));
            plan.read(Range.of(1, 1))
                    .map(new Leaves(gates))
                    .fold(Long::sum)
                    .map(sum -> {
                        Files.writeString(
                                gates.resolve("reducing"), TaskContext.current().attempt());
                        new CountDownLatch(1).await();
                        return sum;
                    })
                    .write(Text.table("file:" + gates.resolve("out")));
        }
    }

    private void checkLateThread(Rondo rondo) throws Exception {
        Path gates = Files.createDirectory(directory.resolve("gates"));
        JobFailed failure = assertThrows(
                JobFailed.class,
                rondo.job(LateThread.class, gates.toString())
                        .accept("emitted-elsewhere")
                        .submit()::await);
        assertEquals("emitted-elsewhere", failure.code());
        assertTrue(failure.getMessage().contains("The thread " + Misbehaving.THREAD), failure::getMessage);
        assertFalse(Files.exists(gates.resolve("out")));
    }
}
