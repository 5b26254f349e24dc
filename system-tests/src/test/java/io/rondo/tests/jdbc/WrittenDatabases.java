package io.rondo.tests.jdbc;

import io.rondo.testing.database.Clients;
import io.rondo.testing.database.MariaDb;
import io.rondo.testing.postgres.Postgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A database of each kind that commits in its own way. Servers start when they are first needed. */
public final class WrittenDatabases implements AutoCloseable {
    public enum Kind {
        POSTGRES("PostgreSQL as it comes"),
        POSTGRES_XA("PostgreSQL with prepared transactions"),
        POSTGRES_PUBLISHED("PostgreSQL with a publication of all tables"),
        MARIADB("MariaDB"),
        /** The driver calls the server MySQL, so no transaction is prepared. */
        MARIADB_AS_MYSQL("MariaDB, treated as MySQL"),
        SQLITE("SQLite");

        public final String title;

        Kind(String title) {
            this.title = title;
        }

        public boolean isPostgres() {
            return name().startsWith("POSTGRES");
        }

        public boolean isMariaDb() {
            return name().startsWith("MARIADB");
        }

        public boolean prepares() {
            return this == POSTGRES_XA || this == MARIADB;
        }
    }

    /** An empty schema, database or file. */
    public record Schema(Kind kind, String name, String url) {
        /** Runs statements, and returns the first column of the first one's rows. */
        public List<String> sql(String statements) {
            if (kind != Kind.SQLITE) {
                return kind.isMariaDb() ? MariaDb.sql(url, statements) : Clients.sql(url, statements);
            }
            return Stream.of(statements.split(";"))
                    .map(statement -> Clients.sql(url, statement))
                    .toList()
                    .get(0);
        }

        /** Prepared transactions, and staging tables or files. */
        public List<String> leftovers() {
            if (kind.isPostgres()) {
                return Postgres.leftovers(url);
            } else if (kind.isMariaDb()) {
                List<String> left = new ArrayList<>(sql("XA RECOVER"));
                left.addAll(sql("SHOW TABLES").stream()
                        .filter(table -> table.matches("rondo_[0-9a-f]{32}"))
                        .toList());
                return left;
            }
            try (Stream<Path> files = Files.list(Path.of(name).getParent())) {
                return files.map(Path::toString)
                        .filter(file -> file.startsWith(name + "-rondo"))
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final Path directory;
    private Postgres plain;
    private Postgres preparing;
    private MariaDb mariaDb;
    private int schemas;

    public WrittenDatabases(Path directory) {
        this.directory = directory;
    }

    /** Its database {@code published} has a publication of all tables. */
    Postgres plain() throws Exception {
        if (plain == null) {
            plain = Postgres.withDefaults("wal_level=logical");
            Postgres.sql(plain.adminUrl(), "CREATE DATABASE published OWNER etl");
            Postgres.sql(inDatabase("published", plain.adminUrl()), "CREATE PUBLICATION everything FOR ALL TABLES");
        }
        return plain;
    }

    static String inDatabase(String name, String url) {
        return url.replace("/postgres?", "/" + name + "?");
    }

    Postgres preparing() throws Exception {
        if (preparing == null) {
            preparing = new Postgres();
        }
        return preparing;
    }

    /** Its mode lets values be cut, as in old installations, and it has the snapshot isolation of new ones. */
    MariaDb mariaDb() throws IOException {
        if (mariaDb == null) {
            mariaDb = new MariaDb("--sql-mode=", "--default-time-zone=+05:45", "--loose-innodb-snapshot-isolation=ON");
        }
        return mariaDb;
    }

    public Schema newSchema(Kind kind) throws Exception {
        String name = kind == Kind.SQLITE ? directory.resolve(schemas++ + ".db").toString() : "test" + schemas++;
        String url = switch (kind) {
            case POSTGRES -> plain().newSchema(name);
            case POSTGRES_XA -> preparing().newSchema(name);
            case POSTGRES_PUBLISHED -> {
                String published = inDatabase("published", plain().url());
                Postgres.sql(published, "CREATE SCHEMA " + name);
                yield published + "&currentSchema=" + name;
            }
            case MARIADB -> mariaDb().newSchema(name);
            case MARIADB_AS_MYSQL -> mariaDb().newSchema(name) + "&useMysqlMetadata=true";
            case SQLITE -> "jdbc:sqlite:" + name + "?foreign_keys=true&synchronous=off";
        };
        return new Schema(kind, name, url);
    }

    /** Kills the server and starts it again. SQLite has none. */
    public void crash(Kind kind) throws Exception {
        if (kind.isPostgres()) {
            Postgres server = kind == Kind.POSTGRES_XA ? preparing : plain;
            server.kill();
            server.start();
        } else if (kind.isMariaDb()) {
            mariaDb.kill();
            mariaDb.start();
        }
    }

    @Override
    @SuppressWarnings("try")
    public void close() throws IOException {
        try (Postgres first = plain;
                Postgres second = preparing;
                MariaDb third = mariaDb) {
            // Closes those that were started.
        }
    }
}
