package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stages of a job and the edges between them, as they were submitted. Commit work is not among them. */
final class JobGraph {
    private final List<Stage> stages = new ArrayList<>();
    private final Map<Integer, Stage> byNumber = new HashMap<>();

    /**
     * A stage within its graph.
     *
     * @param position in the order of the submission
     * @param reads the numbers of the stages that it reads
     * @param inputs those and the ones that it awaits
     * @param leavesOutputs whether each task leaves a map output at its worker
     */
    record Stage(StageSpec spec, int position, Set<Integer> reads, Set<Integer> inputs, boolean leavesOutputs) {
        int number() {
            return spec.number();
        }

        StageKind kind() {
            return spec.kind();
        }
    }

    /** Throws an IllegalArgumentException, with a clause for the submitter, if no job can have these stages. */
    JobGraph(List<StageSpec> specs) {
        if (specs.size() > StageSpec.MAX_STAGES) {
            throw new IllegalArgumentException(
                    "there are " + specs.size() + ", and the limit is " + StageSpec.MAX_STAGES);
        }
        Set<Integer> used = new HashSet<>();
        specs.forEach(spec -> used.addAll(inputs(spec)));
        for (StageSpec spec : specs) {
            check(spec);
            boolean leavesOutputs = spec.kind() != StageKind.PLAN && used.contains(spec.number());
            Stage stage = new Stage(spec, stages.size(), Set.copyOf(spec.reads()), inputs(spec), leavesOutputs);
            stages.add(stage);
            byNumber.put(spec.number(), stage);
        }
    }

    private static Set<Integer> inputs(StageSpec spec) {
        return Stream.concat(spec.reads().stream(), spec.awaits().stream()).collect(Collectors.toUnmodifiableSet());
    }

    private void check(StageSpec spec) {
        StageKind kind = spec.kind();
        require(kind != StageKind.OUTPUT, spec, "is commit work, which the master adds");
        require(!byNumber.containsKey(spec.number()), spec, "is there twice");
        require(spec.steps() != null, spec, "does not name its steps");
        require(spec.tasks() >= 0 && spec.tasks() <= JobSubmission.MAX_TASKS, spec, "has " + spec.tasks() + " tasks");
        require(byNumber.keySet().containsAll(inputs(spec)), spec, "needs a stage that does not come before it");
        require(kind != StageKind.MAP || spec.reads().isEmpty(), spec, "reads a shuffle besides its source");
        require(kind != StageKind.REDUCE || !spec.reads().isEmpty(), spec, "reads nothing");
        require(
                kind != StageKind.PLAN || spec.tasks() == 1 && !spec.writes(),
                spec,
                "must have one task and write nothing");
        require(
                spec.reads().stream().noneMatch(read -> StageKind.of(read) == StageKind.PLAN),
                spec,
                "reads a planning stage, which can only be awaited");
    }

    private static void require(boolean holds, StageSpec spec, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(StageKind.nameOf(spec.number()) + " " + otherwise);
        }
    }

    /** Each stage comes after its inputs. */
    List<Stage> all() {
        return Collections.unmodifiableList(stages);
    }

    /** Null if there is no such stage. */
    Stage find(int number) {
        return byNumber.get(number);
    }

    /** Whether there is such a stage, and its tasks leave map outputs. */
    boolean leavesOutputs(int number) {
        Stage stage = find(number);
        return stage != null && stage.leavesOutputs();
    }

    /** Whether there is such a stage, and it reads or awaits the input. */
    boolean uses(int number, int input) {
        Stage stage = find(number);
        return stage != null && stage.inputs().contains(input);
    }

    /** A planning stage may skip only stages that await it, since others may have started. */
    boolean allows(int planning, Choice choice) {
        return choice.skipped().stream().allMatch(skipped -> uses(skipped, planning));
    }
}
