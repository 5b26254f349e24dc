package io.rondo.worker.attempt;

import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.worker.shuffle.JobLocations;
import io.rondo.worker.shuffle.MapOutputRegistry;
import io.rondo.worker.shuffle.ShuffleReader;
import java.io.IOException;
import java.nio.file.Path;

/** What attempts need of the engine that schedules them: Rondo's worker, or an executor of Spark. */
public interface AttemptServices {
    /** Takes the outputs in Rondo's store; null if the engine has refused such outputs. */
    FileStore store();

    Storages storages();

    /** Receives the map outputs of finished attempts. */
    MapOutputRegistry mapOutputs();

    /** The parent of the jobs' directories. */
    Path scratch();

    /** For all attempts of the process together. */
    WorkerMemory memory();

    /** What to raise when memory runs out, as a clause: "give more with …" */
    String memoryAdvice();

    /** Whether the attempt's task has had an earlier attempt. */
    default boolean isRepeated(AttemptId id) {
        return id.attempt() > 0;
    }

    /** Opens the reader of one attempt, which keeps segments in this memory and directory. */
    ShuffleReader openShuffles(Path directory, WorkerMemory.Share share, JobLocations locations);

    /** Keeps a manifest for the commit. Returns its chunk, or null if it is not kept in the store. */
    ChunkRef keep(TaskManifest manifest) throws IOException;
}
