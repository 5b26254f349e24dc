package io.rondo.jobmaster.client.protocol;

import io.rondo.base.config.JavaOptions;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import java.util.List;
import java.util.Map;

/**
 * What a job asks for its tasks: memory, options of their JVM, and how many run at once. The methods throw USER {@code
 * bad-setting} for a bad value, which the master has refused at the submission.
 *
 * @param settings the job's
 */
public record TaskRequests(Map<String, String> settings) {
    public static final int NO_LIMIT = Integer.MAX_VALUE;

    /** Replaces {@code rondo.task-java-options} in a JVM that runs one reduce attempt alone. For Hadoop's jobs. */
    public static final String REDUCE_JAVA_OPTIONS = "rondo.reduce-java-options";

    private static final List<SettingKey> KEYS = List.of(
            SettingKey.TASK_MEMORY, SettingKey.TASK_JAVA_OPTIONS, SettingKey.RUNNING_MAPS, SettingKey.RUNNING_REDUCERS);

    public boolean any() {
        return KEYS.stream()
                .anyMatch(key -> !Settings.ofJob(key, settings).text(key).equals(key.defaultValue()));
    }

    /** Throws unless all values are valid. */
    public void check() {
        KEYS.forEach(key -> Settings.ofJob(key, settings));
        javaOptions(true);
    }

    /** The least heap for each task in bytes, or 0. */
    public long memory() {
        SettingKey key = SettingKey.TASK_MEMORY;
        return settings.containsKey(key.key()) ? Settings.ofJob(key, settings).bytes(key) : 0;
    }

    /** @param reduceAlone whether the JVM runs one reduce attempt and nothing else */
    public List<String> javaOptions(boolean reduceAlone) {
        SettingKey key = SettingKey.TASK_JAVA_OPTIONS;
        String text = settings.get(
                reduceAlone && settings.containsKey(REDUCE_JAVA_OPTIONS) ? REDUCE_JAVA_OPTIONS : key.key());
        return text == null
                ? List.of()
                : JavaOptions.split(Settings.of(Map.of(key.key(), text)).text(key));
    }

    /** The most attempts of stages of one kind that may run at once, or {@link #NO_LIMIT}. */
    public int running(StageKind kind) {
        return switch (kind) {
            case MAP -> limit(SettingKey.RUNNING_MAPS);
            case REDUCE -> limit(SettingKey.RUNNING_REDUCERS);
            case PLAN, OUTPUT -> NO_LIMIT;
        };
    }

    private int limit(SettingKey key) {
        int limit =
                settings.containsKey(key.key()) ? Settings.ofJob(key, settings).number(key) : 0;
        return limit == 0 ? NO_LIMIT : limit;
    }
}
