package io.rondo.base.log;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Rondo's three grades of messages: {@linkplain #refuse an error} for a loss that it knows of, {@linkplain #give a warning} for a
 * doubt, and {@linkplain #notice a notice} for the rest. A command keeps all warnings of its process for {@code --json}. The planner
 * and each task {@link #watch} their thread, which applies the job's {@code rondo.accept} and {@code rondo.fail-on-warning}.
 */
public final class Warnings {
    private static final int MAX_KEPT = 100;
    private static final String ADVICE = " To accept the warning, run the job without the option. ";
    private static final ThreadLocal<Watch> WATCH = new ThreadLocal<>();

    /** Null unless a command runs. */
    private static Set<String> kept;

    private static final Set<String> NOTICED = new LinkedHashSet<>();

    /** Whether the command leaves out notices. Guarded by the class, as the two above are. */
    private static boolean quiet;

    private Warnings() {}

    /**
     * Throws the finding's error, unless the job of this thread accepts it. Then the message is a notice, which a task gives only for the
     * first of its kind.
     */
    public static void refuse(Finding finding, String message) {
        Watch watch = WATCH.get();
        if (watch == null || !watch.accepts.contains(finding)) {
            throw finding.error(message);
        }
        if (watch.met.add(finding) || !watch.ofTask) {
            notice("Accepted " + finding.code() + ": " + message);
        }
    }

    /** Whether the job of this thread accepts a finding, for a check that runs where no job is watched. */
    public static boolean accepts(Finding finding) {
        Watch watch = WATCH.get();
        return watch != null && watch.accepts.contains(finding);
    }

    /** Tells the user of a doubt. A command prints each warning once. */
    public static void give(String message) {
        Watch watch = WATCH.get();
        if (watch != null) {
            watch.add(message);
        }
        if (keep(message)) {
            LoggerFactory.getLogger(ProcessLog.NOTICES).warn("{}", message);
        }
    }

    /** @param note adds to the failure that a warning of this thread may become */
    public static void noteOnFailure(Consumer<Throwable> note) {
        Watch watch = WATCH.get();
        if (watch != null) {
            watch.notes.add(note);
        }
    }

    /** Tells the user of something that may well be right, and so never fails a job. A command prints it once. */
    public static void notice(String message) {
        if (isNewNotice(message)) {
            LoggerFactory.getLogger(ProcessLog.NOTICES).info("{}", message);
        }
    }

    /** Leaves out the notices, until the command ends. */
    public static synchronized void omitNotices() {
        quiet = true;
    }

    private static synchronized boolean isNewNotice(String message) {
        return kept == null
                || ProcessLog.isOfDaemon()
                || (!quiet && (NOTICED.size() >= MAX_KEPT || NOTICED.add(message)));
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
        quiet = false;
    }

    /** The warnings since the command began, in their order. */
    public static synchronized List<String> ofCommand() {
        return kept == null ? List.of() : List.copyOf(kept);
    }

    /** What {@code rondo.fail-on-warning} makes of warnings. */
    private static RondoException failure(String warnings) {
        return RondoException.user(
                ErrorCode.WARNING.text(),
                "--fail-on-warning has stopped the job, and no output or position has changed." + ADVICE + warnings);
    }

    /** The warnings for which a task has failed, from the message of its failure; empty for any other failure. */
    public static Optional<String> inFailure(String code, String message) {
        int advice = ErrorCode.WARNING.text().equals(code) ? message.indexOf(ADVICE) : -1;
        return advice < 0 ? Optional.empty() : Optional.of(message.substring(advice + ADVICE.length()));
    }

    /** Watches for a job with these settings. */
    public static Watch watch(Map<String, String> settings) {
        return new Watch(failsOnWarning(settings), accepted(settings), false);
    }

    /** Takes the warnings away from the thread's watch, and never fails on them. What that watch accepts stays accepted. */
    public static Watch watch() {
        Watch outer = WATCH.get();
        return new Watch(false, outer == null ? Set.of() : outer.accepts, false);
    }

    /** The watch of a task. It sorts the warnings by their texts, since lent threads give them in any order. */
    public static Watch watchTask(Map<String, String> settings) {
        return new Watch(failsOnWarning(settings), accepted(settings), true);
    }

    private static boolean failsOnWarning(Map<String, String> settings) {
        return Settings.ofJob(SettingKey.FAIL_ON_WARNING, settings).flag(SettingKey.FAIL_ON_WARNING);
    }

    private static Set<Finding> accepted(Map<String, String> settings) {
        Set<Finding> accepted = EnumSet.noneOf(Finding.class);
        for (String code : settings.getOrDefault(SettingKey.ACCEPT.key(), "").split(",", -1)) {
            Finding.withCode(code).ifPresent(accepted::add);
        }
        return accepted;
    }

    /** Notes the warnings of the thread that made it, until that thread closes it. */
    public static final class Watch implements AutoCloseable {
        private final boolean fails;
        private final boolean ofTask;
        private final Set<Finding> accepts;
        private final Set<Finding> met = ConcurrentHashMap.newKeySet();
        private final Watch outer;
        private final Queue<Consumer<Throwable>> notes = new ConcurrentLinkedQueue<>();

        /** Guarded by this watch. */
        private final Set<String> given;

        private Watch(boolean fails, Set<Finding> accepts, boolean ofTask) {
            this.fails = fails;
            this.accepts = accepts;
            this.ofTask = ofTask;
            this.given = ofTask ? new TreeSet<>() : new LinkedHashSet<>();
            this.outer = WATCH.get();
            WATCH.set(this);
        }

        /** The accepted findings that the watched threads have met. */
        public Set<Finding> met() {
            return Set.copyOf(met);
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
