package io.rondo.worker.attempt;

import io.rondo.base.fault.FaultPoint;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.worker.shuffle.Fetcher;
import io.rondo.worker.shuffle.JobLocations;
import io.rondo.worker.shuffle.MapOutputRegistry;
import io.rondo.worker.shuffle.ShuffleReader;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The objects that all attempts in this process share.
 *
 * @param mapOutputs receives the outputs of finished maps
 * @param scratch the parent of the jobs' directories
 * @param memory for all attempts together
 * @param memoryAdvice what to raise when memory runs out, as a clause: "give more with …"
 */
public record AttemptEnvironment(
        String worker,
        FileStore store,
        Storages storages,
        JobMasterClient master,
        BulkNetwork network,
        MapOutputRegistry mapOutputs,
        Path scratch,
        WorkerMemory memory,
        String memoryAdvice)
        implements AttemptServices {
    @Override
    public ShuffleReader openShuffles(Path directory, WorkerMemory.Share share, JobLocations locations) {
        return new Fetcher(master, locations, network, mapOutputs, worker, directory, share, memory.equalShare() / 4);
    }

    @Override
    public ChunkRef keep(TaskManifest manifest) throws IOException {
        ChunkRef described =
                store.transactions().writeObject(manifest.attempt().job(), TaskManifest.WIRE.encode(manifest));
        FaultPoint.ATTEMPT_DESCRIBED.reached();
        return described;
    }
}
