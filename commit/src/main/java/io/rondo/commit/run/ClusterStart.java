package io.rondo.commit.run;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.commit.output.LostJobs;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.targets.NothingNew;
import io.rondo.engine.planned.targets.SubmissionListener;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.submit.Artifacts;
import io.rondo.jobmaster.client.submit.JobPreparation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The beginning of a job on a cluster, at its submitter. Before a position or an id is read, it frees what lost
 * jobs had only reserved, and recovers dead runs as a {@link RunStart} does. The job itself keeps no record.
 */
public final class ClusterStart implements SubmissionListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStart.class);

    private final RunSites sites;
    private final LostJobs lost;
    private final JobRequest request;
    private final RunStart start;

    /** @param lastStep as in {@link RunStart} */
    public ClusterStart(RunSites sites, LostJobs lost, JobRequest request, Executor lastStep) {
        this.sites = sites;
        this.lost = lost;
        this.request = request;
        this.start = new RunStart(sites, lastStep);
    }

    @Override
    public void incremental(List<String> positions) {
        start.incremental(List.of()); // a cluster may keep them in its store
    }

    /** A submitter may lack rights that the workers have, so only a dead run that it has found can stop the job here. */
    @Override
    public boolean defined(JobPlan plan, List<String> directories) {
        directories.stream().filter(uri -> !StoreUri.isInStore(uri)).forEach(this::freeIfLost);
        try {
            return start.defined(plan, directories);
        } catch (RondoException e) {
            if (e.code().equals("recovery-failed") || start.hasPublished()) {
                throw e;
            } else if (e.is(ErrorCode.OUTPUT_RESERVED)) {
                Warnings.notice(e.getMessage());
            }
            LOG.debug("the job's targets cannot be searched for dead runs: {}", e.toString());
            return false;
        }
    }

    private void freeIfLost(String uri) {
        try {
            Optional<ForeignOutput.Owner> holder = sites.output(uri).holder();
            if (holder.isPresent() && lost.free(sites.storage(uri), uri, holder.get())) {
                Warnings.notice("Freed " + Recovery.readable(uri) + ", which the lost job "
                        + holder.get().job() + " had only reserved.");
            }
        } catch (IOException | RondoException e) {
            LOG.debug("the reservation of {} is left to a worker: {}", uri, e.toString());
        }
    }

    @Override
    public void nothingNew() {
        start.nothingNew();
    }

    /** The job is compared with the recovered runs as if it had no cluster, since their digests are of local jars. */
    @Override
    public void planned(PlannedJob job) {
        if (start.hasPublished()) {
            start.planned(job);
            Optional<JobStatus> done = start.done(JobPreparation.submission(request, job, new Artifacts(null, true)));
            if (done.isPresent()) {
                throw NothingNew.committed(job.plan().name(), done.get().note());
            }
        }
    }
}
