package io.rondo.minicluster.command;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills the jobs of a minicluster without {@code --data} when it stops. It may never start again, and they would keep their outputs reserved.
 * A job that has committed goes on to publish.
 */
final class RemainingJobs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemainingJobs.class);

    /** As long as a run without a cluster has after Ctrl-C. */
    private static final long PATIENCE_SECONDS = 15;

    private final Settings settings;

    /** @param settings name the cluster  */
    RemainingJobs(Settings settings) {
        this.settings = settings;
    }

    @Override
    public void close() {
        try {
            CompletableFuture.runAsync(this::kill, new DaemonThreads("remaining-jobs").atMost(1))
                    .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            LOG.warn(
                    "Some jobs may not have ended. If an output stays reserved, run bin/rondo recover on it. The cause: {}",
                    e.getCause().toString());
        }
    }

    private void kill() {
        try (RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, settings.text(SettingKey.CLUSTER), settings)) {
            JobClient jobs = JobClient.connect(remote.addresses(), remote.rpc());
            List<JobStatus> unfinished = jobs.jobs(Integer.MAX_VALUE, "", JobFilter.of("", "running", ""))
                    .jobs();
            unfinished.forEach(job -> jobs.kill(job.job(), "Its minicluster was stopped."));
            unfinished.forEach(job -> jobs.await(job.job(), status -> {}));
        }
    }
}
