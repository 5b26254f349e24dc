package io.rondo.commit.output;

import io.rondo.dfs.client.FileStore;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.StalePartitions;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.ListManifests;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Manifests;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the manifest of the chosen attempt of each task that writes. */
public final class ChosenManifests {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private ChosenManifests() {}

    /** Hands them over in pieces, in the order of stages and tasks, and returns the job's counters. Throws if they must not be committed. */
    public static Map<String, Long> read(
            JobMasterClient master, FileStore store, String job, Consumer<TaskManifest> each) {
        StalePartitions stale = new StalePartitions();
        Manifests page;
        int from = 0;
        do {
            page = master.call(WorkerProtocol.LIST_MANIFESTS, new ListManifests(job, from), TIMEOUT);
            page.manifests().forEach(ref -> TaskManifest.read(ref, store::readChunk, each.andThen(stale::add)));
            from = page.next();
        } while (from >= 0);
        stale.requireNone();
        return page.counters();
    }
}
