package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Says which stages of a job have tasks to run, which of these may start, and whose map outputs are needed. It follows
 * from the {@link Completion} of the stages alone, so it is computed anew only when one of those changes.
 *
 * <p>Each task runs once in any case, for its counters and files. It runs again only if its output is lost while a
 * stage that uses it has tasks to run. So a loss spreads up the graph as far as outputs are missing, and no further.
 */
final class StageSchedule {
    /** How far the tasks of a stage are. */
    enum Completion {
        /** A task has never finished. */
        UNFINISHED,
        /** All tasks have finished, but map outputs were lost since. */
        OUTPUTS_LOST,
        COMPLETE
    }

    /** Whether the tasks of a stage may run. */
    enum Readiness {
        /** No task has to run, at least for now. */
        SETTLED,
        /** All inputs are complete. */
        READY,
        /** Only stages that it reads are not complete, and those are ready. Its tasks may fetch what is there. */
        EARLY,
        /** A stage that it awaits is not complete, or it cannot start early beside one that it reads. */
        BLOCKED
    }

    private final Readiness[] readiness;
    private final BitSet needed = new BitSet();
    private final Map<Readiness, List<Stage>> byReadiness;
    private final List<Stage> neededStages;

    StageSchedule(JobGraph graph, Function<Stage, Completion> completion) {
        List<Stage> stages = graph.all();
        BitSet due = new BitSet();
        for (int i = stages.size() - 1; i >= 0; i--) {
            Stage stage = stages.get(i);
            Completion reached = completion.apply(stage);
            if (reached == Completion.UNFINISHED || reached == Completion.OUTPUTS_LOST && needs(stage.number())) {
                due.set(i);
                stage.inputs().stream().filter(graph::leavesOutputs).forEach(needed::set);
            }
        }
        readiness = new Readiness[stages.size()];
        for (Stage stage : stages) {
            readiness[stage.position()] = due.get(stage.position()) ? byInputs(graph, stage) : Readiness.SETTLED;
        }
        byReadiness = stages.stream().collect(Collectors.groupingBy(this::of, Collectors.toUnmodifiableList()));
        neededStages = stages.stream().filter(stage -> needs(stage.number())).toList();
    }

    /** A planning task reads so little that it gains nothing by an early start. */
    private Readiness byInputs(JobGraph graph, Stage stage) {
        List<Stage> missing = stage.inputs().stream()
                .map(graph::find)
                .filter(input -> of(input) != Readiness.SETTLED)
                .toList();
        if (missing.isEmpty()) {
            return Readiness.READY;
        }
        boolean early = stage.kind() == StageKind.REDUCE
                && missing.stream()
                        .allMatch(input -> of(input) == Readiness.READY
                                && !stage.spec().awaits().contains(input.number()));
        return early ? Readiness.EARLY : Readiness.BLOCKED;
    }

    Readiness of(Stage stage) {
        return readiness[stage.position()];
    }

    /** The stages with this readiness, each after its inputs. */
    List<Stage> all(Readiness wanted) {
        return byReadiness.getOrDefault(wanted, List.of());
    }

    /** Whether the map outputs of the stage with this number must be kept, and made again if they are lost. */
    boolean needs(int stage) {
        return needed.get(stage);
    }

    /** The stages for which {@link #needs} holds. */
    List<Stage> needed() {
        return neededStages;
    }

    /** Whether no task has to run any more, so that the job can commit. */
    boolean allSettled() {
        return all(Readiness.SETTLED).size() == readiness.length;
    }
}
