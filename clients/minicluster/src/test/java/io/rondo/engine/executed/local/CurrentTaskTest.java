package io.rondo.engine.executed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.formats.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a step gets from {@link TaskContext#current} is right on any thread, and costs it none. */
class CurrentTaskTest {
    private static final List<String> FILES = List.of("a", "b", "c");
    private static final int ROWS = 40;
    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    record Row(String file) {}

    /** The files are small, so one task reads all of them. Each row has the name of its file. */
    @BeforeEach
    void writeInput() throws IOException {
        EVENTS.clear();
        Files.createDirectory(directory.resolve("in"));
        for (String file : FILES) {
            Files.writeString(directory.resolve("in").resolve(file), "file\n" + (file + "\n").repeat(ROWS));
        }
    }

    private ThreadedRun run(Function<Dataset<Long, Row>, Dataset<?, ?>> steps) throws Exception {
        String in = directory.resolve("in").toString();
        String out = directory.resolve("out").toString();
        Program program =
                (plan, args) -> steps.apply(plan.read(Csv.rows(in, Row.class))).write(Text.values(out));
        return ThreadedRun.of(() -> program, List.of(), Map.of("separator", "="));
    }

    private static String described(Row row) {
        TaskContext task = TaskContext.current();
        return task.input().substring(task.input().lastIndexOf('/') + 1)
                + task.settings().get("separator")
                + row.file();
    }

    private static String counted(Row row) {
        TaskContext.current().counter("rows", row.file()).add(1);
        return described(row);
    }

    private static List<String> eachFileByItsName() {
        return FILES.stream()
                .flatMap(file -> IntStream.range(0, ROWS).mapToObj(row -> file + "=" + file))
                .toList();
    }

    private static void assertRightOnThreads(ThreadedRun run) {
        assertEquals(eachFileByItsName(), run.lines());
        assertEquals(Map.of("rows.a", 40L, "rows.b", 40L, "rows.c", 40L), run.counters());
        assertEquals(List.of(), run.reasons());
        assertTrue(run.lentThreads() > 0);
    }

    static final class Counts implements Mapper<Long, Row, Long, String> {
        @Override
        public void map(Long position, Row row, Emitter<Long, String> out) {
            out.emit(position, counted(row));
        }
    }

    @Test
    void aMapperAndALambdaGetCountersSettingsAndTheirInput() throws Exception {
        assertRightOnThreads(run(rows -> rows.map(Counts.class)));
        assertRightOnThreads(run(rows -> rows.map(CurrentTaskTest::counted)));
        assertEquals(
                eachFileByItsName(),
                run(rows -> rows.mapConcurrent(4, CurrentTaskTest::described)).lines());
    }

    /** Not final, so its methods are found only through the function that makes it. */
    static class Model implements AutoCloseable {
        private final Map<String, String> upper = new HashMap<>();

        static Model load(TaskContext task) {
            EVENTS.add("made");
            Model model = new Model();
            FILES.forEach(file -> model.upper.put(file, file.toUpperCase(Locale.ROOT)));
            return model;
        }

        String apply(String file) {
            return new StringBuilder(upper.get(file)).toString();
        }

        @Override
        public void close() {
            EVENTS.add("closed");
        }
    }

    static final class Applies implements Reducer<String, String, String, String> {
        @Override
        public void reduce(String file, Iterable<String> values, Emitter<String, String> out) throws Exception {
            out.emit(
                    file,
                    TaskContext.current().shared("model", Model::load).apply(file)
                            + values.iterator().next());
        }
    }

    @Test
    void allStepsTasksAndThreadsOfAJobShareOneObjectUntilItsEnd() throws Exception {
        for (int job = 0; job < 2; job++) {
            ThreadedRun run = run(rows -> rows.keyBy(Row::file)
                    .map(row ->
                            TaskContext.current().shared("model", Model::load).apply(row.file()))
                    .reducers(3)
                    .reduce(Applies.class));
            assertEquals(
                    List.of("AA", "BB", "CC"), run.lines().stream().sorted().toList());
            assertEquals(List.of(), run.reasons());
            assertTrue(run.lentThreads() > 0);
        }
        assertEquals(List.of("made", "closed", "made", "closed"), EVENTS);
    }

    private void assertState(String reason, Function<Dataset<Long, Row>, Dataset<?, ?>> steps) throws Exception {
        ThreadedRun run = run(steps);
        assertEquals(List.of(reason), run.reasons());
        assertEquals(0, run.lentThreads());
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // as a careless program has it
    void whatShowsATasksBordersOrChangesASharedObjectIsState() throws Exception {
        assertState(
                "it depends on the value of a counter, so one task takes all its input",
                rows -> rows.map(
                        row -> TaskContext.current().counter("rows", "all").value()));
        assertState(
                "it calls TaskContext.task",
                rows -> rows.map(row -> TaskContext.current().task()));
        assertState(
                "it changes an object of TaskContext.shared that is not thread-safe, so a process runs one of its tasks at a time",
                rows -> rows.map(row -> TaskContext.current()
                        .shared("seen", task -> new ArrayList<Row>())
                        .add(row)));
        assertState(
                "it changes an object of TaskContext.shared that is not thread-safe, so a process runs one of its tasks at a time",
                rows -> rows.map(row -> TaskContext.current()
                                .shared("format", task -> new SimpleDateFormat("yyyy", Locale.ROOT))
                                .format(new Date(0)))
                        .stateless());
    }

    private void assertFails(String message, Function<Dataset<Long, Row>, Dataset<?, ?>> steps) {
        Exception failure = assertThrows(Exception.class, () -> run(steps));
        assertTrue(failure.getMessage().contains(message), failure::toString);
    }

    @Test
    void mistakesAreNamed() {
        assertFails("not in define", rows -> rows.limit(TaskContext.current().task()));
        assertFails(
                "the shared object none has returned null",
                rows -> rows.map(row -> TaskContext.current().<String>shared("none", task -> null)));
        assertFails(
                "asks for that same object",
                rows -> rows.map(row ->
                        TaskContext.current().<String>shared("x", task -> task.shared("x", again -> ""))));
        assertFails(
                "no model here",
                rows -> rows.map(row -> TaskContext.current().<String>shared("model", task -> {
                    throw new IOException("no model here");
                })));
        assertThrows(IllegalStateException.class, TaskContext::current);
    }
}
