package io.rondo.spark;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.spark.task.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses the first attempt of each task that succeeds. Only its counters and files count, however often Spark computes
 * the task. For one thread.
 */
final class ChosenAttempts {
    /** By the numbers of the stages, then by task. */
    private final Map<Integer, Map<Integer, TaskResult>> chosen = new TreeMap<>();

    private final Map<String, Long> counters = new TreeMap<>();

    /**
     * Returns whether the attempt is chosen. Throws if the task has given other records before, since later stages may
     * have read parts of both.
     */
    boolean add(TaskResult result) {
        AttemptId id = result.report().attempt();
        TaskResult first =
                chosen.computeIfAbsent(id.stage(), stage -> new TreeMap<>()).putIfAbsent(id.task(), result);
        if (first == null) {
            result.counters().forEach((name, value) -> counters.merge(name, value, Long::sum));
        } else if (first.digest() != result.digest()) {
            throw RondoException.user(
                    "non-deterministic",
                    "Spark ran a task again, as " + id.name()
                            + ", and it gave other records than before. Jobs must give the same"
                            + " output for the same input: look for random numbers,"
                            + " the time, or the order of a HashMap.");
        }
        return first == null;
    }

    int done(int stage) {
        return chosen.getOrDefault(stage, Map.of()).size();
    }

    /** Empty unless it is a planning stage that is done. */
    Optional<Choice> choice(int stage) {
        return StageKind.of(stage) == StageKind.PLAN && done(stage) > 0
                ? Optional.of(((Report.Planned) chosen.get(stage).get(0).report()).choice())
                : Optional.empty();
    }

    boolean skipped(StageSpec stage) {
        return stage.awaits().stream()
                .flatMap(planning -> choice(planning).stream())
                .anyMatch(choice -> choice.skipped().contains(stage.number()));
    }

    /** The tasks that the stage has after the choices so far. */
    int tasks(StageSpec stage) {
        return skipped(stage) ? 0 : stage.tasks();
    }

    Map<String, Long> counters() {
        return new TreeMap<>(counters);
    }

    /** Of the tasks that write, in the order of stages and tasks. */
    List<TaskManifest> manifests() {
        return chosen.values().stream()
                .flatMap(tasks -> tasks.values().stream())
                .map(TaskResult::manifest)
                .filter(Objects::nonNull)
                .toList();
    }
}
