package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.rondo.testing.database.MariaDb;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests run side by side, so their servers must leave each other alone. */
@Tag("full")
class SeparateServersTest {
    @Test
    void aMariaDbThatStartsKeepsTheTemporaryTablesOfAnother() throws Exception {
        try (MariaDb first = new MariaDb();
                Connection connection = DriverManager.getConnection(first.url());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TEMPORARY TABLE scratch (id int) ENGINE=Aria");

            new MariaDb().close();

            statement.execute("DROP TEMPORARY TABLE scratch");
            assertNull(statement.getWarnings());
        }
    }
}
