package io.rondo.tests.limits;

import com.sun.management.UnixOperatingSystemMXBean;
import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.client.Rondo;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.engine.planned.job.JobClassLoader;
import io.rondo.jdbc.Jdbc;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * A service that runs jobs with a JDBC driver's jar on one embedded engine. It fails unless it uses as much after the
 * last job as after a tenth of them. Arguments: the database's URL, and the number of jobs.
 */
final class LongService {
    private static final int MIN_FIRST_JOBS = 10;
    private static final int HISTORY_JOBS = 200;
    private static final int MAX_CALLERS = 8;
    private static final int JOBS_PER_CALLER = 100;
    private static final String IDS = "ids.txt";

    /** Every job loads and registers the driver. A query costs several such jobs, so only one in this many makes one. */
    private static final int QUERY_EVERY = 10;

    /** Finished jobs in memory, which would otherwise follow the machine's speed. */
    private static final int KEPT_JOBS = 40;

    /** Idle threads of pools end after a minute. */
    private static final Duration SETTLING = Duration.ofSeconds(90);

    private LongService() {}

    /** Leaves behind what libraries do: a registered driver, a thread, and an object in a ThreadLocal. */
    public static final class Export implements Program {
        private static final ThreadLocal<Row> LAST = new ThreadLocal<>();

        record Row(long id) {}

        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Row> rows = args.get(0).equals(IDS)
                    ? plan.read(Text.lines(IDS)).map(line -> new Row(Long.parseLong(line)))
                    : plan.read(Jdbc.database(args.get(0)).rows("things", "id", Row.class));
            rows.map(Export::remember).write(Text.values(args.get(1)));
        }

        private static long remember(Row row) {
            LAST.set(row);
            Thread waiting = new Thread(Export::waitForEver);
            waiting.setDaemon(true);
            waiting.start();
            return row.id();
        }

        private static void waitForEver() {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private record Use(long heapKiB, long metaspaceKiB, int classes, int threads, long openFiles, long files) {
        static Use now() {
            System.gc();
            return new Use(
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 10,
                    ManagementFactory.getMemoryPoolMXBeans().stream()
                            .filter(pool -> pool.getName().equals("Metaspace"))
                            .mapToLong(pool -> pool.getUsage().getUsed() >> 10)
                            .sum(),
                    ManagementFactory.getClassLoadingMXBean().getLoadedClassCount(),
                    ManagementFactory.getThreadMXBean().getThreadCount(),
                    ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                            .getOpenFileDescriptorCount(),
                    filesIn(new File(".")));
        }

        /** Files may vanish meanwhile, which {@code Files.walk} does not allow. */
        private static long filesIn(File file) {
            File[] children = file.listFiles();
            return children == null
                    ? 1
                    : Arrays.stream(children).mapToLong(Use::filesIn).sum();
        }

        /** A job whose classes stay costs 1.4 MiB of metaspace, 190 classes and a thread. */
        boolean isAbout(Use first, int roomInHistory) {
            return heapKiB <= first.heapKiB + 6_000
                    && metaspaceKiB <= first.metaspaceKiB + 4_000
                    && classes <= first.classes + 600
                    && threads <= first.threads + 10
                    && openFiles <= first.openFiles + 10
                    && files <= first.files + roomInHistory + KEPT_JOBS;
        }
    }

    public static void main(String[] args) throws Exception {
        int jobs = Integer.parseInt(args[1]);
        int firstJobs = Math.max(MIN_FIRST_JOBS, jobs / 10);
        int callers = Math.min(MAX_CALLERS, 1 + jobs / JOBS_PER_CALLER);
        int roomInHistory = Math.max(0, Math.min(jobs, HISTORY_JOBS) - firstJobs);
        Files.writeString(Path.of(IDS), "1\n");
        try (URLClassLoader jar = new JobClassLoader(List.of(programJar()), LongService.class.getClassLoader());
                Rondo rondo = Rondo.embedded(Map.of("rondo.keep-jobs", Integer.toString(KEPT_JOBS)))) {
            Class<? extends Program> program =
                    jar.loadClass(Export.class.getName()).asSubclass(Program.class);
            objects(); // loads classes
            rondo.run(program, IDS, "rondo:/first"); // starts the store, which the history needs sooner or later
            run(rondo, program, args[0], firstJobs, callers);
            Use first = settled();
            String firstObjects = objects();
            System.out.println("after " + firstJobs + " jobs: " + first);

            run(rondo, program, args[0], jobs - firstJobs, callers);
            Use last = settled();
            for (long end = System.nanoTime() + SETTLING.toNanos();
                    !last.isAbout(first, roomInHistory) && System.nanoTime() < end; ) {
                last = settled();
            }
            System.out.println("after " + jobs + " jobs: " + last);
            if (!last.isAbout(first, roomInHistory)) {
                System.out.println("First:\n" + firstObjects + "\nLast:\n" + objects());
                throw new AssertionError("The service has grown.");
            }
        }
    }

    /** The classes whose objects take the most memory. */
    private static String objects() throws JMException {
        Object histogram = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return histogram.toString().lines().limit(20).collect(Collectors.joining("\n"));
    }

    /** A thread of a job may end only after a collection, and then frees more. */
    private static Use settled() {
        Use use = Use.now();
        for (Use before = null; before == null || use.classes < before.classes || use.threads < before.threads; ) {
            LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
            before = use;
            use = Use.now();
        }
        return use;
    }

    /** Each job would otherwise list and digest all classes of these tests. */
    private static URL programJar() throws Exception {
        SortedMap<String, Path> classes = ReproducibleJar.filesOf(location(LongService.class));
        classes.keySet().removeIf(name -> !name.contains(LongService.class.getSimpleName()));
        Path jar = Path.of("export.jar");
        ReproducibleJar.write(classes, jar);
        return jar.toUri().toURL();
    }

    private static Path location(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static void run(Rondo rondo, Class<? extends Program> program, String url, int jobs, int callers)
            throws Exception {
        Path driver = location(Class.forName("org.postgresql.Driver"));
        AtomicInteger begun = new AtomicInteger();
        List<Callable<Void>> loops = new ArrayList<>();
        for (int caller = 0; caller < callers; caller++) {
            String output = "out-" + caller;
            loops.add(() -> {
                for (int i; (i = begun.getAndIncrement()) < jobs; ) {
                    rondo.job(program, i % QUERY_EVERY == 0 ? url : IDS, output)
                            .jars(driver)
                            .overwrite()
                            .submit()
                            .await();
                }
                return null;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(callers);
        try {
            for (Future<Void> loop : threads.invokeAll(loops)) {
                loop.get();
            }
        } finally {
            threads.shutdown();
        }
    }
}
