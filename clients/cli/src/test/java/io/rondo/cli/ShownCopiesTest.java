package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Program;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.command.ExitCode;
import io.rondo.testing.Rounds;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of awkward values in random dialects go through {@code show}, the compiler and a job. No cell changes unseen. */
@Tag("full")
class ShownCopiesTest {
    private static final int TABLES = Integer.getInteger("rondo.tables", Rounds.of(15, 40));

    /** Each line has the values of one kind of column. */
    private static final List<List<String>> TEXTS = List.of(
            List.of("tea", "oak, red", "5\" disk", "a;b", "two\nlines", "Köln", "#1", "'x'", "a|b"),
            List.of("01067", "50667", "00000"),
            List.of("+4930123", "+1555", "+7"),
            List.of("192.168.100.200", "172.217.160.142"),
            List.of("12E3", "7E10", "CR2"),
            List.of("03/04/2024", "04/04/2024"),
            List.of("NO", "NA", "SE"));

    private static final List<List<String>> NUMBERS = List.of(
            List.of("1", "-17", "0", "9007199254740993"),
            List.of("0.5", "12.25", "9007199254740993"),
            List.of("1e-05", "2.5", "-3"));

    private static final List<String> NAMES =
            List.of("id", "Order ID", "x", "x", "class", "Price (EUR)", "größe", "n_1");

    @TempDir
    Path directory;

    /** @param numeric by column */
    private record Table(String text, List<List<String>> rows, List<Boolean> numeric) {}

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Table table(Random random) {
        List<Boolean> numeric = Stream.generate(random::nextBoolean)
                .limit(2 + random.nextInt(4))
                .toList();
        List<List<String>> kinds = numeric.stream()
                .map(number -> any(number ? NUMBERS : TEXTS, random))
                .toList();
        List<List<String>> rows = Stream.generate(
                        () -> kinds.stream().map(kind -> any(kind, random)).toList())
                .limit(3 + random.nextInt(30))
                .toList();
        String delimiter = any(List.of(",", ";", "\t", "|"), random);
        String lineEnd = any(List.of("\n", "\r\n"), random);
        boolean quotesAll = random.nextInt(4) == 0;
        Function<List<String>, String> line = cells -> cells.stream()
                .map(cell -> quotesAll || cell.contains(delimiter) || cell.contains("\"") || cell.contains("\n")
                        ? '"' + cell.replace("\"", "\"\"") + '"'
                        : cell)
                .collect(Collectors.joining(delimiter, "", lineEnd));
        StringBuilder text = new StringBuilder(any(List.of("", "", "\uFEFF", "Report" + lineEnd + lineEnd), random));
        if (random.nextInt(4) > 0) {
            text.append(
                    line.apply(kinds.stream().map(kind -> any(NAMES, random)).toList()));
        }
        rows.forEach(row -> text.append(line.apply(row)));
        text.append(any(List.of("", "", lineEnd, lineEnd + "(end of file)"), random));
        return new Table(text.toString(), rows, numeric);
    }

    @Test
    void eachCellComesBackOrANoteNamesItsLine() throws Exception {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        assertCopied(Stream.generate(() -> table(random)).limit(TABLES).toList(), "seed " + seed);
    }

    @Test
    void aColumnOfADateWithEqualDayAndMonthIsCopied() throws Exception {
        Random random = new Random(7727689625740L);
        List<Table> tables = Stream.generate(() -> table(random))
                .limit(40)
                .filter(table -> IntStream.range(0, table.numeric().size())
                        .anyMatch(column -> holdsOnlyAprilFourth(table, 0, column)))
                .toList();
        assertFalse(tables.isEmpty(), "the seed draws such a column");
        assertCopied(tables, "a fixed seed");
    }

    @Test
    void aTableWithoutAHeaderLosesNothingUnseen() throws Exception {
        assertCopied(
                List.of(
                        report(
                                "CR2|SE 12E3|NO 7E10|NO CR2|NO 12E3|NA 12E3|NA 7E10|NO CR2|SE 12E3|SE CR2|NO 12E3|SE CR2|SE"),
                        report("CR2|SE 12E3|NO 7E10|NO 12E3|NA"),
                        report("tea|SE Köln|NO tea|SE"),
                        report("tea|SE tea|SE tea|SE"),
                        report("'x'|SE tea|NO 'x'|NA"),
                        report("50667,01067 01067,00000 00000,50667")),
                "a fixed table");
    }

    /** @param rows with spaces between them, each of two texts with a bar or a comma between them */
    private static Table report(String rows) {
        return new Table(
                "Report\n\n" + rows.replace(' ', '\n') + "\n\n(end of file)",
                Stream.of(rows.split(" "))
                        .map(row -> List.of(row.split("[|,]")))
                        .toList(),
                List.of(false, false));
    }

    private void assertCopied(List<Table> tables, String origin) throws Exception {
        List<String> shown = new ArrayList<>();
        List<String> javac = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-d", directory.toString()));
        javac.addAll(List.of("-cp", System.getProperty("java.class.path")));
        for (Table table : tables) {
            String name = "Copy" + shown.size();
            shown.add(show(Files.writeString(directory.resolve(name + ".csv"), table.text())));
            javac.add(Files.writeString(directory.resolve(name + ".java"), program(name, shown.get(shown.size() - 1)))
                    .toString());
        }
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, javac.toArray(String[]::new)));

        try (var loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            for (int i = 0; i < tables.size(); i++) {
                Program copy =
                        (Program) loader.loadClass("Copy" + i).getConstructor().newInstance();
                List<String> copied =
                        LocalJobRunner.run(copy, 1).text("main").lines().toList();
                assertCopied(
                        tables.get(i),
                        copied,
                        shown.get(i),
                        origin + ":\n" + tables.get(i).text() + "\n" + shown.get(i));
            }
        }
    }

    private static void assertCopied(Table table, List<String> copied, String shown, String context) {
        int lost = table.rows().size() - copied.size();
        assertTrue(lost == 0 || (lost == 1 && shown.contains("is taken for the header")), context);
        for (int row = 0; row < copied.size(); row++) {
            List<String> cells = Stream.of(copied.get(row).split(",", -1))
                    .map(cell -> URLDecoder.decode(cell, StandardCharsets.UTF_8))
                    .toList();
            assertEquals(table.numeric().size(), cells.size(), context);
            for (int column = 0; column < cells.size(); column++) {
                String written = table.rows().get(row + lost).get(column);
                boolean sameDate = cells.get(column).equals("2024-04-04") && holdsOnlyAprilFourth(table, lost, column);
                assertTrue(
                        table.numeric().get(column)
                                ? new BigDecimal(written).compareTo(new BigDecimal(cells.get(column))) == 0
                                : written.equals(cells.get(column)) || sameDate,
                        written + " became " + cells.get(column) + " with " + context);
            }
        }
    }

    /** A column of this date alone is read as dates, since the order of day and month makes no difference. */
    private static boolean holdsOnlyAprilFourth(Table table, int firstRow, int column) {
        List<List<String>> rows = table.rows().subList(firstRow, table.rows().size());
        return rows.stream().allMatch(row -> row.get(column).equals("04/04/2024"));
    }

    private static String show(Path file) {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertEquals(ExitCode.SUCCEEDED, new ShowCommand().execute(new String[] {file.toString()}));
        } finally {
            System.setOut(before);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    /** A program that writes the components of each row, URL-encoded, with the source that was printed. */
    private static String program(String name, String shown) {
        int record = shown.indexOf("\nrecord Row(");
        int read = shown.indexOf("\n// plan.read");
        return """
                import io.rondo.api.*;
                %s
                public class %s implements Program {
                    %s
                    public void define(Plan plan, Args args) {
                        %s.map(%2$s::cells).write(Text.values("out"));
                    }
                    static String cells(Row row) {
                        var cells = new java.util.StringJoiner(",");
                        try {
                            for (var component : Row.class.getRecordComponents()) {
                                cells.add(java.net.URLEncoder.encode(String.valueOf(component.getAccessor().invoke(row)), "UTF-8"));
                            }
                        } catch (Exception e) {
                            throw new IllegalStateException(e);
                        }
                        return cells.toString();
                    }
                }
                """.formatted(
                        shown.substring(shown.indexOf("\nimport "), record),
                        name,
                        shown.substring(record, read),
                        shown.substring(read + "\n//".length(), shown.indexOf('\n', read + 1)));
    }
}
