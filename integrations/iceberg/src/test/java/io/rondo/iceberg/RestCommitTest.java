package io.rondo.iceberg;

import static io.rondo.iceberg.Lake.Job.CLEAN;
import static io.rondo.iceberg.Lake.Job.END;
import static io.rondo.iceberg.Lake.Job.PREPARE;
import static io.rondo.iceberg.Lake.Job.PUBLISH;
import static io.rondo.iceberg.Lake.Job.RESERVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.iceberg.Lake.Job;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.TableAddress;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same steps with a REST catalog, which sets properties without a condition and can leave a commit's state open. */
@Tag("full")
class RestCommitTest extends TableCommitTest {
    private RestFront server;

    @Override
    TestCatalog catalog() throws Exception {
        server = new RestFront(directory.toString());
        return new TestCatalog(server.uri(), directory.toString());
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    /** The first makes the client throw CommitStateUnknownException, and the others answer a request that was sent twice. */
    @Test
    void aCommitThatIsAnsweredWithAnErrorKeepsItsFilesAndIsNotRepeated() throws Exception {
        int jobs = 0;
        for (int status : List.of(500, 409, 400, 401, 403, 404)) {
            Job<Sale> job = append("NL").take(RESERVE, PUBLISH);
            server.falseStatus.set(status);
            job.take(PUBLISH, END);
            assertTable(++jobs, jobs, "after " + status);
        }
    }

    @Test
    void aCommitThatIsAcceptedWithoutEffectFailsItsStep() throws Exception {
        Job<Sale> job = append("NL").take(RESERVE, PREPARE);
        for (int number = PREPARE; number < END; number++) {
            int step = number;
            server.dropsCommit.set(true);
            String message =
                    assertThrows(IOException.class, () -> job.step(step)).getMessage();
            assertTrue(message.contains("the table does not show it"), message);
            job.take(step, step + 1);
        }
        assertTable(1, 1, "afterwards");
    }

    @Test
    void lateCopiesOfRequestsDoNotLetAPublicationHappenAgain() throws Exception {
        Job<Sale> job = append("NL").take(RESERVE, CLEAN);
        append("DE").run();
        lake.load("t").expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();
        server.replay(commit -> commit.contains(job.id));
        job.take(PUBLISH, END);
        server.replay(commit -> commit.contains("add-snapshot"));
        assertTable(2, 1, "afterwards");
    }

    @Test
    void aTokenThatExpiresDuringLongWorkIsFetchedAgain() throws Exception {
        append("NL").run();
        CatalogAddress address = CatalogAddress.rest(server.uri()).withSecret("token", () -> server.token);
        server.token = "first";
        try (OpenCatalog catalog = OpenCatalog.toRead(address)) {
            server.token = "second";
            catalog.load(TableAddress.of(address, "db.t")).newAppend().commit();
        }
        server.token = null;
        assertEquals(2, lake.snapshots("t"));
    }
}
