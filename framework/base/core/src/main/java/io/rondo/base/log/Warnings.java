package io.rondo.base.log;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Tells the user of something that does not fail a job by itself. A command keeps all warnings of its process for
 * {@code --json}. The planner and each task {@link #watch} those of their thread, to fail on them if the user has asked.
 */
public final class Warnings {
    private static final int MAX_KEPT = 100;
    private static final String ADVICE = " To accept the warning, run the job without the option. ";
    private static final ThreadLocal<Watch> WATCH = new ThreadLocal<>();

    /** Null unless a command runs. */
    private static Set<String> kept;

    private static final Set<String> NOTICED = new LinkedHashSet<>();

    /** Null unless a quiet command runs. Guarded by the class, as the two above are. */
    private static List<String> omitted;

    private Warnings() {}

    /** A command prints each warning once. */
    public static void give(String message) {
        Watch watch = WATCH.get();
        if (watch != null) {
            watch.add(message);
        }
        mild(message);
    }

    /** @param note adds to the failure that a warning of this thread may become */
    public static void noteOnFailure(Consumer<Throwable> note) {
        Watch watch = WATCH.get();
        if (watch != null) {
            watch.notes.add(note);
        }
    }

    /** A warning that never fails a job, since it may be mistaken, or scripts have run well without it. */
    public static void mild(String message) {
        if (keep(message)) {
            LoggerFactory.getLogger(ProcessLog.NOTICES).warn("{}", message);
        }
    }

    /** Tells the user of something that may well be right, and so never fails a job. A command prints it once. */
    public static void notice(String message) {
        if (isNewNotice(message)) {
            LoggerFactory.getLogger(ProcessLog.NOTICES).info("{}", message);
        }
    }

    /** A notice that a run which is right may get each time, so that a command leaves it out under {@code --quiet}. */
    public static void hint(String message) {
        if (!omit(message)) {
            notice(message);
        }
    }

    private static synchronized boolean omit(String message) {
        if (omitted != null && omitted.size() < MAX_KEPT) {
            omitted.add(message);
        }
        return omitted != null;
    }

    /** Leaves out the hints, until the command ends. */
    public static synchronized void omitHints() {
        omitted = new ArrayList<>();
    }

    /** For a command that fails, since a hint may name the cause. */
    public static void giveOmittedHints() {
        takeOmitted().forEach(Warnings::notice);
    }

    private static synchronized List<String> takeOmitted() {
        List<String> all = omitted == null ? List.of() : omitted;
        omitted = null;
        return all;
    }

    private static synchronized boolean isNewNotice(String message) {
        return kept == null || ProcessLog.isOfDaemon() || NOTICED.size() >= MAX_KEPT || NOTICED.add(message);
    }

    /** Returns false if the command has it already. */
    static synchronized boolean keep(String message) {
        if (kept == null || ProcessLog.isOfDaemon()) {
            return true;
        }
        return !isKept(message) && (kept.size() >= MAX_KEPT || kept.add(message));
    }

    /** Whether the command has this warning, or the whole of one that is cut short with an ellipsis. */
    public static synchronized boolean isKept(String message) {
        if (!message.endsWith("…")) {
            return kept != null && kept.contains(message);
        }
        String beginning = message.substring(0, message.length() - 1);
        return kept != null && kept.stream().anyMatch(whole -> whole.startsWith(beginning));
    }

    public static synchronized void beginCommand() {
        kept = new LinkedHashSet<>();
        NOTICED.clear();
    }

    public static synchronized void endCommand() {
        kept = null;
        omitted = null;
    }

    /** The warnings since the command began, in their order. */
    public static synchronized List<String> ofCommand() {
        return kept == null ? List.of() : List.copyOf(kept);
    }

    /** What {@code rondo.fail-on-warning} makes of warnings. */
    public static RondoException failure(String warnings) {
        return RondoException.user(
                ErrorCode.WARNING.text(),
                "--fail-on-warning has stopped the job, and no output or position has changed." + ADVICE + warnings);
    }

    /** The warnings for which a task has failed, from the message of its failure; empty for any other failure. */
    public static Optional<String> inFailure(String code, String message) {
        int advice = ErrorCode.WARNING.text().equals(code) ? message.indexOf(ADVICE) : -1;
        return advice < 0 ? Optional.empty() : Optional.of(message.substring(advice + ADVICE.length()));
    }

    /** @param fails the value of {@code rondo.fail-on-warning} */
    public static Watch watch(boolean fails) {
        return watch(fails, new LinkedHashSet<>());
    }

    /** The watch of a task. It sorts the warnings by their texts, since lent threads give them in any order. */
    public static Watch watchTask(boolean fails) {
        return watch(fails, new TreeSet<>());
    }

    private static Watch watch(boolean fails, Set<String> given) {
        Watch watch = new Watch(fails, given, WATCH.get());
        WATCH.set(watch);
        return watch;
    }

    /** Notes the warnings of the thread that made it, until that thread closes it. */
    public static final class Watch implements AutoCloseable {
        private final boolean fails;
        private final Watch outer;
        private final Queue<Consumer<Throwable>> notes = new ConcurrentLinkedQueue<>();

        /** Guarded by this watch. */
        private final Set<String> given;

        private Watch(boolean fails, Set<String> given, Watch outer) {
            this.fails = fails;
            this.given = given;
            this.outer = outer;
        }

        /** Notes the warnings of the calling thread too, for as long as that thread lives. */
        public void includeThisThread() {
            WATCH.set(this);
        }

        private synchronized void add(String message) {
            if (given.size() < MAX_KEPT) {
                given.add(message);
            } else if (given instanceof NavigableSet<String> sorted && sorted.add(message)) {
                sorted.pollLast();
            }
        }

        /** The different warnings so far. They are in the order in which they came, unless a task is watched. */
        public synchronized List<String> given() {
            return List.copyOf(given);
        }

        /** Throws USER {@code warning} if warnings are failures, and this thread has given any or others are named. */
        public void check(List<String> others) {
            Set<String> all = new LinkedHashSet<>(given());
            all.addAll(others);
            if (fails && !all.isEmpty()) {
                RondoException failure = failure(String.join(" ", all));
                notes.forEach(note -> note.accept(failure));
                throw failure;
            }
        }

        @Override
        public void close() {
            WATCH.set(outer);
        }
    }
}
