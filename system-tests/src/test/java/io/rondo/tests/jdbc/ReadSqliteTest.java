package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.table.Schema;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SQLite's large tables are sampled and scanned by the numbers of their rows, and its texts come as bytes. */
class ReadSqliteTest {
    private static final int ROWS = 30_000;
    private static final String NUMBERS =
            "WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < " + ROWS + ") ";

    @TempDir
    Path directory;

    record Numbered(int n) {}

    record Words(String v) {}

    record Times(LocalDate day, LocalDateTime local, Instant instant) {}

    private Jdbc database(String... statements) throws Exception {
        String url = "jdbc:sqlite:" + directory.resolve("test.db");
        try (var connection = DriverManager.getConnection(url + "?synchronous=off")) {
            for (String statement : statements) {
                Clients.sql(connection, statement);
            }
        }
        return Jdbc.database(url);
    }

    private static Schema schemaOf(Jdbc database) throws Exception {
        return database.tables().describe(List.of("t")).get(0).schema();
    }

    /** The last two leave the sample almost empty. */
    @ParameterizedTest
    @ValueSource(strings = {"4 * n", "-5 * n", "n * n", "iif(n = 1, -9223372036854775808, 9223372036854775807 - n)"})
    void rangesHaveEachRowOnceHoweverRowsAreNumbered(String rowNumber) throws Exception {
        Jdbc database = database(
                "CREATE TABLE t (n int, k text)",
                NUMBERS + "INSERT INTO t (rowid, n, k) SELECT " + rowNumber
                        + ", n, iif(n % 50 = 0, NULL, n * 7919 % 10007) FROM s");
        for (String key : List.of("k", "rowid")) {
            List<List<Numbered>> splits = Databases.bySplit(database.rows("t", key, Numbered.class), ROWS / 5);
            assertEquals(
                    IntStream.rangeClosed(1, ROWS).boxed().toList(),
                    splits.stream()
                            .flatMap(List::stream)
                            .map(Numbered::n)
                            .sorted()
                            .toList());
            assertTrue(splits.size() < 10 && splits.stream().allMatch(split -> split.size() < ROWS / 3));
        }
    }

    @Test
    void aTableNeedsNoNumbersOfRows() throws Exception {
        Jdbc database =
                database("CREATE TABLE t (n INTEGER PRIMARY KEY) WITHOUT ROWID", "INSERT INTO t VALUES (1), (1000000)");
        assertEquals(Long.class, schemaOf(database).typeOf("n"));
        assertEquals(2, Databases.all(database.rows("t", Numbered.class)).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, ROWS / 2, ROWS})
    void oneValueAnywhereChangesTheTypeOfItsColumn(int odd) throws Exception {
        Jdbc database = database(
                "CREATE TABLE t (whole int, day date, time datetime, price numeric(6, 2), twice boolean, bytes text,"
                        + " good_day date, good_time datetime, good_price numeric(6, 2))",
                NUMBERS + """
                        INSERT INTO t (rowid, whole, day, time, price, twice, bytes, good_day, good_time, good_price)
                        SELECT 4 * n, iif(odd, 1.5, n), iif(odd, '2023-02-29', '2024-02-29'),
                          iif(odd, '2024-04-31 10:00:00', '2024-04-30 10:00:00'), iif(odd, 1.005, n / 100.0),
                          iif(odd, 'yes', n %% 3), iif(odd, x'00', 'a'), iif(odd, NULL, '0001-01-01'),
                          iif(odd, '2024-04-30T10:00:00.5', '2024-04-30 10:00:00'), n / 100.0
                        FROM (SELECT n, n = %d AS odd FROM s)""".formatted(odd));
        Schema found = schemaOf(database);
        assertEquals(
                List.<Class<?>>of(
                        Double.class,
                        String.class,
                        String.class,
                        Double.class,
                        String.class,
                        byte[].class,
                        LocalDate.class,
                        LocalDateTime.class,
                        BigDecimal.class),
                found.names().stream().map(found::typeOf).toList());
    }

    @Test
    void aTableMayHaveMoreColumnsThanAnExpressionHasLevels() throws Exception {
        String columns =
                IntStream.range(0, 1200).mapToObj(i -> "c" + i + " int").collect(Collectors.joining(", "));
        Jdbc database = database("CREATE TABLE t (" + columns + ")", "INSERT INTO t (c1199) VALUES ('a')");
        assertEquals(String.class, schemaOf(database).typeOf("c1199"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16le", "UTF-16be"})
    void textsArriveInAnyEncoding(String encoding) throws Exception {
        Jdbc database = database(
                "PRAGMA encoding = '" + encoding + "'",
                "CREATE TABLE t (n INTEGER PRIMARY KEY, v)",
                "INSERT INTO t (v) VALUES (''), (NULL), ('ü😀'), ('愡'), ('a' || char(0) || 'b'), (7), (0.5), (x'41')");
        assertEquals(
                "[, null, ü😀, 愡, a\0b, 7, 0.5, A]",
                Databases.all(database.rows("t", Words.class)).stream()
                        .map(Words::v)
                        .toList()
                        .toString());
    }

    @Test
    void usualAndOtherTimesMeanTheSame() throws Exception {
        Jdbc database = database("CREATE TABLE t (n INTEGER PRIMARY KEY, day, local, instant)", """
                INSERT INTO t (day, local, instant) VALUES ('2024-02-29', '2024-02-29 00:00:00', '2024-02-29T10:00:00.25'),
                  ('2024-02-29 00:00:00', '2024-02-29', '2024-02-29 11:00:00.25+01')""");
        var times = new Times(
                LocalDate.of(2024, 2, 29),
                LocalDateTime.of(2024, 2, 29, 0, 0),
                Instant.parse("2024-02-29T10:00:00.25Z"));
        assertEquals(List.of(times, times), Databases.all(database.rows("t", Times.class)));

        database("UPDATE t SET local = '2023-02-29 00:00:00'");
        assertThrows(IllegalPlan.class, () -> Databases.all(database.rows("t", Times.class)));
    }
}
