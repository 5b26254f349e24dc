package io.rondo.base.log;

import io.rondo.base.lifecycle.Closer;
import java.util.List;
import java.util.Objects;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Takes what libraries such as gRPC write to java.util.logging into the {@link ProcessLog}. */
final class JdkLogBridge extends Handler {
    /** In the order of {@link LogLevel}. */
    private static final List<Level> LEVELS =
            List.of(Level.ALL, Level.FINE, Level.INFO, Level.WARNING, Level.SEVERE, Level.OFF);

    private final SimpleFormatter messages = new SimpleFormatter();

    /** Replaces the root logger's handlers until the result is closed. */
    static AutoCloseable install(LogLevels levels) {
        Closer undo = new Closer(); // it also holds the loggers, whose levels the JDK would forget otherwise
        levels.byName().forEach((name, level) -> {
            Logger logger = Logger.getLogger(name);
            Level before = logger.getLevel();
            logger.setLevel(LEVELS.get(level.ordinal()));
            undo.add(() -> logger.setLevel(before));
        });
        Logger root = Logger.getLogger("");
        for (Handler other : root.getHandlers()) {
            root.removeHandler(other);
            undo.add(() -> root.addHandler(other));
        }
        JdkLogBridge bridge = new JdkLogBridge();
        root.addHandler(bridge);
        undo.add(() -> root.removeHandler(bridge));
        return undo;
    }

    @Override
    public void publish(LogRecord event) {
        int level = LogLevel.ERROR.ordinal();
        while (LEVELS.get(level).intValue() > event.getLevel().intValue()) {
            level--;
        }
        ProcessLog.write(new LogEvent(
                LogLevel.values()[level],
                Objects.requireNonNullElse(event.getLoggerName(), ""),
                event.getMessage(),
                messages.formatMessage(event),
                event.getThrown()));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
