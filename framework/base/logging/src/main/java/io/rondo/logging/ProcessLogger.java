package io.rondo.logging;

import io.rondo.base.log.LogEvent;
import io.rondo.base.log.LogLevel;
import io.rondo.base.log.ProcessLog;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** A logger that writes to the {@link ProcessLog}. */
final class ProcessLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    private final transient ProcessLog.Threshold threshold;

    ProcessLogger(String name) {
        this.name = name;
        this.threshold = new ProcessLog.Threshold(name);
    }

    @Override
    public boolean isTraceEnabled() {
        return threshold.admits(LogLevel.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
        return threshold.admits(LogLevel.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
        return threshold.admits(LogLevel.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return threshold.admits(LogLevel.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
        return threshold.admits(LogLevel.ERROR);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String pattern, Object[] arguments, Throwable failure) {
        ProcessLog.write(new LogEvent(
                LogLevel.valueOf(level.name()),
                name,
                pattern,
                MessageFormatter.basicArrayFormat(pattern, arguments),
                failure));
    }
}
