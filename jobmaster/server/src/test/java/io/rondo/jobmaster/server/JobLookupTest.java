package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.server.core.JobIds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobLookupTest {
    private static List<JobStatus> jobs(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> new JobStatus(
                        "j1-" + number, 1, "", "ann", JobState.SUCCEEDED, 0, 0, null, null, null, "", Map.of()))
                .toList();
    }

    @Test
    void aSearchThatStopsEarlyLeavesOlderJobsInMemoryForTheNextPage() {
        JobList page = JobLookup.page(
                5,
                new JobList(jobs(90, 80, 3), List.of(), false, ""),
                new HistorySearch.Found(jobs(80, 70), 50),
                false);
        assertEquals(jobs(90, 80, 70), page.jobs());
        assertEquals(Optional.of(50L), JobIds.number(page.next()));
    }

    @Test
    void aFullLastPageHasNoNextOne() {
        JobList known = new JobList(jobs(9), List.of(), false, "");
        assertEquals(
                "",
                JobLookup.page(2, known, new HistorySearch.Found(jobs(8), 0), false)
                        .next());
        assertEquals(
                "j1-8",
                JobLookup.page(2, known, new HistorySearch.Found(jobs(8, 7), 7), false)
                        .next());
    }

    @Test
    void aPageOfJobsWithHugeNamesEndsEarlyAndSaysWhereToGoOn() {
        String name = "x".repeat(47_000);
        List<JobStatus> huge = IntStream.rangeClosed(1, JobLookup.MAX_JOBS)
                .mapToObj(number -> new JobStatus(
                        "j1-" + number, 1, name, "ann", JobState.RUNNING, 0, 0, null, null, null, "", Map.of()))
                .toList();
        JobList page = JobLookup.page(
                JobLookup.MAX_JOBS, new JobList(huge, List.of(), false, ""), HistorySearch.Found.NOTHING, false);
        assertTrue(Wire.of(JobList.class).encode(page).length < 2 * JobLookup.PAGE_BYTES);
        assertEquals(page.jobs().get(page.jobs().size() - 1).job(), page.next());
    }
}
