package io.rondo.engine.executed.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Calendar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An object of the JDK is state if it goes on from its earlier value, and not if each record sets it or only reads it. */
class ObjectsOfTheJdkTest {
    @TempDir
    Path directory;

    static final class Reusing implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, String> lines = plan.read(Text.lines(args.get(0)));
            Calendar calendar = Calendar.getInstance();
            if (args.get(1).startsWith("running")) {
                calendar.setTimeInMillis(0); // or the rows would depend on the clock
            }
            CRC32 sum = new CRC32();
            Dataset<Long, Long> numbers = switch (args.get(1)) {
                case "running calendar" ->
                    lines.map(line -> {
                        calendar.add(Calendar.MINUTE, 1);
                        return calendar.getTimeInMillis();
                    });
                case "reused calendar" ->
                    lines.map(line -> {
                        calendar.setTimeInMillis(line.length());
                        calendar.add(Calendar.MINUTE, 1);
                        return calendar.getTimeInMillis();
                    });
                case "running checksum" ->
                    lines.map(line -> {
                        sum.update(line.getBytes(UTF_8));
                        return sum.getValue();
                    });
                default ->
                    lines.map(line -> {
                        sum.reset();
                        sum.update(line.getBytes(UTF_8));
                        return sum.getValue();
                    });
            };
            numbers.write(Text.values("out"));
        }
    }

    @ParameterizedTest
    @CsvSource({"running calendar,1", "reused calendar,2", "running checksum,1", "reused checksum,2"})
    void onlyARunningValueNeedsOneTask(String kind, int tasks) throws Exception {
        Path input = Files.write(
                directory.resolve("in"),
                IntStream.range(0, 1_280).mapToObj("%099d"::formatted).toList());
        TestJob job = TestJob.of(Reusing.class, input, kind).setting("rondo.split-size", "64k");
        assertEquals(tasks, LocalJobRunner.run(job).files().get("main").size());
    }

    static final class WithTable implements Program {
        private static final Map<String, Integer> LENGTHS = new HashMap<>();

        static {
            List.of("a", "bb").forEach(word -> LENGTHS.put(word, word.length()));
        }

        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of("bb"), String.class)
                    .map(word -> LENGTHS.get(word))
                    .stateless()
                    .write(Text.values("out"));
        }
    }

    @Test
    void aTableThatItsInitialiserFillsDoesNotChange() throws Exception {
        ThreadedRun run = ThreadedRun.of(WithTable::new, List.of(), Map.of());
        assertEquals(List.of("2"), run.lines());
        assertEquals(List.of(), run.reasons());
    }
}
