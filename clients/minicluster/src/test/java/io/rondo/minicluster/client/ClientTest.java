package io.rondo.minicluster.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.client.Job;
import io.rondo.client.JobFailed;
import io.rondo.client.JobFailed.Reason;
import io.rondo.client.JobResult;
import io.rondo.client.Progress;
import io.rondo.client.Rondo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single jobs through the client. */
@MiniClusterTest
class ClientTest {
    private static final Semaphore STUCK = new Semaphore(0);

    @TempDir
    Path directory;

    /** Counts lines; fails at the line "fail", and never gets past "wait". */
    static final class Count implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Lines.class).fold(Long::sum).write(Text.table(args.get(1)));
        }
    }

    static final class Lines implements Mapper<Long, String, String, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext given) {
            context = given;
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) throws InterruptedException {
            if (line.equals("fail")) {
                throw new IllegalStateException("as told");
            }
            if (line.equals("wait")) {
                STUCK.release();
                new CountDownLatch(1).await();
            }
            context.counter("lines", "of.all").add(1);
            out.emit(line, 1L);
        }
    }

    private String input(String... lines) throws IOException {
        return Files.write(directory.resolve("in"), List.of(lines)).toString();
    }

    private String output() {
        return directory + "/out";
    }

    private String result() throws IOException {
        return Files.readString(Path.of(output(), "part-r-00000"));
    }

    @Test
    void manyListenersShareFewThreadsAndAllHearOfTheEnd(Rondo rondo) throws Exception {
        int listeners = 300;
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        CountDownLatch begun = new CountDownLatch(listeners);
        CountDownLatch ended = new CountDownLatch(listeners);
        Job job = rondo.job(Count.class, input("wait"), output()).submit();
        STUCK.acquire();
        for (int i = 0; i < listeners; i++) {
            AtomicBoolean first = new AtomicBoolean(true);
            job.onProgress(progress -> {
                threads.add(Thread.currentThread());
                if (first.getAndSet(false)) {
                    begun.countDown();
                }
                if (progress.ended()) {
                    ended.countDown();
                }
            });
        }
        begun.await();
        assertTrue(threads.size() <= 64, threads.size() + " threads");
        job.kill("All have heard of it.");
        ended.await();
    }

    @Test
    void aJobReportsItsProgressAndCounters(Rondo rondo) throws Exception {
        CompletableFuture<Progress> last = new CompletableFuture<>();
        Job job = rondo.job(Count.class, input("a", "b", "a"), output())
                .submit()
                .onProgress(progress -> {
                    if (progress.ended()) {
                        last.complete(progress);
                    }
                });

        JobResult result = job.await();

        assertEquals("a\t2\nb\t1\n", result());
        assertEquals(3, result.counter("lines", "of.all"));
        assertEquals(1.0, last.get().share());
        assertEquals(2, last.get().stages().size());
        assertEquals(result, rondo.attach(job.id()).await(Duration.ZERO));
    }

    @Test
    void refusalsAndFailuresSayWhatTheyAre(Rondo rondo) throws Exception {
        String input = input("fail");
        assertEquals(
                Reason.REFUSED,
                assertThrows(JobFailed.class, () -> rondo.run(Count.class, input))
                        .reason());
        assertEquals(
                Reason.REFUSED,
                assertThrows(JobFailed.class, rondo.attach("j9-999")::await).reason());
        assertEquals(
                "unknown-setting",
                assertThrows(
                                JobFailed.class,
                                () -> rondo.setting("rondo.reducer", "1").run(Count.class, input, output()))
                        .code());
        assertEquals(
                "output-exists",
                assertThrows(JobFailed.class, () -> rondo.checkOutput(input)).code());
        String advice =
                assertThrows(JobFailed.class, () -> rondo.checkOutput(input)).getMessage();
        assertTrue(advice.endsWith("\nIn Java, call overwrite() for --overwrite."), advice);

        JobFailed failed = assertThrows(JobFailed.class, () -> rondo.run(Count.class, input, output()));
        assertEquals(Reason.FAILED, failed.reason());
        assertTrue(failed.getMessage().contains("as told"), failed.getMessage());
    }

    @Test
    void aJobOutlivesAWaitAndItsClientUntilAnotherKillsIt(MiniCluster cluster) throws Exception {
        Job job;
        try (Rondo first = Rondo.on(cluster.engine())) {
            job = first.job(Count.class, input("wait"), output()).submit();
            STUCK.acquire();
            assertEquals(
                    Reason.TIMED_OUT,
                    assertThrows(JobFailed.class, () -> job.await(Duration.ofMillis(10)))
                            .reason());
        }
        assertThrows(IllegalStateException.class, job::await);

        Job attached = cluster.client().attach(job.id());
        assertFalse(attached.progress().ended());
        attached.kill("enough");
        assertEquals(
                Reason.KILLED, assertThrows(JobFailed.class, attached::await).reason());
    }

    @Test
    void anInterruptKillsTheJobThatAThreadRuns(MiniCluster cluster) throws Exception {
        FutureTask<JobResult> run = new FutureTask<>(() -> cluster.client().run(Count.class, input("wait"), output()));
        Thread thread = new Thread(run);
        thread.start();
        STUCK.acquire();
        thread.interrupt();

        assertEquals(
                InterruptedException.class,
                assertThrows(ExecutionException.class, run::get).getCause().getClass());
        assertEquals(JobState.KILLED, cluster.protocols().jobs().list(1).get(0).state());
    }

    @Test
    void aLambdaTakesMegabytesAlong(Rondo rondo) throws Exception {
        Map<String, Long> squares = new HashMap<>();
        for (long i = 0; i < 100_000; i++) {
            squares.put("number " + i, i * i);
        }
        String input = input("number 99999");
        String output = output();

        rondo.run(plan -> plan.read(Text.lines(input))
                .map((offset, line, out) -> out.emit(line, squares.get(line)), String.class, Long.class)
                .fold(Long::sum)
                .write(Text.table(output)));

        assertEquals("number 99999\t9999800001\n", result());
    }

    @Test
    @Tag("full")
    void aClosedEmbeddedEngineLeavesNoThreadsAndNoPartialOutput() throws Exception {
        ThreadGroup group = new ThreadGroup("embedded");
        FutureTask<Job> run = new FutureTask<>(() -> {
            try (Rondo rondo = Rondo.embedded()) {
                Job job =
                        rondo.job(Count.class, input("wait"), output()).submit().onProgress(progress -> {});
                STUCK.acquire();
                return job;
            }
        });
        new Thread(group, run).start();
        run.get();

        assertArrayEquals(new String[] {"in"}, directory.toFile().list());
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (group.equals(thread.getThreadGroup()) && thread.getName().startsWith("rondo-")) {
                thread.join(30_000);
                assertFalse(thread.isAlive(), thread.getName());
            }
        }
    }
}
