package io.rondo.engine.planned.classloading;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A loader of a job's jars whose classes can be unloaded once it is closed. One reference from outside would keep them
 * all, so closing removes those that libraries commonly leave: registered JDBC drivers, threads and resource bundles.
 */
public class UnloadingClassLoader extends URLClassLoader {
    private static final String DRIVER_REMOVAL = UnloadingClassLoader.class.getPackageName() + ".DriverRemoval";

    private final AtomicBoolean closed = new AtomicBoolean();

    static {
        registerAsParallelCapable();
    }

    public UnloadingClassLoader(URL[] urls, ClassLoader parent) {
        super(urls, parent);
    }

    /** Whether code of this loader has used a class, such as one of the JDK. */
    public boolean hasUsed(String className) {
        return findLoadedClass(className) != null;
    }

    @Override
    public void close() throws IOException {
        try {
            if (closed.compareAndSet(false, true)) {
                release();
            }
        } finally {
            super.close();
        }
    }

    /** Runs the job's code, so the jars must still be open. */
    private void release() throws IOException {
        releaseThreads();
        if (hasUsed("java.sql.DriverManager")) {
            removeDrivers();
        }
        ResourceBundle.clearCache(this);
    }

    private void removeDrivers() throws IOException {
        byte[] code;
        try (InputStream in = UnloadingClassLoader.class.getResourceAsStream("DriverRemoval.class")) {
            code = in.readAllBytes();
        }
        try {
            Class<?> copy = defineClass(DRIVER_REMOVAL, code, 0, code.length);
            ((Callable<?>) copy.getConstructor().newInstance()).call();
        } catch (Exception | LinkageError e) {
            // A driver's own clean-up has failed. Its classes stay, which is no reason to fail a job that has ended.
        }
    }

    /**
     * A thread inherits its context loader from the one that starts it. So those that have this loader were started
     * during the job, but may belong to a pool of the engine or the application, and must then go on.
     */
    private void releaseThreads() {
        for (Thread thread : allThreads()) {
            if (thread.getContextClassLoader() == this) {
                if (thread != Thread.currentThread() && runsOwnCode(thread)) {
                    thread.interrupt();
                } else {
                    thread.setContextClassLoader(getParent());
                }
            }
        }
    }

    /** Whether the outermost method of a thread that is not Java's own is in a class of this loader. */
    private boolean runsOwnCode(Thread thread) {
        StackTraceElement[] frames = thread.getStackTrace();
        for (int i = frames.length - 1; i >= 0; i--) {
            String name = frames[i].getClassName();
            boolean ofJava = name.startsWith("java.") || name.startsWith("jdk.") || name.startsWith("sun.");
            if (!ofJava && !name.contains("$$Lambda")) {
                Class<?> type = findLoadedClass(name);
                return type != null && type.getClassLoader() == this;
            }
        }
        return false;
    }

    /** Unlike {@link Thread#getAllStackTraces}, this stops no thread. */
    private static List<Thread> allThreads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount() + 16];
        root.enumerate(threads);
        return Arrays.stream(threads).filter(Objects::nonNull).toList();
    }
}
