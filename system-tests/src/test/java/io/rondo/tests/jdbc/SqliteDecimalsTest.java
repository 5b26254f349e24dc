package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.formats.row.Decimal;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns that Rondo creates for decimals in SQLite, whose numbers have 15 digits. */
@Tag("full")
class SqliteDecimalsTest {
    private static Rondo rondo;

    @TempDir
    Path directory;

    record Id(int id) {}

    record Price(int id, BigDecimal price) {}

    record Wide(int id, @Decimal(precision = 18, scale = 2) BigDecimal price) {}

    @BeforeAll
    static void start() {
        rondo = Rondo.embedded();
    }

    @AfterAll
    static void stop() {
        rondo.close();
    }

    private String url() {
        return "jdbc:sqlite:" + directory.resolve("shop.db");
    }

    private <R> void write(Class<R> type, WriteMode mode, List<R> rows) throws Exception {
        String url = url();
        rondo.run(
                plan -> plan.createDataset(rows, type).write(Jdbc.database(url).table("prices", type, mode)));
    }

    private static List<Price> prices(List<String> texts) {
        List<Price> prices = new ArrayList<>();
        texts.forEach(text -> prices.add(new Price(prices.size(), new BigDecimal(text))));
        return prices;
    }

    private String ask(String expression) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url());
                ResultSet row = connection.createStatement().executeQuery("SELECT " + expression + " FROM prices")) {
            row.next();
            return row.getString(1);
        }
    }

    private void assertKept(List<Price> written) throws Exception {
        assertEquals(
                written.stream().map(row -> row.price().stripTrailingZeros()).toList(),
                Databases.all(Jdbc.database(url()).rows("prices", Price.class)).stream()
                        .sorted(Comparator.comparingInt(Price::id))
                        .map(row -> row.price().stripTrailingZeros())
                        .toList());
    }

    @Test
    void sqlComparesThemAsNumbers() throws Exception {
        write(Price.class, WriteMode.append().creatingTable(), prices(List.of("9.50", "10.25")));
        assertEquals("10.25", ask("max(price)"));

        JobFailed refusal = assertThrows(
                JobFailed.class, () -> write(Price.class, WriteMode.append(), prices(List.of("0.1234567890123456"))));
        assertTrue(refusal.getMessage().contains("15 digits"), refusal::getMessage);
    }

    @Test
    void soItDoesInAWideColumnThatAMirrorGains() throws Exception {
        WriteMode mirror = WriteMode.upsert("id").mirroring();
        write(Id.class, mirror, List.of(new Id(1)));
        write(Wide.class, mirror, List.of(new Wide(1, new BigDecimal("9.50")), new Wide(2, new BigDecimal("10.25"))));
        assertEquals("10.25", ask("max(price)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1234567890123456", "1234567890123450000.00", "9223372036854775808", "1E+400", "1E-400"})
    void aValueThatNoNumberHoldsMakesAColumnOfText(String value) throws Exception {
        List<Price> written = prices(List.of("1.5", value));
        write(Price.class, WriteMode.upsert("id").creatingTable(), written);
        assertEquals("text", ask("min(typeof(price))"));
        assertKept(written);
    }

    @Test
    void allDigitsComeBack() throws Exception {
        Random random = new Random(1);
        List<Price> written = prices(Stream.concat(
                        Stream.of("0", "-0.00", "1E+3", "9223372036854775807", "1.500000000000000000"),
                        Stream.generate(() -> BigDecimal.valueOf(
                                                random.nextLong() % 1_000_000_000_000_000L, random.nextInt(39))
                                        .toString())
                                .limit(20_000))
                .toList());
        write(Price.class, WriteMode.append().creatingTable(), written);
        assertEquals("real", ask("max(typeof(price))"));
        assertKept(written);
    }
}
