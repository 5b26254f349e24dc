package io.rondo.engine.executed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.KeyValue;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.codec.ByteView;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run in one thread gives reducers the same records as a cluster, and detects the same mistakes. */
class LocalJobRunnerTest {
    @TempDir
    Path directory;

    record Reading(String station, int day) {}

    /** Parses lines {@code station,day,temperature}. */
    static final class Readings implements Mapper<Long, String, Reading, Long> {
        @Override
        public void map(Long offset, String line, Emitter<Reading, Long> out) {
            String[] fields = line.split(",");
            out.emit(new Reading(fields[0], Integer.parseInt(fields[1])), Long.parseLong(fields[2]));
        }
    }

    private String run(Program program, String input) throws Exception {
        Path file = Files.writeString(directory.resolve("in"), input);
        LocalJobRunner.Result result = LocalJobRunner.run(
                program, 1, file.toString(), directory.resolve("out").toString());
        return new String(result.files().get("main").get("part-r-00000"), StandardCharsets.UTF_8);
    }

    private static Program byStation(Reducer<Reading, Long, String, ?> reducer) {
        return (plan, args) -> plan.read(Text.lines(args.get(0)))
                .map(Readings.class)
                .groupBy("station")
                .reduce(reducer)
                .write(Text.table(args.get(1)));
    }

    @Test
    void theKeyOfAGroupStaysThatOfItsFirstRecord() throws Exception {
        Program program = byStation((key, values, out) -> {
            List<Long> all = new ArrayList<>();
            values.forEach(all::add);
            out.emit(key.toString(), all.toString());
        });
        assertEquals(
                "Reading[station=a, day=1]\t[10, 11, 20]\nReading[station=b, day=5]\t[50]\n",
                run(program, "a,2,20\nb,5,50\na,1,10\na,1,11\n"));
    }

    /** Requests an output that its plan does not name. */
    static final class Curious implements Reducer<Reading, Long, String, String> {
        @Override
        public void setup(TaskContext context) {
            context.output("other");
        }

        @Override
        public void reduce(Reading key, Iterable<Long> values, Emitter<String, String> out) {}
    }

    @Test
    void anOutputThatThePlanDoesNotNameIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> run(byStation(new Curious()), "a,2,20\n"));
    }

    @Test
    void aCombinerFoldsValuesOfEqualKeysNotOfAWholeGroup() throws Exception {
        Program program = (plan, args) -> plan.read(Text.lines(args.get(0)))
                .map(Readings.class)
                .combine(Long::sum)
                .groupBy("station")
                .reduce((Reading key, Iterable<Long> values, Emitter<String, String> out) -> {
                    List<Long> all = new ArrayList<>();
                    values.forEach(all::add);
                    out.emit(key.station(), all.toString());
                })
                .write(Text.table(args.get(1)));
        assertEquals("a\t[21, 20]\n", run(program, "a,2,20\na,1,10\na,1,11\n"));
    }

    @Test
    void iteratingOverAGroupTwiceIsRefused() {
        Program program = byStation((key, values, out) -> {
            values.iterator().next();
            values.forEach(value -> out.emit(key.station(), value.toString()));
        });
        assertThrows(IllegalStateException.class, () -> run(program, "a,1,1\na,2,2\n"));
    }

    /** Joins lines but keeps views too long, which is a mistake. */
    static final class Kept implements Reducer<Long, ByteView, String, String> {
        @Override
        public void reduce(Long key, Iterable<ByteView> values, Emitter<String, String> out) {
            List<ByteView> kept = new ArrayList<>();
            values.forEach(kept::add);
            out.emit("kept", kept.toString());
        }
    }

    /** Emits all lines with the same key. */
    static final class Together implements Mapper<Long, ByteView, Long, ByteView> {
        @Override
        public void map(Long offset, ByteView line, Emitter<Long, ByteView> out) {
            out.emit(0L, line);
        }
    }

    @Test
    void aViewThatAReducerKeepsTooLongIsOverwritten() throws Exception {
        Program program = (plan, args) -> plan.read(Text.byteLines(args.get(0)))
                .map(Together.class)
                .reduce(Kept.class)
                .write(Text.table(args.get(1)));
        assertEquals("kept\t[###, ##]\n", run(program, "abc\nde\n"));
    }

    /** Emits the long lines only, and as the key the file's name and the line. */
    static final class LongLines implements Mapper<Long, String, String, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext task) {
            context = task;
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            if (line.length() > 1) {
                out.emit(context.input().replaceFirst(".*/", "") + " " + line, context.inputOffset());
            }
        }
    }

    /** The key ranges are chosen by a sample of the first records. */
    @Test
    void aTotalOrderHoldsIfTheMapperEmitsNothingForTheSample() throws Exception {
        Path file = Files.writeString(directory.resolve("in"), "\n".repeat(50_000) + "delta\nalpha\ncharlie\nbravo\n");
        Program program = (plan, args) -> plan.read(Text.lines(args.get(0)))
                .map(LongLines.class)
                .sorted()
                .reducers(4)
                .write(Text.table(args.get(1)));
        LocalJobRunner.Result result = LocalJobRunner.run(
                program, 1, file.toString(), directory.resolve("out").toString());
        StringBuilder all = new StringBuilder();
        result.files().get("main").values().forEach(part -> all.append(new String(part, StandardCharsets.UTF_8)));
        assertEquals("in alpha\t50006\nin bravo\t50020\nin charlie\t50012\nin delta\t50000\n", all.toString());
    }

    /** Adds up in memory and emits in the end. */
    static final class AddedUp implements Mapper<Long, String, String, Long> {
        private final Map<String, Long> counts = new TreeMap<>();

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            counts.merge(line, 1L, Long::sum);
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            counts.forEach(out::emit);
        }
    }

    @Test
    void theSampleHasWhatAMapperEmitsInTheEnd() throws Exception {
        Path file = Files.writeString(directory.resolve("in"), "d\na\nc\nb\na\n");
        Program program = (plan, args) -> plan.read(Text.lines(args.get(0)))
                .map(AddedUp.class)
                .sorted()
                .reducers(2)
                .write(Text.table(args.get(1)));
        LocalJobRunner.Result result = LocalJobRunner.run(
                program, 1, file.toString(), directory.resolve("out").toString());
        List<String> parts = result.files().get("main").values().stream()
                .map(part -> new String(part, StandardCharsets.UTF_8))
                .toList();
        assertEquals(List.of("a\t2\nb\t1\n", "c\t1\nd\t1\n"), parts);
    }

    static final class WithoutItsLibrary implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            throw new NoClassDefFoundError("com/example/Parser");
        }
    }

    @Test
    void aMapperWithoutAClassThatItNeedsIsRefusedWithTheOptionThatAddsIt() throws Exception {
        Path file = Files.writeString(directory.resolve("in"), "a\n");
        Program program = (plan, args) -> plan.read(Text.lines(args.get(0)))
                .map(WithoutItsLibrary.class)
                .sorted()
                .reducers(2)
                .write(Text.table(args.get(1)));
        RondoException refused = assertThrows(
                RondoException.class,
                () -> LocalJobRunner.run(
                        program, 1, file.toString(), directory.resolve("out").toString()));
        assertTrue(refused.getMessage().contains("com.example.Parser"), refused.getMessage());
        assertTrue(refused.getMessage().contains("--libjars"), refused.getMessage());
    }

    @Test
    void aUnionIsGroupedAsOne() throws Exception {
        Program program = (plan, args) -> plan.read(KeyValue.text(args.get(0)))
                .union(plan.read(KeyValue.text(args.get(0))))
                .reducers(1)
                .write(Text.table(args.get(1)));
        assertEquals("a\t1\na\t1\nb\t2\nb\t2\n", run(program, "b\t2\na\t1\n"));
    }

    static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(Text.values(args.get(1)));
        }
    }

    @Test
    void anExistingOutputRefusesOnlyATestJob() throws Exception {
        String in = Files.writeString(directory.resolve("in"), "a\n").toString();
        String out = Files.createDirectory(directory.resolve("out")).toString();
        assertEquals("a\n", LocalJobRunner.run(new Copy(), 1, in, out).text("main"));
        assertEquals("a\n", LocalJobRunner.run(new Copy(), 1, in, in).text("main"));
        assertEquals(
                "output-exists",
                assertThrows(RondoException.class, () -> LocalJobRunner.run(TestJob.of(Copy.class, in, out)))
                        .code());
    }

    /** Makes a counter of each line, and adds to it unless the line is {@code idle}. */
    static final class CounterOfEach implements Mapper<Long, String, String, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext task) {
            context = task;
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            Counter counter = context.counter("lines", line);
            if (!line.equals("idle")) {
                counter.add(1);
            }
        }
    }

    private Map<String, Long> counters(String input) throws Exception {
        Path file = Files.writeString(directory.resolve("in"), input);
        Program program = (plan, args) ->
                plan.read(Text.lines(file.toString())).map(CounterOfEach.class).write(Text.table("out"));
        return LocalJobRunner.run(program, 1).counters();
    }

    @Test
    void aTaskHasNoMoreCountersThanOnACluster() {
        String lines = IntStream.range(0, 250).mapToObj(line -> line + "\n").collect(Collectors.joining());
        String message =
                assertThrows(IllegalStateException.class, () -> counters(lines)).getMessage();
        assertTrue(message.contains("The counter lines.200 is one too many"), message);
    }

    @Test
    void theResultHasOnlyTheCountersThatTheProgramHasAddedTo() throws Exception {
        assertEquals(Map.of("lines.a", 2L), counters("a\nidle\na\n"));
    }

    /** A class whose toString fails. */
    static final class Mute {
        @Override
        public String toString() {
            throw new AssertionError("mute");
        }
    }

    @Test
    void aRecordThatCannotBeWrittenFailsTheRunEvenIfTheExceptionIsCaught() {
        Program program = byStation((key, values, out) -> {
            try {
                out.emit(key.station(), new Mute());
            } catch (Throwable e) {
                out.emit(key.station(), e.getMessage());
            }
        });
        assertEquals(
                "mute",
                assertThrows(AssertionError.class, () -> run(program, "a,1,1\n"))
                        .getMessage());
    }

    @Test
    void emittingFromAnotherThreadOrWithinAnotherRecordIsRefused() {
        Program elsewhere = byStation((key, values, out) -> {
            Thread other = new Thread(() -> {
                try {
                    out.emit(key.station(), "a");
                } catch (IllegalStateException e) {
                    Thread.currentThread().interrupt(); // the exception is lost in the other thread
                }
            });
            other.start();
            other.join();
        });
        assertThrows(IllegalStateException.class, () -> run(elsewhere, "a,1,1\n"));
        Program within = byStation((Reading key, Iterable<Long> values, Emitter<String, Object> out) ->
                out.emit(key.station(), new Object() {
                    @Override
                    public String toString() {
                        out.emit(key.station(), "inner");
                        return "outer";
                    }
                }));
        assertThrows(IllegalStateException.class, () -> run(within, "a,1,1\n"));
    }
}
