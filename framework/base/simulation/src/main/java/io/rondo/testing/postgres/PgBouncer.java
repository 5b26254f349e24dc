package io.rondo.testing.postgres;

import io.rondo.testing.database.ServerHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The machine's PgBouncer in transaction mode, in front of a {@link Postgres}. */
public final class PgBouncer implements AutoCloseable {
    private final Path program =
            ServerHome.program("pgbouncer", List.of(Path.of("/usr/sbin")), "pgbouncer", "RONDO_NEEDS_PGBOUNCER");
    private final ServerHome home = new ServerHome("pgbouncer");

    /**
     * Skips the test if PgBouncer is not installed, unless {@code RONDO_NEEDS_PGBOUNCER} is set.
     *
     * @param poolSize how many connections to the server all clients share
     */
    public PgBouncer(Postgres server, int poolSize) throws IOException {
        Files.writeString(home.file("users"), "\"etl\" \"" + Postgres.PASSWORD + "\"\n");
        Files.writeString(home.file("pgbouncer.ini"), """
                [databases]
                postgres = host=127.0.0.1 port=%d
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = md5
                auth_file = users
                pool_mode = transaction
                default_pool_size = %d
                ignore_startup_parameters = extra_float_digits
                """.formatted(server.port(), home.port(), poolSize));
        home.start(List.of(program.toString(), "pgbouncer.ini"), () -> Postgres.answers(url()));
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + home.port() + "/postgres?sslmode=disable&user=etl&password="
                + Postgres.PASSWORD;
    }

    @Override
    public void close() throws IOException {
        home.close();
    }
}
