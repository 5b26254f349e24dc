package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rondo.base.log.Warnings;
import io.rondo.cli.copy.Copy;
import io.rondo.cli.copy.CopyArguments;
import io.rondo.cli.copy.PackedTransfers;
import io.rondo.cli.copy.Survey;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.tests.jdbc.Databases.Kind;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A target that exists gives {@code bin/copy} its types, and a copy names what it does not carry. */
@Tag("own-jvm")
@Tag("full")
class CopyIntoTargetTest extends CopyCommands {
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
        assertSaid("it adds fresh text; it turns price from bigint into numeric(22, 2); it drops old.");
        load(0, "id,price,fresh\n1,2.5,a\n", wider);
        load(2, "id,price,fresh\n1,N/A,a\n", into);
        load(0, "id,price,fresh\n1,N/A,a\n", into + " --type price=String");
        assertSaid("it turns price from numeric(22,2) into text.");
        assertEquals(List.of("bigint", "text", "text"), columnsOf("prices"));
    }

    @Test
    void aNewColumnLeavesTheOthersAsTheyAre() throws Exception {
        sql(
                Kind.POSTGRES,
                "CREATE TABLE parts (part_no int, code varchar(2) NOT NULL, weight real, sold boolean, old int NOT NULL)");
        load(
                0,
                "Part No,code,weight,sold,fresh\n1,a,0.1,no,x\n2,long,,,x\n3,,,,x\n4,a,0.123456789,,x\n5,a,,N/A,x\n",
                databases.url(Kind.POSTGRES) + " --as parts --overwrite --rejects @bad --max-rejects 4");
        assertSaid("parts: it adds fresh text; it drops old.");
        assertEquals(List.of("integer", "character varying(2)!", "real", "boolean", "text"), columnsOf("parts"));
        assertEquals(List.of("(1,a,0.1,f,x)"), postgres("SELECT parts FROM parts"));
        load(
                0,
                "part_no,code,more\n6,long,1\n7,b,2\n",
                databases.url(Kind.POSTGRES) + " --as parts --append --rejects @worse --accept other-columns");
        assertSaid("parts: it adds more bigint.");
        assertEquals(List.of("(7,b,,,,2)"), postgres("SELECT parts FROM parts WHERE part_no > 1"));
    }

    @Test
    void theChangesByADatabaseArePrintedToo() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE tags (id int, tag varchar(2) NOT NULL)");
        sql(Kind.SQLITE, "CREATE TABLE tags (id int, tag text); INSERT INTO tags VALUES (1, 'a')");
        String command = databases.url(Kind.SQLITE) + " " + databases.url(Kind.POSTGRES) + " --tables tags";
        copy(0, command);
        sql(Kind.SQLITE, "INSERT INTO tags VALUES (2, 'long'), (3, NULL)");
        copy(0, command + " --overwrite --dry-run");
        assertSaid("it turns id from integer into bigint.");
        assertSaid("it widens tag beyond character varying(2); it allows nulls in tag.");
        assertEquals(List.of("integer", "character varying(2)!"), columnsOf("tags"));
        copy(0, command + " --overwrite");
        assertSaid("it turns tag from character varying(2) into varchar(255).");
        assertSaid("it allows nulls in tag.");
    }

    @Test
    void everySpellingOfAValueIsAppended() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE terms (day date, local timestamp, at timestamptz, n bigint, fee money)");
        String into = databases.url(Kind.POSTGRES) + " --as terms --append";
        load(
                0,
                "day,local,at,n,fee\ninfinity,infinity,-infinity,\"1,500.00\",$1.50\n2024-01-31,2024-01-31T10:00+02:00,,2,\n",
                into);
        load(1, "day,n\n01/04/2024,3\n", into + " --type *=String");
        load(0, "day,n\n01.04.2024,3\n", into + " --type *=String");
        load(2, "day,n\n2024-01-01,\"1,234\"\n", into);
        load(0, "day,n\n2024-01-01,\"1,234\"\n", into + " -D rondo.csv=decimal=point");
        assertEquals(
                List.of(
                        "2024-01-31 2024-01-31 08:00:00 2",
                        "2024-04-01 3",
                        "2024-01-01 1234",
                        "infinity infinity -infinity 1500 1.50"),
                postgres("SELECT concat_ws(' ', day, local, at, n, fee::numeric) FROM terms ORDER BY n"));
    }

    @Test
    void sqliteGivesTheTypesThatItsRowsObserve() throws Exception {
        sql(
                Kind.SQLITE,
                "CREATE TABLE loose (code text, day date, other date, bare); INSERT INTO loose (other) VALUES ('soon')");
        String into = databases.url(Kind.SQLITE) + " --as loose --append";
        load(2, "code,day,other,bare\n1.50,01/04/2024,later,7\n", into);
        load(0, "code,day,other,bare\n1.50,31/03/2024,later,7\n", into);
        assertEquals(
                List.of("1.50 2024-03-31 later"),
                databases.client(Kind.SQLITE, "SELECT code || ' ' || day || ' ' || other FROM loose WHERE bare = 7;"));
    }

    private List<String> rowsOf(String source) throws Exception {
        copy(0, source + " @rows.jsonl --overwrite");
        List<String> rows = new ArrayList<>();
        for (String line : Files.readAllLines(directory.resolve("rows.jsonl"))) {
            Map<?, ?> values = new ObjectMapper().readValue(line, TreeMap.class);
            values.values().removeIf(Objects::isNull);
            rows.add(values.toString());
        }
        return rows.stream().sorted().toList();
    }

    /** The sample ends in the first file, as it does in an inbox that keeps its old files. */
    @ParameterizedTest
    @CsvSource({
        "@NAME, @NAME",
        "@NAME --format avro, @NAME",
        "jdbc:sqlite:@a.db --as NAME, jdbc:sqlite:@a.db --tables NAME",
        "iceberg:jdbc:sqlite:@a.db --warehouse @lake --to-schema s --as NAME, iceberg:jdbc:sqlite:@a.db --from-schema s --tables NAME"
    })
    void anInboxGainsAColumnAndOutgrowsAGuess(String target, String source) throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("in"));
        String narrow = "@in --incremental @position --sample 1 " + target.replace("NAME", "narrow");
        Files.writeString(inbox.resolve("1.csv"), "id,n,old\n1,1,a\n2,2,b\n");
        copy(0, narrow);
        Files.writeString(inbox.resolve("2.csv"), "id,n,tip\n3,,0.5\n");
        copy(2, narrow);
        copy(0, narrow + " --fail-on-warning --accept other-columns");
        assertSaid("it adds tip ");
        Files.writeString(inbox.resolve("3.csv"), "id,n\n4,2.5\n");
        copy(2, narrow);
        copy(0, source.replace("NAME", "narrow") + " " + target.replace("NAME", "wide") + " --type n=Double");
        copy(0, narrow.replace("narrow", "wide"));
        assertEquals(
                List.of("{id=1, n=1.0, old=a}", "{id=2, n=2.0, old=b}", "{id=3, tip=0.5}", "{id=4, n=2.5}"),
                rowsOf(source.replace("NAME", "wide")));
    }

    @Test
    void nestedValuesTakeTheTypesOfTheTarget() throws Exception {
        for (String row : List.of("{'a':{'x':0.5,'y':1},'b':[1],'c':null}", "{'a':{'x':2},'b':null,'c':{'d':1.50}}")) {
            Files.writeString(directory.resolve("in.jsonl"), (row.replace('\'', '"') + "\n").repeat(2));
            copy(0, "@in.jsonl @out --append");
        }
        assertEquals(
                List.of("{a={x=0.5, y=1}, b=[1]}", "{a={x=2.0, y=null}, c={\"d\":1.50}}"),
                rowsOf("@out").stream().distinct().toList());
    }

    @Test
    void aNestedMemberAfterTheHundredthFileIsKept() throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("in"));
        Files.writeString(directory.resolve("a.jsonl"), "{\"id\":1,\"addr\":{\"town\":\"a\"}}\n");
        Files.writeString(directory.resolve("z.jsonl"), "{\"id\":2,\"addr\":{\"town\":\"z\",\"zip\":7}}\n");
        copy(0, "@a.jsonl @in/a.parquet");
        copy(0, "@z.jsonl @in/z.parquet");
        for (int i = 0; i < 100; i++) {
            Files.copy(inbox.resolve("a.parquet"), inbox.resolve(i + ".parquet"));
        }
        assertEquals("{addr={town=z, zip=7}, id=2}", rowsOf("@in").get(101));
    }

    @Test
    void adviceNamesNoJava() throws Exception {
        String lake = "iceberg:jdbc:sqlite:@lake.db --warehouse @lake --to-schema s";
        for (String into : List.of("@out", "@text --format csv", lake)) {
            load(0, "id,n\n1,2\n", into + " --append");
            assertNoJava(load(2, "id,n,more\n1,2.5,a\n", into + " --append --type n=Double"));
            assertNoJava(load(2, "other,table\n1,2\n", into + " --append"));
        }
        assertNoJava(load(2, "id,n\n1,2\n", "@one.csv --append"));
        assertNoJava(load(2, "id,n\n1,2\n", lake + " --as wide --type n=BigDecimal(50,2)"));
        load(0, "id,n\n1,2\n", "@daily --incremental @position");
        assertAdvises("or -D rondo.changed-files=read,", load(2, "id,n\n1,23\n", "@daily --incremental @position"));
        assertNoJava(load(2, "id,n\n" + "1,2\n".repeat(30) + "1,2,3\n1,2\n", "@long"));
    }

    @Test
    void theAdviceOfATaskNamesOptions() throws Exception {
        String rows = "id,n\n" + "1,2\n".repeat(3000);
        assertAdvises(", use -D rondo.csv=short-rows.", load(2, rows + "1\n", "@out --sample 1"));
        assertAdvises(", use -D rondo.csv=quote=none.", load(2, rows + "1,\"a\"b\n", "@out --sample 1"));
        Files.write(directory.resolve("in.csv"), (rows.repeat(100) + "1,café\n").getBytes(StandardCharsets.ISO_8859_1));
        assertAdvises(
                "name its character set: -D rondo.csv=charset=", copy(2, "@in.csv @out --sample 1 --type n=String"));
        sql(Kind.POSTGRES, "CREATE TABLE walls (seen timestamp)");
        assertAdvises(
                ". Give its type and pattern with --type.",
                load(
                        1,
                        "seen\n2024-03-05 10:00 CET\n",
                        databases.url(Kind.POSTGRES) + " --as walls --append --type seen=String"));
    }

    @Test
    void adviceOnTypesComesOnlyForABadValue() throws Exception {
        String rows = "id,n\n" + "1,2\n".repeat(3000);
        String postgres = databases.url(Kind.POSTGRES) + " --append --as ";
        String lake = "iceberg:jdbc:sqlite:@lake.db --warehouse @lake --to-schema s";
        sql(
                Kind.POSTGRES,
                "CREATE TABLE narrow (id int, n varchar(1)); CREATE TABLE hosts (id int, n inet); CREATE TABLE keyed (id int PRIMARY KEY, n int)");
        assertTrue(advisesOnTypes(2, rows + "1,x\n", "@out --sample 1"));
        assertTrue(advisesOnTypes(1, "id,n\n1,123.5\n", "@out --type n=BigDecimal(3,1)"));
        assertTrue(advisesOnTypes(1, "id,n\n1,long\n", postgres + "narrow"));
        assertTrue(advisesOnTypes(1, "id,n\n1,none\n", postgres + "hosts"));
        load(0, "id,n\n1,2.5\n", lake + " --type n=BigDecimal(2,1)");
        assertTrue(advisesOnTypes(1, "id,n\n1,123.5\n", lake + " --replace-rows --type n=BigDecimal"));
        assertFalse(advisesOnTypes(2, rows + "1\n", "@out --sample 1"));
        assertFalse(advisesOnTypes(1, rows, postgres + "keyed"));
    }

    private boolean advisesOnTypes(int exit, String csv, String words) throws Exception {
        var printed = new ByteArrayOutputStream();
        PrintStream errors = System.err;
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            load(exit, csv, words);
        } finally {
            System.setErr(errors);
        }
        return printed.toString(StandardCharsets.UTF_8).contains("If a value does not fit its column's type");
    }

    private static void assertAdvises(String words, JsonNode refusal) {
        assertNoJava(refusal);
        assertTrue(refusal.at("/failure/message").asText().contains(words), refusal::toString);
    }

    private static void assertNoJava(JsonNode refusal) {
        String message = refusal.at("/failure/message").asText();
        assertTrue(message.matches("(?s)(?!.*(\\(\\)|@[A-Z]|Row_|CsvOptions|component)).+"), message);
    }

    @Test
    void aCommitDoesNotChangeTheArgumentsOfItsJob() throws Exception {
        List<List<String>> targets = new ArrayList<>(List.of(
                List.of(directory + "/out"),
                List.of(
                        "iceberg:jdbc:sqlite:" + directory + "/lake.db",
                        "--warehouse=" + directory + "/lake",
                        "--to-schema=s")));
        for (Kind kind : Kind.values()) {
            targets.add(List.of(databases.url(kind), "--as=steady"));
        }
        for (List<String> target : targets) {
            List<String> options = new ArrayList<>(target.subList(1, target.size()));
            options.add("--append=");
            var given = new CopyArguments(directory + "/in.csv", target.get(0), options);
            for (String csv : List.of(
                    "id,x,old\n1,0.5,a\n",
                    "ID,x,exact,flag,day,at,clock,none\n2,3,12345678901234567.891,true,31/03/2024,2024-01-31T10:00:00Z,10:00:01,\n")) {
                Files.writeString(directory.resolve("in.csv"), csv);
                List<String> before = argumentsOf(given);
                copy(0, "@in.csv " + String.join(" ", target) + " --append --accept other-columns");
                assertEquals(before, argumentsOf(given));
            }
        }
    }

    private static List<String> argumentsOf(CopyArguments given) {
        JobStorages.Use files = JobStorages.use(uri -> new LocalStorage());
        Warnings.Watch accepting = Warnings.watch(Map.of("rondo.accept", "other-columns"));
        try (files;
                accepting) {
            return Copy.arguments(
                    given, new PackedTransfers(Survey.of(given, Map.of()).transfers()));
        }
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
                    load(0, csv, into + " --accept loaded-before").at("/tables/0/columns"));
        }
    }

    @Test
    void aPaddedNumberIsAppendedOnlyAsADeclaredNumber() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE agents (id int)");
        String target = databases.url(Kind.POSTGRES) + " --as agents --append";
        JsonNode refused = load(2, "id\n007\n", target);
        assertTrue(refused.at("/failure/message").asText().contains("would lose its leading zero"), refused::toString);
        load(0, "id\n007\n", target + " --type id=Integer");
        assertEquals(List.of("7"), postgres("SELECT id FROM agents"));
    }

    @Test
    void aCopyNamesWhatItDoesNotCarry() throws Exception {
        sql(Kind.POSTGRES, """
                CREATE TABLE deeds (id int, wording text);
                CREATE TABLE deeds_copy (id serial, wording text);
                REVOKE UPDATE ON deeds_copy_id_seq FROM etl;
                CREATE TRIGGER quiet BEFORE UPDATE ON deeds_copy FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()""");
        String url = databases.url(Kind.POSTGRES);
        copy(0, url + " " + url + " --tables deeds --as deeds_copy --dry-run --fail-on-warning");
        assertSaid("or other tables: quiet of deeds_copy.");
        assertSaid("that is taken: id of deeds_copy.");
        copy(0, url + " " + url + " --tables deeds_copy --as fresh --dry-run --fail-on-warning");
        assertSaid("or user-defined types: id of deeds_copy.");

        sql(Kind.MARIADB, "CREATE TABLE hiding (id int, my_row_id int INVISIBLE AUTO_INCREMENT PRIMARY KEY)");
        copy(0, databases.url(Kind.MARIADB) + " @out --tables hiding");
        assertSaid("in each run: my_row_id of hiding.");
    }

    @Test
    void aNumericColumnTakesNaNAndInfinity() throws Exception {
        sql(Kind.POSTGRES, "CREATE TABLE rates (id int, narrow numeric(5,2), wide numeric)");
        load(
                0,
                "id,narrow,wide\n1,1.5,1.50\n2,NaN,nan\n3,0,-Infinity\n",
                databases.url(Kind.POSTGRES) + " --as rates --append");
        assertEquals(
                List.of("1.50 1.50", "NaN NaN", "0.00 -Infinity"),
                postgres("SELECT narrow || ' ' || wide FROM rates ORDER BY id"));
    }
}
