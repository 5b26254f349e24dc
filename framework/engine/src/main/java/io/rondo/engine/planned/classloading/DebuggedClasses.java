package io.rondo.engine.planned.classloading;

import io.rondo.base.lifecycle.Debugger;
import java.io.Closeable;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets the tasks in a debugged process run on the classes that their submitter has loaded. They would load them again
 * otherwise, and {@code jdb} sets a breakpoint only in the first class of its name. Thread-safe.
 */
public final class DebuggedClasses {
    private static final AtomicReference<URLClassLoader> LENT = new AtomicReference<>();

    private DebuggedClasses() {}

    /** Lasts until the result is closed. Does nothing without a debugger. */
    public static Closeable lend(URLClassLoader submitter) {
        if (submitter.getURLs().length > 0 && Debugger.isPresent()) {
            LENT.set(submitter);
        }
        return () -> LENT.compareAndSet(submitter, null);
    }

    /** A loader that takes from the jars only what the submitter lacks. Empty unless both have the same first jar. */
    public static Optional<URLClassLoader> borrow(List<URL> jars) {
        URLClassLoader submitter = LENT.get();
        return submitter != null && !jars.isEmpty() && jars.get(0).toString().equals(submitter.getURLs()[0].toString())
                ? Optional.of(new UnloadingClassLoader(jars.toArray(URL[]::new), submitter))
                : Optional.empty();
    }
}
