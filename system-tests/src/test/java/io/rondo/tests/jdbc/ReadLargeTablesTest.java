package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.recorded.reject.RejectingSource;
import io.rondo.formats.table.Row;
import io.rondo.jdbc.Jdbc;
import io.rondo.tests.jdbc.Databases.Kind;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large tables of PostgreSQL come through COPY, and queries through a cursor. Both must give the same. */
@Tag("full")
class ReadLargeTablesTest extends ReadDatabases {
    record Value(
            int n,
            Short small,
            Long big,
            Boolean flag,
            Float single,
            Double twice,
            BigDecimal amount,
            BigDecimal vast,
            LocalDate day,
            LocalDateTime local,
            Instant instant,
            String padded,
            String bytes,
            String address,
            UUID id,
            List<Integer> list,
            String pair,
            @io.rondo.formats.row.Column(optional = true) Long absent) {}

    record Gap(int gap) {}

    record Vast(BigDecimal special) {}

    record Padded(int n, String pad) {}

    @BeforeAll
    static void createTable() throws Exception {
        sql(Kind.POSTGRES, """
                CREATE TYPE two AS (a int, b int);
                CREATE TABLE large AS SELECT n, (n - 5000)::int2 small, hashint8extended(n, 0) big, n % 3 = 0 flag,
                  (n / -7.0)::float4 single, n / 7.0::float8 twice,
                  round(hashint4(n) / 10::numeric ^ (3 + n % 17), n % 9) amount,
                  round(hashint4(n) * 10::numeric(60, 50) ^ (n % 70 - 35), n % 41 - 6) vast,
                  date '2000-01-01' + (n - 7000) * 128 AS day, timestamp '1970-01-01' + (n - 5000) * interval '200 days 1.000001 s' AS local,
                  to_timestamp(n * 1.001) instant, ('ü😀' || n)::char(9) padded, n::text::bytea bytes, inet '10.0.0.0' + n address,
                  md5(n::text)::uuid id, ARRAY[n, NULL] list, (NULL, NULL)::two pair, nullif(n, 3000) gap,
                  CASE n WHEN 2000 THEN numeric 'NaN' END special, repeat('x', 1000) pad
                FROM generate_series(1, 14000) n;
                ALTER TABLE large ADD PRIMARY KEY (n);
                INSERT INTO large (n, big, twice, day, local, instant) VALUES (14001, NULL, NULL, NULL, NULL, NULL),
                  (14002, -9223372036854775808, '-0', 'infinity', '-infinity', 'infinity'),
                  (14003, 0, 'NaN', '-infinity', '294276-12-31', '4713-01-01 BC')""");
    }

    private static <R, S extends Split> RecordReader<Long, R> open(Source<Long, R, S> source) throws Exception {
        return source.open(source.splits(1L << 40).get(0));
    }

    private record Rejected(List<Object> found) implements RejectingSource.Rejects {
        @Override
        public void add(String text, String column, String reason) {
            found.add(text);
        }

        @Override
        public void end(long rows) {
            found.add(rows);
        }
    }

    /** The keys and values, then the texts of the rejects, and at the end the number of rows. */
    private static List<Object> outcomeWithRejects(String table, String key, Class<?> type) throws Exception {
        List<Object> all = new ArrayList<>();
        Rejected rejected = new Rejected(new ArrayList<>());
        try (var reader = open(jdbc(Kind.POSTGRES).rows(table, key, type))) {
            assertEquals(table.equals("large"), reader instanceof BatchReader);
            ((RejectingSource.Reader) reader).setAside(rejected);
            while (reader.next()) {
                all.add(List.of(reader.key(), reader.value()));
            }
        }
        all.addAll(rejected.found());
        return all;
    }

    /** The keys and values, and at the end the failure. */
    private static List<Object> outcome(String table, String key, Class<?> type) throws Exception {
        List<Object> all = new ArrayList<>();
        try (var reader = open(jdbc(Kind.POSTGRES).rows(table, key, type))) {
            assertEquals(table.equals("large"), reader instanceof BatchReader);
            while (reader.next()) {
                all.add(List.of(reader.key(), reader.value()));
            }
        } catch (IllegalPlan e) {
            all.add(e.getMessage());
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"n\"", "small, n"})
    void keysValuesAndFailuresAreThoseOfAQuery(String key) throws Exception {
        for (var type :
                Map.of(Value.class, 14_003, Gap.class, 3000, Vast.class, 2000).entrySet()) {
            List<Object> copied = outcome("large", key, type.getKey());
            assertIterableEquals(outcome("(TABLE large) q", key, type.getKey()), copied);
            assertEquals(type.getValue(), copied.size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"n\"", "small, n"})
    void theKeysAfterARejectAreThoseOfAQuery(String key) throws Exception {
        for (Class<?> type : List.of(Gap.class, Vast.class)) {
            List<Object> copied = outcomeWithRejects("large", key, type);
            assertIterableEquals(outcomeWithRejects("(TABLE large) q", key, type), copied);
            assertEquals(List.of(14_003L), copied.subList(14_003, copied.size()));
        }
    }

    @Test
    void rangesFromASampleHaveEachRowOnce() throws Exception {
        List<List<Row>> splits = Databases.bySplit(jdbc(Kind.POSTGRES).rows("large", "gap", Row.class), 4000);
        assertEquals(upTo(14_003), sorted(splits));
        assertTrue(splits.stream().allMatch(split -> split.size() < 6000));
    }

    @Test
    void aCopyGoesOnAfterItsConnectionHasBrokenOrWasGivenUp() throws Exception {
        Jdbc database = jdbc(Kind.POSTGRES).maxConnections(1);
        try (var reader = open(database.rows("large", Padded.class))) {
            int n = 0;
            while (reader.next()) {
                assertEquals(++n, reader.value().n());
                if (n == 1) {
                    sql(
                            Kind.POSTGRES,
                            "SELECT pg_terminate_backend(pid, 9999) FROM pg_stat_activity WHERE query ~ '^COPY'");
                } else if (n == 11_000) {
                    open(database.rows("large", Padded.class)).close();
                }
            }
            assertEquals(14_003, n);
        }
    }
}
