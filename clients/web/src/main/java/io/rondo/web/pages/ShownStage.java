package io.rondo.web.pages;

import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * All that a job's profile says of one stage.
 *
 * @param position among the job's stages
 * @param done the number of its tasks that are
 * @param fraction the part of its work that is done, also by tasks that still run
 * @param failed whether one of its tasks has failed the job
 */
record ShownStage(
        int position,
        StageSpec spec,
        StageProfile profile,
        int done,
        double fraction,
        boolean skipped,
        boolean failed) {
    static List<ShownStage> all(JobProfile job) {
        return IntStream.range(0, job.stages().size())
                .mapToObj(position -> of(job, position))
                .toList();
    }

    private static ShownStage of(JobProfile job, int position) {
        StageSpec spec = job.submission().stages().get(position);
        StageProfile profile = job.stages().get(position);
        // Jobs that ended under earlier versions have no status for each stage.
        Optional<StageStatus> status =
                job.status().stages().stream().skip(position).findFirst();
        Failure failure = job.status().failure();
        int done = status.map(known -> known.progress().done()).orElse(profile.finished());
        return new ShownStage(
                position,
                spec,
                profile,
                done,
                status.filter(known -> known.progress().running() > 0)
                        .map(known -> known.progress().fraction())
                        .orElse((double) done / Math.max(1, spec.tasks())),
                status.filter(StageStatus::skipped).isPresent(),
                failure != null
                        && failure.attempt() != null
                        && failure.attempt().startsWith(job.status().job() + "/" + spec.name() + "-"));
    }

    boolean begun() {
        return profile.ended() > 0;
    }

    /** What it reads and does, or its name if it has no description. */
    String title() {
        return spec.described().steps().isEmpty()
                ? spec.name()
                : spec.described().title();
    }
}
