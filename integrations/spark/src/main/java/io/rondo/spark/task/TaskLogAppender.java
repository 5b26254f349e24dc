package io.rondo.spark.task;

import io.rondo.worker.log.AttemptOutput;
import java.nio.charset.StandardCharsets;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.layout.PatternLayout;

/** Copies what a job logs through Spark's Log4j to the log of its attempt. Spark's own appender bypasses {@code System.err}. */
final class TaskLogAppender extends AbstractAppender {
    private TaskLogAppender() {
        super(
                "rondo-task-log",
                null,
                PatternLayout.newBuilder()
                        .withPattern("%p %c{1}: %m%n%ex{1}")
                        .withCharset(StandardCharsets.UTF_8)
                        .build(),
                true,
                Property.EMPTY_ARRAY);
    }

    /** Does nothing if Spark logs through another library. */
    static void install() {
        if (LogManager.getRootLogger() instanceof Logger root) {
            TaskLogAppender appender = new TaskLogAppender();
            appender.start();
            root.addAppender(appender);
        }
    }

    @Override
    public void append(LogEvent event) {
        if (!event.getLoggerName().startsWith("org.apache.spark.")) {
            AttemptOutput.add(getLayout().toByteArray(event));
        }
    }
}
