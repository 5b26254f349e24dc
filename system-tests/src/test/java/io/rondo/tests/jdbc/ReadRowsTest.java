package io.rondo.tests.jdbc;

import static io.rondo.tests.jdbc.Databases.bySplit;
import static io.rondo.tests.jdbc.Databases.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.jdbc.Jdbc;
import io.rondo.tests.jdbc.Databases.Kind;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Values of each type, and the keys by which tables are split. */
class ReadRowsTest extends ReadDatabases {
    @OnDatabases
    void valuesArriveAsTheClientPrintsThemInAnyZone(Kind kind) throws Exception {
        List<ReadValues.Value> values = ReadValues.of(kind);
        String columns = IntStream.range(0, values.size())
                .mapToObj(i -> "c" + i + " " + values.get(i).type())
                .collect(Collectors.joining(", "));
        String literals = values.stream().map(ReadValues.Value::literal).collect(Collectors.joining(", "));
        List<String> printed = databases.client(
                kind,
                "CREATE TABLE types (" + columns + "); INSERT INTO types VALUES (" + literals
                        + "); SELECT * FROM types;");
        assertEquals(
                values.stream().map(ReadValues.Value::printed).toList(),
                List.of(printed.get(0).split("\t", -1)));
        TimeZone before = TimeZone.getDefault();
        List<String> wrong = new ArrayList<>();
        try {
            for (var zones : Map.of("UTC", "-08:00", "America/New_York", "+05:45", "Pacific/Chatham", "+00:00")
                    .entrySet()) {
                TimeZone.setDefault(TimeZone.getTimeZone(zones.getKey()));
                setServersZone(kind, zones.getValue());
                for (int i = 0; i < values.size(); i++) {
                    String read = readValue(kind, i, values.get(i).component());
                    if (!read.equals(values.get(i).read())) {
                        wrong.add(zones + ": " + values.get(i) + " gave " + read + "\n");
                    }
                }
            }
        } finally {
            TimeZone.setDefault(before);
        }
        assertEquals(List.of(), wrong);
    }

    private static void setServersZone(Kind kind, String offset) throws Exception {
        if (kind == Kind.POSTGRES) {
            sql(
                    kind,
                    "ALTER USER etl SET TimeZone = '" + offset + "'; ALTER USER etl SET IntervalStyle = iso_8601;"
                            + " ALTER USER etl SET extra_float_digits = 0; ALTER USER etl SET bytea_output = escape");
        } else if (kind == Kind.MARIADB) {
            sql(kind, "SET GLOBAL time_zone = '" + offset + "'");
        }
    }

    /** The split is made once, since it says nothing about the component. */
    private Split typesSplit;

    @SuppressWarnings("unchecked")
    private String readValue(Kind kind, int column, Class<? extends Record> type) throws Exception {
        var source = (Source<Long, ? extends Record, Split>)
                jdbc(kind).rows("(SELECT 7 AS id, c" + column + " AS v FROM types) t", "id", type);
        typesSplit = typesSplit == null ? source.splits(1000).get(0) : typesSplit;
        try {
            Object value = type.getRecordComponents()[0]
                    .getAccessor()
                    .invoke(read(source, typesSplit).get(0));
            return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
        } catch (IllegalPlan e) {
            boolean inWords = e.getMessage().startsWith("The row with the key 7 cannot be read: in column v");
            return inWords ? ReadValues.REFUSED : e.getMessage();
        }
    }

    /** Each line has a type, and the key of the row n. */
    private static final Map<Kind, String> KEYS = Map.of(Kind.POSTGRES, """
            uuid | md5(n::text)::uuid
            text COLLATE "und-x-icu" | chr(65 + n % 20 + n % 2 * 32) || 'é''\\?' || n % 3
            numeric | CASE WHEN n % 9 > 0 THEN n / 7.0 END
            real | CASE WHEN n % 9 = 0 THEN 'NaN' ELSE n / 7.0 END
            timestamptz | timestamptz '2024-11-03 05:00Z' + n * interval '1.000001 min'
            date | date '0001-03-01' - n
            bytea | sha256(n::text::bytea)
            money | n * 999.99
            int[] | ARRAY[n % 7, n]
            int | NULLIF(n % 10, 3)
            """, Kind.MARIADB, """
            uuid | md5(n)
            varchar(9) COLLATE utf8mb4_general_ci | concat(char(65 + n % 20 + n % 2 * 32), repeat(' ', n % 3))
            varchar(9) CHARACTER SET latin1 | concat('é''\\\\?', n)
            decimal(40,30) | 1 + n * 0.000000000000000000000000000001
            float | n / 7
            bigint unsigned | 18446744073709551615 - n
            timestamp(6) null | from_unixtime(1730610000 + n * 60.000001)
            date not null | if(n % 9 = 0, '0000-00-00', from_days(730000 + n))
            time | sec_to_time((n - 60) * 4000)
            varbinary(16) | unhex(md5(n))
            bit(8) | n
            int | NULLIF(n % 10, 3)
            """, Kind.SQLITE, """
            text COLLATE NOCASE | char(65 + n % 20 + n % 2 * 32)
            real | n / 7.0
            blob | CASE n % 5 WHEN 0 THEN n WHEN 1 THEN n / 7.0 WHEN 2 THEN 'x' || n WHEN 3 THEN sha3(n) END
            datetime | datetime(n * 100000, 'unixepoch')
            """);

    @OnDatabases
    void eachRowIsReadOnceByAKeyOfAnyType(Kind kind) throws Exception {
        int tables = 0;
        for (String line : KEYS.get(kind).lines().toList()) {
            String[] key = line.split(" \\| ", 2);
            String table = "keyed" + tables++;
            sql(
                    kind,
                    "CREATE TABLE " + table + " (n int, half int, k " + key[0] + "); INSERT INTO " + table
                            + " SELECT n, n % 2, " + key[1] + " FROM " + numbers(kind, ROWS));
            for (String columns : List.of("k", "half, k")) {
                List<List<Row>> splits = bySplit(jdbc(kind).rows(table, columns, Row.class), ROWS / 4);
                assertEquals(upTo(ROWS), sorted(splits), line);
                assertTrue(splits.stream().allMatch(rows -> rows.size() < ROWS / 2), line + splits);
            }
        }
    }

    @Test
    @Tag("full")
    void aKeyThatIsSortedOtherwiseThanComparedRepeatsNoRow() throws Exception {
        sql(
                Kind.MARIADB,
                "CREATE TABLE moods (n int, k enum('m', 'z', 'a', 'q')); INSERT INTO moods SELECT n, n % 4 + 1"
                        + " FROM " + numbers(Kind.MARIADB, ROWS));
        assertEquals(upTo(ROWS), sorted(bySplit(jdbc(Kind.MARIADB).rows("moods", "k", Row.class), 10)));
    }

    @OnDatabases
    void thePrimaryKeyIsFoundAndOneTaskReadsWithoutAKey(Kind kind) throws Exception {
        Jdbc database = jdbc(kind);
        String table = database.quoted("Order items");
        sql(
                kind,
                "CREATE TABLE " + table + " (n int, code varchar(3), PRIMARY KEY (code, n)); INSERT INTO " + table
                        + " SELECT n, 'NL' FROM " + numbers(kind, ROWS));
        List<List<Row>> splits = bySplit(database.rows(table, Row.class), 40);
        assertEquals(List.of(40, 40, 40), splits.stream().map(List::size).toList());
        assertEquals(upTo(ROWS), sorted(splits));
        for (var source : List.of(
                database.rows(table, List.of(), Row.class),
                database.rows("(SELECT * FROM " + table + ") q", Row.class),
                database.rows(
                        "(SELECT n, row_number() OVER (ORDER BY code) AS k FROM " + table + ") q", "k", Row.class))) {
            splits = bySplit(source, 40);
            assertEquals(1, splits.size());
            assertEquals(upTo(ROWS), sorted(splits));
        }
    }

    @OnDatabases
    void aKeyThatIsMadeUpIsRefusedAlsoInAView(Kind kind) throws Exception {
        fill(kind, "plain", ROWS);
        String random = kind == Kind.MARIADB ? "rand()" : "random()";
        sql(
                kind,
                "CREATE VIEW numbered AS SELECT n, row_number() OVER () AS i FROM plain;"
                        + " CREATE VIEW renamed AS SELECT n, i + 1 AS k FROM numbered");
        for (String table : List.of("renamed", "(SELECT n, " + random + " k FROM plain) q")) {
            assertSays(
                    "made up",
                    assertThrows(
                            IllegalPlan.class,
                            () -> jdbc(kind).rows(table, "k", Row.class).splits(100)));
            assertEquals(3, bySplit(jdbc(kind).rows(table, "n", Row.class), 40).size());
        }
    }

    @Test
    @Tag("full")
    void aQueryMayHaveAQuestionMarkAndComparesTimesInUtc() throws Exception {
        String query = "(SELECT n FROM generate_series(1, 48) n WHERE '{\"a\": 1}'::jsonb ? 'a'"
                + " AND timestamptz '2024-01-01 00:00Z' + n * interval '1 hour' <= '2024-01-02') q";
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        try {
            assertEquals(upTo(24), sorted(bySplit(jdbc(Kind.POSTGRES).rows(query, "n", Row.class), 10)));
        } finally {
            TimeZone.setDefault(before);
        }
    }
}
