package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.base.log.ProcessLog;
import io.rondo.testing.database.Clients;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bin/copy} tells when a copy, its source and its position no longer agree. */
@Tag("own-jvm")
@Tag("full")
class CopyDriftTest extends ReadDatabases {
    private static final String LAKE = "iceberg:jdbc:sqlite:@lake.db --warehouse @lake --to-schema s";

    @TempDir
    Path directory;

    /** The warnings and notices of the last copy. */
    private final List<String> said = new CopyOnWriteArrayList<>();

    private JsonNode copy(int exit, String words) throws Exception {
        said.clear();
        ProcessLog.divert(event -> event.logger().equals(ProcessLog.NOTICES) && said.add(event.message()));
        try {
            return Commands.run(exit, "copy " + words.replace("@", directory + "/"));
        } finally {
            ProcessLog.divert(event -> false);
        }
    }

    private void assertSaid(String part) {
        assertTrue(said.stream().anyMatch(message -> message.contains(part)), said::toString);
    }

    private void put(String file, String text) throws Exception {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
    }

    /** The numbers and keys of the missing, the extra and the changed rows. */
    private static List<String> differences(JsonNode table) {
        return Stream.of("missing", "extra", "changed")
                .map(kind -> table.path(kind).path("rows") + " "
                        + table.path(kind).path("keys").toString().replaceAll("[\\\\\"]", ""))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRES", "MARIADB", "SQLITE", LAKE, "@out", "@a.avro", "@a.csv.gz", "@a.jsonl"})
    void onlyTheRowsThatDifferAreNamedInEveryTarget(String target) throws Exception {
        sql(Kind.POSTGRES, """
                DROP TABLE IF EXISTS goods;
                CREATE TABLE goods (id int PRIMARY KEY, word text, price numeric(8,2), plain numeric, part real, ratio float8, ok boolean,
                  raw bytea, code uuid, day date, clock time, wall timestamp, at timestamptz, sizes numeric[], extra jsonb);
                INSERT INTO goods SELECT n, word, 1.50, 100, 0.1, 1e300, n = 1, '\\x00ff', gen_random_uuid(), '2024-02-29', '10:00',
                  '2024-01-31 10:00', now(), '{1.10,NULL}', '{"b": 1, "a": [2]}'
                FROM unnest(ARRAY['', ' é, "x"' || chr(10), 'NA', '007']) WITH ORDINALITY words (word, n);
                INSERT INTO goods (id) VALUES (5), (6), (7)""");
        String command = databases.url(Kind.POSTGRES) + " --tables goods --as twin "
                + (target.matches("[A-Z]+") ? databases.url(Kind.valueOf(target)) : target);
        copy(0, command);
        sql(
                Kind.POSTGRES,
                "UPDATE goods SET word = '' WHERE id = 6; UPDATE goods SET id = 8 WHERE id = 7; UPDATE goods SET word = '7' WHERE id = 4");
        JsonNode table = copy(1, command + " --compare").at("/tables/0");
        assertEquals(List.of("1 [8]", "1 [7]", "2 [4,6]"), differences(table));
        assertEquals(7, table.path("rows").asInt());
    }

    @Test
    void rowsWithoutAKeyAreCountedAndOptionsOfCsvAreTheSources() throws Exception {
        String head = "Sales\nday;word\n";
        String lengthy = "-;" + "x".repeat(200);
        put("in.csv", head + "31/03/2024;a\n".repeat(3) + "-;\"-\"\n" + lengthy + "1\n");
        String command = "@in.csv @out.csv --overwrite -D rondo.csv=skip=1 -D rondo.csv=null=-";
        copy(0, command);
        assertTrue(copy(0, command + " --compare --rejects @bad --fail-on-warning")
                .path("equal")
                .asBoolean());
        assertEquals(List.of(), said);
        assertFalse(Files.exists(directory.resolve("bad")));
        put("in.csv", head + "31/03/2024;a\n-;\"-\"\n" + lengthy + "2\n");
        JsonNode table = copy(1, command + " --compare").at("/tables/0");
        assertEquals(1, table.at("/missing/rows").asInt());
        assertEquals(3, table.at("/extra/rows").asInt());
        assertEquals("\"2024-03-31\", \"a\"", table.at("/extra/keys/0").asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"@out", "@out.csv", "jdbc:sqlite:@a.db"})
    void nestedValuesAreCompared(String target) throws Exception {
        String same = "{\"id\":1,\"a\":{\"b\":[1.5,2],\"day\":\"31/03/2024\"}}\n{\"id\":2}\n";
        put("in.jsonl", same + "{\"id\":3,\"a\":{\"b\":[1,2]}}\n");
        copy(0, "@in.jsonl " + target);
        put("in.jsonl", same + "{\"id\":3,\"a\":{\"b\":[2,1]}}\n");
        String row = target.startsWith("jdbc:") ? "1 [3, {b:[%d,%d]}]" : "1 [3, ([%d, %d], null)]";
        assertEquals(
                List.of(row.formatted(2, 1), row.formatted(1, 2), "0 []"),
                differences(copy(1, "@in.jsonl --compare " + target).at("/tables/0")));
    }

    @Test
    void aTableGivesAFileItsKeyAndTypes() throws Exception {
        sql(
                Kind.POSTGRES,
                "CREATE TABLE paid (id int PRIMARY KEY, code text, amount numeric(8,2), loaded date DEFAULT now())");
        put("paid.csv", "ID,code,amount\n1,1.50,2\n2,2.5,\n");
        String command = "@paid.csv --append --run-id monday " + databases.url(Kind.POSTGRES);
        copy(0, command);
        put("paid.csv", "ID,code,amount\n1,1.50,2\n2,2.5,N/A\n");
        assertFalse(copy(2, command + " --compare --type ID=LocalDate").has("equal"));
        assertEquals(
                List.of("0 []", "0 []", "1 [2]"),
                differences(copy(1, command + " --compare --type amount=String").at("/tables/0")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@out", "jdbc:sqlite:@b.db"})
    void missingTablesAndColumnsDifferEvenWithoutRows(String target) throws Exception {
        sql(Kind.SQLITE, "DROP TABLE IF EXISTS e1; DROP TABLE IF EXISTS e2; CREATE TABLE e1 (n int PRIMARY KEY)");
        String command = databases.url(Kind.SQLITE) + " --tables e* " + target;
        copy(1, command + " --compare");
        assertEquals(List.of(), List.of(directory.toFile().list()));
        copy(0, command);
        copy(0, command + " --compare");
        sql(Kind.SQLITE, "ALTER TABLE e1 ADD more text; CREATE TABLE e2 (n int)");
        JsonNode found = copy(1, command + " --compare");
        assertEquals("more", found.at("/tables/0/missingColumns/0").asText());
        assertEquals(List.of("true", "false"), found.findValuesAsText("exists"));
    }

    @Test
    void anArchiveIsNotReplacedForATypeUnasked() throws Exception {
        sql(
                Kind.POSTGRES,
                "CREATE TABLE dues (id int PRIMARY KEY, v int, fee numeric(12,2)); INSERT INTO dues VALUES (1, 1, 1)");
        String mirror =
                databases.url(Kind.POSTGRES) + " " + LAKE + " --tables dues --incremental @position --keep-deleted";
        copy(0, mirror);
        sql(
                Kind.POSTGRES,
                "DELETE FROM dues; ALTER TABLE dues ALTER fee TYPE numeric(14,4); INSERT INTO dues VALUES (2, 2, 2)");
        assertEquals("kept-rows-lost", copy(1, mirror).at("/failure/code").asText());
        assertEquals(
                "replace",
                copy(0, mirror + " --accept kept-rows-lost")
                        .at("/tables/0/action")
                        .asText());
    }

    @Test
    void aCarriedTypeThatWouldRewriteValuesFollowsItsSource() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE notes (c char(4), j jsonb, i interval(0))");
        String copy =
                databases.url(Kind.POSTGRES) + " " + databases.url(Kind.POSTGRES) + " --tables notes --as notes_copy";
        copy(0, copy);
        sql(
                Kind.POSTGRES,
                "ALTER TABLE notes ALTER c TYPE text, ALTER j TYPE json, ALTER i TYPE interval; INSERT INTO notes VALUES ('a', '[1,2]', '0.5 s')");
        copy(0, copy + " --overwrite");
        assertEquals(
                List.of("a|[1,2]|00:00:00.5"),
                Clients.sql(databases.url(Kind.POSTGRES), "SELECT concat_ws('|', c, j, i) FROM notes_copy"));
    }

    @Test
    void anIcebergMirrorFollowsTypesAndItsUnseenChangesAreFound() throws Exception {
        sql(
                Kind.POSTGRES,
                "CREATE TABLE fees (id int PRIMARY KEY, v int, fee numeric(12,2)); INSERT INTO fees SELECT n, n, 0.25 FROM "
                        + numbers(Kind.POSTGRES, 20));
        String mirror = databases.url(Kind.POSTGRES) + " " + LAKE + " --tables fees --incremental @position";
        String keeping = mirror + " --keep-deleted";
        copy(0, keeping);
        sql(Kind.POSTGRES, "ALTER TABLE fees ALTER fee TYPE numeric(14,4); INSERT INTO fees VALUES (21, 21, 0.1234)");
        copy(0, keeping + " --fail-on-warning");
        assertSaid("replaces all rows of fees, since the source has another type for fee.");
        assertEquals("upsert", copy(0, keeping).at("/tables/0/action").asText());

        sql(Kind.POSTGRES, "UPDATE fees SET fee = 1 WHERE id BETWEEN 8 AND 19; ALTER TABLE fees ALTER id TYPE bigint");
        String position = Files.readString(directory.resolve("position/_position"));
        assertEquals(
                List.of("0 []", "0 []", "12 [8,9,10,11,12]"),
                differences(copy(1, keeping + " --compare").at("/tables/0")));
        assertEquals(position, Files.readString(directory.resolve("position/_position")));
        assertEquals(
                "upsert", copy(0, keeping + " --dry-run").at("/tables/0/action").asText());
        assertEquals(
                "replace", copy(0, mirror + " --deletes").at("/tables/0/action").asText());
        copy(0, mirror + " --compare");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@out", "jdbc:sqlite:@a.db", LAKE})
    void aPositionAndItsOutputNoticeWhenTheOtherIsGone(String target) throws Exception {
        String load = "@sales " + target + " --fail-on-warning --incremental @position";
        sql(Kind.SQLITE, "CREATE TABLE IF NOT EXISTS sales (id int, n int)");
        for (int day = 1; day <= 3; day++) {
            if (day > 1 && target.equals("@out")) {
                Files.move(directory.resolve("out"), directory.resolve("taken" + day));
            } else if (day > 1) {
                copy(0, databases.url(Kind.SQLITE) + " --tables sales --overwrite " + target);
            }
            put("sales/" + day + ".csv", "id,n\n" + day + "," + "7".repeat(day) + "\n");
            put("position/.DS_Store", "Bud1");
            if (day == 2) {
                assertEquals("target-emptied", copy(2, load).at("/failure/code").asText());
            }
            assertEquals(
                    1,
                    copy(0, day == 2 ? load + " --accept target-emptied" : load)
                            .at("/tables/0/rows")
                            .asInt());
            if (day == 2) {
                assertSaid("counts their input as read");
            } else {
                assertEquals(List.of(), said);
            }
        }
        assertEquals(
                "position-lost",
                copy(2, load + "-elsewhere").at("/failure/code").asText());
    }
}
