package io.rondo.mapreduce.launch;

import io.rondo.base.log.LogEvent;
import io.rondo.base.log.ProcessLog;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.mapreduce.Job;

/**
 * Prints a job's progress and counters, and what programs in Hadoop's packages log, in Hadoop's form, which scripts
 * search. The rest of Hadoop reports only errors.
 */
final class ClientLog {
    private static final String HADOOP = "org.apache.hadoop";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss,SSS", Locale.ROOT);

    private ClientLog() {}

    /** @param levels the user's value of {@code rondo.log-level}, or empty */
    static void install(boolean quiet, String levels) {
        ProcessLog.setLevels(quiet ? "=error" : usualLevels());
        if (!levels.isEmpty()) {
            ProcessLog.setLevels(levels);
        }
        ProcessLog.divert(ClientLog::print);
    }

    private static String usualLevels() {
        Stream<String> silent = Stream.of(
                        "conf",
                        "crypto",
                        "fs",
                        "hdfs",
                        "http",
                        "io",
                        "ipc",
                        "mapred",
                        "mapreduce",
                        "metrics2",
                        "net",
                        "security",
                        "streaming",
                        "util",
                        "yarn")
                .map(name -> "." + name + "=error");
        Stream<String> heard = Stream.of("", ".mapreduce.Job", ".mapreduce.lib.jobcontrol", ".streaming.StreamJob")
                .map(name -> name + "=info");
        return Stream.concat(silent, heard).map(level -> HADOOP + level).collect(Collectors.joining(","));
    }

    private static boolean print(LogEvent event) {
        String logger = event.logger();
        if (!logger.startsWith(HADOOP + ".")) {
            return false;
        }
        String message = String.valueOf(event.message());
        if (logger.equals(Job.class.getName())) {
            if (message.contains(" running in uber mode ")) {
                return true;
            }
            // The report of a failure has been printed already.
            message = message.replaceFirst("(?s)^(Job \\S+ failed with state FAILED) due to: .*", "$1");
        }
        String lastTwoParts = logger.substring(logger.lastIndexOf('.', logger.lastIndexOf('.') - 1) + 1);
        System.err.println(TIME.format(LocalDateTime.now(ZoneId.systemDefault())) + " " + event.level() + " "
                + lastTwoParts + ": " + message);
        if (event.failure() != null) {
            event.failure().printStackTrace(System.err);
        }
        return true;
    }
}
