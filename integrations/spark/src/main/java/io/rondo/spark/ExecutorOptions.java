package io.rondo.spark;

import io.rondo.base.config.JavaOptions;
import io.rondo.base.config.JvmDefaults;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.log.Warnings;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.worker.host.JvmFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Gives Spark's executors what Rondo's own tasks would have, and names each setting of a job that Spark cannot follow. Immutable. */
final class ExecutorOptions {
    /** Spark puts these before {@link #EXTRA}. */
    static final String DEFAULTS = "spark.executor.defaultJavaOptions";

    private static final String EXTRA = "spark.executor.extraJavaOptions";

    /**
     * With these, an executor may not start: Spark sizes the heap and refuses its own settings, and a file or directory may exist only
     * on Rondo's workers.
     */
    private static final Pattern UNFIT = Pattern.compile(String.join(
            "|",
            JvmFlags.kind("initial_heap"),
            JvmFlags.kind("young"),
            "-Dspark|-javaagent|-agentlib|-agentpath|-X.*/|-Djava\\.io\\.tmpdir="));

    private static final Pattern COLLECTOR = Pattern.compile(JvmFlags.kind("collector"));

    /** By Rondo's settings, what to do on Spark instead. */
    private static final Map<SettingKey, String> IGNORED = Map.of(
            SettingKey.JVM_PER_TASK, "The tasks of an executor share their static fields.",
            SettingKey.QUEUE, "Use Spark's queues, as with spark.yarn.queue.",
            SettingKey.RUNNING_MAPS, "Limit the application's cores, as with spark.cores.max.",
            SettingKey.RUNNING_REDUCERS, "Limit the application's cores, as with spark.cores.max.",
            SettingKey.TASK_MEMORY, "Set spark.executor.memory.",
            SettingKey.TASK_HEAP, "Set spark.executor.memory.",
            SettingKey.WORKER_MEMORY, "Set spark.executor.memory.",
            SettingKey.MAX_ATTEMPTS, "Set spark.task.maxFailures.");

    private final Map<String, String> spark;
    private final Settings engine;
    private final List<String> carried;

    /**
     * @param spark Spark's settings as the user gave them
     * @param engine Rondo's, whose options for tasks serve all jobs of the application
     */
    ExecutorOptions(Map<String, String> spark, Settings engine) {
        this.spark = Map.copyOf(spark);
        this.engine = engine;
        boolean hasCollector = COLLECTOR.matcher(ofSpark()).find(); // a JVM refuses two
        this.carried = new TaskRequests(engine.jobSettings())
                .javaOptions(false).stream()
                        .filter(option ->
                                !runsTasksInDriver() && !UNFIT.matcher(option).lookingAt())
                        .filter(option ->
                                !hasCollector || !COLLECTOR.matcher(option).lookingAt())
                        .toList();
    }

    private String ofSpark() {
        return spark.getOrDefault(DEFAULTS, "") + " " + spark.getOrDefault(EXTRA, "");
    }

    boolean runsTasksInDriver() {
        return runsTasksInDriver(spark);
    }

    static boolean runsTasksInDriver(Map<String, String> spark) {
        return spark.get("spark.master").matches("local(\\[.*])?");
    }

    /** The new value of {@link #DEFAULTS}. Of two values of an option the later one counts, so Spark's own options win. */
    String defaults() {
        List<String> options = new ArrayList<>(JvmFlags.ofOperators());
        options.add("-Dfile.encoding=UTF-8");
        ofDriver().ifPresent(driver -> options.addAll(driver.options()));
        options.addAll(carried);
        return JavaOptions.join(options) + " " + spark.getOrDefault(DEFAULTS, "");
    }

    /** Gives a notice for each setting that has no effect. */
    void noteIgnored(Map<String, String> job) {
        for (SettingKey key : SettingKey.values()) {
            if (isGiven(key, job)
                    && (IGNORED.containsKey(key) || engine.givenForDaemons().contains(key.key()))) {
                Warnings.notice((key.key() + " has no effect on Spark. " + IGNORED.getOrDefault(key, "")).strip());
            }
        }
        List<String> ignored = new ArrayList<>(new TaskRequests(job).javaOptions(false));
        ignored.removeAll(carried);
        ignored.replaceAll(option -> option.replaceFirst("(?s)=.*", "=…")); // a value may be a secret
        if (!ignored.isEmpty()) {
            Warnings.notice("Of rondo.task-java-options, " + String.join(" ", ignored) + " has no effect on Spark. "
                    + (runsTasksInDriver()
                            ? "With a local master, tasks run in the driver, which takes RONDO_JAVA_OPTS or spark-submit's --driver-java-options."
                            : "Give it in " + EXTRA + "."));
        }
    }

    /** A file of settings may serve daemons too, so their settings count only on the command line. */
    private boolean isGiven(SettingKey key, Map<String, String> job) {
        return Settings.isOfJobs(key)
                ? !job.getOrDefault(key.key(), key.defaultValue()).equals(key.defaultValue())
                : engine.inForce(key).origin().equals("command line");
    }

    /** The defaults of this JVM that no option for executors overrules. Empty if the tasks are threads of the driver. */
    Optional<JvmDefaults> ofDriver() {
        if (runsTasksInDriver()) {
            return Optional.empty();
        }
        List<String> options = new ArrayList<>(carried);
        try {
            options.addAll(JavaOptions.split(ofSpark()));
        } catch (IllegalArgumentException escapedQuote) {
            // Spark has more ways to quote. At worst, a task then refuses a default that such an option has chosen.
        }
        return Optional.of(JvmDefaults.ofThisJvm(options));
    }
}
