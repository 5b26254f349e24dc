package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The ways in which people let other threads work for a mapper. Each use of the task's emitters and counters there is
 * refused, with the line that does it, on a cluster and in a test, even if the other thread's failure is ignored.
 */
@Tag("slow")
class OtherThreadsTest {
    @TempDir
    static Path directory;

    private static MiniCluster cluster;

    /** What a mapper has at hand. */
    record Tools(TaskContext context, Emitter<String, Long> out, Counter counter) {}

    private interface Use {
        void by(Tools tools) throws Exception;
    }

    enum Way implements Use {
        NEW_THREAD {
            @Override
            public void by(Tools tools) throws InterruptedException {
                inThread(() -> tools.out().emit("a", 1L));
            }
        },
        EXECUTOR {
            @Override
            public void by(Tools tools) throws Exception {
                ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
                try {
                    pool.submit(() -> tools.out().emit("a", 1L)).get();
                } finally {
                    pool.shutdown();
                }
            }
        },
        SCHEDULED {
            @Override
            public void by(Tools tools) throws Exception {
                ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
                try {
                    pool.schedule(() -> tools.out().emit("a", 1L), 1, TimeUnit.MICROSECONDS)
                            .get();
                } finally {
                    pool.shutdown();
                }
            }
        },
        PARALLEL_STREAM {
            @Override
            public void by(Tools tools) throws Exception {
                // In another pool, since a machine with one processor would use the task's thread alone.
                new ForkJoinPool(2)
                        .submit(() -> IntStream.range(0, 100)
                                .parallel()
                                .forEach(i -> tools.out().emit("a", 1L)))
                        .get();
            }
        },
        COMPLETABLE_FUTURE {
            @Override
            public void by(Tools tools) {
                CompletableFuture.runAsync(() -> tools.out().emit("a", 1L)).join();
            }
        },
        FORK_JOIN_POOL {
            @Override
            public void by(Tools tools) throws Exception {
                new ForkJoinPool(1).submit(() -> tools.out().emit("a", 1L)).get();
            }
        },
        TIMER {
            @Override
            public void by(Tools tools) {
                CompletableFuture<Void> over = new CompletableFuture<>();
                new Timer(true)
                        .schedule(
                                new TimerTask() {
                                    @Override
                                    public void run() {
                                        try {
                                            tools.out().emit("a", 1L);
                                        } finally {
                                            over.complete(null);
                                        }
                                    }
                                },
                                0);
                over.join();
            }
        },
        FIRST_USE_OF_A_NAMED_OUTPUT {
            @Override
            public void by(Tools tools) throws InterruptedException {
                inThread(() -> tools.context().<String, Long>output("named").emit("a", 1L));
            }
        },
        NAMED_OUTPUT {
            @Override
            public void by(Tools tools) throws InterruptedException {
                Emitter<String, Long> named = tools.context().output("named");
                inThread(() -> named.emit("a", 1L));
            }
        },
        NEW_COUNTER {
            @Override
            public void by(Tools tools) throws InterruptedException {
                inThread(() -> tools.context().counter("my", "new").add(1));
            }
        },
        COUNTER {
            @Override
            public void by(Tools tools) throws InterruptedException {
                inThread(() -> tools.counter().add(1));
            }
        };

        /** The thread's failure is only printed, as that of any thread. */
        private static void inThread(Runnable work) throws InterruptedException {
            Thread thread = new Thread(work);
            thread.setUncaughtExceptionHandler((failed, e) -> {});
            thread.start();
            thread.join();
        }
    }

    static final class Workshop implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Ways.class).write(Text.table(args.get(1)));
            plan.output("named", Text.table(args.get(1) + "-named"));
        }
    }

    /** Emits as the line says. */
    static final class Ways implements Mapper<Long, String, String, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext given) {
            context = given;
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) throws Exception {
            Tools tools = new Tools(context, out, context.counter("my", "known"));
            if (!line.isEmpty()) {
                Way.valueOf(line).by(tools);
            }
            out.emit("b", 2L);
        }
    }

    @BeforeAll
    static void start() {
        cluster = MiniCluster.start(MiniClusterSettings.small().with(Settings.of(Map.of("rondo.max-attempts", "1"))));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static TestJob job(String line) throws Exception {
        Path input = Files.writeString(directory.resolve("in-" + line), line + "\n");
        return TestJob.of(Workshop.class, input, directory.resolve("out-" + line))
                .setting("rondo.accept", "emitted-elsewhere"); // the planner would refuse all ways at once
    }

    @ParameterizedTest
    @EnumSource
    void eachIsRefusedWithTheLineThatDoesIt(Way way) throws Exception {
        JobStatus end = cluster.outcome(job(way.name()));
        assertEquals(JobState.FAILED, end.state(), way.name());
        String message = end.failure().toString();
        assertTrue(message.contains("thread"), message);
        assertTrue(message.contains("OtherThreadsTest.java:"), message);
        Exception refused = assertThrows(Exception.class, () -> LocalJobRunner.run(job(way.name())));
        assertTrue(refused.toString().contains("thread"), refused.toString());
    }

    @Test
    void theTasksOwnThreadIsServed() throws Exception {
        assertEquals(JobState.SUCCEEDED, cluster.outcome(job("")).state());
        assertEquals("b\t2\n", LocalJobRunner.run(job("").overwriting()).text("main"));
    }
}
