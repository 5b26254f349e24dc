package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.testing.database.Clients;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases.Kind;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code bin/copy} and {@code bin/show}, checked with the databases' own clients. */
@Tag("own-jvm")
@Tag("full")
class CopyTest extends ReadDatabases {
    @TempDir
    Path directory;

    private JsonNode copy(int exit, String words) throws Exception {
        return Commands.run(exit, "copy " + words.replace("@", directory + "/"));
    }

    private void assertRefused(String part, String words) throws Exception {
        String message = copy(2, words).at("/failure/message").asText();
        assertTrue(message.contains(part), message);
    }

    private List<String> sqlite(String file, String statements) throws Exception {
        return Clients.sqlite(directory.resolve(file), statements + ";");
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file)).stream().sorted().toList();
    }

    @ParameterizedTest
    @EnumSource
    void aTableKeepsItsValuesAndKeyInPostgres(Kind kind) throws Exception {
        sql(kind, """
                CREATE TABLE typed (a int, b varchar(9), c decimal(8, 2), d date, e double precision, f smallint, PRIMARY KEY (b, a));
                INSERT INTO typed VALUES (1, 'it''s', -0.05, '2024-02-29', 0.1, -7), (2, '', NULL, NULL, NULL, NULL)""");
        String name = "of_" + kind.ordinal();
        String command = databases.url(kind) + " " + databases.url(Kind.POSTGRES) + " --tables typ* --as " + name;
        assertEquals(
                "create", copy(0, command + " --dry-run").at("/tables/0/action").asText());
        assertEquals(2, copy(0, command).at("/tables/0/rows").asInt());
        assertRefused("--overwrite", command);
        copy(0, command + " --overwrite");
        assertEquals(
                List.of("(1,it's,-0.05,2024-02-29,0.1,-7)", "(2,\"\",,,,)"),
                databases.client(Kind.POSTGRES, "SELECT t FROM " + name + " t ORDER BY a;"));

        JsonNode shown = Commands.run(0, "show " + databases.url(Kind.POSTGRES) + " " + name);
        assertEquals("[\"b\",\"a\"]", shown.path("key").toString());
        assertEquals("BigDecimal(8,2)", shown.at("/columns/2/type").asText());
        assertEquals("it's", shown.at("/rows/1/1").asText());
    }

    @Test
    void aFilePassesEveryFormatUnchanged() throws Exception {
        Files.writeString(directory.resolve("in.csv"), "id,post code,day,price\n1,01234,2024-01-31,2.5\n2,,,\n");
        List<String> way =
                List.of("@in.csv", "@a.parquet", "@b.avro", "@c.jsonl.gz", "@d.tsv", "jdbc:sqlite:@e.db", "@out.csv");
        for (int i = 1; i < way.size(); i++) {
            copy(0, way.get(i - 1) + " " + way.get(i));
        }
        assertEquals(lines("in.csv"), lines("out.csv"));
    }

    @Test
    void nestedValuesAreJsonInCsv() throws Exception {
        Files.writeString(directory.resolve("in.jsonl"), "{\"id\":1,\"a\":{\"b\":[1,2]}}\n{\"id\":2}\n");
        copy(0, "@in.jsonl @out.csv");
        assertEquals(List.of("1,\"{\"\"b\"\":[1,2]}\"", "2,", "id,a"), lines("out.csv"));
        assertRefused("--overwrite", "@in.jsonl @out.csv --dry-run");
    }

    @Test
    void aWrongNameIsRefusedWithTheRightOnes() throws Exception {
        sqlite("a.db", "CREATE TABLE staff (n); CREATE TABLE wages (n)");
        assertRefused("staff, wages", "jdbc:sqlite:@a.db @out --tables wage");
        assertRefused("staff, wages", "jdbc:sqlite:@a.db @out --exclude wage");
        assertRefused("jdbc:sqlite:", "@a.db @out");
    }

    @Test
    void theKeyOfAParentDoesNotCount() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE parent (n int PRIMARY KEY); CREATE TABLE heir () INHERITS (parent)");
        assertEquals(
                "[]",
                Commands.run(0, "show " + databases.url(Kind.POSTGRES) + " parent")
                        .path("key")
                        .toString());
    }

    @Test
    void aLateValueOfAKnownFormStillCounts() throws Exception {
        Files.writeString(
                directory.resolve("in.csv"),
                "code,version,day,mixed,digits\n"
                        + "123,1.1,2024-01-30,20240130,1234567890.12345\n123,1.25,2024-01-30,20240131,0.5\n".repeat(3)
                        + "012,1.10,2024-02-30,20240230,1\n1,2,2024-01-01,2024-01-01,12345678901234567.891\n");
        assertEquals(
                List.of("String", "String", "String", "String", "BigDecimal"),
                copy(0, "@in.csv @out --dry-run").findValuesAsText("type"));
    }

    @Test
    void aLargerSampleReadsFurther() throws Exception {
        Files.writeString(
                directory.resolve("in.csv"), "code,note\n" + ("12," + "x".repeat(1000) + "\n").repeat(2500) + "007,\n");
        assertEquals(
                "String",
                copy(0, "@in.csv @out --dry-run --sample 100000")
                        .at("/tables/0/columns/0/type")
                        .asText());
    }

    @Test
    void aLargeTableComesInBatches() throws Exception {
        sql(
                Kind.POSTGRES,
                "CREATE TABLE large AS SELECT n, n * 0.25 part, 'é' || nullif(n, 7) word FROM "
                        + numbers(Kind.POSTGRES, 12_000));
        String command =
                databases.url(Kind.POSTGRES) + " @out.csv --tables large --overwrite -D rondo.batch-threshold=0";
        copy(0, command);
        assertEquals(
                databases.client(Kind.POSTGRES, "COPY large TO STDOUT CSV HEADER;"),
                Files.readAllLines(directory.resolve("out.csv")));
        JsonNode failure = copy(1, command + " --type n=Byte").path("failure");
        assertEquals("connector-refused", failure.path("code").asText());
        assertTrue(failure.path("message").asText().contains("Row 128 cannot"), failure::toString);
    }

    @ParameterizedTest
    @EnumSource
    void foreignKeysOfTheTargetLoseNoRows(Kind kind) throws Exception {
        String tables =
                "CREATE TABLE town (id bigint PRIMARY KEY); CREATE TABLE house (id bigint PRIMARY KEY, town bigint, FOREIGN KEY (town) REFERENCES town (id) ON DELETE CASCADE)";
        sql(kind, tables);
        sqlite("a.db", tables + "; INSERT INTO town VALUES (1); INSERT INTO house VALUES (2, 1)");
        String command = "jdbc:sqlite:@a.db " + databases.url(kind) + (kind == Kind.SQLITE ? "?foreign_keys=true" : "");
        copy(0, command);
        assertRefused("those of house", command + " --tables town --overwrite");
        sqlite("a.db", "DROP TABLE town; CREATE TABLE town (id bigint); INSERT INTO town VALUES (1)");
        assertEquals(
                List.of("replace", "replace"),
                copy(0, command + " --incremental @position --overwrite").findValuesAsText("action"));
        assertEquals(List.of("2"), databases.client(kind, "SELECT id FROM house;"));
    }

    @Test
    void aMirrorTakesOverATableOnlyOnRequest() throws Exception {
        String table = "CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t VALUES ";
        sqlite("a.db", table + "(1, 1)");
        sqlite("b.db", table + "(9, 9)");
        String command = "jdbc:sqlite:@a.db jdbc:sqlite:@b.db --incremental @position --rising v";
        assertRefused("Add --overwrite", command);
        copy(0, command + " --overwrite");
        assertEquals(List.of("1"), sqlite("b.db", "SELECT id FROM t"));
        sqlite("a.db", "INSERT INTO t VALUES (2, NULL)");
        copy(0, command);
        assertEquals(List.of("1", "2"), sqlite("b.db", "SELECT id FROM t"));
    }

    @Test
    void filesNameTheirTableAndMayGainAColumn() throws Exception {
        Files.writeString(
                directory.resolve("shop.orders-1.csv"), "id,at\n1,2024-01-01 10:00\n2,2024-01-01 10:00+02:00\n");
        String command = "@shop.orders-*.csv jdbc:sqlite:@a.db --incremental @position";
        assertEquals(List.of("Long", "String"), copy(0, command).findValuesAsText("type"));
        Files.writeString(directory.resolve("shop.orders-2.csv"), "id,at,more\n3,,1.50\n");
        copy(0, command + " --type *=String");
        assertEquals(List.of("3 1.50"), sqlite("a.db", "SELECT count(*) || ' ' || max(more) FROM [shop.orders]"));
    }

    @Test
    void severalTablesBecomeOneOnlyOnRequest() throws Exception {
        Files.writeString(Files.createDirectories(directory.resolve("in/a")).resolve("x.csv"), "id,a\n1,2\n");
        Files.writeString(Files.createDirectories(directory.resolve("in/b")).resolve("x.csv"), "id,b\n3,4\n");
        assertRefused("several tables", "@in @out");
        assertEquals(3, copy(0, "@in/* @out --dry-run").at("/tables/0/columns").size());
    }

    @Test
    void aTitleThatLooksLikeRowsMustBeConfirmed() throws Exception {
        Files.writeString(directory.resolve("in.csv"), "ann,oslo,12\n\na,b,c,d,e,f,g\n" + "1,2,3,4,5,6,7\n".repeat(5));
        assertRefused("skip=2", "@in.csv @out");
        assertEquals(
                5,
                copy(0, "@in.csv @out -D rondo.csv=skip=2 -D rondo.csv=header=true")
                        .at("/tables/0/rows")
                        .asInt());
    }

    @Test
    void aTitleIsLeftOutWithoutAWarning() throws Exception {
        Files.writeString(directory.resolve("in.csv"), "Sales\n\na,b\n1,2\n3,4\n");
        copy(0, "@in.csv @out.csv --fail-on-warning");
        assertEquals(List.of("1,2", "3,4", "a,b"), lines("out.csv"));
    }

    @Test
    void aLateValueWithoutANameIsNotLost() throws Exception {
        Files.writeString(directory.resolve("in.csv"), "a,b,\n" + "1,2,\n".repeat(50) + "3,4,late\n");
        copy(0, "@in.csv @out.csv --sample 30");
        assertTrue(lines("out.csv").contains("3,4,late"));
    }

    @Test
    void whatTheSampleHasMissedIsRefused() throws Exception {
        Files.writeString(directory.resolve("in.csv"), "id,code\n" + "1,12\n".repeat(50) + "2,007\n");
        assertRefused("007", "@in.csv @out.csv --sample 10");
        copy(0, "@in.csv @out.csv --sample 10 --type code=String");
        assertTrue(lines("out.csv").contains("2,007"));
        Files.writeString(directory.resolve("in.json"), "{\"a\":1}\n".repeat(50) + "{\"a\":1,\"late\":2}\n");
        assertRefused("late", "@in.json @out --sample 10");
    }

    @Test
    void namesStayTextInSqlAndInPaths() throws Exception {
        String table = "[../x\"; DROP TABLE y; --]";
        sqlite(
                "a.db",
                "CREATE TABLE " + table + " ([k.\"?] int PRIMARY KEY, [select] text); INSERT INTO " + table
                        + " VALUES (1, 'v')");
        copy(0, "jdbc:sqlite:@a.db jdbc:sqlite:@b.db");
        assertEquals(List.of("1v"), sqlite("b.db", "SELECT [k.\"?] || [select] FROM " + table));
        copy(0, "jdbc:sqlite:@b.db @out");
        assertEquals(
                List.of("~2E~2E~2Fx~22~3B DROP TABLE y~3B --"),
                List.of(directory.resolve("out").toFile().list()));
    }

    @Test
    void oneBadTableKeepsAllFromBeingCopied() throws Exception {
        sqlite("a.db", "CREATE TABLE a AS SELECT 1 AS n; CREATE TABLE b AS SELECT 'word' AS n");
        copy(1, "jdbc:sqlite:@a.db jdbc:sqlite:@b.db --type n=Long");
        assertEquals(
                0,
                Commands.run(0, "show jdbc:sqlite:" + directory.resolve("b.db"))
                        .path("tables")
                        .size());
    }

    @Test
    void aMirrorInIcebergFollowsChangesAndDeletes() throws Exception {
        sqlite("a.db", "CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)");
        String command =
                "jdbc:sqlite:@a.db iceberg:jdbc:sqlite:@lake.db --warehouse @lake --to-schema s --incremental @position --rising v --deletes";
        copy(0, command);
        sqlite("a.db", "DELETE FROM t WHERE id = 1; UPDATE t SET v = 4 WHERE id = 2");
        JsonNode table = copy(0, command).at("/tables/0");
        assertEquals(
                List.of(1, 1),
                List.of(table.path("rows").asInt(), table.path("deleted").asInt()));
        copy(0, "iceberg:jdbc:sqlite:@lake.db --from-schema s @out.csv");
        assertRefused("exists already", command.replaceFirst(" --incremental.*", ""));
        assertEquals(List.of("2,4", "3,3", "id,v"), lines("out.csv"));
    }

    @Test
    void noPasswordIsShownOrGoesToACluster() throws Exception {
        String server = URI.create(databases.url(Kind.POSTGRES).substring("jdbc:".length()))
                .getAuthority();
        String url = "jdbc:postgresql://" + server + "/shop?user=ann&password=hunter2";
        for (String words : List.of(
                url + " @out",
                url.substring("jdbc:".length()) + " @out",
                "postgres://ann:hunter2@" + server + "/shop @out")) {
            String printed = Commands.run(2, "copy " + words.replace(" @", " " + directory + "/"))
                    .toString();
            assertFalse(printed.contains("hunter2"), printed);
        }
        assertRefused("--from-password-file", url + " @out --cluster " + server);
    }

    /** Neither the columns nor the names of these tables fit into a job's description. */
    @Test
    void aLargeSchemaIsCopied() throws Exception {
        StringBuilder schema = new StringBuilder();
        for (int table = 0; table < 3; table++) {
            schema.append("CREATE TABLE t" + table + "x".repeat(17_000)
                    + Stream.generate(() -> '"' + UUID.randomUUID().toString() + "\" int")
                            .limit(80)
                            .collect(Collectors.joining(", ", " (", ");")));
        }
        sqlite("wide.db", schema.toString());
        assertEquals(
                3,
                copy(0, "jdbc:sqlite:@wide.db jdbc:sqlite:@twin.db")
                        .path("tables")
                        .size());
    }

    @Test
    void aTypeConvertsWhatInferenceLeaves() throws Exception {
        Files.writeString(directory.resolve("in.csv"), "n,day,sum\n1,01/02/2024,$1.50\n2,,\nNA,03/04/2024,$2.00\n");
        copy(0, "@in.csv @same.csv");
        assertEquals(lines("in.csv"), lines("same.csv"));
        copy(
                0,
                "@in.csv @out.csv --sample 2 --type n=Long --type day=LocalDate:d/M/yyyy --type sum=BigDecimal:$#,##0.00");
        assertEquals(",2024-04-03,2.00", lines("out.csv").get(0));
    }

    @Test
    void anEmptyInboxHasNothingNew() throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("in"));
        List<String> commands =
                List.of("@in jdbc:sqlite:@a.db --incremental @p1", "@in/*.csv @out --incremental @p2 --type n=Long");
        copy(0, commands.get(0));
        for (int day = 1; day <= 2; day++) {

            Path file = Files.writeString(inbox.resolve(day + ".csv"), "id,n\n" + day + ",7\n");
            for (String command : commands) {
                assertEquals(1, copy(0, command).at("/tables/0/rows").asInt());
            }
            Files.delete(file);
            for (String command : commands) {
                assertEquals(0, copy(0, command).path("tables").size());
            }
        }
        assertEquals(List.of("1", "2"), sqlite("a.db", "SELECT id FROM [in]"));
        assertRefused("does not exist", "@typo @other --incremental @p3");
    }

    @Test
    void aMirrorTellsOfAnotherKey() throws Exception {
        sqlite(
                "a.db",
                "CREATE TABLE t (id blob, tenant int, v int, PRIMARY KEY (id, tenant)); INSERT INTO t VALUES (x'01', 1, 1), (x'02', 1, 2)");
        sqlite("b.db", "CREATE TABLE t (id blob PRIMARY KEY, tenant int, v int)");
        String command = "jdbc:sqlite:@a.db jdbc:sqlite:@b.db --incremental @position --rising v --deletes";
        assertTrue(copy(0, command).path("warnings").toString().contains("(id), and its source (id, tenant)"));
        sqlite("b.db", "DROP TABLE t");
        assertEquals(2, copy(0, command).at("/tables/0/rows").asInt());
        sqlite("a.db", "DELETE FROM t WHERE v = 1; INSERT INTO t VALUES (x'02', 2, 3)");
        assertEquals(1, copy(0, command).at("/tables/0/deleted").asInt());
        assertEquals(List.of("2", "3"), sqlite("b.db", "SELECT v FROM t ORDER BY v"));
    }
}
