package io.rondo.tests.jdbc;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.testing.database.Clients;
import io.rondo.testing.database.MariaDb;
import io.rondo.testing.postgres.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One database of each kind, started when it is first asked for. */
public final class Databases implements AutoCloseable {
    enum Kind {
        POSTGRES,
        MARIADB,
        SQLITE
    }

    private Postgres postgres;
    private MariaDb mariaDb;
    private Path sqlite;

    Postgres postgres() throws Exception {
        if (postgres == null) {
            postgres = Postgres.withDefaults();
        }
        return postgres;
    }

    MariaDb mariaDb() throws IOException {
        if (mariaDb == null) {
            mariaDb = new MariaDb();
        }
        return mariaDb;
    }

    private Path sqlite() throws IOException {
        if (sqlite == null) {
            sqlite = Files.createTempFile("rondo", ".db");
        }
        return sqlite;
    }

    String url(Kind kind) throws Exception {
        return switch (kind) {
            case POSTGRES -> postgres().url();
            case MARIADB -> mariaDb().url();
            case SQLITE -> "jdbc:sqlite:" + sqlite();
        };
    }

    /** Runs statements in the database's own client, with times in UTC. */
    List<String> client(Kind kind, String statements) throws Exception {
        return switch (kind) {
            case POSTGRES -> postgres().client("SET TimeZone = UTC; SET client_min_messages = error;" + statements);
            case MARIADB -> mariaDb().client("etl", "SET time_zone = '+00:00', sql_mode = '';" + statements);
            case SQLITE -> Clients.sqlite(sqlite(), statements);
        };
    }

    /** All rows of a table, whose files are local if it has any. */
    public static <R> List<R> all(Source<Long, R, ?> source) throws Exception {
        JobStorages.Use storages = JobStorages.use(uri -> new LocalStorage());
        try (storages) {
            return bySplit(source, 1_000_000).stream().flatMap(List::stream).toList();
        }
    }

    /** The values of each split, if a split has this many rows. */
    static <R, S extends Split> List<List<R>> bySplit(Source<Long, R, S> source, int rows) throws Exception {
        List<List<R>> all = new ArrayList<>();
        for (S split : source.splits(100L * rows)) {
            all.add(read(source, split));
        }
        return all;
    }

    static <R, S extends Split> List<R> read(Source<Long, R, S> source, S split) throws Exception {
        List<R> values = new ArrayList<>();
        try (RecordReader<Long, R> reader = source.open(split)) {
            while (reader.next()) {
                values.add(reader.value());
            }
        }
        return values;
    }

    @Override
    public void close() throws IOException {
        Postgres first = postgres;
        MariaDb second = mariaDb;
        try (first;
                second) {
            if (sqlite != null) {
                Files.delete(sqlite);
            }
        }
    }
}
