package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.base.log.ProcessLog;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A target that exists gives {@code bin/copy} its types, and a copy names what it does not carry. */
@Tag("own-jvm")
@Tag("process")
class CopyIntoTargetTest extends ReadDatabases {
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

    private JsonNode load(int exit, String csv, String words) throws Exception {
        Files.writeString(directory.resolve("in.csv"), csv);
        return copy(exit, "@in.csv " + words);
    }

    private void assertSaid(String part) {
        assertTrue(said.stream().anyMatch(message -> message.contains(part)), said::toString);
    }

    private List<String> postgres(String query) throws Exception {
        return databases.client(Kind.POSTGRES, query + ";");
    }

    private List<String> columnsOf(String table) throws Exception {
        return postgres("SELECT format_type(atttypid, atttypmod) || CASE WHEN attnotnull THEN '!' ELSE '' END"
                + " FROM pg_attribute WHERE attrelid = '" + table
                + "'::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum");
    }

    @Test
    void aGuessAltersNoTable() throws Exception {
        sql(Kind.POSTGRES, """
                CREATE TABLE staff (id int PRIMARY KEY, badge uuid, left_on date, bonus numeric(10,2), seen timestamptz,
                  code varchar(4) NOT NULL, share real, paid boolean, extra jsonb);
                CREATE VIEW staff_ids AS SELECT id FROM staff""");
        List<String> columns = columnsOf("staff");
        String header = "id,badge,left_on,bonus,seen,code,share,paid,extra\n";
        String into = databases.url(Kind.POSTGRES) + " --as staff";
        load(0, header + "1,0b0e8c1e-7c1f-4c53-9a53-1f1f1f1f1f1f,,7,2024-01-31T10:00+02:00,1.50,0.1,yes,[1]\n", into);
        assertEquals(
                List.of("7.00 1706688000 1.50 0.1 t [1]"),
                postgres(
                        "SELECT concat_ws(' ', bonus, extract(epoch FROM seen)::bigint, code, share, paid, extra) FROM staff"));
        for (String row : List.of(
                "2,,,N/A,,a,,,",
                "2,,,5 kg,,a,,,",
                "2,,,1.234,,a,,,",
                "2,,,,,longer,,,",
                "2,,,,,,,,",
                "3000000000,,,,,a,,,")) {
            load(0, header + "4,,,2.5,,b,,,\n" + row + "\n", into + " --overwrite --rejects @bad" + row.hashCode());
            assertEquals(List.of("4 2.50"), postgres("SELECT id || ' ' || bonus FROM staff"), row);
        }
        assertEquals(columns, columnsOf("staff"));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void noServerGuessesADate(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE sold (id bigint, day date)");
        String into = databases.url(kind) + " --as sold --append";
        load(0, "id,day\n1,31/03/2024\n", into);
        assertTrue(load(2, "id,day\n2,01/04/2024\n", into).toString().contains("several meanings"));
        load(0, "id,day\n2,01/04/2024\n", into + " --type day=LocalDate:d/M/yyyy");
        assertEquals(List.of("2024-03-31", "2024-04-01"), databases.client(kind, "SELECT day FROM sold ORDER BY id;"));
    }

    @Test
    void eachChangeToATableIsPrinted() throws Exception {
        String into = databases.url(Kind.POSTGRES) + " --as prices --overwrite";
        load(0, "id,price,old\n1,2,a\n", into);
        load(2, "id,price,old\n1,2.5,a\n", into);
        String wider = into + " --type price=BigDecimal(22,2)";
        load(0, "id,price,fresh\n1,2.5,a\n", wider + " --dry-run");
        assertSaid("it makes room for BigDecimal(22,2) in price; it adds fresh String; it drops old.");
        load(0, "id,price,fresh\n1,2.5,a\n", wider);
        load(2, "id,price,fresh\n1,N/A,a\n", into);
        load(0, "id,price,fresh\n1,N/A,a\n", into + " --type price=String");
        assertSaid("it makes room for String in price.");
        assertEquals(List.of("bigint", "text", "text"), columnsOf("prices"));
    }

    @Test
    void aLaterDayFitsTheTypesOfTheFirst() throws Exception {
        String lake = "iceberg:jdbc:sqlite:@lake.db ";
        for (String into : List.of("@sales", lake + "--warehouse @lake --to-schema s")) {
            load(0, "id,amount,discount,code\n1,10.5,2,a\n", into + " --append");
            load(0, "id,amount,discount,code\n2,30,,1.50\n", into + " --append --fail-on-warning");
            load(2, "id,amount,discount,code\n3,30,0.5,b\n", into + " --append");
        }
        for (String from : List.of("@sales @all.csv", lake + "@all.csv --from-schema s")) {
            copy(0, from + " --overwrite");
            assertEquals(
                    List.of("1,10.5,2,a", "2,30.0,,1.50", "id,amount,discount,code"),
                    Files.readAllLines(directory.resolve("all.csv")).stream()
                            .sorted()
                            .toList());
        }
    }

    /** A retry recognises a killed run by its arguments, which hold these types. */
    @ParameterizedTest
    @EnumSource
    void aTableThatTheCopyHasCreatedChangesNoGuess(Kind kind) throws Exception {
        String csv = """
                n,x,exact,huge,flag,id,day,at,local,clock,word,none
                1,0.5,12345678901234567.891,123456789012345678901234,true,0b0e8c1e-7c1f-4c53-9a53-1f1f1f1f1f1f,31/03/2024,2024-01-31T10:00:00Z,2024-01-31T10:00:00,10:00:01,a,
                """;
        for (String into : List.of(databases.url(kind) + " --as again --append", "@again --append")) {
            assertEquals(
                    load(0, csv, into).at("/tables/0/columns"),
                    load(0, csv, into).at("/tables/0/columns"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMirrorNamesTheChangesThatItCannotSee(Kind kind) throws Exception {
        sql(kind, """
                CREATE TABLE m_kinds (id int PRIMARY KEY);
                CREATE TABLE m_goods (id int PRIMARY KEY, kind int, v int, FOREIGN KEY (kind) REFERENCES m_kinds (id) ON DELETE SET NULL)""");
        String mirror = databases.url(kind) + " jdbc:sqlite:@copy.db --tables m_* --incremental @position --dry-run";
        copy(0, mirror + " --rising v,id");
        assertSaid(" of m_goods. To copy such a table whole");
        assertSaid("only the new rows of m_kinds.");
        copy(0, mirror + " --rising m_kinds.id");
        assertEquals(List.of(), said);
    }

    @Test
    void aPaddedNumberIsStillAppended() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE agents (id int)");
        load(0, "id\n007\n", databases.url(Kind.POSTGRES) + " --as agents --append");
        assertEquals(List.of("7"), postgres("SELECT id FROM agents"));
    }

    @Test
    void aCopyNamesWhatItDoesNotCarry() throws Exception {
        sql(Kind.POSTGRES, """
                CREATE TABLE deeds (id int, wording oid);
                CREATE TABLE deeds_copy (id serial, wording oid);
                REVOKE UPDATE ON deeds_copy_id_seq FROM etl;
                CREATE TRIGGER quiet BEFORE UPDATE ON deeds_copy FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()""");
        String url = databases.url(Kind.POSTGRES);
        copy(0, url + " " + url + " --tables deeds --as deeds_copy --dry-run --fail-on-warning");
        assertSaid("not their contents: wording of deeds.");
        assertSaid("or other tables: quiet of deeds_copy.");
        assertSaid("that is taken: id of deeds_copy.");
        copy(0, url + " " + url + " --tables deeds_copy --as fresh --dry-run --fail-on-warning");
        assertSaid("or user-defined types: id of deeds_copy.");

        sql(Kind.MARIADB, "CREATE TABLE hiding (id int, my_row_id int INVISIBLE AUTO_INCREMENT PRIMARY KEY)");
        copy(0, databases.url(Kind.MARIADB) + " @out --tables hiding");
        assertSaid("in each run: my_row_id of hiding.");
    }
}
