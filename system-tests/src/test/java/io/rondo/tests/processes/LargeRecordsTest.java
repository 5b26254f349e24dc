package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Aggregates;
import io.rondo.api.Args;
import io.rondo.api.Grouped;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.Windows;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records of megabytes in a heap of 256 MB, whose JVM is told of few processors and of many. */
@Tag("full")
class LargeRecordsTest {
    private static final int GROUPS = 7;
    private static final int COSTLY_ROWS = 20_000;

    /** They make 499 stages. */
    private static final int JOINS = 249;

    private static final List<Size> SIZES = new ArrayList<>();

    @TempDir
    static Path inputs;

    @TempDir
    Path directory;

    record Size(long id, int length) {
        long group() {
            return id % GROUPS;
        }

        char letter() {
            return (char) ('A' + id);
        }

        String shown() {
            return letter() + "*" + length;
        }
    }

    record Page(long id, long group, String text) {
        static Page of(String line) {
            long id = (long) line.charAt(0) - 'A';
            return new Page(id, id % GROUPS, line);
        }
    }

    private static String shown(String text) {
        return text == null ? "none" : text.charAt(text.length() - 1) + "*" + text.length();
    }

    /** Costly enough to borrow cores. Large pages follow the small ones. */
    private static Page fetch(long id) {
        long hash = id;
        for (int i = 0; i < 20_000; i++) {
            hash = hash * 31 + (hash >>> 7);
        }
        return new Page(id, hash, "x".repeat(id < COSTLY_ROWS ? 10 : 300_000));
    }

    public static final class Jobs implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Supplier<Grouped<Long, Page>> groups =
                    () -> plan.read(Text.lines(args.get(1))).map(Page::of).groupBy(Page::group);
            var number = Windows.<Page>rowNumber();
            var total = Windows.total(
                    Aggregates.sum((Page page) -> (long) page.text().length()));
            var next = Windows.lead(Page::text, 1);
            var count = Aggregates.<Page>count();
            var sum = Aggregates.sum((Page page) -> (long) page.text().length());
            var first = Aggregates.min(Page::id);
            var distinct = Aggregates.countDistinct(Page::text);
            var last = Aggregates.max(Page::text);
            var out = Text.values(args.get(2));
            switch (args.get(0)) {
                case "window" ->
                    groups.get()
                            .sortedBy(Page::id)
                            .window(
                                    List.of(number, total, next),
                                    (page, of) -> shown(page.text()) + " " + of.get(number) + " " + of.get(total) + " "
                                            + shown(of.get(next)))
                            .write(out);
                case "aggregates" ->
                    groups.get()
                            .aggregate(
                                    List.of(count, sum, first, distinct, last),
                                    (group, of) -> of.get(count) + " " + of.get(sum) + " " + of.get(first) + " "
                                            + of.get(distinct) + " " + shown(of.get(last)))
                            .write(out);
                case "costly" ->
                    plan.read(Range.of(COSTLY_ROWS + 1_000, 1))
                            .mapWithKey((id, none) -> id)
                            .map(LargeRecordsTest::fetch)
                            .stateless()
                            .groupBy(Page::id)
                            .mapGroups(pages ->
                                    (long) pages.iterator().next().text().length())
                            .aggregate(Aggregates.sum((Long length) -> length))
                            .write(out);
                case "words" ->
                    plan.read(Text.lines(args.get(1)))
                            .flatMap(line -> line.split(" ", -1))
                            .groupBy(word -> word)
                            .aggregate(Aggregates.count())
                            .write(out);
                case "joins" -> {
                    var ids = plan.read(Range.of(100, 1))
                            .mapWithKey((id, none) -> new Size(id, 0))
                            .keyBy(Size::id);
                    var scored = ids;
                    for (int i = 0; i < JOINS; i++) {
                        long kind = i % 2;
                        scored = scored.leftJoin(
                                ids.filter(row -> row.id() % 2 == kind),
                                (row, has) -> new Size(row.id(), row.length() + (has == null ? 0 : 1)));
                    }
                    scored.aggregate(Aggregates.sum((Size row) -> (long) row.length()))
                            .write(out);
                }
                default ->
                    groups.get()
                            .top(3, page -> page.text().length())
                            .map(page -> shown(page.text()))
                            .write(out);
            }
        }
    }

    /** 125 MB: values of 1 to 3 MB, and three of 12 MB. */
    @BeforeAll
    static void writePages() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        try (Writer out = Files.newBufferedWriter(inputs.resolve("pages"))) {
            for (int id = 0; id < 48; id++) {
                Size size = new Size(id, id % 16 == 9 ? 12_000_000 + id : random.nextInt(1_000_000, 3_000_000));
                SIZES.add(size);
                out.append(String.valueOf(size.letter()).repeat(size.length())).append('\n');
            }
        }
    }

    private static List<Size> group(long group) {
        return SIZES.stream().filter(size -> size.group() == group).toList();
    }

    private static long total(List<Size> sizes) {
        return sizes.stream().mapToLong(Size::length).sum();
    }

    private void assertResults(List<String> expected, String job, int processors) throws Exception {
        assertEquals(0, run(job, inputs.resolve("pages"), processors), this::log);
        assertEquals(
                expected.stream().sorted().toList(), results().stream().sorted().toList());
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("log"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Returns the exit code. The command finds the program on its own class path. */
    private int run(String job, Path input, int processors) throws Exception {
        Path jar = directory.resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        List<String> command = ChildJvm.command(
                "-XX:+UseParallelGC",
                "-XX:ActiveProcessorCount=" + processors,
                "-Xms256m",
                "-Xmx256m",
                "-Xmn64m",
                "-Djava.io.tmpdir=" + directory,
                "io.rondo.cli.SubmitCommand",
                "--quiet",
                jar.toString(),
                Jobs.class.getName(),
                job,
                input.toString(),
                directory.resolve("out").toString());
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            return process.waitFor();
        } finally {
            process.destroyForcibly();
        }
    }

    private List<String> results() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith("part-")) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 64})
    void windows(int processors) throws Exception {
        List<String> expected = new ArrayList<>();
        for (Size size : SIZES) {
            List<Size> group = group(size.group());
            int number = group.indexOf(size) + 1;
            String next = number < group.size() ? group.get(number).shown() : "none";
            expected.add(size.shown() + " " + number + " " + total(group) + " " + next);
        }
        assertResults(expected, "window", processors);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 64})
    void aggregates(int processors) throws Exception {
        List<String> expected = new ArrayList<>();
        for (int number = 0; number < GROUPS; number++) {
            List<Size> group = group(number);
            expected.add(group.size() + " " + total(group) + " " + number + " " + group.size() + " "
                    + group.getLast().shown());
        }
        assertResults(expected, "aggregates", processors);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 64})
    void theTopOfEachGroup(int processors) throws Exception {
        List<String> expected = new ArrayList<>();
        for (int number = 0; number < GROUPS; number++) {
            group(number).stream()
                    .sorted(Comparator.comparing(Size::length).reversed())
                    .limit(3)
                    .forEach(size -> expected.add(size.shown()));
        }
        assertResults(expected, "top", processors);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 64})
    void largeResultsOfACostlyFunctionAfterSmallOnes(int processors) throws Exception {
        assertResults(List.of(Long.toString(COSTLY_ROWS * 10L + 1_000 * 300_000L)), "costly", processors);
    }

    private Path word(int length) throws IOException {
        return Files.writeString(directory.resolve("words"), "a b\n" + "x".repeat(length) + "\nb\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 64})
    void aWordAtTheLimitIsCounted(int processors) throws Exception {
        assertEquals(0, run("words", word(14 << 20), processors), this::log);
        assertEquals(List.of("1", "1", "2"), results().stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 64})
    void aWordThatDoesNotFitIsRefusedWithTheLimit(int processors) throws Exception {
        assertEquals(1, run("words", word(45 << 20), processors), this::log);
        assertTrue(
                log().contains("a record of at least 45.0 MiB") && log().contains("a sixteenth of the heap"),
                this::log);
    }

    @Test
    void theLongestChainOfJoins() throws Exception {
        assertResults(List.of(Integer.toString(JOINS * 50)), "joins", 2);
    }
}
