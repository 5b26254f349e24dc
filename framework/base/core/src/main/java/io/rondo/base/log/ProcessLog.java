package io.rondo.base.log;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The one log of this process, behind SLF4J. Commands write warnings to standard error. Daemons write more, and take
 * in java.util.logging too. What jobs log goes where their standard error goes. Thread-safe.
 */
public final class ProcessLog {
    /** The logger of sentences for a command's user, which a command prints without time, level and name. */
    public static final String NOTICES = "io.rondo.notice";

    private static final long FILE_BYTES = 16 << 20;

    private static volatile LogLevels levels = LogLevels.DEFAULTS;
    private static volatile BooleanSupplier inTask = () -> false;
    private static volatile Predicate<LogEvent> diversion = event -> false;

    /** Null unless this process is a daemon. */
    private static volatile LineWriter daemon;

    private static volatile boolean showsWarnings;

    /** Made at the first line, which most commands never write. */
    private static final class OfCommand {
        private static final LineWriter WRITER = new LineWriter(line -> System.err.println(line), Clock.SYSTEM);
    }

    private ProcessLog() {}

    /** @param setting a valid value of {@code rondo.log-level} */
    public static void setLevels(String setting) {
        levels = levels.with(setting);
    }

    /** Takes back what {@link #setLevels} has set, in a process that runs another command. */
    public static void resetLevels() {
        levels = LogLevels.DEFAULTS;
    }

    /**
     * Makes this process a daemon until the result is closed. Throws USER {@code no-log} if the directory is unusable.
     *
     * @param name begins the names of the files
     * @param directory for rotated files; empty for standard error
     */
    public static AutoCloseable openForDaemon(String name, String setting, Optional<Path> directory) {
        Closer parts = new Closer();
        Consumer<String> lines =
                directory.isPresent() ? parts.add(files(directory.get(), name))::write : System.err::println;
        daemon = new LineWriter(lines, Clock.SYSTEM);
        levels = LogLevels.DEFAULTS.with("info").with(setting);
        parts.add(JdkLogBridge.install(levels));
        parts.add(() -> {
            daemon = null;
            levels = LogLevels.DEFAULTS;
        });
        return parts;
    }

    /** Writes a daemon's warnings and errors to standard error as well as to its files, until the result is closed. */
    public static AutoCloseable showWarnings() {
        showsWarnings = true;
        return () -> showsWarnings = false;
    }

    public static boolean showsWarnings() {
        return showsWarnings;
    }

    private static RotatedFiles files(Path directory, String name) {
        try {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
            return new RotatedFiles(directory, name, "log", FILE_BYTES);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "no-log",
                    "The log cannot be written in " + directory + ": " + e
                            + ". Name another directory with rondo.log-directory.",
                    e);
        }
    }

    /** Whether an operator reads this log. Otherwise nothing needs to be watched for it. */
    public static boolean isOfDaemon() {
        return daemon != null;
    }

    /** @param test whether the calling thread works for a task, in a daemon that runs tasks itself */
    public static void recogniseTasksBy(BooleanSupplier test) {
        inTask = test;
    }

    /** Offers all further events to a printer, which returns whether it has dealt with one. */
    public static void divert(Predicate<LogEvent> printer) {
        diversion = printer;
    }

    /** The level of one logger. Asking is cheap, and follows changes of the setting. */
    public static final class Threshold {
        private final String logger;
        private Known known = new Known(null, LogLevel.OFF);

        private record Known(LogLevels from, LogLevel level) {}

        public Threshold(String logger) {
            this.logger = logger;
        }

        /** Whether the logger writes lines of this level. */
        @SuppressWarnings("ReferenceEquality")
        public boolean admits(LogLevel level) {
            LogLevels now = levels;
            Known last = known;
            if (last.from() != now) {
                last = new Known(now, now.of(logger));
                known = last;
            }
            return level.compareTo(last.level()) >= 0;
        }
    }

    /** Writes an event that its logger's {@link Threshold} admits. */
    public static void write(LogEvent event) {
        if (diversion.test(event)) {
            return;
        }
        if (event.level() == LogLevel.WARN && LogLevels.isOfEngine(event.logger())) {
            Warnings.keep(event.message());
        }
        LineWriter ofDaemon = daemon;
        if (!LogLevels.isOfEngine(event.logger()) && (ofDaemon == null || inTask.getAsBoolean())) {
            System.err.print(event.inFull(OffsetDateTime.now(ZoneId.systemDefault())));
        } else if (ofDaemon == null && event.logger().equals(NOTICES)) {
            String kind = event.level().compareTo(LogLevel.WARN) >= 0 ? "Warning: " : "Notice: ";
            System.err.println(kind + ControlCharacters.escaped(event.message()));
        } else {
            (ofDaemon == null ? OfCommand.WRITER : ofDaemon).write(event);
            if (showsWarnings && event.level().compareTo(LogLevel.WARN) >= 0) {
                OfCommand.WRITER.write(event);
            }
        }
    }
}
