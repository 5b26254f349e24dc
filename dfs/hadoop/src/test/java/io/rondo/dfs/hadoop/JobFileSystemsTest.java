package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.engine.data.storage.JobStorages;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class JobFileSystemsTest {
    private static final String ADDRESS = "127.0.0.1:1";

    /** Its storages only tell whose they are. */
    private static JobStorages.Use workFor(String job) {
        JobStorages.Use use = JobStorages.use(uri -> {
            throw new UnsupportedOperationException(job);
        });
        JobFileSystems.useThoseOfThread(ADDRESS);
        return use;
    }

    private static String owner() {
        return assertThrows(UnsupportedOperationException.class, () -> JobFileSystems.store(null))
                .getMessage();
    }

    @Test
    void aJobsStoreIsForgottenWhenItsWorkEnds() {
        workFor("ended").close();

        assertEquals(Optional.empty(), JobFileSystems.store(null));
        assertEquals(Optional.empty(), JobFileSystems.store(ADDRESS));
    }

    @Test
    void aThreadKeepsItsJobsStoreAndLendsItToThreadsWithoutAJob() throws Exception {
        ExecutorService other = Executors.newSingleThreadExecutor();
        JobStorages.Use first = workFor("first");
        try (first) {
            JobStorages.Use second = other.submit(() -> workFor("second")).get();
            String meanwhile = owner();
            other.submit(second::close).get();

            assertEquals("first", meanwhile);
            assertEquals("first", other.submit(JobFileSystemsTest::owner).get());
        } finally {
            other.shutdown();
        }
    }
}
