package io.rondo.mapreduce.launch;

import io.rondo.base.log.LogEvent;
import io.rondo.base.log.ProcessLog;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.mapreduce.Job;

/**
 * Prints a job's progress and counters, and what the program and its libraries log, in Hadoop's form, which scripts
 * search. The rest of Hadoop reports only errors.
 */
final class ClientLog {
    private static final String HADOOP = "org.apache.hadoop";
    private static final String TRACKING = "The url to track the job: ";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss,SSS", Locale.ROOT);

    private static final List<String> SILENT = List.of(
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
            "yarn");

    private static final Set<String> OF_PROGRAM = new HashSet<>();
    private static String usersLevels = "";
    private static boolean talks;

    private ClientLog() {}

    /** @param levels the user's value of {@code rondo.log-level}, or empty */
    static synchronized void install(boolean quiet, String levels) {
        ProcessLog.setLevels(quiet ? "=error" : usualLevels());
        usersLevels = levels;
        talks = !quiet;
        OF_PROGRAM.forEach(ClientLog::hear);
        applyUsersLevels();
        ProcessLog.divert(ClientLog::print);
    }

    /** Tells of a class that the job's jars have supplied. Some, such as TestDFSIO, lie in Hadoop's silent packages. */
    static void loaded(String className) {
        if (!className.contains("$")
                && SILENT.stream().anyMatch(name -> className.startsWith(HADOOP + "." + name + "."))) {
            synchronized (ClientLog.class) {
                OF_PROGRAM.add(className);
                hear(className);
                applyUsersLevels();
            }
        }
    }

    private static void hear(String className) {
        if (talks) {
            ProcessLog.setLevels(className + "=info");
        }
    }

    private static void applyUsersLevels() {
        if (!usersLevels.isEmpty()) {
            ProcessLog.setLevels(usersLevels);
        }
    }

    private static String usualLevels() {
        Stream<String> silent = SILENT.stream().map(name -> "." + name + "=error");
        Stream<String> heard = Stream.of("", ".mapreduce.Job", ".mapreduce.lib.jobcontrol", ".streaming.StreamJob")
                .map(name -> name + "=info");
        return Stream.concat(silent, heard).map(level -> HADOOP + level).collect(Collectors.joining(","));
    }

    private static boolean print(LogEvent event) {
        String logger = event.logger();
        if (logger.startsWith("io.rondo.")) {
            return false;
        }
        String message = String.valueOf(event.message());
        if (logger.equals(Job.class.getName())) {
            if (message.contains(" running in uber mode ")) {
                return true;
            }
            if (message.matches(TRACKING + "(?!https?:).*")) { // there are no pages
                message = "The job's id in Rondo: " + message.substring(TRACKING.length());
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
