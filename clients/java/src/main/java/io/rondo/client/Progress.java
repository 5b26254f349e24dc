package io.rondo.client;

import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How far a job is. Numbers may fall when a worker is lost.
 *
 * @param counters the sums so far, by {@code group.name}
 * @param ended whether the job is over; {@link Job#await} says how
 */
public record Progress(List<StageProgress> stages, Map<String, Long> counters, boolean ended) {
    public Progress {
        stages = List.copyOf(stages);
        counters = Map.copyOf(counters);
    }

    /** How many tasks of a stage are done and running, of how many. */
    public record StageProgress(String name, int done, int running, int tasks) {}

    static Progress of(JobStatus status) {
        Stream<StageProgress> stages = status.stages().isEmpty() // old jobs in the history name none
                ? Stream.of(stage("map", status.maps()), stage("reduce", status.reduces()))
                : status.stages().stream()
                        .filter(stage -> !stage.skipped())
                        .map(stage -> stage(stage.name(), stage.progress()));
        return new Progress(stages.toList(), status.counters(), status.state().isFinal());
    }

    private static StageProgress stage(String name, ClientProtocol.StageProgress tasks) {
        return new StageProgress(name, tasks.done(), tasks.running(), tasks.tasks());
    }

    /** Finished tasks as a share of all, from 0 to 1. */
    public double share() {
        double tasks = stages.stream().mapToInt(StageProgress::tasks).sum();
        return tasks == 0 ? 1 : stages.stream().mapToInt(StageProgress::done).sum() / tasks;
    }

    /** A counter's sum; 0 if nobody has counted. */
    public long counter(String group, String name) {
        return counters.getOrDefault(CounterNames.joined(group, name), 0L);
    }
}
