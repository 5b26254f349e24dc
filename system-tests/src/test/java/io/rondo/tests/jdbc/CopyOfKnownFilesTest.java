package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.disk.Disk;
import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.Rondo;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a target that remembers its files skips, refuses and loads. */
@Tag("full")
@Isolated("runs commands in this JVM")
class CopyOfKnownFilesTest {
    @TempDir
    static Path servers;

    private static WrittenDatabases databases;

    @TempDir
    Path directory;

    private Schema schema;
    private int minutes;

    @BeforeAll
    static void start() {
        databases = new WrittenDatabases(servers);
    }

    @AfterAll
    static void stop() throws IOException {
        databases.close();
    }

    private void create(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        schema.sql("CREATE TABLE events (id bigint)");
    }

    private Path file(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setLastModifiedTime(
                Files.writeString(file, text), FileTime.fromMillis(1_700_000_000_000L + 60_000L * minutes++));
    }

    private JsonNode copy(int exit, Path input, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("copy", input.toString(), schema.url()));
        words.addAll(List.of(options));
        if (!words.contains("--as")) {
            words.addAll(List.of("--as", "events"));
        }
        return Commands.run(exit, words);
    }

    private void assertRefused(String code, Path input, String... options) throws Exception {
        String printed = copy(2, input, options).toString();
        assertTrue(printed.contains('"' + code + '"'), printed);
    }

    private void assertRows(int count) {
        assertEquals(List.of("" + count), schema.sql("SELECT count(*) FROM events"));
    }

    @ParameterizedTest
    @EnumSource
    void aRetryAddsNothingAndAnEqualDeliveryNeedsTheUsersWord(Kind kind) throws Exception {
        create(kind);
        if (kind == Kind.POSTGRES_PUBLISHED) {
            schema.sql("ALTER TABLE events REPLICA IDENTITY FULL");
        }
        Path first = file("a.csv", "id\n1\n2\n");
        copy(0, first, "--append");
        copy(0, first, "--append");
        assertRefused("loaded-before", first, "--append", "--type", "id=Long");
        assertRefused("loaded-before", file("b.csv", "id\n1\n2\n"), "--append");
        assertRows(2);

        copy(0, directory.resolve("b.csv"), "--append", "--accept", "loaded-before");
        copy(0, directory.resolve("b.csv"), "--append", "--accept", "loaded-before");
        copy(0, first, "--append", "--run-id", "once more");
        assertRows(6);

        copy(0, file("other.csv", "id\n9\n"), "--replace-rows");
        copy(0, first, "--append");
        assertRows(3);
    }

    @Test
    void aCompressionHidesNoFileAndACorrectionIsNoticedAnywhere() throws Exception {
        create(Kind.SQLITE);
        String rows = IntStream.range(0, 20_000).mapToObj(n -> n + "\n").collect(Collectors.joining("", "id\n", ""));
        Path plain = file("a.csv", rows);
        copy(0, plain, "--append", "--run-id", "monday");
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(directory.resolve("a.csv.gz")))) {
            Files.copy(plain, packed);
        }
        assertRefused("loaded-before", directory.resolve("a.csv.gz"), "--append");

        FileTime time = Files.getLastModifiedTime(plain);
        Files.setLastModifiedTime(file("a.csv", rows.replace("\n19998\n", "\n99998\n")), time);
        assertRefused("run-id-reused", plain, "--append", "--run-id", "monday");
        assertRows(20_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20_000})
    void aFileThatHasGrownOrIsCorrectedIsRefused(int count) throws Exception {
        create(Kind.SQLITE);
        String rows = IntStream.range(1, count).mapToObj(n -> n + "\n").collect(Collectors.joining("", "id\n", ""));
        copy(0, file("a.csv", rows + "0\n"), "--append");
        for (String revised : List.of(rows + "0\n7\n", rows, rows + "9\n")) {
            assertRefused("loaded-before", file("a.csv", revised), "--append");
        }
        assertRows(count);

        schema.sql("DELETE FROM events WHERE id = 0");
        copy(0, directory.resolve("a.csv"), "--append", "--accept", "loaded-before");
        copy(0, directory.resolve("a.csv"), "--append");
        assertRows(2 * count - 1);

        copy(0, file("a.csv", "id\n7\n"), "--append");
        copy(0, file("b.csv", "id\n7\n8\n"), "--append");
        assertRows(2 * count + 2);
    }

    @Test
    void aFileOfOneLineThatHasGrownIsRefused() throws Exception {
        create(Kind.SQLITE);
        copy(0, file("a.jsonl", "{\"id\":1}"), "--append");
        assertRefused("loaded-before", file("a.jsonl", "{\"id\":1}\r\n{\"id\":2}\r\n"), "--append");
    }

    /** A name, options, and contents with places for the hour of the export and for the ids of two rows. */
    static Stream<Arguments> layouts() {
        return Stream.of(
                Arguments.of("a.csv", "", "Report of %d o'clock\nNorth\n\nid,name\n%d,x\n%d,y\n"),
                Arguments.of("a.csv", "-Drondo.csv=footer=1", "id,name\n%2$d,x\n%3$d,y\nMade at %1$d o'clock\n"),
                Arguments.of("a.csv.gz", "", "id,name\n%2$d,x\n%3$d,y\n"),
                Arguments.of("a.jsonl", "", "{\"id\": %2$d}\n{\"id\": %3$d}\n"),
                Arguments.of("a.json", "", "[\n {\n  \"id\": %2$d\n },\n {\n  \"id\": %3$d\n }\n]\n"));
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aCorrectionIsKnownByItsFirstRowWhereverThatStands(String name, String option, String text) throws Exception {
        create(Kind.SQLITE);
        String[] options = ("--append " + option).strip().split(" ", -1);
        copy(0, packedByName(name, text.formatted(9, 1, 2)), options);
        assertRefused("loaded-before", packedByName(name, text.formatted(10, 1, 3)), options);
        copy(0, packedByName(name, text.formatted(9, 4, 2)), options);
        assertRows(4);
    }

    @Test
    void soItIsIfItWasSavedInAnotherDialect() throws Exception {
        create(Kind.SQLITE);
        copy(0, file("a.csv", "id,name\n1,x\n2,y\n"), "--append");
        assertRefused("loaded-before", file("a.csv", "\"id\";\"name\"\r\n1;\"x\"\r\n2;\"z\"\r\n"), "--append");
    }

    private Path packedByName(String name, String text) throws IOException {
        Path file = file(name, text);
        if (name.endsWith(".gz")) {
            try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(file))) {
                packed.write(text.getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    @Test
    void aFirstLineThatMayBeAHeaderMakesNoRevision() throws Exception {
        String out = directory.resolve("out").toString();
        try (Rondo rondo = Rondo.embedded()) {
            for (String word : List.of("apple", "acorn")) {
                append(rondo, List.of(file("a.txt", "word\n" + word + "\n").toString()), "a", out);
            }
            List<String> grown = List.of(file("a.txt", "word\nacorn\nant\n").toString());
            assertEquals(
                    "loaded-before",
                    assertThrows(JobFailed.class, () -> append(rondo, grown, "a", out))
                            .code());
        }
    }

    @Test
    void aDirectoryKnowsTheFileFromWhichACopyHasMadeIt() throws Exception {
        String january = file("january.csv", "id\n1\n2\n").toString();
        String february = file("february.csv", "id\n3\n").toString();
        String out = directory.resolve("out").toString();
        Commands.run(0, List.of("copy", january, out));
        assertKnown(january, out);
        Commands.run(0, List.of("copy", february, out, "--append"));
        assertKnown(january, out);

        for (int run = 0; run < 2; run++) {
            assertFalse(Commands.run(0, List.of("copy", february, out, "--overwrite"))
                    .has("nothingNew"));
            assertKnown(february, out);
            Commands.run(0, List.of("copy", january, out, "--append"));
        }

        Disk.deleteTree(Path.of(out));
        Commands.run(0, List.of("copy", january, out, "--append"));
        Commands.run(0, List.of("copy", february, out, "--append"));
        create(Kind.SQLITE);
        copy(0, Path.of(out), "--append");
        assertRows(3);
    }

    private static void assertKnown(String input, String out) throws Exception {
        String printed =
                Commands.run(2, List.of("copy", input, out, "--append")).toString();
        assertTrue(printed.contains("loaded-before"), printed);
    }

    @Test
    void itKnowsALargeFileByItsBeginningAndLength() throws Exception {
        String rows = IntStream.range(0, 20_000).mapToObj(n -> n + "\n").collect(Collectors.joining("", "id\n", ""));
        String out = directory.resolve("out").toString();
        Commands.run(0, List.of("copy", file("a.csv", rows).toString(), out));
        assertKnown(file("b.csv", rows).toString(), out);
        Commands.run(0, List.of("copy", file("c.csv", rows + "7\n").toString(), out, "--append"));
    }

    @Test
    void aDirectoryThatAnotherJobHasReplacedSkipsNoFile() throws Exception {
        create(Kind.SQLITE);
        schema.sql("INSERT INTO events VALUES (9)");
        String input = file("in/a.csv", "id\n1\n").getParent().toString();
        String out = directory.resolve("all/events").toString();
        Commands.run(0, List.of("copy", input, out));
        Commands.run(0, List.of("copy", schema.url(), directory + "/all", "--overwrite"));
        Commands.run(2, List.of("copy", input, out, "--incremental", directory + "/position"));
        assertKnown(input, out);
        Commands.run(0, List.of("copy", input, out, "--append", "--accept", "loaded-before"));
        copy(0, Path.of(out), "--replace-rows");
        assertRows(2);
    }

    @Test
    void aRunIdFixesNoTypesEither() throws Exception {
        schema = databases.newSchema(Kind.SQLITE);
        copy(0, file("1.csv", "id,amount\n"), "--append", "--run-id", "monday");
        copy(0, file("2.csv", "id,amount\n1,9.5\n2,10.5\n"), "--append", "--run-id", "tuesday");
        copy(0, directory.resolve("1.csv"), "--append", "--run-id", "monday");
        assertEquals(List.of("10.5"), schema.sql("SELECT max(amount) FROM events"));
        assertRows(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--append", "--incremental"})
    void aFirstDeliveryWithoutRowsFixesNoTypes(String option) throws Exception {
        schema = databases.newSchema(Kind.SQLITE);
        String[] options =
                option.equals("--append") ? new String[] {option} : new String[] {option, directory + "/position"};
        Path in = file("in/1.csv", "id,amount\n").getParent();
        assertTrue(copy(0, in, options).has("nothingNew"));
        file("in/2.csv", "id,amount\n1,9.5\n2,10.5\n");
        copy(0, in, options);
        assertEquals(List.of("10.5"), schema.sql("SELECT max(amount) FROM events"));
    }

    @Test
    void equalFilesOfOtherPartitionsHaveOtherRows() throws Exception {
        schema = databases.newSchema(Kind.SQLITE);
        Path in = directory.resolve("in");
        String[] incremental = {"--incremental", directory + "/position"};
        for (int day = 1; day <= 3; day++) {
            minutes = day / 3; // the first two have one time
            Path part = file("in/day=" + day + "/stock.csv", "id\n1\n");
            copy(0, in, incremental);
            copy(0, part.getParent(), "--append", "--as", "appended");
        }
        Files.move(
                in.resolve("day=1"), Files.createDirectory(in.resolve("done")).resolve("day=1"));
        copy(0, in, incremental);
        for (String table : List.of("events", "appended")) {
            assertEquals(List.of("1", "2", "3"), schema.sql("SELECT day FROM " + table + " ORDER BY day"));
        }
    }

    @Test
    void aDirectoryDoesNotCountIfTheFileHasItsColumn() throws Exception {
        schema = databases.newSchema(Kind.SQLITE);
        copy(0, file("day=1/a.csv", "id,day\n7,1\n"), "--append");
        assertRefused("loaded-before", file("day=2/a.csv", "id,day\n7,1\n"), "--append");
    }

    @Test
    void aFirstDeliveryOfNullsIsLoaded() throws Exception {
        schema = databases.newSchema(Kind.SQLITE);
        copy(0, file("a.jsonl", "{\"id\": null}\n"), "--append");
        assertRows(1);
    }

    @Test
    void aPositionSaysWhetherAFileThatIsWrittenAgainHasOtherContents() throws Exception {
        create(Kind.SQLITE);
        Path in = file("in/a.csv", "id\n1\n").getParent();
        copy(0, in, "--incremental", directory + "/position");
        for (String id : List.of("1", "2")) {
            file("in/a.csv", "id\n" + id + "\n");
            String printed =
                    copy(2, in, "--incremental", directory + "/position").toString();
            assertTrue(printed.contains(id.equals("1") ? "(same contents" : "(same length, other contents"), printed);
        }
    }

    @Test
    void aCommonHeaderMakesNoRevision() throws Exception {
        create(Kind.SQLITE);
        for (String header : List.of("id\n", "sep=;\r\nid\r\n")) {
            String in = "in" + header.length();
            file(in + "/none.csv", header);
            file(in + "/some.csv", header + "1\n");
            copy(0, directory.resolve(in), "--append");
            copy(0, file(in + "/none.csv", header + "2\n"), "--append");
            copy(0, file(in + "/some.csv", header + "10\n"), "--append");
        }
        assertRows(6);
    }

    @ParameterizedTest
    @EnumSource(names = {"SQLITE", "POSTGRES"})
    void aTableKnowsTheFileFromWhichACopyHasMadeIt(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        Path january = file("january.csv", "id\n1\n2\n");
        Path february = file("february.csv", "id\n3\n");
        copy(0, january);
        assertRefused("loaded-before", january, "--append");

        for (String replacing : List.of("--overwrite", "--overwrite", "--replace-rows")) {
            copy(0, february, replacing);
            assertRefused("loaded-before", february, "--append");
            copy(0, january, "--append");
            assertRows(3);
        }
    }

    @Test
    void aJsonDocumentsFirstLinesMakeNoRevision() throws Exception {
        create(Kind.SQLITE);
        for (int id = 1; id <= 2; id++) {
            copy(0, file("a.json", "[\n  {\n    \"id\": " + id + "\n  }\n]\n"), "--append");
        }
        assertRows(2);
    }

    @Test
    void anIcebergTableKnowsItToo() throws Exception {
        Path january = file("january.csv", "id\n1\n2\n");
        List<String> copy = List.of(
                "copy",
                january.toString(),
                "iceberg:jdbc:sqlite:" + directory + "/catalog.db",
                "--warehouse",
                directory + "/lake",
                "--to-schema",
                "shop");
        Commands.run(0, copy);
        String printed = Commands.run(
                        2, Stream.concat(copy.stream(), Stream.of("--append")).toList())
                .toString();
        assertTrue(printed.contains("loaded-before"), printed);
    }

    @Test
    void filesWithoutRowsMayBeEqual() throws Exception {
        create(Kind.SQLITE);
        for (int day = 1; day <= 2; day++) {
            file(day + "/none.csv", "id\n");
            file(day + "/some.csv", "id\n" + day + "\n");
            copy(0, directory.resolve("" + day), "--append");
        }
        assertRows(2);
    }

    @Test
    void aResetOrForgetLoadsKnownFilesAgainButALostPositionIsRefused() throws Exception {
        create(Kind.SQLITE);
        Path first = file("in/a.csv", "id\n1\n");
        Path in = first.getParent();
        String position = directory.resolve("position").toString();
        copy(0, in, "--incremental", position);
        Commands.run(0, List.of("position", "forget", position, first.toString()));
        copy(0, in, "--incremental", position);
        Commands.run(0, List.of("position", "reset", position));
        copy(0, in, "--incremental", position);
        assertRows(3);

        Disk.deleteTree(Path.of(position));
        file("in/b.csv", "id\n2\n");
        assertRefused("position-lost", in, "--incremental", position);
        copy(0, in, "--incremental", position, "--accept", "position-lost");
        assertRows(4);
    }

    @Test
    void aResetExcusesNoLaterLossOfThePosition() throws Exception {
        create(Kind.SQLITE);
        Path in = file("in/a.csv", "id\n1\n").getParent();
        String position = directory.resolve("position").toString();
        copy(0, in, "--incremental", position);
        Commands.run(0, List.of("position", "reset", position));
        Commands.run(0, List.of("position", "mark-read", position, in.toString()));
        file("in/b.csv", "id\n2\n");
        copy(0, in, "--incremental", position);
        Disk.deleteTree(Path.of(position));
        assertRefused("position-lost", in, "--incremental", position);
    }

    @Test
    void aMovedFileIsSkippedAlsoIfEachRunHasAnotherTarget() throws Exception {
        Path first = file("in/a.csv", "id\n1\n");
        List<JsonNode> ends = new ArrayList<>();
        for (String day : List.of("monday", "tuesday")) {
            ends.add(Commands.run(
                    0,
                    List.of(
                            "copy",
                            directory + "/in",
                            directory + "/" + day,
                            "--incremental",
                            directory + "/position")));
            first = Files.move(first, first.resolveSibling(day + ".csv"));
        }
        assertEquals(
                List.of(false, true),
                ends.stream().map(end -> end.has("nothingNew")).toList());
    }

    private static JobResult append(Rondo rondo, List<String> inputs, String letter, String out) throws Exception {
        return rondo.run(plan -> plan.read(Text.lines(String.join(",", inputs)))
                .filter(line -> line.startsWith(letter))
                .write(Text.values(out).mode(SaveMode.APPEND)));
    }

    @Test
    void aLambdasParametersAreItsCapturedValuesApartFromPaths() throws Exception {
        String words = file("words.txt", "apple\nberry\n").toString();
        String more = file("more.txt", "acorn\n").toString();
        String out = directory.resolve("out").toString();
        try (Rondo rondo = Rondo.embedded()) {
            assertFalse(append(rondo, List.of(words), "a", out).nothingNew());
            assertFalse(append(rondo, List.of(words), "b", out).nothingNew());
            assertTrue(append(rondo, List.of(words), "a", out).nothingNew());
            assertEquals(
                    "loaded-before",
                    assertThrows(JobFailed.class, () -> append(rondo, List.of(words, more), "a", out))
                            .code());
        }
    }

    @Test
    void theMemoryServesAllWritersAndFollowsARename() throws Exception {
        create(Kind.POSTGRES);
        Path input = file("a.csv", "id\n1\n");
        Postgres.sql(databases.plain().adminUrl(), "CREATE USER night PASSWORD '" + Postgres.PASSWORD + "'");
        schema.sql("GRANT ALL ON SCHEMA " + schema.name() + " TO night; GRANT ALL ON events TO night");
        copy(0, input, "--append", "--run-id", "monday");
        schema.sql("ALTER TABLE events RENAME TO history");
        schema.sql("CREATE TABLE events (id bigint)");
        copy(0, file("b.csv", "id\n2\n"), "--append");
        String url = schema.url().replace("user=etl", "user=night");
        List<String> ofOther = List.of("copy", input.toString(), url, "--append", "--as", "history");

        Commands.run(2, ofOther);
        List<String> retry = new ArrayList<>(ofOther);
        retry.addAll(List.of("--run-id", "monday"));
        Commands.run(0, retry);
        assertEquals(List.of("1"), schema.sql("SELECT count(*) FROM history"));
    }

    /** Takes its input, a directory, and the letter of the lines that it keeps. It also has an output that never gets a line. */
    static final class Split implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String letter = args.get(2);
            var lines = plan.read(Text.lines(args.get(0)));
            lines.filter(line -> line.startsWith(letter))
                    .write(Text.values(args.get(1) + "/kept").mode(SaveMode.APPEND));
            lines.filter(String::isEmpty)
                    .write(Text.values(args.get(1) + "/empty").mode(SaveMode.APPEND));
        }
    }

    @Test
    void anOutputThatHasNeverGotARowIsNotTakenForEmptied() throws Exception {
        String out = directory.resolve("out").toString();
        try (Rondo rondo = Rondo.embedded()) {
            for (String letter : List.of("a", "b")) {
                file("in/" + letter + ".txt", letter + "\n");
                assertFalse(rondo.incremental(directory + "/position")
                        .run(Split.class, directory + "/in", out, letter)
                        .nothingNew());
            }
        }
    }

    @Test
    void otherParametersTakeOtherRowsAndAnOutputWithoutRowsHidesNoRetry() throws Exception {
        String input = file("words.txt", "apple\nberry\n").toString();
        String out = directory.resolve("out").toString();
        try (Rondo rondo = Rondo.embedded()) {
            assertFalse(rondo.run(Split.class, input, out, "a").nothingNew());
            assertFalse(rondo.run(Split.class, input, out, "b").nothingNew());
            assertTrue(rondo.run(Split.class, input, out, "a").nothingNew());

            assertEquals(
                    "loaded-before",
                    assertThrows(JobFailed.class, () -> {
                                rondo.setting("tokenizer", "words").run(Split.class, input, out, "a");
                                rondo.setting("tokenizer", "ngrams").run(Split.class, input, out, "a");
                            })
                            .code(),
                    "a value that may be a secret makes no retry");

            String longer = input + "," + file("more.txt", "acorn\n");
            assertEquals(
                    "loaded-before",
                    assertThrows(JobFailed.class, () -> rondo.run(Split.class, longer, out, "a"))
                            .code());

            Disk.deleteTree(Path.of(out, "kept"));
            assertFalse(rondo.run(Split.class, input, out, "a").nothingNew());
        }
    }
}
