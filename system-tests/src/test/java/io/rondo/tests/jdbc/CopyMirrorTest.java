package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.client.Rondo;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Table;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After exit code 0, a mirror of {@code bin/copy} equals its source, and only what differed was written. */
@Tag("own-jvm")
@Tag("full")
class CopyMirrorTest extends ReadDatabases {
    private static final String LAKE = "iceberg:jdbc:sqlite:@lake.db --warehouse @lake --to-schema s";
    private static final String MIRROR = "jdbc:sqlite:@a.db jdbc:sqlite:@b.db --incremental @position";
    private static final String TABLE =
            "CREATE TABLE t (id int PRIMARY KEY, v int, word text); INSERT INTO t VALUES (1, 1, 'a'), (2, 2, 'b')";

    @TempDir
    Path directory;

    private JsonNode copy(int exit, String words) throws Exception {
        return Commands.run(exit, "copy " + words.replace("@", directory + "/"));
    }

    private void assertChanges(int written, int deleted, String words) throws Exception {
        JsonNode table = copy(0, words + " --fail-on-warning").at("/tables/0");
        assertEquals(
                List.of(written, deleted),
                List.of(table.path("rows").asInt(), table.path("deleted").asInt()));
    }

    private void assertFails(int exit, String code, String words) throws Exception {
        assertEquals(code, copy(exit, words).at("/failure/code").asText());
    }

    private List<String> sqlite(String file, String statements) throws Exception {
        return Clients.sqlite(directory.resolve(file), statements + ";");
    }

    private static String address(String target) throws Exception {
        return target.equals(LAKE) ? LAKE : databases.url(Kind.valueOf(target));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRES", "MARIADB", "SQLITE", LAKE})
    void onlyWhatDiffersIsWrittenToEveryTarget(String target) throws Exception {
        sql(Kind.POSTGRES, """
                DROP TABLE IF EXISTS goods;
                CREATE TABLE goods (id int, lot numeric(4,2) DEFAULT 1.5, word text, price numeric(8,2), plain numeric, part real,
                  ratio float8, ok boolean, raw bytea, code uuid, day date, clock time, wall timestamp, at timestamptz,
                  sizes numeric[], extra jsonb, pad char(4), span interval, small smallint, PRIMARY KEY (lot, id));
                INSERT INTO goods SELECT n, 1.5, word, 1.50, 100, 0.1, 1e300, n = 1, '\\x00ff', gen_random_uuid(), '2024-02-29', '10:00',
                  '2024-01-31 10:00', now(), '{1.10,NULL}', '{"b": 1, "a": [2]}', 'x', '1 day', 3
                FROM unnest(ARRAY['', ' é, "x" ', 'NA', '007']) WITH ORDINALITY words (word, n);
                INSERT INTO goods (id) VALUES (5), (6), (7)""");
        String mirror =
                databases.url(Kind.POSTGRES) + " --tables goods --as twin --incremental @position " + address(target);
        assertChanges(7, 0, mirror);
        assertChanges(0, 0, mirror);
        sql(Kind.POSTGRES, """
                UPDATE goods SET price = 15 WHERE id = 1; UPDATE goods SET word = '7' WHERE id = 4;
                UPDATE goods SET at = NULL WHERE id = 3; UPDATE goods SET word = '' WHERE id = 6; UPDATE goods SET id = 8 WHERE id = 7""");
        assertChanges(5, 1, mirror);
        assertChanges(0, 0, mirror);
        sql(
                Kind.POSTGRES,
                "ALTER TABLE goods ADD tier text DEFAULT 'basic', DROP small; DELETE FROM goods WHERE id = 2");
        assertChanges(6, 1, mirror);
        assertChanges(0, 0, mirror);
        copy(0, mirror + " --compare");
    }

    @Test
    void aValueThatItsColumnSpellsOtherwiseIsNoChange() throws Exception {
        sqlite("a.db", """
                CREATE TABLE spelt (id int PRIMARY KEY, pad text, extra text, at text, fee real, flag int);
                INSERT INTO spelt VALUES (1, 'a', '{"b":1,"a":2}', '2024-01-31T10:00:00+02:00', 1.5, 1)""");
        sql(
                Kind.POSTGRES,
                "CREATE TABLE spelt (id bigint PRIMARY KEY, pad char(4), extra jsonb, at timestamptz, fee numeric(8,2), flag numeric)");
        String mirror = "jdbc:sqlite:@a.db " + databases.url(Kind.POSTGRES) + " --incremental @position";
        assertChanges(1, 0, mirror);
        assertChanges(0, 0, mirror);
        copy(0, mirror + " --compare");
        sqlite("a.db", "UPDATE spelt SET extra = '{\"a\":2}'");
        assertChanges(1, 0, mirror);
    }

    @Test
    void aColumnThatIsConvertedGetsTheSourcesValues() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE zips (id int PRIMARY KEY, zip int); INSERT INTO zips VALUES (1, 1067)");
        String url = databases.url(Kind.POSTGRES);
        String mirror = url + " " + url + " --tables zips --as zips_copy --incremental @position";
        copy(0, mirror);
        sql(Kind.POSTGRES, "ALTER TABLE zips ALTER zip TYPE text USING '0' || zip");
        copy(0, mirror);
        assertEquals(List.of("01067"), Clients.sql(url, "SELECT zip FROM zips_copy"));
    }

    @Test
    void aColumnOfSqliteIsConvertedToTextUnlessItIsIndexed() throws Exception {
        sqlite("a.db", TABLE);
        copy(0, MIRROR);
        sqlite("a.db", "DROP TABLE t; " + TABLE.replace("v int", "v text") + "; UPDATE t SET v = '01' WHERE id = 1");
        sqlite("b.db", "CREATE INDEX by_v ON t (v)");
        assertTrue(copy(1, MIRROR).toString().contains("Drop the index"));
        sqlite("b.db", "DROP INDEX by_v");
        copy(0, MIRROR);
        assertEquals(List.of("'01'", "'2'"), sqlite("b.db", "SELECT quote(v) FROM t ORDER BY id"));
        assertChanges(0, 0, MIRROR);
    }

    @Test
    void aColumnOfSqliteHoldsNumbersUntilADecimalOutgrowsThem() throws Exception {
        sql(
                Kind.POSTGRES,
                "CREATE TABLE fees (id int PRIMARY KEY, fee numeric); INSERT INTO fees VALUES (1, 9.50), (2, 0.00001)");
        String mirror = databases.url(Kind.POSTGRES) + " jdbc:sqlite:@b.db --tables fees --incremental @position";
        assertChanges(2, 0, mirror);
        sql(Kind.POSTGRES, "INSERT INTO fees VALUES (3, 10.25); UPDATE fees SET fee = 9.7 WHERE id = 1");
        assertChanges(2, 0, mirror);
        assertEquals(List.of("10.25"), sqlite("b.db", "SELECT max(fee) FROM fees"));

        sql(
                Kind.POSTGRES,
                "INSERT INTO fees SELECT n, 9876543210.12345 - n * 1234.56789 FROM generate_series(5, 504) n");
        assertChanges(500, 0, mirror);
        sql(Kind.POSTGRES, "INSERT INTO fees VALUES (4, 10 / 3.0)");
        assertChanges(1, 0, mirror);
        assertEquals(List.of("3.3333333333333333"), sqlite("b.db", "SELECT fee FROM fees WHERE id = 4"));
        copy(0, mirror + " --compare");
    }

    @Test
    void aRenamedKeyIsRefusedUntilTheCopyHasItsName() throws Exception {
        sqlite("a.db", TABLE);
        copy(0, MIRROR);
        sqlite("a.db", "ALTER TABLE t RENAME id TO code");
        assertTrue(copy(2, MIRROR).toString().contains("Rename them there too"));
        sqlite("b.db", "ALTER TABLE t RENAME id TO code");
        assertChanges(0, 0, MIRROR);
    }

    @Test
    void changesThatTouchNoCursorAreFollowed() throws Exception {
        sql(Kind.POSTGRES, """
                CREATE TYPE mood AS ENUM ('glad', 'sad'); CREATE TABLE owners (id int PRIMARY KEY);
                CREATE TABLE pets (id int PRIMARY KEY, owner int REFERENCES owners ON DELETE SET NULL, mood mood);
                INSERT INTO owners VALUES (1), (2); INSERT INTO pets VALUES (1, 1, 'glad'), (2, 2, 'sad'), (3, 2, 'glad')""");
        String mirror = databases.url(Kind.POSTGRES) + " jdbc:sqlite:@b.db --tables pets --incremental @position";
        copy(0, mirror);
        sql(Kind.POSTGRES, "DELETE FROM owners WHERE id = 1; ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'");
        assertChanges(2, 0, mirror);
        assertEquals(
                List.of("NULLglad", "2blue", "2glad"),
                sqlite("b.db", "SELECT quote(owner) || mood FROM pets ORDER BY id"));
    }

    @Test
    void aKeyMayChangeItsCaseWhereTheTargetIgnoresThat() throws Exception {
        sql(Kind.MARIADB, "CREATE TABLE names (name varchar(9) COLLATE utf8mb4_general_ci PRIMARY KEY)");
        sqlite("a.db", "CREATE TABLE names (name text PRIMARY KEY); INSERT INTO names VALUES ('bob')");
        String mirror = "jdbc:sqlite:@a.db " + databases.url(Kind.MARIADB) + " --incremental @position";
        copy(0, mirror);
        sqlite("a.db", "UPDATE names SET name = 'Bob'");
        assertChanges(1, 1, mirror);
        assertEquals(List.of("Bob"), databases.client(Kind.MARIADB, "SELECT name FROM names;"));
    }

    @Test
    void changesToTheCopyAreRepaired() throws Exception {
        sqlite("a.db", TABLE);
        copy(0, MIRROR);
        sqlite("b.db", "UPDATE t SET v = 'no number' WHERE id = 1; UPDATE t SET id = 3 WHERE id = 2");
        assertChanges(2, 1, MIRROR);
        assertEquals(sqlite("a.db", "SELECT * FROM t"), sqlite("b.db", "SELECT * FROM t ORDER BY id"));
    }

    @Test
    void aKeyThatTheCopyHasTwiceIsMended() throws Exception {
        sqlite("a.db", TABLE);
        copy(0, "jdbc:sqlite:@a.db " + LAKE);
        copy(0, "jdbc:sqlite:@a.db --append " + LAKE);
        String mirror = "jdbc:sqlite:@a.db --incremental @position " + LAKE;
        assertChanges(2, 0, mirror + " --overwrite");
        copy(0, mirror + " --compare");
    }

    @Test
    void aPaddedKeyIsNotTakenForADeletedOne() throws Exception {
        sqlite("a.db", "CREATE TABLE padded (code text PRIMARY KEY); INSERT INTO padded VALUES ('ab')");
        sql(Kind.POSTGRES, "CREATE TABLE padded (code char(5) PRIMARY KEY)");
        String url = databases.url(Kind.POSTGRES);
        for (int run = 0; run < 2; run++) {
            copy(0, "jdbc:sqlite:@a.db " + url + " --incremental @position --rejects @rejects");
        }
        assertEquals(List.of("1"), Clients.sql(url, "SELECT count(*) FROM padded"));
    }

    @Test
    void aPositionKnowsTheSchemaOfItsTarget() throws Exception {
        sqlite("a.db", TABLE);
        sql(Kind.POSTGRES, "CREATE SCHEMA staging; CREATE SCHEMA prod; CREATE TABLE prod.t AS SELECT 9 AS id");
        String mirror = "jdbc:sqlite:@a.db --incremental @position "
                + databases.url(Kind.POSTGRES).replaceFirst("&currentSchema=\\w*", "") + "&currentSchema=";
        copy(0, mirror + "staging");
        assertFails(2, "position-of-other-schema", mirror + "prod");
    }

    @Test
    void aTrustedCursorMissesOnlyUpdatesThatLeaveIt() throws Exception {
        sqlite("a.db", TABLE + "; CREATE TABLE u (id int PRIMARY KEY, word text); INSERT INTO u VALUES (1, 'a')");
        String trusting = MIRROR + " --rising v --trust-cursor";
        copy(0, trusting);
        sqlite("a.db", "UPDATE u SET word = 'new'");
        copy(0, trusting);
        assertEquals(List.of("new"), sqlite("b.db", "SELECT word FROM u"));
        sqlite(
                "a.db",
                "UPDATE t SET word = 'new' WHERE id = 1; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (3, 3, 'c')");
        copy(0, trusting);
        assertEquals(List.of("a", "c"), sqlite("b.db", "SELECT word FROM t ORDER BY id"));
        assertChanges(1, 0, MIRROR);
        assertChanges(2, 0, trusting);
        assertChanges(0, 0, trusting);
    }

    @Test
    void keptRowsAreNotDeletedUnasked() throws Exception {
        sqlite("a.db", TABLE);
        copy(0, MIRROR + " --keep-deleted");
        sqlite("a.db", "DELETE FROM t WHERE id = 1; UPDATE t SET word = 'new'");
        assertChanges(1, 0, MIRROR + " --keep-deleted");
        assertFails(2, "mirror-keeps-rows", MIRROR);
        assertChanges(0, 1, MIRROR + " --deletes");
        assertChanges(0, 0, MIRROR);
    }

    @Test
    void aPositionWithoutNotesMayBeThatOfAMirrorWhichKeptRows() throws Exception {
        sqlite("a.db", TABLE);
        Path position = directory.resolve("position");
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(Earlier.class, "jdbc:sqlite:" + directory, position.toString());
        }
        sqlite("a.db", "DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (3, 3, 'c')");
        assertFails(2, "mirror-keeps-rows", MIRROR + " --rising v");
        assertChanges(1, 0, MIRROR + " --rising v --trust-cursor --keep-deleted");
        assertEquals(List.of("1", "2", "3"), sqlite("b.db", "SELECT id FROM t ORDER BY id"));
    }

    /** Leaves the position that {@code bin/copy} of 0.7.0 did. */
    static final class Earlier implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Schema columns =
                    Schema.EMPTY.with("id", Long.class).with("v", Long.class).with("word", String.class);
            Table table = new Table("t", columns, List.of("id"));
            plan.read(Jdbc.database(args.get(0) + "/a.db").tables().readNew(table, Optional.of("v"), args.get(1)))
                    .write(Jdbc.database(args.get(0) + "/b.db").tables().upsert(table, Optional.empty()));
        }
    }

    @Test
    void aTableWithoutAKeyIsNotReplacedAtTheCostOfKeptRows() throws Exception {
        sqlite("a.db", "CREATE TABLE t (n int, word text); INSERT INTO t VALUES (1, NULL), (2, 'b')");
        String keeping = MIRROR + " --keep-deleted";
        copy(0, keeping);
        sqlite("a.db", "INSERT INTO t VALUES (3, 'c')");
        copy(0, keeping);
        sqlite("a.db", "DELETE FROM t WHERE n = 2");
        assertFails(1, "kept-rows-lost", keeping);
        assertEquals(List.of("3"), sqlite("b.db", "SELECT count(*) FROM t"));
        copy(0, keeping + " --accept kept-rows-lost");
        assertEquals(List.of("2"), sqlite("b.db", "SELECT count(*) FROM t"));
        sqlite("a.db", "UPDATE t SET word = 'new'"); // without a key, that is a delete and an insert
        assertFails(1, "kept-rows-lost", keeping);
        sqlite("b.db", "ALTER TABLE t RENAME TO saved");
        copy(0, keeping);
        assertEquals(List.of("new", "new"), sqlite("b.db", "SELECT word FROM t"));
    }

    @Test
    void aLaterRunTakesOnlyTablesThatAreItsOwn() throws Exception {
        sqlite("a.db", TABLE);
        copy(0, MIRROR);
        sqlite("a.db", "CREATE TABLE notes (topic text); INSERT INTO notes VALUES ('theirs')");
        sqlite("b.db", "CREATE TABLE notes (topic text); INSERT INTO notes VALUES ('ours')");
        assertFails(2, "output-exists", MIRROR);
        copy(0, MIRROR + " --exclude notes");
        assertEquals(List.of("ours"), sqlite("b.db", "SELECT topic FROM notes"));
        copy(0, MIRROR + " --tables notes --overwrite");
        copy(0, MIRROR);
        assertEquals(List.of("theirs"), sqlite("b.db", "SELECT topic FROM notes"));
        sqlite("c.db", TABLE);
        assertFails(2, "position-of-other-input", "jdbc:sqlite:@c.db jdbc:sqlite:@d.db --incremental @position");
    }

    @Test
    void aBadRowIsSetAsideInEachRunAndKeepsItsOldVersion() throws Exception {
        sqlite("a.db", TABLE + ", (3, 3, 'c'), (4, 4, 'd')");
        sqlite("b.db", "CREATE TABLE t (id int PRIMARY KEY, v int, word text CHECK (word <> 'bad'))");
        String mirror = MIRROR + " --type v=Long --rejects @bad";
        copy(0, mirror);
        sqlite(
                "a.db",
                "UPDATE t SET word = 'bad' WHERE id = 1; UPDATE t SET v = 'x' WHERE id = 2; DELETE FROM t WHERE id = 3");
        for (int run = 0; run < 2; run++) {
            String counters = copy(0, mirror).path("counters").toString();
            assertTrue(counters.contains("\"" + CounterNames.REJECTED_ROWS + "\":2"), counters);
        }
        assertEquals(List.of("1a", "2b", "4d"), sqlite("b.db", "SELECT v || word FROM t ORDER BY id"));
    }
}
