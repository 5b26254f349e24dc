package io.rondo.worker.child;

import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import io.rondo.engine.planned.job.JobClassLoader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.ResponseCache;
import java.net.URL;
import java.security.Security;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ForkJoinPool;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

/**
 * Finds what a job has left in this JVM, by comparing it with the JVM before its first job. Hardly anything is undone,
 * since the JDK and libraries may have acted on it: a process with a trace is ended.
 */
public final class JobTraces {
    /** Rondo and its libraries set these on first use. */
    private static final Pattern LAZY_PROPERTY =
            Pattern.compile("org\\.apache\\.logging\\.log4j\\.(simplelog\\.)?level");

    /** The pools and timers of the JDK, Rondo and its libraries, which serve the whole process. */
    private static final Pattern SHARED_THREAD = Pattern.compile("(rondo-|grpc-|globalEventExecutor|process reaper"
            + "|ForkJoinPool\\.commonPool-|CompletableFutureDelayScheduler|Attach Listener|Cleaner-\\d"
            + "|org\\.apache\\.hadoop\\.fs\\.FileSystem\\$Statistics).*");

    /** These hold defaults, among them keys, that cannot be listed, or not read without fixing them for later jobs. */
    private static final List<String> UNREADABLE_DEFAULTS = List.of(
            "java.security.Security",
            "javax.net.ssl.SSLContext",
            "javax.net.ssl.HttpsURLConnection",
            "javax.security.auth.login.Configuration");

    /** Rondo sets the level of this logger when it first connects. */
    private static final String OF_TRANSPORT = "io.grpc.netty.TcpMetrics";

    /** For threads that were told to stop. */
    private static final long STOP_MILLIS = 200;

    private static final long MAX_METASPACE_BYTES = 192L << 20;
    private static final long MAX_HEAP_BYTES =
            Math.max(48L << 20, Runtime.getRuntime().maxMemory() / 8);

    private final Map<String, Object> defaults = defaults(); // first, since reading the time zone sets a property
    private final Properties properties = (Properties) System.getProperties().clone();
    private final Set<Thread> threads = Set.copyOf(Thread.getAllStackTraces().keySet());
    private final SystemTraces system;

    public JobTraces() throws IOException {
        system = new SystemTraces();
    }

    /** Describes the first trace. The job's own threads, classes and connections must have been closed. */
    public Optional<String> find() {
        return thread().or(this::property)
                .or(this::changedDefault)
                .or(JobTraces::logger)
                .or(JobTraces::managedBean)
                .or(system::find)
                .or(JobTraces::memory);
    }

    /** Describes state that the job's classes may have changed unseen. Their loader must still be open. */
    public static Optional<String> unreadableState(ClassLoader job) throws IOException {
        Optional<String> library = job instanceof JobClassLoader own ? own.usedLibrary() : Optional.empty();
        return UNREADABLE_DEFAULTS.stream()
                .filter(name -> job instanceof UnloadingClassLoader own && own.hasUsed(name))
                .findFirst()
                .map(name -> "the defaults of " + name + " in doubt")
                .or(() -> library.map(name -> "the library of " + name + " in doubt"));
    }

    /** A named logger outlives the job that has changed it, until it is collected. */
    private static Optional<String> logger() {
        LogManager all = LogManager.getLogManager();
        return Collections.list(all.getLoggerNames()).stream()
                .filter(name -> !name.isEmpty() && !name.equals(OF_TRANSPORT))
                .map(all::getLogger)
                .filter(logger -> logger != null && !isAsConfigured(logger, all))
                .findFirst()
                .map(logger -> "a change to the logger " + logger.getName());
    }

    private static boolean isAsConfigured(Logger logger, LogManager configuration) {
        String level = configuration.getProperty(logger.getName() + ".level");
        return Objects.toString(logger.getLevel(), "").equals(level == null ? "" : level.strip())
                && logger.getFilter() == null
                && logger.getHandlers().length == 0
                && logger.getUseParentHandlers();
    }

    private static Optional<String> managedBean() {
        for (MBeanServer server : MBeanServerFactory.findMBeanServer(null)) {
            for (ObjectName name : server.queryNames(null, null)) {
                try {
                    if (server.getClassLoaderFor(name) instanceof UnloadingClassLoader) {
                        return Optional.of("the MBean " + name);
                    }
                } catch (InstanceNotFoundException unregisteredMeanwhile) {
                    // Then it is no trace.
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> thread() {
        try {
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (!threads.contains(thread)
                        && !SHARED_THREAD.matcher(thread.getName()).matches()) {
                    thread.join(STOP_MILLIS);
                    if (thread.isAlive()) {
                        return Optional.of("the thread " + thread.getName());
                    }
                }
            }
        } catch (InterruptedException e) {
            return Optional.of("an interrupt");
        }
        return ForkJoinPool.commonPool().isQuiescent() ? Optional.empty() : Optional.of("work in the common pool");
    }

    private Optional<String> property() {
        Properties now = System.getProperties();
        now.keySet()
                .removeIf(name -> !properties.containsKey(name)
                        && LAZY_PROPERTY.matcher(name.toString()).matches());
        return difference(properties, now).map(name -> "the system property " + name);
    }

    private Optional<String> changedDefault() {
        return difference(defaults, defaults()).map(name -> "another " + name);
    }

    private static Optional<String> difference(Map<?, ?> before, Map<?, ?> now) {
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), now.get(name)))
                .map(Object::toString)
                .findFirst();
    }

    /** What the JDK lets any code set for the whole process. */
    @SuppressWarnings("removal")
    private static Map<String, Object> defaults() {
        Logger root = Logger.getLogger("");
        Map<String, Object> all = new HashMap<>();
        all.put(
                "locale",
                List.of(
                        Locale.getDefault(),
                        Locale.getDefault(Locale.Category.FORMAT),
                        Locale.getDefault(Locale.Category.DISPLAY)));
        all.put("time zone", TimeZone.getDefault());
        all.put("standard stream", Arrays.asList(System.in, System.out, System.err));
        all.put("root logger", Arrays.asList(root.getLevel(), root.getFilter(), List.of(root.getHandlers())));
        all.put(
                "setting of the root logger's handlers",
                Stream.of(root.getHandlers())
                        .map(handler -> Arrays.asList(handler.getLevel(), handler.getFilter(), handler.getFormatter()))
                        .toList());
        all.put("handler of uncaught exceptions", Thread.getDefaultUncaughtExceptionHandler());
        all.put("security manager", System.getSecurityManager());
        all.put(
                "security provider",
                Stream.of(Security.getProviders()).map(Object::getClass).toList());
        all.put("authenticator", Authenticator.getDefault());
        all.put("cookie handler", CookieHandler.getDefault());
        all.put("proxy selector", ProxySelector.getDefault());
        all.put("response cache", ResponseCache.getDefault());
        all.put("factory of URL handlers", hasUrlHandlers());
        return all;
    }

    /** The JDK has no getter, but refuses a second factory, even null. */
    private static boolean hasUrlHandlers() {
        try {
            URL.setURLStreamHandlerFactory(null);
            return false;
        } catch (Error alreadyDefined) {
            return true;
        }
    }

    /** Bounds what no other check sees, such as a shutdown hook that holds on to a job's classes and their fields. */
    private static Optional<String> memory() {
        if (holdsTooMuch()) {
            System.gc();
        }
        return holdsTooMuch() ? Optional.of("objects or classes that cannot be collected") : Optional.empty();
    }

    private static boolean holdsTooMuch() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() > MAX_HEAP_BYTES
                || ManagementFactory.getMemoryPoolMXBeans().stream()
                        .anyMatch(pool -> pool.getName().equals("Metaspace")
                                && pool.getUsage().getUsed() > MAX_METASPACE_BYTES);
    }
}
