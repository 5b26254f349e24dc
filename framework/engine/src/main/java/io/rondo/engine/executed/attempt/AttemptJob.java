package io.rondo.engine.executed.attempt;

import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.recorded.InputSplit;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What the attempts of a job have in common in one process.
 *
 * @param files the local copies of the files that were given with {@code --files}, by name
 * @param splits one for each map task, in the order of the stages
 * @param storages finds the storage of a URI
 * @param scratch the directory for temporary files, which may not exist yet
 * @param memory for all attempts of the process together
 * @param memoryAdvice what to raise when memory runs out, as a clause: "give more with …"
 */
public record AttemptJob(
        String id,
        Map<String, String> settings,
        Map<String, Path> files,
        List<InputSplit> splits,
        Function<String, Storage> storages,
        Path scratch,
        WorkerMemory memory,
        String memoryAdvice,
        SharedObjects shared) {}
