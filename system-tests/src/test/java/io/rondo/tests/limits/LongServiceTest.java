package io.rondo.tests.limits;

import io.rondo.testing.postgres.Postgres;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a {@link LongService}. Set the number of its jobs with {@code -Drondo.jobs=5000}. */
@Tag("full")
class LongServiceTest {
    private static final int JOBS = Integer.getInteger("rondo.jobs", 30);

    @Test
    void anEmbeddedEngineDoesNotGrowWithItsJobs(@TempDir Path directory) throws Exception {
        try (Postgres server = new Postgres()) {
            Postgres.sql(server.url(), "CREATE TABLE things (id int); INSERT INTO things VALUES (1)");
            SmallJvm.run(
                    directory,
                    Duration.ofSeconds(300 + 2L * JOBS),
                    LongService.class,
                    server.url(),
                    Integer.toString(JOBS));
        }
    }
}
