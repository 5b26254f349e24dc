package io.rondo.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.testing.Conditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A submission is loaded once, and loading one does not delay others. */
@Timeout(30)
class KnownJobsTest {
    private final KnownJobs jobs = new KnownJobs();

    private static JobSubmission submission(String name) {
        ProgramCode code = new ProgramCode("Program", List.of(), List.of());
        return new JobSubmission(name, name, "user", code, "", "/job", 1, 1, List.of(), Map.of());
    }

    /** Both names have the same hash code, so ConcurrentHashMap would lock them together. */
    @Test
    void loadingOneJobDoesNotBlockAnother() {
        JobSubmission slow = jobs.get("Aa", asked -> {
            assertEquals("Aa".hashCode(), "BB".hashCode());
            CompletableFuture<JobSubmission> other =
                    CompletableFuture.supplyAsync(() -> jobs.get("BB", KnownJobsTest::submission));
            Conditions.until("the other job is loaded", other::isDone);
            assertEquals("BB", other.join().name());
            return submission(asked);
        });
        assertEquals("Aa", slow.name());
    }

    @Test
    void aJobIsLoadedAgainOnlyAfterAFailure() {
        AtomicInteger calls = new AtomicInteger();
        assertThrows(
                RondoException.class,
                () -> jobs.get("job", asked -> {
                    calls.incrementAndGet();
                    throw RondoException.retryable(ErrorCode.NO_CLUSTER, "nobody answers");
                }));
        JobSubmission first = jobs.get("job", asked -> {
            calls.incrementAndGet();
            return submission(asked);
        });
        assertSame(first, jobs.get("job", asked -> submission("another")));
        assertEquals(2, calls.get());
    }

    /** The first caller may have failed because its own attempt was cancelled. */
    @Test
    void afterAFailureAWaitingThreadLoadsTheValue() {
        List<CompletableFuture<JobSubmission>> waiting = new ArrayList<>();
        assertThrows(
                RondoException.class,
                () -> jobs.get("job", asked -> {
                    waiting.add(CompletableFuture.supplyAsync(() -> jobs.get("job", KnownJobsTest::submission)));
                    throw RondoException.retryable("interrupted", "the attempt was cancelled");
                }));
        assertEquals("job", waiting.get(0).join().name());
    }
}
