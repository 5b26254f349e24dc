package io.rondo.cli;

import java.lang.reflect.Method;
import java.util.Optional;

/** Chooses who handles SIGTERM: the JVM, or the operating system. The class for that is no standard API, hence the reflection. */
final class TermSignal {
    private final Method handle;
    private final Object signal;
    private final Object ofSystem;

    /** Null while the JVM's handler is in place. The caller guards it. */
    private Object ofJvm;

    private TermSignal() throws ReflectiveOperationException {
        Class<?> type = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        handle = type.getMethod("handle", type, handler);
        signal = type.getConstructor(String.class).newInstance("TERM");
        ofSystem = handler.getField("SIG_DFL").get(null);
    }

    /** Empty in a Java without the module {@code jdk.unsupported}. */
    static Optional<TermSignal> find() {
        try {
            return Optional.of(new TermSignal());
        } catch (ReflectiveOperationException missing) {
            return Optional.empty();
        }
    }

    /** @param atOnce whether the signal ends the process without its shutdown hooks */
    void killsAtOnce(boolean atOnce) {
        try {
            if (atOnce && ofJvm == null) {
                ofJvm = handle.invoke(null, signal, ofSystem);
            } else if (!atOnce && ofJvm != null) {
                handle.invoke(null, signal, ofJvm);
                ofJvm = null;
            }
        } catch (ReflectiveOperationException refused) {
            // With -Xrs the JVM has no handler, and lets nobody set one.
        }
    }
}
