package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.undo.UndoLog;
import io.rondo.base.wire.Wire;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a master passes on to the next one by snapshots and journal. */
class JobMasterStateTest {
    private final CoreDriver driver = new CoreDriver();

    private static JobCore core() {
        return new JobCore(9, 4, CoreDriver.TIMEOUT, 100);
    }

    private static List<byte[]> pages(JobCore core) {
        List<byte[]> pages = new ArrayList<>();
        core.capture().writeTo(pages::add);
        return pages;
    }

    private static JobStatus status(JobCore core, String job) {
        return (JobStatus) core.decide(new JobCommand.Watch(job), 0).reply();
    }

    private static byte[] written(String name) throws IOException {
        try (InputStream in = JobMasterStateTest.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        }
    }

    /**
     * Checks for these jobs: one succeeded, one was killed, and one runs five maps, of which one is done and one has
     * failed.
     */
    private static void assertHasJobsOfEarlierVersion(JobCore core) {
        assertEquals(JobState.SUCCEEDED, status(core, "j1-1").state());
        assertEquals(2L, status(core, "j1-1").counters().get("records"));
        assertEquals("enough", status(core, "j1-2").failure().message());
        assertEquals(1, status(core, "j1-3").maps().done());
        assertEquals(2, status(core, "j1-3").maps().running());
        assertEquals(1, core.job("j1-3").tasks(StageKind.MAP.stage()).at(1).failures());
    }

    /** All fields must be undoable, so that a rollback restores them. */
    @Test
    void theStateConsistsOfUndoableFields() {
        Set<Class<?>> parts = Set.of(JobMasterState.class, WorkerSuspicions.class, WorkerIndex.class);
        for (Class<?> part : parts) {
            for (Field field : part.getDeclaredFields()) {
                Class<?> type = field.getType();
                boolean undone = type.getPackage() != null && type.getPackage().equals(UndoLog.class.getPackage());
                boolean constant = Modifier.isStatic(field.getModifiers());
                assertTrue(undone || constant || parts.contains(type) || type == Interner.class, field::toString);
            }
        }
    }

    @Test
    void aSnapshotOfTheVersionBeforeIsRead() throws IOException {
        JobCore core = core();
        core.restoreUnpaged(written("snapshot-of-records.bin"));
        assertHasJobsOfEarlierVersion(core);
    }

    @Test
    void theJournalOfTheVersionBeforeIsRead() throws IOException {
        JobCore core = core();
        byte[] journal = written("records.bin");
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(journal));
        while (in.available() > 0) {
            core.apply(Wire.of(JobRecord.class).decode(in.readNBytes(in.readInt())));
        }
        core.commit();
        assertHasJobsOfEarlierVersion(core);
    }

    /** Failures are reported in another order than that of their jobs, so a snapshot must not order them by job. */
    @Test
    void suspicionsSurviveAChangeOfLeader() {
        String first = driver.submit(1, 0, "rondo:/first");
        driver.submit(1, 0, "rondo:/second");
        List<AttemptId> maps = driver.join("w");
        driver.report("w", CoreDriver.failed(maps.get(1), ErrorKind.RETRYABLE, "bad disk"));
        driver.now += 300_000;
        driver.report(
                "w",
                CoreDriver.failed(new AttemptId(first, StageKind.MAP.stage(), 0, 0), ErrorKind.RETRYABLE, "bad disk"));
        JobCore next = core();
        next.restore(pages(driver.core).iterator());
        JobMasterState state = next.state();
        assertEquals(1.5, state.suspicions().of("w", driver.now));
        assertEquals(2, state.suspicions().failures("w"));
    }

    @Test
    @Tag("full")
    void aLargeJobIsWrittenInSmallPages() {
        int maps = 100_000;
        String job = driver.submit(maps, 1, "rondo:/out");
        for (AttemptId map : driver.work("w", maps, true, List.of(), List.of()).start().stream()
                .map(assignment -> assignment.attempt())
                .toList()) {
            driver.report("w", new Report.MapDone(map, map.task(), Map.of("a long name of a counter", 1L)));
        }
        SnapshotPages captured = driver.core.capture();
        driver.send(new JobCommand.Kill(job, "after the snapshot", "ann"));
        List<byte[]> pages = new ArrayList<>();
        captured.writeTo(pages::add);
        assertTrue(pages.size() > 1);
        pages.forEach(page -> assertTrue(page.length < SnapshotPages.MAX_BYTES / 4, page.length + " bytes"));
        JobCore next = core();
        next.restore(pages.iterator());
        assertEquals(JobState.RUNNING, status(next, job).state());
        assertEquals(maps, status(next, job).maps().done());
        assertEquals(maps, status(next, job).counters().get("a long name of a counter"));
    }

    @Test
    @Tag("full")
    void tasksWithManyCountersAreWrittenInSmallPages() {
        int maps = 3_000;
        driver.submit(maps, 1, "rondo:/out");
        Map<String, Long> counters = new HashMap<>();
        for (int i = 0; i < CounterLimits.MAX_FOREIGN; i++) {
            counters.put("counter-" + i, Long.MAX_VALUE);
        }
        driver.work("w", maps, true, List.of(), List.of())
                .start()
                .forEach(map -> driver.report("w", new Report.MapDone(map.attempt(), 1, counters)));
        driver.core
                .capture()
                .writeTo(page -> assertTrue(page.length < SnapshotPages.MAX_BYTES / 4, page.length + " bytes"));
    }

    @Test
    void aTaskWithTooManyCountersIsRefused() {
        driver.submit(1, 1, "rondo:/out");
        AttemptId map = driver.join("w").get(0);
        Map<String, Long> counters = new HashMap<>(Map.of("rondo.records", 1L));
        for (int i = 0; i < CounterLimits.MAX_FOREIGN; i++) {
            counters.put("counter-" + i, 1L);
        }
        driver.report("w", new Report.Progress(map, 0.5, counters));
        counters.put("one more", 1L);
        assertThrows(RondoException.class, () -> driver.report("w", new Report.MapDone(map, 1, counters)));
    }

    @Test
    void aJobDoesNotGrowWithItsRetries() {
        String job = driver.submit(0, 0, "file:/out");
        List<AttemptId> steps = driver.join("w");
        while (driver.status(job).state() != JobState.COMMITTING) {
            steps.forEach(step -> driver.report("w", new Report.OutputDone(step, "")));
            steps = driver.poll("w");
        }
        int early = 0;
        for (int i = 0; i < 500; i++) {
            driver.now += 60_000;
            for (AttemptId publish : driver.poll("w")) {
                driver.report("w", CoreDriver.failed(publish, ErrorKind.RETRYABLE, "in the way, for the time " + i));
            }
            if (i == 50) {
                early = pages(driver.core).get(0).length;
            }
        }
        assertTrue(driver.core.job(job).outputTasks().at(2).tried() > 400);
        assertEquals(early, pages(driver.core).get(0).length, 100);
    }

    @Test
    void aJobWithAnInvalidRecordIsSetAside() {
        String job = driver.submit(1, 0, "rondo:/out");
        String other = driver.submit(1, 0, "rondo:/other");
        AttemptId map = driver.join("w").get(0);
        JobRecord twice = new JobRecord.Assigned(map, "v", 1, 1);
        List<byte[]> before = pages(driver.core);
        assertThrows(IllegalArgumentException.class, () -> driver.core.apply(twice));
        driver.core.rollback();
        assertArrayEquals(before.get(0), pages(driver.core).get(0));

        driver.core.setAside(twice, "it was assigned before");
        driver.core.apply(new JobRecord.AttemptEnded(map, JobRecord.AttemptEnd.LOST, "of no interest", 2));
        driver.core.commit();
        JobCore next = core();
        next.restore(pages(driver.core).iterator());
        assertNull(next.job(job));
        assertEquals(JobState.RUNNING, status(next, other).state());
        RondoException refusal = assertThrows(RondoException.class, () -> status(next, job));
        assertEquals("job-set-aside", refusal.code());
        JobList list = (JobList) next.decide(new JobCommand.ListJobs(9), 0).reply();
        assertEquals("it was assigned before", list.setAside().get(0).cause());
    }

    @Test
    void aJobThatWasSetAsideCanBeRemoved() {
        String job = driver.submit(1, 0, "rondo:/out");
        driver.core.setAside(new JobRecord.Noted(job, ""), "damaged");
        driver.core.commit();
        driver.send(new JobCommand.Remove(job));
        JobEffect remove = new JobEffect.RemoveSetAside(job);
        assertTrue(driver.effects.contains(remove));
        StoreJob left = (StoreJob) driver.send(new JobCommand.AskStoreJob((JobEffect.OnStore) remove));
        assertEquals("n", left.submission().name());
        driver.send(new JobCommand.Removed(job));
        assertThrows(RondoException.class, () -> driver.send(new JobCommand.Remove(job)));
        assertTrue(driver.submit(1, 0, "rondo:/out").compareTo(job) > 0, "the same submission is a new job");
    }
}
