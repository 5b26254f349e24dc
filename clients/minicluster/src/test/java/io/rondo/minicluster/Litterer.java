package io.rondo.minicluster;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import javax.net.ssl.SSLContext;
import org.apache.commons.cli.Options;

/**
 * Writes its process's id and the traces that it finds, and then leaves one. Arguments: the {@link Trace}, or
 * {@code measure} to write its memory instead; the output; the id of a process in which it fails.
 */
public final class Litterer implements Program {
    private static final String MARK = "litter";
    private static final int PORTION = 1 << 20;
    private static final List<Object> KEPT = new ArrayList<>();
    private static final ThreadLocal<String> OF_THREAD = new InheritableThreadLocal<>();

    interface Deed {
        void run() throws Exception;
    }

    enum Trace {
        NONE(true, () -> {}, () -> false),
        STATIC_FIELD(true, () -> KEPT.add(MARK), () -> !KEPT.isEmpty()),
        THREAD_LOCAL(true, () -> OF_THREAD.set(MARK), () -> OF_THREAD.get() != null),
        FILE(true, () -> Files.createFile(Path.of(MARK)), () -> Files.exists(Path.of(MARK))),
        TEMPORARY_FILE(true, () -> Files.createFile(temporary()), () -> Files.exists(temporary())),
        PARALLEL_STREAM(true, () -> KEPT.add(IntStream.range(0, 100).parallel().sum()), () -> false),
        RESOURCE(true, Litterer::openResource, () -> false),
        THREAD(false, () -> new Thread(Litterer::stay, MARK).start(), Litterer::someoneStays),
        COMMON_POOL(false, () -> ForkJoinPool.commonPool().execute(Litterer::stay), Litterer::someoneStays),
        PROPERTY(false, () -> System.setProperty(MARK, ""), () -> System.getProperty(MARK) != null),
        TIME_ZONE(
                false,
                () -> TimeZone.setDefault(TimeZone.getTimeZone("GMT+01:23")),
                () -> TimeZone.getDefault().getID().equals("GMT+01:23")),
        CREDENTIAL(
                false,
                () -> Authenticator.setDefault(new Authenticator() {}),
                () -> Authenticator.getDefault() != null),
        TLS_CONTEXT(false, () -> SSLContext.setDefault(SSLContext.getInstance("TLS")), () -> false),
        MBEAN(
                false,
                () -> ManagementFactory.getPlatformMBeanServer()
                        .registerMBean(new Timer() {}, new ObjectName("litter:a=b")),
                () -> false),
        LOGGER(
                false,
                () -> {
                    Logger named = Logger.getLogger(MARK);
                    named.setLevel(Level.OFF);
                    KEPT.add(named);
                },
                () -> Logger.getLogger(MARK).getLevel() != null),
        SUPPLIED_LIBRARY(false, () -> KEPT.add(new Options()), () -> false),
        SOCKET(false, () -> KEPT.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress())), () -> false),
        ORPHAN(
                false,
                () -> new ProcessBuilder("sh", "-c", "sleep 600 <&- >&- 2>&- &")
                        .start()
                        .waitFor(),
                () -> false),
        HELD_MEMORY(false, Litterer::hoard, () -> false);

        /** Whether the process can be cleaned of it. */
        final boolean removable;

        private final Deed leave;
        private final BooleanSupplier found;

        Trace(boolean removable, Deed leave, BooleanSupplier found) {
            this.removable = removable;
            this.leave = leave;
            this.found = found;
        }
    }

    private static Path temporary() {
        return Path.of(System.getProperty("java.io.tmpdir"), MARK + ".tmp");
    }

    /** As Log4j and SQLite's driver do. The second URL is that of a multi-release jar. */
    private static void openResource() throws IOException {
        URL resource = Litterer.class.getResource("/number");
        resource.openStream().close();
        KEPT.add(URI.create(resource + "#runtime").toURL().openStream());
    }

    private static void stay() {
        new Semaphore(0).acquireUninterruptibly();
    }

    private static boolean someoneStays() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getMethodName().equals("stay"));
    }

    private static void hoard() {
        Stream.generate(() -> new byte[PORTION]).limit(50).forEach(KEPT::add);
        Runtime.getRuntime().addShutdownHook(new Thread(KEPT::clear));
    }

    /** The bytes of the heap and of the class space that are in use, and the number of loaders of jobs. */
    private static String resources() throws JMException {
        System.gc();
        long classSpace = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Metaspace"))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
        Object loaders = ManagementFactory.getPlatformMBeanServer()
                .invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), "vmClassloaderStats", null, null);
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() + " " + classSpace + " "
                + loaders.toString()
                        .lines()
                        .filter(line -> line.endsWith("JobClassLoader"))
                        .count();
    }

    record Row(long number, String text) {}

    @Override
    public void define(Plan plan, Args args) {
        String deed = args.get(0);
        String unfit = args.get(2);
        plan.read(Range.of(1, 1))
                .map(
                        (Long row, Void none, Emitter<String, Row> out) ->
                                out.emit(ProcessHandle.current().pid() + " " + act(deed, unfit), new Row(row, deed)),
                        String.class,
                        Row.class)
                .fold((Row one, Row other) -> one)
                .reducers(1)
                .write(Text.table(args.get(1)));
    }

    private static String act(String deed, String unfit) throws Exception {
        if (unfit.equals(Long.toString(ProcessHandle.current().pid()))) {
            throw new IllegalStateException("an earlier job has spoilt this process");
        }
        if (deed.equals("measure")) {
            return resources();
        }
        List<Trace> found = Stream.of(Trace.values())
                .filter(trace -> trace.found.getAsBoolean())
                .toList();
        Trace.valueOf(deed).leave.run();
        return found.toString();
    }
}
