package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Output;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.command.ExitCode;
import io.rondo.formats.Avro;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.Decimal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/show}. */
class ShowCommandTest {
    @TempDir
    Path directory;

    record Address(String city, List<Integer> floors) {}

    record Sale(
            long id,
            String area,
            @Decimal(precision = 9, scale = 2) BigDecimal amount,
            Instant time,
            Address address,
            Map<String, Double> shares) {
        static Sale of(long id) {
            return new Sale(
                    id,
                    id == 0 ? "N/A" : "007",
                    new BigDecimal("12.50"),
                    Instant.EPOCH,
                    new Address("Köln", List.of(1, 2)),
                    Map.of("a", 0.5));
        }
    }

    private String show(ExitCode exit, Object... words) {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertEquals(
                    exit,
                    new ShowCommand()
                            .execute(Stream.of(words).map(Object::toString).toArray(String[]::new)));
        } finally {
            System.setOut(before);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    private void assertShows(Path path, String... parts) {
        String text =
                show(ExitCode.SUCCEEDED, path).replaceAll("\\( *\\n +", "(").replaceAll(",\\n +", ", ");
        for (String part : parts) {
            assertTrue(text.contains(part), part + " is not in:\n" + text);
        }
    }

    private Path file(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        try (OutputStream plain = Files.newOutputStream(file);
                OutputStream out = name.contains("packed") ? new GZIPOutputStream(plain) : plain) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private Path written(String name, Program program) throws Exception {
        Path out = directory.resolve(name);
        for (var part : LocalJobRunner.run(program, 1, out.toString())
                .files()
                .get("main")
                .entrySet()) {
            Files.createDirectories(out.resolve(part.getKey()).getParent());
            Files.write(out.resolve(part.getKey()), part.getValue());
        }
        return out;
    }

    private Path sales(String name, Function<String, Output<Object, Record>> format) throws Exception {
        return written(
                name,
                (plan, args) -> plan.read(Range.of(2, 1))
                        .map((id, none, out) -> out.emit(id, Sale.of(id)), Long.class, Sale.class)
                        .write(format.apply(args.get(0)), "area", Sale::area));
    }

    @Test
    void aSpreadsheetIsShownWithItsTypes() throws Exception {
        assertShows(
                file(
                        "packed",
                        "Order ID;day;amount;zip;paid\n1;05.03.2024;12,50;01067;yes\n2;06.03.2024;NA;50667;no\n"),
                "CSV, gzip",
                """
                Order ID  day         amount  zip     paid
                    long  LocalDate   Double  String  boolean
                --------  ----------  ------  ------  -------
                       1  05.03.2024   12,50  01067   yes
                """,
                "record Row(@Column(\"Order ID\") long orderId, LocalDate day, Double amount, String zip, boolean paid) {}");
    }

    @Test
    void whatHasTwoMeaningsStaysText() throws Exception {
        assertShows(
                file("a.csv", "due;sent;count\n03/04/2024;03/04/2024;12.000\n04/04/2024;25/04/2024;7\n"),
                "record Row(String due, @Column(pattern = \"d/M/yyyy\") LocalDate sent, String count) {}",
                "the day or the month may come first",
                "12.000 may have a fraction or grouped digits");
    }

    @Test
    void codesStayText() throws Exception {
        for (String column : List.of(
                "192.168.100.200 172.217.160.142",
                "12E3 4410",
                "\"2,3\" 2 \"2,2\"",
                "\"101,102\" 7",
                "1.10 1.1",
                "NA NO",
                "+49 7")) {
            assertShows(file("a.csv", "id,x\n1," + column.replace(" ", "\n2,") + "\n"), "Row(long id, String x)");
        }
        assertShows(file("a.csv", "id,x\n1,9007199254740993\n2,0.5\n"), "BigDecimal x");
        assertShows(file("a.json", "{\"x\":9007199254740993}\n{\"x\":0.5}\n"), "BigDecimal x");
        assertShows(
                file("a.csv", "id,x,y,z\n1,\"1,234\",1e-05,no\n2,\"101,102\",2.5,yes\n"),
                "long x, double y, boolean z");
    }

    @Test
    void whatIsInDoubtOrLeftOutIsNoted() throws Exception {
        assertShows(file("a.csv", "7K,410,CR2\n7K,411,737\n7K,412,320\n"), "no header", "rondo.csv=header=true");
        assertShows(
                file("a.csv", "1,,,,\n2,,,,\n3,a,b,c,d\n4,f,g,h,i\n"),
                "Row.class, CsvOptions.DEFAULT.withoutHeader())");
        assertShows(file("a.csv", "word\ntea\noak;ash\n"), "Row(String word)", "oak;ash", "rondo.csv=header=false");
        assertShows(file("a.csv", "Sales\n\nid,n\n1,2\n"), "above line 3 are left out", "rondo.csv=skip=0");
        assertShows(
                file("a.csv", "id,x,x,\n1,2,3,4\n"), "long x, @Column(\"x_1\") long x1, long column4)", "are numbered");
        assertShows(file("a.csv", "id,x\n1,a,b\n2,c,d\n"), "String x, String column3)", "more fields than the header");
        assertShows(
                file("a.csv", "\"mpg\",\"cyl\"\n\"Fiat\",32.4,4\n\"Volvo\",21,4\n"),
                "Row(String column0, double mpg, long cyl)");
        assertShows(file("a.csv", "id,x\n1,a\n\n(1 row)\n"), "withFooterLines(1)", "line 4 and what follows");
        assertShows(file("a.dat", "1::Toy Story::A|B|C\n2::Heat, The::A\n"), "withDelimiter(\"::\")", "Heat, The");
        assertShows(
                file("a.json", "{\"k1\":{\"n\":1,\"s\":\"a\"},\"k2\":{\"n\":2,\"s\":\"b\"}}"),
                "Json.members(",
                "Row(@Column(\"_key\") String key, long n, String s)");
        assertShows(file("a.json", "[1,\"a\"]\n[2,\"b\"]\n"), "Json.arrays(", "Row(long column1, String column2)");
        assertTrue(show(ExitCode.BAD_USE, "--json", file("a.json", "{\"n\":{\"0\":1,\"1\":2},\"m\":{\"0\":3,\"1\":4}}"))
                .contains("orient="));
        assertTrue(show(
                        ExitCode.SUCCEEDED,
                        "--json-path",
                        "b",
                        file("a.json", "{\"a\":[],\"b\":[{\"n\":1},{\"n\":\"1\"}]}"))
                .contains("record Row(Object n)"));
        String forced = show(ExitCode.SUCCEEDED, "-D", "rondo.csv=header=true", file("a.csv", "0,1\n5,6\n"));
        assertTrue(forced.contains("header in line 1"), forced);
    }

    @Test
    void logsAreTextAndBinaryFilesAreRefused() throws Exception {
        assertShows(file("app", "2024-03-05 14:30:10,110 INFO started\n".repeat(20)), ": text");
        assertTrue(show(ExitCode.BAD_USE, "--json", file("a.dbf", "\3x\1\2\0\0\0\0NAME\0\0\0\0\0C"))
                .contains("is binary"));
    }

    @Test
    void otherColumnsShowTheDecimalMark() throws Exception {
        assertShows(file("a.csv", "count;price\n12.000;8,25\n7;3\n"), "record Row(double count, double price) {}");
        assertShows(file("b.csv", "price\n8,25\n3\n"), "record Row(double price) {}", "withDelimiter(';')");
    }

    @Test
    void noLineAtTheTopIsLostOrMistaken() throws Exception {
        assertShows(file("a.csv", "Station,Oslo\nYear,2024\n\nday,temp\n1,2.5\n2,3\n"), "Row(long day, double temp)");
        assertShows(file("b.csv", "a,b,c\n1,2\n3,4\n"), "header in line 1", "line 2 does not have 3 fields, but 2");
        assertShows(file("c.csv", "a,,,b\n1,2,3,4\n"), "Row(long a, long column2, long column3, long b)");
        assertShows(file("d.csv", "a,,b,\n1,2,3,\n"), "Row(long a, long column2, long b)");
        assertShows(file("e.csv", "1,\\N\n2,1.5\n"), "Row(long column1, Double column2)");
        assertShows(file("f.csv", "1,\"a\\\"b\"\n2,c\n"), "line 1 has wrong quotes", "backslash-escapes");
    }

    @Test
    void aWordAmongNumbersAfterAnEmptyLineIsNoHeader() throws Exception {
        String rest = "\nBergen,unknown\nRome,2800\nParis,2100";
        assertShows(file("a.csv", "city,pop\nOslo,700\n" + rest), "header in line 1", "Oslo", "String city");
        assertShows(file("b.csv", "city,pop\n" + rest), "header in line 1", "String city");
        assertShows(file("c.csv", "Station,Oslo\n\nday,temp\n1,2.5\n2,3\n3,4\n"), "Row(long day, double temp)");
    }

    @Test
    void filesAreShownAsAJobReadsThem() throws Exception {
        file("in/a.csv", "\n");
        file("in/b.csv", "Order ID,x\n1,2\n,\n\uFEFFOrder ID,x\n");
        file("in/c.csv", "order_id,x\n3,4\n");
        assertShows(directory.resolve("in"), "Row(@Column(\"Order ID\") long orderId, long x)", "withoutEmptyRows()");
        assertShows(directory.resolve("in/a.csv"), "0 columns");
    }

    @Test
    void whatAJobWouldFailAtIsTold() throws Exception {
        Path damaged =
                Files.writeString(directory.resolve("a.csv"), "id,x\n1,a\n2,\u0081\n", StandardCharsets.ISO_8859_1);
        assertTrue(show(ExitCode.BAD_USE, "--json", damaged).contains("line 3 is not valid UTF-8"));
        assertShows(file("a.jsonl", "{\"a\":1}\n{\"a\":\n{\"a\":3}\n"), "A row does not fit");
    }

    @Test
    void typesFromSomeOfTheRowsAllowNull() throws Exception {
        Path file = file("a.csv", "id,name\n" + "1,a\n".repeat(50) + "2.5,b\n");
        assertShows(file, "double id");
        String text = show(ExitCode.SUCCEEDED, "--sample", 30, file);
        assertTrue(
                text.contains("@Column(strict = true) Long id") && text.contains("guessed from the first 30 rows"),
                text);
    }

    @Test
    void outputsAreShownWithTheColumnsOfTheirDirectories() throws Exception {
        for (Path out : List.of(sales("parquet", Parquet::rows), sales("avro", Avro::rows))) {
            assertShows(
                    out,
                    "2 files",
                    "From the names of directories: area",
                    "{\"city\":\"Köln\",\"floors\":[1,2]}",
                    "N/A",
                    "record Row(long id, @Decimal(precision = 9, scale = 2) BigDecimal amount, Instant time,"
                            + " AddressRow address, Map<String, Double> shares, String area) {}",
                    "record AddressRow(String city, List<Integer> floors) {}");
        }
    }

    @Test
    void textStaysTextOnATerminalAndInJson() throws Exception {
        Path log = file("log", "[12:00] started\n\033[2Jcleared\n");
        assertShows(log, "text, ", "\\u001b[2Jcleared");
        assertFalse(show(ExitCode.SUCCEEDED, log).contains("\033"));
        String json = show(ExitCode.SUCCEEDED, "--json", file("a.json", "[{\"a\": NaN, \"b\": [true]}]"));
        assertTrue(json.contains("\"rows\":[[\"NaN\",[true]]]"), json);
    }

    @Test
    void whatCannotBeShownIsRefused() throws Exception {
        assertShows(file("empty.csv", ""), "is empty");
        assertTrue(show(ExitCode.BAD_USE, "--json", file("a.parquet", "id\n")).contains("cannot be read as Parquet"));
        assertTrue(
                show(ExitCode.BAD_USE, "--json", directory.resolve("missing")).contains("input-missing"));
        show(ExitCode.BAD_USE, "--format", "xml", directory);
    }

    @Test
    @Tag("full")
    void theRecordCompilesAndReadsTheFileWhateverItsColumnsAreCalled() throws Exception {
        List<String> names = List.of(
                "class",
                "toString",
                "1st",
                "a b",
                "a_b",
                "A-B",
                "ab2",
                "_",
                "_id",
                "id",
                "%",
                "größe",
                "名前",
                "İ",
                "x\"y",
                "back\\u000a",
                "*/",
                "line\nbreak",
                "\u202e",
                "😀",
                "List",
                "Row",
                "x".repeat(300),
                "");
        String cells = "1,".repeat(names.size() - 1) + "1\n";
        String object = names.stream()
                .map(name -> io.rondo.base.text.Json.quote(name) + ": {\"list\": [{\"string\": 1}], \"any\": [1, {}]}")
                .collect(Collectors.joining(", ", "{", "}"));
        String wide = IntStream.range(0, 300).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
        file("older/a.csv", "id,name\n1,a\n");
        file("older/b.csv", "id,name,extra\n2,b,3\n");
        List<Path> paths = List.of(
                file(
                        "na\"mes.csv",
                        names.stream()
                                        .map(name -> '"' + name.replace("\"", "\"\"") + '"')
                                        .collect(Collectors.joining(",", "", "\n"))
                                + cells.repeat(2)),
                file("names.json", object + "\n" + object),
                file("packed-envelope", "{\"count\": 2, \"results\": [{\"a\": 1}, {\"b\": \"2024-03-05\"}]}"),
                file("wide.csv", wide + "\n" + ("1,".repeat(299) + "1\n").repeat(2)),
                file("footer.csv", "a,b\n1,2,x\n3,4,y\n\nEND\n"),
                file("colons", "1::a\n2::b\n"),
                file("keyed.json", "{\"a\": {\"n\": 1}, \"b\": {\"n\": 2, \"m\": 3}}"),
                file("arrays.json", "[[1, \"a\"], [2, \"b\"]]"),
                file("twice.csv", "a,b,a\n1,2,3\n4,5,6\n"),
                file("titles.tsv", "Sales\n\nid\tamount\n1\t2.5\n2\t3\n"),
                file("headless.csv", "1,2.5,a\n2,3.5,b\n"),
                file("notes", "one line\nand, another\n"),
                directory.resolve("older"),
                sales("parquet", Parquet::rows),
                sales("avro", Avro::rows),
                sales("json", path -> Json.rows(path).compressed("bzip2")),
                written(
                        "table",
                        (plan, args) -> plan.read(Range.of(2, 1))
                                .map((id, none, out) -> out.emit("\"word" + id, id), String.class, Long.class)
                                .write(Text.table(args.get(0)))));

        Path classes = directory.resolve("classes");
        List<String> javac = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-d", classes.toString()));
        javac.addAll(List.of("-cp", System.getProperty("java.class.path")));
        for (int i = 0; i < paths.size(); i++) {
            javac.add(file("source" + i + "/Read.java", program(i, show(ExitCode.SUCCEEDED, paths.get(i))))
                    .toString());
        }
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, javac.toArray(String[]::new)));
        try (var loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            for (int i = 0; i < paths.size(); i++) {
                Program read = (Program)
                        loader.loadClass("p" + i + ".Read").getConstructor().newInstance();
                assertEquals(
                        "2\n",
                        LocalJobRunner.run(read, 1).text("main"),
                        paths.get(i).toString());
            }
        }
    }

    /** A program that counts the rows, with the source that was printed. */
    private static String program(int number, String printed) {
        int read = printed.indexOf("\n// plan.read");
        return "package p" + number + ";\nimport io.rondo.api.*;"
                + printed.substring(printed.indexOf("\nimport "), read)
                + "public class Read implements Program { public void define(Plan plan, Args args) {"
                + printed.substring(read + "\n//".length(), printed.indexOf('\n', read + 1))
                + ".aggregate(Aggregates.count()).write(Text.values(\"out\")); } }";
    }

    @Test
    void veryWideAndVeryDeepFilesAreCutWithANote() throws IOException {
        String names = IntStream.range(0, 20_000).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
        String wide = show(
                ExitCode.SUCCEEDED,
                Files.writeString(directory.resolve("wide.csv"), names + "\n" + names.replace("c", "") + "\n"));
        assertTrue(wide.contains("first 1000 of 20000 columns") && wide.length() < 30_000, wide);
        String deep = show(
                ExitCode.SUCCEEDED,
                Files.writeString(directory.resolve("deep.json"), "{\"a\":".repeat(200) + 1 + "}".repeat(200)));
        assertTrue(deep.contains("is left as JSON text") && deep.contains("(Object a)"), deep);
    }

    @Test
    void aFirstRowWithTheValuesOfTheOthersIsNoHeader() throws IOException {
        String gaps = show(
                ExitCode.SUCCEEDED,
                Files.writeString(directory.resolve("gaps.csv"), "2,?,-\n" + "1,7,-\n1,3,4\n1,?,5\n".repeat(4)));
        assertTrue(gaps.contains("withoutHeader()"), gaps);
        String labels =
                IntStream.range(0, 150).mapToObj(i -> "ham\ttext " + i + "\n").collect(Collectors.joining());
        String texts = show(
                ExitCode.SUCCEEDED, Files.writeString(directory.resolve("texts.tsv"), labels + "spam\t\"Win\" now\n"));
        assertTrue(
                texts.contains("withoutHeader()") && texts.contains("withoutQuotes()") && texts.contains("line 151"),
                texts);
    }

    @Test
    void anEmptyLastFieldMayBeLeftOut() throws IOException {
        String shown = show(
                ExitCode.SUCCEEDED, Files.writeString(directory.resolve("a.csv"), "day,count,note\n1,5,\n2,6\n3,7\n"));
        assertTrue(shown.contains("withShortRows()") && shown.contains("line 3"), shown);
    }

    @Test
    void alignedLinesAreToldTheirWidths() throws IOException {
        Path file = Files.writeString(
                directory.resolve("towns.txt"), "  id town      n\n   1 Köln      7\n  22 New York 12\n");
        String shown = show(ExitCode.SUCCEEDED, file);
        assertTrue(shown.contains("-D rondo.csv=widths=5,9,2."), shown);
        shown = show(ExitCode.SUCCEEDED, "-D", "rondo.csv=widths=5,9,2", file);
        assertTrue(shown.contains("record Row(long id, String town, long n)"), shown);
    }

    @Test
    void aFirstRowOfManyLinesGivesItsColumns() throws IOException {
        Path speeches =
                file("speeches.csv", "1,\"" + "Fellow citizens, hear me.\n".repeat(8_000) + "\",2.5\n2,short,3.5\n");
        String text = show(ExitCode.SUCCEEDED, "-D", "rondo.csv=multiline", speeches);
        assertTrue(text.contains("no header") && text.contains("double column3"), text);
    }

    @Test
    void theMetadataOfGeoParquetIsNamed() throws Exception {
        assertShows(
                Path.of(ShowCommandTest.class.getResource("/point.parquet").toURI()),
                "geometries are read as plain values");
    }
}
