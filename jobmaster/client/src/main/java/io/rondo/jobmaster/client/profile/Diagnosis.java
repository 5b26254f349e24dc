package io.rondo.jobmaster.client.profile;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.base.text.Quantities.percent;

import io.rondo.base.config.Settings;
import io.rondo.jobmaster.client.profile.Finding.Cause;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.FailedFetch;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobWait;
import io.rondo.jobmaster.client.protocol.LostWorkers;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.Timeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why a job took as long as it did, and what to change.
 *
 * @param summary where the time went, in sentences
 * @param findings the costliest first, after a worker that was lost or could not be reached, which makes the other tasks look slow; empty for a healthy job
 */
public record Diagnosis(String summary, List<Finding> findings) {
    /** Starting a process can take so long, so less is not worth a finding. */
    private static final long MIN_MILLIS = 2_000;

    /** The part of the job's time that a cause must account for. */
    private static final double MIN_SHARE = 0.15;

    /** Shorter tasks queue at their workers, so their number says nothing about slots. */
    private static final long SLOT_FILLING_MILLIS = 200;

    private static final int MAX_SKEWS = 3;

    private static final Set<Cause> OF_ABSENT_WORKERS = Set.of(Cause.UNREACHABLE_WORKER, Cause.LOST_WORKER);

    /** How tasks look that wait for a lost worker. */
    private static final Set<Cause> LIKE_WAITING = Set.of(Cause.SLOW_TASK, Cause.SLOW_WORKER);

    /** Explains a finished job, or a running one so far. */
    public static Diagnosis of(JobProfile job) {
        List<Finding> all = new ArrayList<>(List.of(waiting(job)));
        commit(job).ifPresent(all::add);
        job.unfetched().map(Diagnosis::unreachable).ifPresent(all::add);
        List<Finding> skews = new ArrayList<>(); // each keeps its own step and key, and counts at any cost
        for (int i = 0; i < job.stages().size(); i++) {
            StageProfile stage = job.stages().get(i);
            StageSpec spec = job.submission().stages().get(i);
            Optional<Finding> skew = Skew.in(stage, spec, job.millis());
            skew.ifPresent(skews::add);
            all.addAll(new StageDiagnosis(stage, spec, job.timeline().peak()).findings(skew));
        }
        job.lost().ifPresent(lost -> {
            all.removeIf(finding -> LIKE_WAITING.contains(finding.cause()) && finding.millis() <= lost.millis());
            all.add(lostWorkers(lost));
        });
        all.removeAll(skews);
        Stream<Finding> costly = all.stream()
                .collect(Collectors.groupingBy(Finding::cause, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> merged(same, job.millis()))
                .filter(finding -> finding.cause() == Cause.STUCK_STAGE
                        || finding.millis() >= Math.max(MIN_MILLIS, MIN_SHARE * job.millis()));
        skews.sort(Comparator.comparingLong(Finding::millis).reversed());
        return new Diagnosis(
                presentStage(job) + summary(job) + presentWait(job.status().waiting()),
                Stream.concat(costly, skews.stream().limit(MAX_SKEWS))
                        .map(finding -> withSettings(finding, job.submission().shownSettings()))
                        .sorted(Comparator.comparing((Finding finding) -> OF_ABSENT_WORKERS.contains(finding.cause()))
                                .thenComparingLong(Finding::millis)
                                .reversed())
                        .toList());
    }

    /** Names the stage that holds a running job up, which need not be its longest so far. */
    private static String presentStage(JobProfile job) {
        if (job.status().state() != JobState.RUNNING) {
            return "";
        }
        return job.stages().stream()
                .filter(stage -> stage.ended() > 0 && stage.finished() < tasksOf(job, stage))
                .max(Comparator.comparingLong(StageProfile::span))
                .map(stage -> "The job is in stage " + job.label(stage.number()) + ", which has finished "
                        + count(stage.finished()) + " of " + count(tasksOf(job, stage), "task") + " in "
                        + duration(stage.span()) + ". ")
                .orElse("");
    }

    private static int tasksOf(JobProfile job, StageProfile stage) {
        return job.submission().stages().get(job.stages().indexOf(stage)).tasks();
    }

    private static String presentWait(JobWait wait) {
        return wait == null || wait.reason() == JobWait.Reason.OWN_TASKS
                ? ""
                : " The job waits for " + wait.text() + ".";
    }

    /** A cause may cost little in each of many stages. Its worst stage serves as the evidence. */
    private static Finding merged(List<Finding> same, long jobMillis) {
        Finding worst = Collections.max(same, Comparator.comparingLong(Finding::millis));
        return new Finding(
                worst.cause(),
                Math.min(jobMillis, same.stream().mapToLong(Finding::millis).sum()),
                worst.evidence()
                        + (same.size() == 1
                                ? ""
                                : " This cause also shows in " + count(same.size() - 1L, "other stage") + "."),
                worst.advice(),
                worst.stage());
    }

    /** Of all that an advice names, a setting that the job has changed is the first suspect. */
    private static Finding withSettings(Finding finding, Map<String, String> settings) {
        String changed = Settings.jobDefaults().entrySet().stream()
                .filter(usual -> !usual.getValue().equals(settings.getOrDefault(usual.getKey(), usual.getValue())))
                .map(Map.Entry::getKey)
                .filter(finding.advice()::contains)
                .sorted()
                .map(key -> key + "=" + settings.get(key))
                .collect(Collectors.joining(" and "));
        return changed.isEmpty()
                ? finding
                : new Finding(
                        finding.cause(),
                        finding.millis(),
                        finding.evidence(),
                        "First check " + changed + ", with which the job was submitted. " + finding.advice(),
                        finding.stage());
    }

    private static boolean showsSlots(JobProfile job) {
        return job.stages().stream()
                .allMatch(stage -> StageKind.of(stage.number()) != StageKind.MAP
                        || stage.finished() < 2
                        || WorkKind.total(stage) / stage.finished() >= SLOT_FILLING_MILLIS);
    }

    /** Tasks that only wait for others of their own job are no finding: each large job has them. */
    private static Finding waiting(JobProfile job) {
        Timeline timeline = job.timeline();
        double interval = (double) job.millis() / Timeline.INTERVALS;
        double peak = showsSlots(job) ? timeline.peak() : 0;
        double without = 0;
        double withFew = 0;
        double lost = 0;
        for (int i = 0; i < Timeline.INTERVALS; i++) {
            double running = timeline.running().get(i);
            double waiting = timeline.waiting().get(i);
            if (running == 0) {
                without += interval * Math.min(1, waiting);
            } else if (waiting >= 1 && running <= peak / 2) {
                withFew += interval;
                lost += interval * (1 - running / Math.min(peak, running + waiting));
            }
        }
        List<String> evidence = new ArrayList<>();
        if (without >= lost / 10) {
            evidence.add("For " + duration(Math.round(without)) + " the job had tasks to run, and none of them ran.");
        }
        if (lost > without / 10) {
            evidence.add("For " + duration(Math.round(withFew)) + " tasks waited while the job had at most half of the "
                    + count(Math.round(peak), "slot") + " that it had at best.");
        }
        return new Finding(
                Cause.WAITING_FOR_SLOTS,
                Math.round(without + lost),
                String.join(" ", evidence),
                "Look at what else ran then, and whether workers were there that could run the job. Add workers, or give the job's queue a larger share or limit with bin/jobs queue.",
                "");
    }

    private static Finding unreachable(JobProfile.Unfetched lost) {
        return new Finding(
                Cause.UNREACHABLE_WORKER,
                lost.millis(),
                "The job gave up " + count(lost.outputs(), "map output") + ". For one of them, " + lost.example() + ".",
                FailedFetch.ADVICE,
                "");
    }

    private static Finding lostWorkers(LostWorkers lost) {
        return new Finding(
                Cause.LOST_WORKER,
                lost.millis(),
                "The master heard nothing more from " + lost.text() + ", and gave up the work of "
                        + count(lost.attempts(), "attempt") + ". Tasks that needed it had to wait.",
                "Look in the worker's log and on its machine for a crash, a long pause or a network fault."
                        + " A worker counts as lost after rondo.worker-timeout.",
                "");
    }

    private static Optional<Finding> commit(JobProfile job) {
        if (!Set.of(JobState.PREPARING, JobState.COMMITTING, JobState.SUCCEEDED)
                .contains(job.status().state())) {
            return Optional.empty();
        }
        long start = job.status().submitted();
        long millis = start
                + job.millis()
                - job.stages().stream().mapToLong(StageProfile::ended).reduce(start, Math::max);
        return Optional.of(new Finding(
                Cause.SLOW_COMMIT,
                millis,
                "Committing the outputs took " + duration(millis) + " after the last task.",
                "Write fewer files, and check the store or database that the outputs go to.",
                ""));
    }

    private static String summary(JobProfile job) {
        StageProfile longest = Collections.max(job.stages(), Comparator.comparingLong(StageProfile::span));
        if (longest.ended() == 0) {
            return "No task has run.";
        }
        StringBuilder text = new StringBuilder("The longest stage is " + job.label(longest.number()) + ", with "
                + duration(longest.span()) + " of the job's " + duration(job.millis()) + ".");
        WorkKind most =
                Collections.max(List.of(WorkKind.values()), Comparator.comparingLong(kind -> kind.millis(longest)));
        if (most.share(longest) >= 0.25) {
            text.append(" Its finished tasks spent " + percent(most.share(longest)) + " of their time on "
                    + most.label() + ".");
        }
        double queued = (double) job.timeline().waiting().stream()
                        .filter(tasks -> tasks >= 1)
                        .count()
                / Timeline.INTERVALS;
        if (queued >= 0.5 && job.millis() >= MIN_MILLIS && showsSlots(job)) {
            text.append(" The job had up to " + count(Math.round(job.timeline().peak()), "slot")
                    + ", and could have used more for " + percent(queued) + " of its time.");
        }
        int wasted = job.stages().stream().mapToInt(StageProfile::wasted).sum();
        if (wasted > 0) {
            text.append(" " + count(wasted, "attempt") + " failed or got lost.");
        }
        job.lost().ifPresent(lost -> text.append(" The master gave up " + lost.text() + "."));
        return text.toString();
    }
}
