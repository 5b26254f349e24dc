package io.rondo.mapreduce.classes;

import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The class loaders that submitters lend to the tasks that run in their process. Hadoop's programs need that: some of
 * their classes register a URL handler, a native library or an MBean, which works only once in a process. Thread-safe.
 */
public final class SubmitterClasses {
    private static final Map<String, ClassLoader> LENT = new ConcurrentHashMap<>();

    private SubmitterClasses() {}

    /** Lasts until it is closed. A job's settings carry its name. */
    public record Loan(String name) implements AutoCloseable {
        @Override
        public void close() {
            LENT.remove(name);
        }
    }

    public static Loan lend(ClassLoader loader) {
        Loan loan = new Loan(UUID.randomUUID().toString());
        LENT.put(loan.name(), loader);
        return loan;
    }

    /** Empty in any other process than the lender's. */
    public static Optional<ClassLoader> borrow(String name) {
        return Optional.ofNullable(LENT.get(name));
    }

    /** A loader that takes from the jars only what the submitter lacks. */
    public static URLClassLoader extended(ClassLoader submitter, List<Path> jobJars, List<Path> libraries)
            throws IOException {
        HadoopJars jars = HadoopJars.open(jobJars, libraries);
        return new Extension(jars, submitter);
    }

    private static final class Extension extends UnloadingClassLoader {
        static {
            registerAsParallelCapable();
        }

        private final HadoopJars jars;

        Extension(HadoopJars jars, ClassLoader submitter) {
            super(jars.urls().toArray(URL[]::new), submitter);
            this.jars = jars;
        }

        @Override
        public void close() throws IOException {
            try (jars) {
                super.close();
            }
        }
    }
}
