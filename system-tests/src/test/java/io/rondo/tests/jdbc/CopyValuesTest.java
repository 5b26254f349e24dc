package io.rondo.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.jdbc.Databases.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of a file arrive as it means them, and a wrong file harms no table. */
@Tag("own-jvm")
@Tag("full")
class CopyValuesTest extends CopyCommands {
    private static final String LAKE = "iceberg:jdbc:sqlite:@lake.db --warehouse @lake --to-schema s";

    private static List<String> rows(Kind kind, String query) throws Exception {
        return databases.client(kind, query + ";");
    }

    private static String into(Kind kind, String table) throws Exception {
        return databases.url(kind) + " --as " + table;
    }

    /** @param lines with apostrophes for quotes */
    private JsonNode loadJson(int exit, String words, String... lines) throws Exception {
        Files.writeString(
                directory.resolve("in.jsonl"), String.join("\n", lines).replace('\'', '"') + "\n");
        return copy(exit, "@in.jsonl " + words);
    }

    private static String failure(JsonNode document) {
        return document.at("/failure/message").asText();
    }

    @Test
    void aMemberOfSeveralKindsIsADocumentUnlessItsColumnHasAnotherType() throws Exception {
        String[] lines = {"{'id':1,'v':2,'w':true}", "{'id':2,'v':'2','w':'false'}"};
        String fresh = into(Kind.POSTGRES, "mixed");
        loadJson(0, fresh, lines);
        loadJson(0, fresh + " --compare", lines);
        assertEquals(List.of("number", "string"), rows(Kind.POSTGRES, "SELECT jsonb_typeof(v) FROM mixed ORDER BY id"));
        sql(Kind.POSTGRES, "CREATE TABLE settled (id int, v int, w boolean)");
        loadJson(0, into(Kind.POSTGRES, "settled") + " --append", lines);
        assertEquals(List.of("2\tt", "2\tf"), rows(Kind.POSTGRES, "SELECT v, w FROM settled ORDER BY id"));
    }

    private static final String[] MIXED = {"{'id':1,'v':2,'n':{'v':2}}", "{'id':2,'v':'A','n':{'v':'A'}}"};
    private static final String[] STRINGS = {"{'id':3,'v':'B','n':{'v':'B'}}"};

    private List<String> asJson(String files) throws Exception {
        copy(0, files + " @back.jsonl --overwrite");
        return Files.readAllLines(directory.resolve("back.jsonl")).stream()
                .map(line -> line.replace('"', '\''))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "parquet"})
    void filesWithATypeForJsonKeepTheKindsOnEveryDay(String format) throws Exception {
        loadJson(0, "@out --append --format " + format, MIXED);
        loadJson(0, "@out --compare --format " + format, MIXED);
        loadJson(0, "@out --append --format " + format, STRINGS);
        assertEquals(List.of(MIXED[0], MIXED[1], STRINGS[0]), asJson("@out"));
        copy(0, "@out @flat.csv");
        assertEquals(
                List.of("2", "A", "B", "v"),
                Files.readAllLines(directory.resolve("flat.csv")).stream()
                        .map(line -> line.split(",", -1)[1])
                        .sorted()
                        .toList());
        copy(0, "@out @flat.csv --compare");
    }

    @ParameterizedTest
    @ValueSource(strings = {"avro", "parquet"})
    void filesWithTextGetNoQuotesOnAnyDay(String format) throws Exception {
        loadJson(0, "@out --append --format " + format, STRINGS);
        loadJson(0, "@out --append --format " + format, MIXED);
        assertSaid("The values of v, n.v may be of several kinds");
        assertEquals(List.of("{'id':1,'v':'2','n':{'v':'2'}}", MIXED[1], STRINGS[0]), asJson("@out"));
    }

    @Test
    void otherTextIsNotAddedToParquetsJson() throws Exception {
        loadJson(0, "@out", "{'v':2}", "{'v':'A'}");
        assertTrue(failure(load(2, "v,w\nB,1\n", "@out --append")).contains("--type v=String"));
        load(0, "v,w\nB,1\n", "@out --append --type v=String");
    }

    @Test
    void columnsOfTextGetNoQuotes() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE worded (id int, v text, l text[], j jsonb[])");
        String[] lines = {"{'id':1,'v':2,'l':[2,'A'],'j':[2,'A']}", "{'id':2,'v':'A','l':[],'j':[]}"};
        loadJson(0, into(Kind.POSTGRES, "worded") + " --append", lines);
        assertEquals(
                List.of("2\tA\tstring", "A\t-\t-"),
                rows(
                        Kind.POSTGRES,
                        "SELECT v, coalesce(l[2], '-'), coalesce(jsonb_typeof(j[2]), '-') FROM worded ORDER BY id"));
        loadJson(0, into(Kind.POSTGRES, "worded") + " --compare", lines);
        loadJson(0, "@typed", "{'v':2}", "{'v':'2'}");
        copy(0, "@typed " + into(Kind.POSTGRES, "typed"));
        assertEquals(List.of("number", "string"), rows(Kind.POSTGRES, "SELECT jsonb_typeof(v) FROM typed ORDER BY 1"));
    }

    @Test
    void aMemberWithoutAValueInTheSampleStaysJsonInJson() throws Exception {
        String[] lines = {"{'id':1,'v':null,'w':[]}", "{'id':2,'v':2,'w':[2,'2']}"};
        loadJson(0, "@out.jsonl --sample 1", lines);
        assertEquals(List.of(lines), asJson("@out.jsonl"));
    }

    @Test
    void timesThatOnlyTheServerReadsAreStoredAndOthersAreStillSetAside() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE events (id int, seen timestamptz, day date)");
        String good = """
                id,seen,day
                1,2024-03-05 10:20:30.5 CET,05-MAR-24
                2,2024-03-05 10:20:30.5 Europe/Paris,5th March 2024
                3,Tue Mar 05 09:20:30.5 UTC 2024,2024-03-05
                4,20240305 092030.5,05.03.2024
                """;
        String into = into(Kind.POSTGRES, "events") + " --append";
        JsonNode run =
                load(0, good + "5,soon,\n6,2024-02-30 10:00 CET,\n7,N/A,\n8,,01/04/2024\n", into + " --rejects @bad");
        assertEquals(4, run.path("rejects").asInt());
        assertEquals(
                List.of("2024-03-05 09:20:30.5+00\t2024-03-05\t4"),
                rows(Kind.POSTGRES, "SELECT seen, day, count(*) FROM events GROUP BY 1, 2"));
        load(0, good, into + " --compare --connections 1");
        load(1, good.replace("30.5 CET", "30.5 EET"), into + " --compare");
        load(2, "id,seen\n9,2024-02-30 10:00\n", into);
        load(0, "id,seen\n9,\n10,2024-03-05 10:00 CET\n", into + " --sample 1");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void beyondTheSampleAnEmptyTimeIsNullAndNoneIsInvented(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE late (id int, day date)");
        String into = into(kind, "late") + " --sample 1 --replace-rows";
        String[] good = {"{'id':1,'day':null}", "{'id':2,'day':''}", "{'id':3,'day':'2024-03-05'}"};
        loadJson(0, into, good);
        loadJson(0, into + " --compare", good);
        JsonNode run = load(0, "id,day\n1,\n2,today\n3,10:11:12\n4,2024-03-05\n", into + " --rejects @bad");
        assertEquals(2, run.path("rejects").asInt());
        assertEquals(List.of("1\tNULL", "4\t2024-03-05"), rows(kind, "SELECT * FROM late ORDER BY id"));
    }

    @Test
    void timesInArraysAndRangesAndInTheServersFormsGetTheZoneToo() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE visits (times timestamptz[], span tstzrange, seen timestamptz)");
        String into = into(Kind.POSTGRES, "visits") + " --replace-rows --time-zone Europe/Berlin";
        String query = "SELECT times[1], times[2], upper(span), seen FROM visits";
        String nine = "2024-03-05 09:00:00+00";
        for (String second : List.of("2024-03-05 10:00:00", "2024-03-05 11:00:00+02:00")) {
            String json = "{'times':['2024-03-05 10:00:00','" + second + "',null],'seen':'05-MAR-24 10:00'}";
            loadJson(0, into, json);
            assertEquals(List.of(String.join("\t", nine, nine, "NULL", nine)), rows(Kind.POSTGRES, query));
            loadJson(0, into + " --compare", json);
            loadJson(1, into.replace("Berlin", "London") + " --compare", json);
        }
        load(0, """
                times,span,seen
                "{""2024-03-05 10:00"",2024-03-05T09:00Z,NULL}","[2024-03-01,2024-03-05 10:00)",20240305T100000
                """, into);
        assertEquals(List.of(String.join("\t", nine, nine, nine, nine)), rows(Kind.POSTGRES, query));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'europe/berlin'", "'CET'", "'UTC+2'", "2", "'CET-1CEST,M3.5.0,M10.5.0/3'", "'Israel'"})
    void aTimeMeansWhatPostgresMakesOfItInTheUsersZone(String zone) throws Exception {
        List<String> times = List.of("2024-03-31 02:30", "2024-10-27 02:30", "2024-10-27 01:30", "2024-07-01");
        sql(Kind.POSTGRES, "DROP TABLE IF EXISTS moments; CREATE TABLE moments (written text, seen timestamptz)");
        sql(Kind.POSTGRES, "ALTER ROLE etl SET timezone = " + zone);
        try {
            String csv = times.stream().map(time -> time + "," + time + "\n").collect(Collectors.joining());
            load(0, "written,seen\n" + csv, into(Kind.POSTGRES, "moments") + " --replace-rows");
        } finally {
            sql(Kind.POSTGRES, "ALTER ROLE etl RESET timezone");
        }
        assertEquals(
                List.of("4"),
                rows(
                        Kind.POSTGRES,
                        "SET timezone = " + zone + "; SELECT count(*) FROM moments WHERE seen = written::timestamptz"));
    }

    @Test
    void mariaDbTakesARepeatedHourAndNoSkippedOne() throws Exception {
        sql(Kind.MARIADB, "CREATE TABLE nights (seen timestamp NULL)");
        JsonNode run = load(
                0,
                "seen\n2024-10-27 02:30:00\n2024-03-31 02:30:00\n",
                into(Kind.MARIADB, "nights") + " --append --time-zone Europe/Berlin --rejects @bad");
        assertEquals(1, run.path("rejects").asInt());
        assertEquals(List.of("2024-10-27 01:30:00"), rows(Kind.MARIADB, "SELECT * FROM nights"));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void aTableThatAnEarlierReleaseHasLoadedChangesItsZoneOnlyOnRequest(Kind kind) throws Exception {
        boolean postgres = kind == Kind.POSTGRES;
        for (String table : List.of("earlier", "others", "unfilled")) {
            sql(kind, "CREATE TABLE " + table + " (sold " + (postgres ? "timestamptz)" : "timestamp NULL)"));
        }
        sql(kind, "INSERT INTO others VALUES ('2024-01-01')");
        String into = into(kind, "earlier") + " --append";
        load(0, "sold\n2024-05-01 10:00\n", into);
        // 0.7.0 has ended its markers so. Their age must not remove them.
        sql(kind, "UPDATE rondo_commits SET receipts = NULL, ended = '2024-05-01' WHERE state = 'published'");
        sql(kind, postgres ? "ALTER ROLE etl SET timezone = 'Europe/Berlin'" : "SET GLOBAL time_zone = '+02:00'");
        try {
            load(0, "sold\n2024-05-01 12:00\n", into(kind, "unfilled") + " --append");
            load(0, "sold\n2024-05-02 12:00\n", into(kind, "unfilled") + " --append");
            assertEquals(List.of("1"), rows(kind, "SELECT count(*) FROM rondo_commits WHERE ended < '2024-06-01'"));
            load(0, "sold\n2024-05-02 10:00Z\n", into);
            String local = "sold\n2024-05-03 10:00\n";
            String advice = "--time-zone " + (postgres ? "Europe/Berlin" : "+02:00");
            for (String table : List.of(into, into(kind, "others") + " --append")) {
                JsonNode refused = load(2, local, table);
                assertEquals("zone-ambiguous", refused.at("/failure/code").asText());
                assertThat(failure(refused)).contains(advice);
            }
            JsonNode late = loadJson(
                    Commands.ANY_EXIT,
                    into + " --sample 1 --rejects @bad",
                    "{'sold':null}\n".repeat(3000) + "{'sold':'2024-05-03 10:00'}");
            assertEquals("zone-ambiguous", late.at("/failure/code").asText());
            load(0, local, into + " --time-zone UTC");
            load(0, "sold\n2024-05-04 10:00\n", into);
            assertSaid("as --time-zone said in an earlier copy");
            load(0, "sold\n2024-05-05 12:00\n", into + " " + advice);
            load(0, "sold\n2024-05-06 12:00\n", into);
        } finally {
            sql(kind, postgres ? "ALTER ROLE etl RESET timezone" : "SET GLOBAL time_zone = '+00:00'");
            sql(kind, "DELETE FROM rondo_commits WHERE ended < '2024-06-01'");
        }
        assertThat(rows(kind, "SELECT sold FROM earlier UNION ALL SELECT sold FROM unfilled"))
                .hasSize(8)
                .allMatch(time -> time.contains(" 10:00:00"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRES", "MARIADB", "SQLITE", "@out", LAKE})
    void aLeadingZeroIsDroppedOnlyOnPurpose(String target) throws Exception {
        String into = (target.matches("[A-Z]+") ? into(Kind.valueOf(target), "shops") : target) + " --append";
        load(0, "id,zip\n1,1067\n", into);
        load(1, "id,zip\n1,01067\n", into + " --compare --type zip=String");
        String second = "id,zip\n2,01067\n";
        assertThat(failure(load(2, second, into))).contains("leading zero", "one of text", "--type COLUMN=Long");
        assertThat(failure(load(Commands.ANY_EXIT, second, into + " --type zip=String")))
                .contains("zip");
        load(0, second, into + " --type zip=Long");
    }

    @Test
    void largeObjectsBringTheirContents() throws Exception {
        sql(Kind.POSTGRES, """
                CREATE DOMAIN lo AS oid;
                CREATE TABLE deeds (id int PRIMARY KEY, oid oid, scan lo);
                INSERT INTO deeds VALUES (1, lo_from_bytea(0, 'signed'), lo_from_bytea(0, '')), (2, NULL, NULL);
                CREATE TABLE numbers (LIKE deeds)""");
        String from = databases.url(Kind.POSTGRES) + " --tables deeds ";
        copy(0, from + "@deeds.csv");
        assertThat(Files.readAllLines(directory.resolve("deeds.csv"))).contains("1,c2lnbmVk,\"\"", "2,,");
        copy(0, from + "@deeds.csv --compare");
        String mirror = from + into(Kind.POSTGRES, "mirrored") + " --incremental @position";
        copy(0, mirror);
        sql(Kind.POSTGRES, "SELECT lo_put(oid, 0, 'S') FROM deeds");
        copy(1, mirror + " --compare");
        copy(0, mirror);
        assertEquals(List.of("Signed"), rows(Kind.POSTGRES, "SELECT encode(oid, 'escape') FROM mirrored WHERE id = 1"));

        String numbers = from + into(Kind.POSTGRES, "numbers");
        assertThat(failure(copy(2, numbers))).contains("--type oid=Long");
        sql(Kind.POSTGRES, "INSERT INTO deeds VALUES (3, 7, NULL)");
        assertThat(failure(copy(Commands.ANY_EXIT, from + "@more.csv")))
                .contains("names no large object", "--type COLUMN=Long");
        assertEquals(
                1, copy(0, from + "@more.csv --rejects @bad").path("rejects").asInt());
        copy(0, numbers + " --type oid=Long --type scan=Long");
        copy(0, numbers + " --type oid=Long --type scan=Long --compare");
    }

    @Test
    void theTypesOfAnotherDatabaseAreReadOrRefused() throws Exception {
        String url = "jdbc:h2:" + directory.resolve("other");
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("""
                    CREATE TABLE t (words varchar ARRAY, sizes int ARRAY, id uuid, rate decfloat, seen timestamp with time zone);
                    INSERT INTO t VALUES (ARRAY['a, b', NULL], ARRAY[1], '0b0e8c1e-7c1f-4c53-9a53-1f1f1f1f1f1f', 1.25, '2024-01-01 10:00:00+02');
                    CREATE TABLE fine AS SELECT CAST('2024-01-01 10:00:00.1234567' AS timestamp(7)) seen;
                    CREATE TABLE nested AS SELECT ROW(1, 'a, b') pair""");
        }
        copy(0, url + " @t.parquet --tables T");
        copy(0, "@t.parquet @t.jsonl");
        assertThat(Files.readString(directory.resolve("t.jsonl")))
                .contains("[\"a, b\",null]", "[1]", "0b0e8c1e-7c1f-4c53-9a53-1f1f1f1f1f1f", ":1.25", "T08:00:00Z");
        for (String target : List.of("@fine.parquet", databases.url(Kind.POSTGRES))) {
            assertThat(failure(copy(Commands.ANY_EXIT, url + " --tables FINE " + target)))
                    .contains("microseconds");
        }
        assertThat(failure(copy(Commands.ANY_EXIT, url + " @nested.csv --tables NESTED")))
                .contains("PAIR", "view");
    }

    @Test
    void theNullOfAnExportIsNamedAfterManyOtherWords() throws Exception {
        sql(Kind.SQLITE, "CREATE TABLE words (id int, word text)");
        StringBuilder csv = new StringBuilder("id,word\n");
        for (int i = 1; i < 200; i++) {
            csv.append(i).append(',').append("w".repeat(i)).append('\n');
        }
        load(0, csv + "200,NULL\n", into(Kind.SQLITE, "words") + " --append");
        assertSaid("The word NULL stays text in the column word");
    }

    @Test
    void tooManyRejectsEndWithTheAdviceForACommand() throws Exception {
        assertThat(failure(load(
                        Commands.ANY_EXIT,
                        "id,n\n1,2\n5\n3,4\n6,7\n8,9\n",
                        "@short.parquet --rejects @bad --max-rejects 0")))
                .contains("-D rondo.csv")
                .doesNotContain("CsvOptions");
    }

    @Test
    void mariaDbReadsItsOwnFormsOfTimes() throws Exception {
        sql(Kind.MARIADB, "CREATE TABLE events (id int, seen datetime)");
        load(
                0,
                "id,seen\n1,2024-03-05 10.20.30\n2,2024-03-05 10:20:30 or so\n3,5 kg\n",
                into(Kind.MARIADB, "events") + " --append --rejects @bad");
        assertEquals(List.of("1\t2024-03-05 10:20:30"), rows(Kind.MARIADB, "SELECT * FROM events"));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void timesWithoutAZoneAreInThatOfTheDatabaseOrOfTheOption(Kind kind) throws Exception {
        boolean postgres = kind == Kind.POSTGRES;
        sql(
                kind,
                "CREATE TABLE sales (id int, sold %1$s, mixed %1$s, wall %2$s)"
                        .formatted(postgres ? "timestamptz" : "timestamp NULL", postgres ? "timestamp" : "datetime"));
        String csv = """
                id,sold,mixed,wall
                1,2024-05-01 23:30:00,2024-05-01 23:30:00,2024-05-01 23:30:00
                2,2024-10-27 02:30:00,2024-05-01 23:30:00+03:00,
                """;
        String into = into(kind, "sales") + " --replace-rows";
        load(0, csv, into);
        assertEquals(List.of(), said);
        sql(kind, postgres ? "ALTER ROLE etl SET timezone = 'Europe/Berlin'" : "SET GLOBAL time_zone = '+02:00'");
        try {
            load(1, csv, into + " --compare");
            load(0, csv, into + " --compare --time-zone UTC");
            load(0, csv, into + " --fail-on-warning");
            assertEquals(List.of(), said);
            assertEquals(
                    List.of(
                            "2024-05-01 21:30:00\t2024-05-01 21:30:00\t2024-05-01 23:30:00",
                            "2024-10-27 0" + (postgres ? 1 : 0) + ":30:00\t2024-05-01 20:30:00\tNULL"),
                    rows(kind, "SELECT sold, mixed, wall FROM sales ORDER BY id").stream()
                            .map(row -> row.replace("+00", ""))
                            .toList());
            load(0, csv, into + " --compare");
            load(1, csv, into + " --compare --time-zone UTC");

            load(0, "id,sold\n1,2024-05-01 23:30:00\n", "@sales.parquet");
            copy(0, "@sales.parquet " + into + " --accept other-columns");
            assertThat(rows(kind, "SELECT sold FROM sales").get(0)).startsWith("2024-05-01 21:30:00");
            copy(0, "@sales.parquet " + into + " --time-zone +03:00");
            assertThat(rows(kind, "SELECT sold FROM sales").get(0)).startsWith("2024-05-01 20:30:00");
        } finally {
            sql(kind, postgres ? "ALTER ROLE etl RESET timezone" : "SET GLOBAL time_zone = '+00:00'");
        }
        assertThat(failure(load(2, csv, into + " --time-zone CET"))).contains("Europe/Berlin");
        load(0, csv, into + " --time-zone +02:00 --type sold=Instant");
        assertThat(rows(kind, "SELECT sold FROM sales ORDER BY id").get(0)).startsWith("2024-05-01 21:30:00");
    }

    @ParameterizedTest
    @EnumSource
    void documentsArriveUntouched(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE docs (id int, payload json, mixed json, words json, wrapped json)");
        String[] lines = {
            "{'id':1,'payload':{'ref':7,'n':1.50},'mixed':'7','words':'31/03/2024','wrapped':'{\\'a\\':1}'}",
            "{'id':2,'payload':{'due':'25/03/2024','ref':'A7','at':'01/02/2024'},'mixed':[1,'a'],'words':'25/03/2024','wrapped':'[2]'}"
        };
        List<String> payloads =
                List.of("{\"ref\":7,\"n\":1.50}", "{\"due\":\"25/03/2024\",\"ref\":\"A7\",\"at\":\"01/02/2024\"}");
        String into = into(kind, "docs") + " --append --fail-on-warning";
        loadJson(0, into, lines);
        assertEquals(List.of(), said);
        assertEquals(payloads, rows(kind, "SELECT payload FROM docs ORDER BY id"));
        assertEquals(
                List.of("\"7\"\t\"31/03/2024\"\t{\"a\":1}", "[1,\"a\"]\t\"25/03/2024\"\t[2]"),
                rows(kind, "SELECT mixed, words, wrapped FROM docs ORDER BY id"));
        loadJson(0, into + " --compare", lines);
        sql(kind, "UPDATE docs SET payload = '{\"n\": 1.5, \"ref\": 7}' WHERE id = 1");
        loadJson(0, into + " --compare", lines);
        sql(kind, "UPDATE docs SET payload = '{\"n\": 1.5, \"ref\": \"7\"}' WHERE id = 1");
        loadJson(1, into + " --compare", lines);

        String fresh = into(kind, "new_docs") + " --append";
        assertEquals(
                loadJson(0, fresh, lines).path("tables"),
                loadJson(0, fresh + " --accept loaded-before", lines).path("tables"));
        assertEquals(
                List.of(kind == Kind.POSTGRES ? "{\"n\": 1.50, \"ref\": 7}" : payloads.get(0)),
                rows(kind, "SELECT DISTINCT payload FROM new_docs WHERE id = 1"));
    }

    @ParameterizedTest
    @EnumSource
    void bytesAreDecodedOrRefused(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE files (id int, hash " + (kind == Kind.POSTGRES ? "bytea" : "blob") + ")");
        String hex = "SELECT " + (kind == Kind.POSTGRES ? "encode(hash, 'hex')" : "lower(hex(hash))")
                + " FROM files ORDER BY id";
        String into = into(kind, "files") + " --replace-rows --fail-on-warning";
        String csv = "id,hash\n1,\\x01ff02\n2,dGVzdA==\n";
        assertThat(load(0, csv, into).path("warnings")).isEmpty();
        assertEquals(List.of("01ff02", "74657374"), rows(kind, hex));
        load(0, csv, into + " --compare");
        load(0, csv, "jdbc:sqlite:@texts.db");
        copy(0, "jdbc:sqlite:@texts.db " + into);
        assertEquals("5c78303166663032", rows(kind, hex).get(0));
        load(1, csv, into + " --compare");

        load(0, "id,hash\n1,0x01\n2,0x01ff\n", into);
        assertEquals(List.of("01", "01ff"), rows(kind, hex));
        assertThat(failure(load(2, "id,hash\n1,0x01\n2,0x01ff\n3,Af8C\n", into)))
                .contains("digits or Base64");
        assertThat(failure(load(2, "id,hash\n1,hello\n", into))).contains("neither Base64", "COLUMN=String");
        assertThat(failure(load(2, "id,hash\n1,0123456789abcdef\n", into))).contains("hexadecimal digits or Base64");

        csv = "id,hash\n1,Af8C\n";
        load(0, csv, into + " --type hash=String");
        assertEquals(List.of("41663843"), rows(kind, hex));
        load(1, csv, into + " --compare");
        assertThat(load(0, csv + "2,\\x03\n", into + " --type hash=byte[]").path("warnings"))
                .isEmpty();
        assertEquals(List.of("01ff02", "03"), rows(kind, hex));
    }

    @Test
    void theNullsAndEscapesOfAnExportAreNamed() throws Exception {
        sql(Kind.SQLITE, "CREATE TABLE notes (id int, who text, what text)");
        String into = into(Kind.SQLITE, "notes") + " --replace-rows --fail-on-warning";
        String tsv = "id\twho\twhat\n1\tNULL\ta\\\\b\n2\tann\tc\n";
        load(0, tsv, into);
        assertSaid("in the column who. If it means null, give -D rondo.csv=null=NULL.");
        assertSaid("in the column what. If they are escapes");
        load(0, tsv, into + " --quiet");
        assertEquals(List.of(), said);
        load(0, tsv, into + " -D rondo.csv=null=NULL -D rondo.csv=quote=none -D rondo.csv=backslash-escapes");
        assertThat(said).hasSize(1);
        assertSaid("The word NULL is read as null in the column who,");
        assertEquals(List.of("a\\b"), rows(Kind.SQLITE, "SELECT what FROM notes WHERE who IS NULL"));
    }

    @Test
    void rejectsAreKeptFromDayToDayAndOnlyBadRowsFailUnlessAccepted() throws Exception {
        sql(Kind.SQLITE, "CREATE TABLE dues (id int, n int NOT NULL)");
        String into = into(Kind.SQLITE, "dues") + " --overwrite --rejects @bad --fail-on-warning";
        assertThat(load(0, "id,n\n1,2\n2,x\n", into).path("warnings")).isEmpty();
        String bad = "id,n\n3,y\n4,\n";
        assertEquals("input-all-bad", load(2, bad, into).at("/failure/code").asText());
        assertEquals(List.of("1"), rows(Kind.SQLITE, "SELECT id FROM dues"));
        assertThat(load(0, bad, into + " --accept input-all-bad").path("warnings"))
                .isEmpty();
        assertSaid("Accepted input-all-bad");
        assertEquals(3, copy(0, "@bad @all.csv").at("/tables/0/rows").asInt());
    }

    @ParameterizedTest
    @EnumSource
    void aFileWithoutAColumnOfItsTableIsRefused(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE prices (price int); INSERT INTO prices VALUES (2)");
        String into = into(kind, "prices") + " --fail-on-warning ";
        assertThat(failure(loadJson(2, into + "--append", "{'error':'busy'}"))).contains("none of the columns");
        assertThat(failure(loadJson(2, into + "--replace-rows", "{'error':'busy'}")))
                .contains("no column error");
        assertThat(failure(loadJson(2, into + "--overwrite", "{'error':'busy'}")))
                .contains("--accept other-columns");
        assertEquals(List.of("2"), rows(kind, "SELECT * FROM prices"));
        loadJson(0, into + "--overwrite --accept other-columns", "{'error':'busy'}");
        assertEquals(List.of("busy"), rows(kind, "SELECT * FROM prices"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@out", "@out --format csv", "@out.parquet", "@out.csv.gz", "@out.jsonl", LAKE})
    void aWrongFileReplacesNoRowsOfFilesOrOfIceberg(String target) throws Exception {
        String overwrite = target + " --overwrite";
        load(0, "id,word\n1,a\n", overwrite);
        assertThat(failure(load(2, "id,word\n", overwrite))).contains("--accept replaced-by-nothing");
        assertThat(failure(load(2, "error,reason\nbusy,load\n", overwrite))).contains("--accept other-columns");
        load(0, "id,word\n", overwrite + " --accept replaced-by-nothing");
        load(0, "id,word\n", overwrite); // no row is left to lose
    }

    @Test
    void anErrorMessageWithAnIdReplacesNoTable() throws Exception {
        String overwrite = "jdbc:sqlite:@wide.db --as t --overwrite";
        load(0, "id,a,b,c\n1,2,3,4\n", overwrite);
        assertThat(failure(load(2, "id,error\n7,busy\n", overwrite)))
                .contains("only 1 of the columns", "--accept other-columns");
        load(0, "id,a,x,y,z\n1,2,3,4,5\n", overwrite);
        load(0, "id\n1\n", overwrite);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@out", LAKE})
    void aRenamedColumnIsNotAppendedToFilesOrToIceberg(String target) throws Exception {
        load(0, "id,word\n1,a\n", target);
        assertThat(failure(load(2, "id,term\n2,b\n", target + " --append"))).contains("word", "term", "other-columns");
        load(0, "id,word,more\n3,c,d\n", target + " --append");
        load(0, "id,term\n2,b\n", target + " --append --accept other-columns");
    }

    @ParameterizedTest
    @EnumSource
    void noColumnLosesItsValuesBecauseTheFileLacksIt(Kind kind) throws Exception {
        sql(
                kind,
                "CREATE TABLE fees (id int, fee int, unused int, n int DEFAULT 7); INSERT INTO fees (id, fee) VALUES (1, 2)");
        String into = into(kind, "fees");
        assertThat(failure(load(2, "id,n\n3,4\n", into + " --replace-rows"))).contains("values in fee, which");
        assertThat(failure(load(2, "id,cost\n3,4\n", into + " --append")))
                .contains("values in fee, which", "brings cost");
        assertThat(failure(load(2, "id,fee\n", into + " --replace-rows"))).contains("replaced-by-nothing");
        assertEquals(List.of("1\t2"), rows(kind, "SELECT id, fee FROM fees"));
        load(0, "id,fee\n3,4\n", into + " --replace-rows");
        load(0, "id,fee,more\n5,6,7\n", into + " --append");
        assertEquals(List.of("3\t4", "5\t6"), rows(kind, "SELECT id, fee FROM fees ORDER BY id"));
    }

    @Test
    void aRenamedColumnShowsAmongFilesThatWereReadBefore() throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("in"));
        String command = "@in @out --incremental @position";
        Files.writeString(inbox.resolve("1.csv"), "id,word\n1,a\n");
        copy(0, command);
        Files.writeString(inbox.resolve("2.csv"), "id,term\n2,b\n");
        assertThat(failure(copy(2, command))).contains("values in word", "brings term");
        copy(0, command + " --accept other-columns");
    }

    @Test
    void anEmptyTableOfADatabaseReplacesRows() throws Exception {
        sql(Kind.SQLITE, "CREATE TABLE drained (id int, n int)");
        load(0, "id,n\n1,2\n", "@all.csv");
        copy(0, databases.url(Kind.SQLITE) + " @all.csv --tables drained --overwrite");
        assertEquals(List.of("id,n"), Files.readAllLines(directory.resolve("all.csv")));
    }

    @ParameterizedTest
    @EnumSource
    void replacingRowsKeepsColumnsDefaultsAndKeys(Kind kind) throws Exception {
        String key = switch (kind) {
            case POSTGRES -> "serial PRIMARY KEY";
            case MARIADB -> "int AUTO_INCREMENT PRIMARY KEY";
            case SQLITE -> "integer PRIMARY KEY";
        };
        sql(
                kind,
                "CREATE TABLE stock (id " + key
                        + ", item varchar(9) UNIQUE, n int DEFAULT 7); INSERT INTO stock (item) VALUES ('old')");
        String into = into(kind, "stock");
        assertThat(failure(load(2, "item,n\ntea,1\n", into + " --overwrite"))).contains("--replace-rows");
        loadJson(0, into + " --replace-rows", "{'item':'tea'}");
        assertEquals(List.of(), said);
        loadJson(1, into + " --replace-rows", "{'item':'a'}", "{'item':'a'}");
        assertEquals(List.of("tea\t7"), rows(kind, "SELECT item, n FROM stock WHERE id > 0"));
    }

    @Test
    void replacingRowsWorksInIcebergAndCreatesATable() throws Exception {
        load(0, "id,n,word\n1,2,a\n", LAKE + " --replace-rows");
        load(2, "id,n\n3,4\n", LAKE + " --replace-rows");
        load(0, "id,n\n3,4\n", LAKE + " --replace-rows --accept other-columns");
        load(0, "id,n\n3,4\n", LAKE + " --replace-rows");
        load(2, "id,n\n3,4.5\n", LAKE + " --replace-rows");
        load(2, "id,other\n3,4\n", LAKE + " --replace-rows");
        copy(0, "iceberg:jdbc:sqlite:@lake.db @all.csv --from-schema s");
        assertEquals(List.of("id,n,word", "3,4,"), Files.readAllLines(directory.resolve("all.csv")));
        load(0, "a,b\n3,4\n", LAKE + " --overwrite --fail-on-warning --accept other-columns");
        assertSaid("drop all its rows and columns");
        load(2, "id,n\n3,4\n", "@out --replace-rows");
    }

    @Test
    void anIncrementalCopyOpensOnlyItsSampleAndTheNewFile() throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("in"));
        for (int i = 1000; i < 2000; i++) {
            Files.writeString(inbox.resolve(i + ".csv"), "id,word\n" + i + ",a\n");
        }
        String command = "@in @out --incremental @position";
        assertEquals(1000, copy(0, command).at("/tables/0/rows").asInt());
        Files.writeString(inbox.resolve("2000.csv"), "id,word,more\n2000,a,1\n");
        try (var reads = new Recording()) {
            reads.enable("jdk.FileRead").withoutThreshold().withoutStackTrace();
            reads.start();
            assertEquals(1, copy(0, command).at("/tables/0/rows").asInt());
            reads.dump(directory.resolve("reads.jfr"));
        }
        assertSaid("it adds more");
        assertThat(RecordingFile.readAllEvents(directory.resolve("reads.jfr")).stream()
                        .map(read -> String.valueOf(read.getString("path")))
                        .filter(path -> path.startsWith(inbox + "/"))
                        .distinct())
                .contains(inbox + "/2000.csv")
                .hasSize(101);
    }

    /** The sample ends in the first file, so the second gives its column only to the first run. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "@out",
                "@out --type tip=String",
                "@out --format csv",
                "@out --format csv -D rondo.output-compression=gzip",
                "@out --format json",
                "jdbc:sqlite:@a.db",
                LAKE
            })
    void aColumnOfAnOldFileStaysInTheTarget(String target) throws Exception {
        Files.createDirectory(directory.resolve("in"));
        String command = "@in --incremental @position --sample 1 --fail-on-warning " + target;
        Files.writeString(directory.resolve("in/1.csv"), "id,n\n1,1\n2,2\n");
        Files.writeString(directory.resolve("in/2.csv"), "id,n,tip\n3,3,a\n");
        copy(0, command);
        Files.writeString(directory.resolve("in/3.csv"), "id,n\n4,4\n");
        assertEquals(1, copy(0, command).at("/tables/0/rows").asInt());
        Files.writeString(directory.resolve("in/4.csv"), "id,n,tip\n5,5,b\n");
        assertEquals(1, copy(0, command).at("/tables/0/rows").asInt());
    }

    @Test
    void tooManyColumnsAreNamed() throws Exception {
        StringBuilder header = new StringBuilder("c");
        for (int i = 0; i < 1000; i++) {
            header.append(",c").append(i);
        }
        assertThat(failure(load(2, header + "\n1" + ",1".repeat(1000) + "\n", "@wide")))
                .contains("1001 columns, and the limit is 1000");
    }

    @Test
    void onlyASampleOfBase64MakesBase64OfHexadecimalDigits() throws Exception {
        sql(Kind.SQLITE, "CREATE TABLE sums (id int, hash blob)");
        String into = into(Kind.SQLITE, "sums") + " --replace-rows";
        String hex = "SELECT lower(hex(hash)) FROM sums ORDER BY id";
        String md5 = "900150983cd24fb0d6963f7d28e17f72";
        for (String digits : List.of(md5, "cafe1234", "001a2b3c4d5e")) {
            assertThat(failure(load(2, "id,hash\n1," + digits + "\n2,NULL\n", into)))
                    .contains("digits or Base64");
        }
        String marked = "id,hash\n1,0x01ff02\n2,NULL\n";
        assertThat(failure(load(2, marked, into))).contains("rondo.csv=null=NULL");
        assertEquals(
                1, load(0, marked, into + " --rejects @bad").path("rejects").asInt());
        assertEquals(List.of("01ff02"), rows(Kind.SQLITE, hex));
        String late = "id,hash\n1,\n2," + md5 + "\n3,0x01ff02\n4,NULL\n5,dGVzdA==\n";
        assertEquals(
                3,
                load(0, late, into + " --sample 1 --rejects @late")
                        .path("rejects")
                        .asInt());
        load(0, "id,hash\n1,AAAA\n2,1234\n", into);
        assertEquals(List.of("000000", "d76df8"), rows(Kind.SQLITE, hex));
    }

    @Test
    void localTimesThatAreDeclaredAsInstantsAreInTheDatabasesZone() throws Exception {
        String csv = "at\n2024-05-01 19:00:00\n2024-05-01T10:00:00Z\n1950-07-01 20:00:00\n";
        String into = into(Kind.POSTGRES, "declared") + " --type at=Instant";
        sql(Kind.POSTGRES, "ALTER ROLE etl SET timezone = 'Asia/Tokyo'");
        try {
            load(0, csv, into);
            load(0, csv, into + " --overwrite");
            load(0, csv, into + " --compare");
        } finally {
            sql(Kind.POSTGRES, "ALTER ROLE etl RESET timezone");
        }
        assertThat(rows(Kind.POSTGRES, "SELECT at FROM declared"))
                .hasSize(3)
                .allMatch(at -> at.endsWith(" 10:00:00+00"));
    }

    @Test
    void aMirrorSaysThatItsKeyGetsAZone() throws Exception {
        sql(Kind.POSTGRES, """
                CREATE TABLE ticks (at timestamp PRIMARY KEY);
                INSERT INTO ticks VALUES ('2024-05-01');
                CREATE TABLE zoned_ticks (at timestamptz PRIMARY KEY)""");
        copy(
                0,
                databases.url(Kind.POSTGRES) + " --tables ticks " + into(Kind.POSTGRES, "zoned_ticks")
                        + " --incremental @position --time-zone Europe/Berlin");
        assertSaid("Each run replaces all rows of zoned_ticks");
    }
}
