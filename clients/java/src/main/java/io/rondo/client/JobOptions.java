package io.rondo.client;

import io.rondo.api.DoNotImplement;
import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import java.nio.file.Path;

/**
 * What the options of {@code bin/submit} say about jobs. Each method returns a changed copy.
 *
 * @param <T> the type that has the options
 */
@DoNotImplement
public interface JobOptions<T> {
    /** Adds jars or class directories that tasks need, like {@code --libjars}. That of the program itself is found. */
    T jars(Path... jars);

    /** Adds files for {@code TaskContext.file}, like {@code --files}. */
    T files(Path... files);

    /** Adds a setting, like {@code -D}: of the engine if its name begins with {@code rondo.}, else of the program. */
    T setting(String name, String value);

    /** Submits to a named queue instead of the user's own, like {@code --queue}. Without a cluster it has no effect. */
    default T queue(String name) {
        return setting(SettingKey.QUEUE.key(), name);
    }

    /** Reads only the files that no committed run has read, like {@code --incremental}. */
    default T incremental(String position) {
        if (position.isEmpty()) {
            throw new IllegalArgumentException("incremental needs the path at which the position is kept.");
        }
        return setting(SettingKey.INCREMENTAL.key(), position);
    }

    /**
     * Names the load, like {@code --run-id}. Once a job with this id has committed to the same targets, a further one changes
     * nothing, and succeeds with {@link JobResult#nothingNew}. While such a job is under way, the submission waits for it.
     */
    default T runId(String id) {
        if (id.isBlank()) {
            throw new IllegalArgumentException("runId needs an id that is not empty.");
        }
        return setting(SettingKey.RUN_ID.key(), id);
    }

    /** Lets the job go on after findings with these codes, like {@code --accept}. It replaces an earlier choice. */
    default T accept(String... codes) {
        return setting(SettingKey.ACCEPT.key(), String.join(",", codes));
    }

    /** Replaces outputs that exist, at the moment of the commit. */
    T overwrite();

    /**
     * Chooses the mode of the output directories for which the program chooses none, like {@code --append} and {@code
     * --overwrite-partitions}. It replaces an earlier choice, and {@link #overwrite}.
     */
    T mode(SaveMode mode);
}
