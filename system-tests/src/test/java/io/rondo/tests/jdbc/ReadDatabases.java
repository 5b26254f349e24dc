package io.rondo.tests.jdbc;

import static io.rondo.tests.jdbc.Databases.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.Jdbc;
import io.rondo.tests.jdbc.Databases.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** For tests that read real databases through the sources' own methods, so that they can act between two steps. */
abstract class ReadDatabases {
    static final int ROWS = 120;

    static Databases databases;

    record Row(int n) {}

    @BeforeAll
    static void start() {
        databases = new Databases();
    }

    @AfterAll
    static void stop() throws IOException {
        databases.close();
    }

    static Jdbc jdbc(Kind kind) throws Exception {
        return Jdbc.database(databases.url(kind));
    }

    static void sql(Kind kind, String statements) throws Exception {
        databases.client(kind, statements + ";");
    }

    /** The numbers from 1, as the column n. */
    static String numbers(Kind kind, int count) {
        return switch (kind) {
            case POSTGRES -> "generate_series(1, " + count + ") n";
            case MARIADB -> "(SELECT CAST(seq AS SIGNED) AS n FROM seq_1_to_" + count + ") s";
            case SQLITE -> "(SELECT value AS n FROM generate_series(1, " + count + "))";
        };
    }

    static void fill(Kind kind, String table, int rows) throws Exception {
        sql(
                kind,
                "CREATE TABLE " + table + " (n int PRIMARY KEY); INSERT INTO " + table + " SELECT n FROM "
                        + numbers(kind, rows));
    }

    static List<Integer> sorted(List<List<Row>> splits) {
        return splits.stream().flatMap(List::stream).map(Row::n).sorted().toList();
    }

    static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    static void assertSays(String part, Throwable failure) {
        assertTrue(failure.getMessage().contains(part), failure.getMessage());
    }

    /** Asserts that the reading is refused, and returns what it gives once that is accepted. */
    static <T> T refusedAndAccepted(Finding finding, String part, Callable<T> reading) throws Exception {
        assertRefused(finding, part, reading);
        try (Warnings.Watch accepting = Warnings.watch(Map.of("rondo.accept", finding.code()))) {
            T result = reading.call();
            assertEquals(Set.of(finding), accepting.met());
            return result;
        }
    }

    static void assertRefused(Finding finding, String part, Callable<?> reading) {
        Throwable thrown = assertThrows(Throwable.class, reading::call);
        RondoException refusal = assertInstanceOf(
                RondoException.class, thrown instanceof AssertionError ? thrown.getCause() : thrown, thrown::toString);
        assertEquals(finding.code(), refusal.code());
        assertSays(part, refusal);
    }

    /** A source that was cut as a submitter does it. */
    record Planned<S extends Split>(Source<Long, Row, S> source, List<S> splits) {
        static <S extends Split> Planned<S> of(Source<Long, Row, S> source, HeldResources held) {
            return new Planned<>(source, held.collect(() -> {
                try {
                    return source.splits(100L * ROWS / 3);
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            }));
        }

        List<Integer> rows() throws Exception {
            List<List<Row>> all = new ArrayList<>();
            for (S split : splits) {
                all.add(read(source, split));
            }
            return sorted(all);
        }

        RecordReader<Long, Row> open(int split) throws Exception {
            return source.open(splits.get(split));
        }
    }
}
