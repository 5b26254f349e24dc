package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Lookup;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.function.Executable;

/** Tries the limits of docs/limits.md just below and far above, in a {@link SmallJvm}. The argument chooses trials. */
final class LimitTrials {
    /** The limit of a record in that heap. */
    private static final int RECORD_MIB = 64;

    private static final String RECORD_LIMIT = "longer than 64 MiB, the limit of rondo.max-record-size";

    private final Rondo rondo;
    private int outputs;

    record Note(long id, String text) {}

    private LimitTrials(Rondo rondo) {
        this.rondo = rondo;
    }

    public static void main(String[] args) {
        try (Rondo rondo = Rondo.embedded(Map.of("rondo.slots", "2"))) {
            new LimitTrials(rondo).all().forEach((name, trial) -> {
                if (name.matches(args[0])) {
                    System.out.println("== " + name);
                    assertTimeoutPreemptively(Duration.ofMinutes(name.startsWith("slow") ? 20 : 3), trial, name);
                }
            });
        }
    }

    private Map<String, Executable> all() {
        Map<String, Executable> trials = new TreeMap<>();
        trials.put("line", this::line);
        trials.put("record setting", this::recordSetting);
        trials.put("csv field", this::csvField);
        trials.put("json value", this::jsonValue);
        trials.put("json depth", this::jsonDepth);
        trials.put("lookup", this::lookup);
        trials.put("braces", this::braces);
        trials.put("counters", this::counters);
        trials.put("directory name", this::directoryName);
        trials.put("description", this::description);
        trials.put("collect", this::collect);
        trials.put("store path", this::storePath);
        trials.put("stages", () -> refused(() -> run("shuffles", 2_000), "too-many-stages", "500"));
        trials.put("slow stages", () -> run("shuffles", 498));
        trials.put("reducers", () -> refused(() -> run("reducers", 1_000_000_000), "too-many-tasks", "1000000"));
        trials.put("maps", () -> refused(() -> run("maps", 1_000_000_000), "too-many-tasks", "1000000"));
        trials.put("slow directories", () -> {
            run("directories", 199_000);
            refused(() -> run("directories", 20_000_000), "", "directories");
        });
        return trials;
    }

    private void line() throws Exception {
        assertEquals((RECORD_MIB << 20) - 1 + "\n", result(run("lines", gzip("below.gz", "", RECORD_MIB, "\n"))));
        Path far = gzip("far.gz", "first\n", 1_024, "\n");
        refusedAtOnce(() -> run("lines", far), "input-record-too-large", "far.gz", "line at byte 6", RECORD_LIMIT);
    }

    private void recordSetting() throws Exception {
        Path file = Files.writeString(Path.of("setting.txt"), "x".repeat(1_025));
        refusedAtOnce(
                () -> rondo.job(Trial.class, "unwritten", "lines", file.toString())
                        .setting("rondo.max-record-size", "1k")
                        .submit()
                        .await(),
                "input-record-too-large",
                "setting.txt",
                "longer than 1024 bytes");
    }

    private void csvField() throws Exception {
        Path below = gzip("below.csv.gz", "id,text\n1,\"", RECORD_MIB - 1, "\"\n");
        assertEquals((RECORD_MIB - 1 << 20) - 1 + "\n", result(run("csv", below)));
        Path far = gzip("far.csv.gz", "id,text\n1,\"", 1_024, "\"\n");
        refusedAtOnce(() -> run("csv", far), "input-record-too-large", "far.csv.gz", RECORD_LIMIT);
    }

    private void jsonValue() throws Exception {
        for (String start : List.of("", "[")) {
            String before = start + "{\"id\":1,\"text\":\"";
            String after = start.isEmpty() ? "\"}\n" : "\"}]";
            Path below = gzip("below.json.gz", before, RECORD_MIB / 2 - 1, after);
            assertEquals((RECORD_MIB / 2 - 1 << 20) - 1 + "\n", result(run("json", below)));
            Path far = gzip("far.json.gz", before, 1_024, after);
            refusedAtOnce(() -> run("json", far), "input-record-too-large", "far.json.gz", RECORD_LIMIT);
        }
    }

    private void jsonDepth() throws Exception {
        assertEquals("1\n", result(run("json", nested(999))));
        refused(() -> run("json", nested(1_000_000)), "file-corrupt", "nested.json", "1000");
    }

    private static Path nested(int depth) throws IOException {
        return Files.writeString(
                Path.of("nested.json"),
                "{\"id\":1,\"text\":\"a\",\"other\":" + "[".repeat(depth) + "]".repeat(depth) + "}\n");
    }

    private void lookup() throws Exception {
        assertEquals("10000\n", result(run("lookup", 17_000)));
        refusedAtOnce(() -> run("lookup", 50_000), "lookup-too-large", "LimitTrials.java:", "Use a join");
    }

    private void braces() throws Exception {
        Path directory = Files.createDirectory(Path.of("many"));
        for (int i = 0; i < 2_000; i++) {
            Files.createFile(directory.resolve(i + "-other"));
        }
        Files.writeString(directory.resolve("9999.txt"), "abc");
        String digit = IntStream.range(0, 10).mapToObj(Integer::toString).collect(Collectors.joining(",", "{", "}"));
        assertEquals("3\n", result(run("lines", "many/" + digit.repeat(4) + ".*")));
        refused(() -> run("lines", "many/" + digit.repeat(40)), "bad-pattern", "10000");
    }

    private void counters() throws Exception {
        run("counters", 200);
        refused(() -> run("counters", 100_000), "", "200 counters");
    }

    private void directoryName() throws Exception {
        run("name", 255);
        refused(() -> run("name", 1_000_000), "", "255 bytes");
    }

    private void description() throws Exception {
        run("argument", "x".repeat(45_000));
        refused(() -> run("argument", "x".repeat(5_000_000)), "submission-too-large", "48000");
    }

    private void collect() throws Exception {
        assertEquals(6_000, collect(6_000));
        refused(() -> collect(20_000), "result-too-large", "64 MiB");
    }

    private int collect(int values) throws Exception {
        return rondo.collect(plan -> plan.read(Range.of(values, 1)).mapWithKey((n, none) -> {
                    byte[] bytes = new byte[10_000]; // random, since they are compressed
                    new SplittableRandom(n).nextBytes(bytes);
                    return bytes;
                }))
                .size();
    }

    private void storePath() throws Exception {
        String name = "/" + "x".repeat(99);
        rondo.job(Trial.class, "rondo:" + name.repeat(78), "maps", "1").submit().await();
        refused(
                () -> rondo.job(Trial.class, "rondo:" + name.repeat(400), "maps", "1")
                        .submit()
                        .await(),
                "bad-path",
                "8000");
    }

    /** Arguments: the output, what to do, and its input or size. */
    public static final class Trial implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String given = args.get(2);
            var out = Text.values(args.get(0));
            switch (args.get(1)) {
                case "lines" -> plan.read(Text.lines(given)).map(String::length).write(out);
                case "csv" ->
                    plan.read(Csv.rows(given, Note.class))
                            .map(note -> note.text().length())
                            .write(out);
                case "json" ->
                    plan.read(Json.rows(given, Note.class))
                            .map(note -> note.text().length())
                            .write(out);
                case "argument" -> numbers(plan, 1).write(out);
                case "maps" ->
                    plan.read(Range.of(Long.parseLong(given), Integer.parseInt(given)))
                            .mapWithKey((n, none) -> n)
                            .write(out);
                case "reducers" ->
                    numbers(plan, 1)
                            .reducers(Integer.parseInt(given))
                            .fold(Long::sum)
                            .write(out);
                case "name" -> numbers(plan, 1).write(out, n -> "x".repeat(Integer.parseInt(given)));
                case "directories" -> numbers(plan, Integer.parseInt(given)).write(out, n -> n / 1_000 + "/" + n);
                case "lookup" -> lookup(plan, Integer.parseInt(given)).write(out);
                case "counters" -> counters(plan, Integer.parseInt(given)).write(out);
                case "shuffles" -> shuffles(plan, Integer.parseInt(given)).write(out);
                default -> throw new IllegalArgumentException(args.get(1));
            }
        }

        private static Dataset<Long, Long> numbers(Plan plan, int count) {
            return plan.read(Range.of(count, 1)).mapWithKey((n, none) -> n);
        }

        private static Dataset<Long, Integer> lookup(Plan plan, int texts) {
            Lookup<Long, String> table =
                    numbers(plan, texts).map(n -> "x".repeat(10_000)).lookup();
            return numbers(plan, 1).map(n -> table.get(n).length());
        }

        private static Dataset<Long, Long> counters(Plan plan, int count) {
            var counters = IntStream.range(0, count)
                    .mapToObj(i -> plan.counter("trial", "c" + i))
                    .toList();
            return numbers(plan, 1).map(n -> {
                counters.forEach(counter -> counter.add(1));
                return n;
            });
        }

        private static Dataset<Long, Long> shuffles(Plan plan, int count) {
            Dataset<Long, Long> numbers = numbers(plan, 1);
            for (int i = 0; i < count; i++) {
                numbers = numbers.keyBy(n -> n + 1).fold(Long::sum);
            }
            return numbers;
        }
    }

    /** Returns the output. */
    private Path run(String trial, Object given) throws Exception {
        String output = "out-" + outputs++;
        rondo.job(Trial.class, output, trial, given.toString()).submit().await();
        return Path.of(output);
    }

    private static String result(Path output) throws IOException {
        StringBuilder text = new StringBuilder();
        try (var parts = Files.newDirectoryStream(output, "part-*")) {
            for (Path part : parts) {
                text.append(Files.readString(part));
            }
        }
        return text.toString();
    }

    /** @param code empty for any */
    private static String refused(Executable job, String code, String... words) {
        JobFailed refusal = assertThrows(JobFailed.class, job);
        String message = refusal.getMessage();
        System.out.println(refusal.code() + ": " + message.substring(0, Math.min(500, message.length())));
        assertTrue(code.isEmpty() || code.equals(refusal.code()), refusal.code());
        for (String word : words) {
            assertTrue(message.contains(word), word);
        }
        assertFalse(message.contains("out of memory"));
        return message;
    }

    private static void refusedAtOnce(Executable job, String code, String... words) {
        assertTrue(refused(job, code, words).matches("(?s).*map\\d*-00000-0\\b.*"), "the first attempt");
    }

    /** A file with a run of letters between two texts, which is one byte short of the mebibytes. */
    private static Path gzip(String name, String before, int mebibytes, String after) throws IOException {
        byte[] mebibyte = member("x".repeat(1 << 20));
        try (OutputStream out = Files.newOutputStream(Path.of(name))) {
            out.write(member(before));
            for (int i = 1; i < mebibytes; i++) {
                out.write(mebibyte);
            }
            out.write(member("x".repeat((1 << 20) - 1) + after));
        }
        return Path.of(name);
    }

    private static byte[] member(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
        }
        return bytes.toByteArray();
    }
}
