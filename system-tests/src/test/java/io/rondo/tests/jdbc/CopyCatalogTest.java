package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import io.rondo.testing.database.MariaDb;
import io.rondo.testing.database.MySql;
import io.rondo.tests.commands.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code bin/copy} carries from one database to another of its kind. */
@Tag("own-jvm")
@Tag("full")
class CopyCatalogTest extends ReadDatabases {
    enum Product {
        POSTGRES,
        MARIADB,
        MYSQL,
        SQLITE
    }

    private static final String MIRROR = "--incremental @position --rising v";

    /** It starts when it is first needed. */
    private static MySql mySql;

    @TempDir
    Path directory;

    private Product product;
    private String from;
    private String to;

    @AfterAll
    static void stopMySql() throws IOException {
        if (mySql != null) {
            mySql.close();
        }
    }

    private static MySql mySql() throws IOException {
        if (mySql == null) {
            mySql = new MySql();
        }
        return mySql;
    }

    private void use(Product chosen) throws Exception {
        product = chosen;
        from = newSchema();
        to = newSchema();
    }

    private String newSchema() throws Exception {
        String name = "s" + UUID.randomUUID().toString().replace("-", "");
        return switch (product) {
            case POSTGRES -> databases.postgres().newSchema(name);
            case MARIADB -> databases.mariaDb().newSchema(name);
            case MYSQL -> mySql().newSchema(name);
            case SQLITE -> "jdbc:sqlite:" + directory.resolve(name);
        };
    }

    private List<String> run(String url, String statements) {
        return switch (product) {
            case POSTGRES -> Clients.sql(url, statements);
            case MARIADB, MYSQL -> MariaDb.sql(url, statements);
            case SQLITE ->
                Stream.of(statements.split(";"))
                        .map(one -> Clients.sql(url, one))
                        .toList()
                        .get(0);
        };
    }

    private JsonNode copy(int exit, String options) throws Exception {
        return Commands.run(exit, ("copy " + from + " " + to + " " + options).replace("@", directory + "/"));
    }

    private void assertAlike(String query) {
        assertEquals(run(from, query), run(to, query), query);
    }

    private static void assertHas(String part, Object whole) {
        assertTrue(whole.toString().contains(part), whole::toString);
    }

    private List<String> rejects() throws IOException {
        List<String> lines = new ArrayList<>();
        try (var parts = Files.newDirectoryStream(directory.resolve("bad"), "part-*")) {
            for (Path part : parts) {
                lines.addAll(Files.readAllLines(part));
            }
        }
        return lines;
    }

    /** Each line has a type and a value. */
    private String samples() {
        return switch (product) {
            case POSTGRES -> """
                    jsonb = '{"a": [1]}'
                    json = '{ "a" :1}'
                    varchar(9)[] = '{a,NULL}'
                    numeric(65,30) = 19.99
                    numeric = 1.50
                    money = 12.5
                    timestamptz(3) = '2024-01-01 08:00:00.125+09'
                    timetz = '10:00+02'
                    interval = '1 mon -2 days 3 hours'
                    inet = '127.0.0.1/8'
                    int4range = '[1,5)'
                    bit(3) = '010'
                    bit = '1'
                    point = '(1,2)'
                    xml = '<a/>'
                    tsvector = 'a b'
                    oid[] = '{7}'""";
            case MARIADB, MYSQL -> """
                    timestamp(3) NULL = '2024-01-01 08:00:00.125'
                    datetime = '2024-01-01 08:00:00'
                    time = '08:00:00'
                    year = 2024
                    tinyint(1) = 2
                    boolean = true
                    tinyint unsigned = 255
                    mediumint = -1
                    int(5) unsigned zerofill = 7
                    bigint unsigned = 18446744073709551615
                    decimal(65,30) = 19.99
                    float = 0.1
                    float(7,2) = 19.99
                    double(9,3) = -0.007
                    bit(3) = 2
                    bit = 1
                    binary(2) = 'a'
                    blob = 'b'
                    tinytext CHARACTER SET latin1 = repeat('é', 255)
                    enum('It''s','b') = 'It''s'
                    set('a','b') = 'a,b'
                    json = '{"a": [1]}'
                    int INVISIBLE = 5
                    """ + (product == Product.MARIADB ? "uuid = uuid()\ninet6 = '::1'" : "");
            case SQLITE -> "bigint = 1\ndouble = 0.5\nnumeric(8,2) = 1.25";
        };
    }

    @ParameterizedTest
    @EnumSource
    @Tag("smoke")
    void typesStayAlsoInLaterRunsOfAMirror(Product chosen) throws Exception {
        use(chosen);
        List<String> names = new ArrayList<>();
        List<String> columns = new ArrayList<>();
        List<String> values = new ArrayList<>();
        samples().lines().map(line -> line.split(" = ", 2)).forEach(sample -> {
            columns.add("c" + names.size() + " " + sample[0]);
            names.add("c" + names.size());
            values.add(sample[1]);
        });
        String list = String.join(", ", names);
        run(
                from,
                "CREATE TABLE t (id varchar(9) PRIMARY KEY, v int, code char(2), " + String.join(", ", columns)
                        + "); INSERT INTO t (id, v, code, " + list + ") VALUES ('a', 1, 'x', "
                        + String.join(", ", values) + ")");
        copy(0, MIRROR + " --deletes");
        if (product != Product.SQLITE) {
            run(
                    from,
                    product == Product.POSTGRES
                            ? "ALTER TABLE t ALTER code TYPE char(4), ADD more cidr"
                            : "ALTER TABLE t MODIFY code char(4), MODIFY c17 mediumblob, MODIFY c19 enum('It''s','b','c'), ADD more timestamp NULL");
        }
        run(from, "INSERT INTO t (id, v, code) VALUES ('b', 2, 'long')");
        copy(0, MIRROR + " --deletes");
        assertAlike("SELECT concat_ws('|', code, " + list + ") FROM t ORDER BY id");
        assertAlike(
                switch (product) {
                    case POSTGRES ->
                        "SELECT format_type(atttypid, atttypmod) FROM pg_attribute"
                                + " WHERE attrelid = 't'::regclass AND attnum > 0 AND NOT attisdropped ORDER BY attnum";
                    case MARIADB, MYSQL ->
                        "SELECT column_type FROM information_schema.columns"
                                + " WHERE table_schema = database() AND table_name = 't' ORDER BY ordinal_position";
                    case SQLITE -> "SELECT type FROM pragma_table_info('t')";
                });
    }

    @ParameterizedTest
    @EnumSource
    void theSourcesOwnSchemaTakesTheCopyAndThenNewRows(Product chosen) throws Exception {
        use(chosen);
        String id = switch (product) {
            case POSTGRES -> "serial";
            case MARIADB, MYSQL -> "int AUTO_INCREMENT";
            case SQLITE -> "integer";
        };
        String table = "CREATE TABLE t (id " + id + " PRIMARY KEY, boss int, v int,"
                + " twice int GENERATED ALWAYS AS (2 * v) STORED, FOREIGN KEY (boss) REFERENCES t (id))";
        run(to, table);
        run(from, table + "; INSERT INTO t (v) VALUES (1), (2), (3); UPDATE t SET boss = 2");
        copy(0, MIRROR);
        copy(0, "--overwrite");
        for (String url : List.of(from, to)) {
            run(url, "INSERT INTO t (v) VALUES (4)");
        }
        assertAlike("SELECT concat_ws(' ', id, boss, twice) FROM t ORDER BY id");
        if (product == Product.MARIADB) {
            run(from, "SET foreign_key_checks = 0; UPDATE t SET boss = 9 WHERE id = 3");
            assertHas("has no row with 9", copy(1, "--overwrite"));
            assertEquals(List.of("3"), run(to, "SELECT count(*) FROM t WHERE boss = 2"));
        }
    }

    @Test
    void aSequenceKeepsItsStepsAndNeverGoesBack() throws Exception {
        use(Product.POSTGRES);
        run(from, "CREATE TABLE t AS SELECT 1 a, 25 b, 7 c, -4 d, 2147483647 e");
        run(
                to,
                "CREATE TABLE t (a serial, b %1$s (INCREMENT 10), c %1$s (START 100), d %1$s (INCREMENT -1), e serial)"
                        .formatted("int GENERATED ALWAYS AS IDENTITY"));
        copy(0, "--append");
        assertEquals(List.of("(2,31,100,-5,1)"), run(to, "INSERT INTO t DEFAULT VALUES RETURNING t::text"));
    }

    @ParameterizedTest
    @EnumSource
    void aRowThatViolatesACheckIsAReject(Product chosen) throws Exception {
        use(chosen);
        run(
                from,
                "CREATE TABLE t (n int, word varchar(9));"
                        + " INSERT INTO t VALUES (1, 'a'), (-2, 'b'), (3, 'it''s (?'), (NULL, NULL)");
        run(
                to,
                "CREATE TABLE t (n int CHECK (n > 0), word varchar(9), most int DEFAULT 5, CHECK (word <> 'it''s (?'), CHECK (n < most)"
                        + (product == Product.MYSQL ? ", CHECK (n > 1) NOT ENFORCED)" : ")"));
        copy(0, "--append --rejects @bad");
        assertEquals(List.of("0", "1"), run(to, "SELECT coalesce(n, 0) FROM t ORDER BY 1"));
        assertEquals(2, rejects().size());
        assertHas("{n=-2, word=b}", rejects());
        assertHas("violates CHECK", rejects());
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aZeroDateIsAReject(Product chosen) throws Exception {
        use(chosen);
        run(
                from,
                "SET sql_mode = ''; CREATE TABLE t (v int PRIMARY KEY, day date); INSERT INTO t VALUES (1, '0000-00-00'), (2, '2024-01-31')");
        copy(0, MIRROR + " --deletes --rejects @bad");
        assertEquals(List.of("2"), run(to, "SELECT v FROM t"));
        assertEquals(1, rejects().size());
        assertHas("{v=1, day=0000-00-00}", rejects());
    }

    @Test
    void aLargeTableSetsRowsAsideInItsBatches() throws Exception {
        use(Product.POSTGRES);
        run(
                from,
                "CREATE TABLE t AS SELECT n, CASE WHEN n <= 5000 OR n % 2 = 0 THEN 'NaN' ELSE n::numeric END x FROM generate_series(1, 12000) n");
        to = "@out.csv";
        assertHas("12,000", copy(2, "--rejects @bad --max-rejects 70%"));
        copy(0, "--rejects @bad -D rondo.batch-threshold=0");
        assertEquals(
                run(from, "SELECT n || ',' || x FROM t WHERE x <> 'NaN'"),
                Files.readAllLines(directory.resolve("out.csv")).stream()
                        .skip(1)
                        .toList());
        assertEquals(8500, rejects().size());
        assertHas("{n=12000, x=NaN}", rejects());
    }

    @Test
    void largeObjectsBecomeBytesAndATypeOverrulesTheSource() throws Exception {
        use(Product.POSTGRES);
        run(
                from,
                "CREATE TYPE mood AS ENUM ('glad'); CREATE TABLE t AS SELECT lo_from_bytea(0, 'signed') wording, '1'::jsonb j, 'glad'::mood m");
        copy(0, "--type j=String");
        assertEquals(
                List.of("signed text text"),
                run(to, "SELECT concat_ws(' ', encode(wording, 'escape'), pg_typeof(j), pg_typeof(m)) FROM t"));
    }

    @Test
    void aNameThatPostgresCutsReplacesNoTable() throws Exception {
        use(Product.POSTGRES);
        String name = "я".repeat(32);
        from = Files.writeString(directory.resolve("in.csv"), "id,n\n1,2\n").toString();
        copy(0, "--as " + name + "1");
        assertHas("exists already", copy(2, "--as " + name + "2"));
        Files.writeString(directory.resolve("in.csv"), "id," + name + "\n1,2\n");
        assertHas("63 bytes", copy(2, ""));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB", "MYSQL"})
    void aReadHasNoTimeLimit(Product chosen) throws Exception {
        use(chosen);
        String limit = product == Product.MYSQL ? "max_execution_time" : "max_statement_time";
        boolean postgres = product == Product.POSTGRES;
        String url =
                from + (postgres ? "&options=-c%20statement_timeout=99999" : "&sessionVariables=" + limit + "=99999");
        String query = "(SELECT " + (postgres ? "current_setting('statement_timeout')" : "@@" + limit) + " AS n) q";
        assertEquals(List.of(new Row(0)), Databases.all(Jdbc.database(url).rows(query, Row.class)));
    }

    @Test
    void aKeyThatMySqlAddsIsLeftAlone() throws Exception {
        use(Product.MYSQL);
        from += "&sessionVariables=sql_generate_invisible_primary_key=ON";
        to += "&sessionVariables=sql_generate_invisible_primary_key=ON";
        run(from, "CREATE TABLE t (v int); INSERT INTO t VALUES (1), (1)");
        copy(0, MIRROR);
        copy(0, "--overwrite");
        assertEquals(List.of("2"), run(to, "SELECT count(my_row_id) FROM t"));
    }

    @Test
    void aLargeValueDoesNotStopAMirrorOfMySql() throws Exception {
        use(Product.MYSQL);
        run(
                from,
                "CREATE TABLE t (id int PRIMARY KEY, v int, j json, KEY (v));"
                        + " INSERT INTO t VALUES (1, 1, json_array(repeat('x', 300000))), (2, 1, '1'), (3, 2, '2');"
                        + " CREATE TABLE unindexed (PRIMARY KEY (id)) SELECT * FROM t");
        copy(0, MIRROR);
        assertAlike("SELECT sum(length(t.j) + length(u.j)) FROM t, unindexed u");
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aMirrorFollowsASourceThatIsConvertedToUnicode(Product chosen) throws Exception {
        use(chosen);
        run(
                from,
                "CREATE TABLE t (id int PRIMARY KEY, v int, name varchar(9)) CHARSET latin1; INSERT INTO t VALUES (1, 1, 'é')");
        copy(0, MIRROR);
        run(from, "ALTER TABLE t CONVERT TO CHARACTER SET utf8mb4; INSERT INTO t VALUES (2, 2, '東京')");
        copy(0, MIRROR);
        assertEquals(List.of("é", "東京"), run(to, "SELECT name FROM t ORDER BY id"));
    }
}
