package io.rondo.tests.faults;

import io.rondo.testing.postgres.Postgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The tables of {@link CountToTables} as one output with a part for each. One statement reads both, so it would see if
 * they were filled one after the other. They have no key, which would hide rows that are written twice.
 */
record CountTables(String uri, Connection reader) implements JobOutput, AutoCloseable {
    /** Makes the tables anew, in the URL's schema. */
    static void create(String url) {
        Postgres.sql(
                url,
                "DROP TABLE IF EXISTS even, odd; CREATE TABLE even (word text, times bigint); CREATE TABLE odd (LIKE even)");
    }

    static CountTables open(String url) {
        try {
            return new CountTables(url, DriverManager.getConnection(url));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Optional<Map<String, String>> read() throws IOException {
        String lines = "SELECT coalesce(string_agg(word || E'\\t' || times, E'\\n'), '') FROM ";
        try {
            List<String> parts = Postgres.sql(reader, lines + "even UNION ALL " + lines + "odd");
            return parts.stream().allMatch(String::isEmpty)
                    ? Optional.empty()
                    : Optional.of(Map.of("even", parts.get(0), "odd", parts.get(1), "_SUCCESS", ""));
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    @Override
    public List<String> leftovers() {
        List<String> left = new ArrayList<>(Postgres.leftovers(uri));
        if (Postgres.sql(uri, "SELECT to_regclass('rondo_commits')").get(0) != null) {
            left.addAll(Postgres.sql(uri, "SELECT job FROM rondo_commits WHERE ended IS NULL"));
        }
        return left;
    }

    @Override
    public void close() {
        try {
            reader.close();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
