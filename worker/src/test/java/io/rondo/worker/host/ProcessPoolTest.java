package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.base.config.Settings;
import io.rondo.base.security.Secrets;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.testing.clock.ManualClock;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.child.ToChild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real task processes, whose jobs run no attempt and so call no cluster. */
@Tag("full")
class ProcessPoolTest {
    private static final long HEAP = 64 << 20;
    private static final TaskJvm JVM = new TaskJvm(
            new TaskMemory.ProcessSize(HEAP, HEAP / 4, 1), new UserOptions(Map.of(), true, List.of()), false);
    private static final JobSubmission JOB = new JobSubmission(
            "submission",
            "idle",
            "ann",
            new JobSubmission.ProgramCode("Idle", List.of(), List.of()),
            "",
            "/job",
            1,
            1,
            List.of(),
            Map.of());

    @TempDir
    Path scratch;

    private final ManualClock clock = new ManualClock();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private ProcessPool pool;
    private Path workingDirectory;

    @BeforeEach
    void start() {
        pool = new ProcessPool(scratch, Optional.empty(), Optional.empty(), 2 * HEAP, 1, clock);
    }

    @AfterEach
    void stop() {
        pool.close();
        timer.shutdownNow();
    }

    @Test
    void aWarmProcessEndsFifteenMinutesAfterItsLastJob() throws Exception {
        ChildProcess process = run("j1-1");
        pass(Duration.ofMinutes(14));
        assertSame(process, run("j1-2"));
        pass(Duration.ofMinutes(14));
        assertFalse(process.gone());

        pass(Duration.ofMinutes(1));
        assertFalse(Files.exists(workingDirectory));
        CountDownLatch exited = new CountDownLatch(1);
        process.onExit(exited::countDown);
        exited.await();
        assertNotSame(process, run("j1-3"));
    }

    @Test
    void aJobThatNeedsALargerHeapGetsANewProcessWhichNoSmallJobInherits() throws Exception {
        ChildProcess small = use("j1-1", HEAP);
        ChildProcess large = use("j1-1", 2 * HEAP);
        assertFalse(small.isAlive());
        assertSame(large, use("j1-1", HEAP));
        pool.forget("j1-1");
        assertNotSame(large, run("j1-2"));
    }

    private void pass(Duration time) {
        clock.advance(time);
        pool.endWarm(kind -> false);
    }

    /** Runs a job that takes an hour, and returns its process. */
    private ChildProcess run(String job) throws Exception {
        ChildProcess process = use(job, HEAP);
        pass(Duration.ofHours(1));
        pool.forget(job);
        return process;
    }

    private ChildProcess use(String job, long heapBytes) throws Exception {
        TaskProcesses how = TaskProcesses.of(Settings.of(Map.of()), List.of(), Secrets.ofUser());
        ProcessPool.Member member = pool.acquire(new ProcessPool.Request(
                new RunningAttempt(new AttemptId(job, 0, 0, 0), report -> {}),
                Optional.of(new Workspace.Kind(JOB.user(), "", JVM, List.of())),
                heapBytes,
                false,
                workspace -> ChildProcess.start(how, JVM, workspace, JOB, Optional.empty(), timer, System.err::write),
                (process, workspace) -> begin(job, process, workspace)));
        pool.release(member);

        return member.process();
    }

    private void begin(String job, ChildProcess process, Workspace workspace) {
        workingDirectory = workspace.workingDirectory();
        process.begin(
                new ToChild.Begin(
                        job,
                        JOB,
                        "worker",
                        List.of("127.0.0.1:0"),
                        "",
                        workspace.jobDirectory().getParent().toString(),
                        JVM.size().engine(),
                        1,
                        new ToChild.Store(1, 1, 1 << 20, 1_000),
                        Optional.empty(),
                        false,
                        Map.of(),
                        Integer.MAX_VALUE),
                new JobMapOutputs(job, workspace.jobDirectory(), null));
    }
}
