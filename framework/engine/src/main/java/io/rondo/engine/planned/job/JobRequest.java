package io.rondo.engine.planned.job;

import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the user submits. {@code jars} contain the program; {@code reducers} is used if the plan does not set their
 * number, and {@code mode} for the directories that have none in the plan.
 */
public record JobRequest(
        LoadedProgram program,
        List<Path> jars,
        List<String> arguments,
        List<Path> libraries,
        List<Path> files,
        Map<String, String> settings,
        SaveMode mode,
        long splitBytes,
        ReducerCount reducers,
        String user) {
    /**
     * A program of this class path, with what {@code bin/submit} would be given for it.
     *
     * @param given as {@code -D} gives them: settings of the engine, which begin with {@code rondo.}, and the
     *     program's own
     * @param others settings of the engine that {@code given} may override
     */
    public static JobRequest of(
            LoadedProgram program,
            List<String> arguments,
            List<Path> files,
            Map<String, String> given,
            Settings others,
            SaveMode mode) {
        Map<String, String> engine = new HashMap<>(others.given());
        Map<String, String> own = new HashMap<>();
        given.forEach((key, value) -> (key.startsWith("rondo.") ? engine : own).put(key, value));
        Settings settings = Settings.of(engine);
        own.putAll(settings.jobSettings());
        return new JobRequest(
                program,
                List.of(),
                arguments,
                List.of(),
                files,
                own,
                mode,
                settings.bytes(SettingKey.SPLIT_SIZE),
                ReducerCount.of(settings),
                System.getProperty("user.name"));
    }

    /** The same request with the default of a setting. */
    public JobRequest without(SettingKey setting) {
        Map<String, String> others = new HashMap<>(settings);
        others.remove(setting.key());
        return withSettings(others);
    }

    /** The same request with another value of a setting that goes with the job. */
    public JobRequest with(SettingKey setting, String value) {
        Map<String, String> others = new HashMap<>(settings);
        others.put(setting.key(), value);
        return withSettings(others);
    }

    /** The same request for other slots and memory than this machine's. */
    public JobRequest on(int slots, long taskMemory, long smallestHeap) {
        return with(new ReducerCount(reducers.given(), slots, taskMemory, smallestHeap));
    }

    public JobRequest with(ReducerCount count) {
        return new JobRequest(program, jars, arguments, libraries, files, settings, mode, splitBytes, count, user);
    }

    public JobRequest withSettings(Map<String, String> others) {
        return new JobRequest(program, jars, arguments, libraries, files, others, mode, splitBytes, reducers, user);
    }
}
