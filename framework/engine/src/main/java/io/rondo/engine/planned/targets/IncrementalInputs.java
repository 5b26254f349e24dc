package io.rondo.engine.planned.targets;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.SaveMode;
import io.rondo.api.io.IncrementalSource;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.stage.ShownSteps;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides which of a plan's inputs are incremental. */
final class IncrementalInputs {
    private IncrementalInputs() {}

    /**
     * The paths of the positions, by the numbers of their inputs.
     *
     * @param option the position for the files that the program gives none, or the empty string
     */
    static SortedMap<Integer, String> of(JobPlan plan, String option) {
        SortedMap<Integer, String> positions = new TreeMap<>();
        BitSet chosen = option.isEmpty() ? new BitSet() : mainInputs(plan);
        BitSet unasked = new BitSet();
        for (int input = 0; input < plan.inputs().size(); input++) {
            Optional<String> own = ownPosition(plan.inputs().get(input));
            if (own.isPresent()) {
                positions.put(input, own.get());
            } else if (chosen.get(input) && plan.inputs().get(input).files().isPresent()) {
                positions.put(input, option);
                unasked.set(input);
            }
        }
        boolean skimmed = ShownSteps.of(plan).keySet().stream()
                .anyMatch(id -> plan.steps().get(id).action() instanceof Action.Read read
                        && positions.containsKey(read.input()));
        if (skimmed || (plan.onlyShows() && !(option.isEmpty() && positions.isEmpty()))) {
            throw new IllegalPlan("The program only shows rows, and would count all of its incremental input as read."
                    + " Leave out incremental while you look, or write its rows too.");
        }
        if (!option.isEmpty() && unasked.isEmpty()) {
            throw new IllegalPlan("--incremental would have no effect: "
                    + (positions.isEmpty()
                            ? "the program reads no files, except for lookups or the other side of a join"
                            : "the program names the positions of its inputs itself")
                    + ". Leave it out.");
        }
        if (!positions.isEmpty()) {
            new Routes(plan, positions.keySet(), SaveMode.APPEND)
                    .partialSide(unasked)
                    .ifPresent(input -> refusePartialSide(plan.inputs().get(input)));
        }
        return positions;
    }

    private static void refusePartialSide(InputPlan<?, ?> input) {
        Warnings.refuse(
                Finding.INCREMENTAL_JOIN,
                input.origin().name()
                        + " is incremental, so a join or a lookup would get only its new rows, and rows whose"
                        + " partners came in an earlier run would find none. Read it a second time for that step, without"
                        + " a position; that leaves the job's position as it is.");
    }

    private static Optional<String> ownPosition(InputPlan<?, ?> input) {
        return input.origin() instanceof IncrementalSource<?, ?, ?> source
                ? source.positionPath()
                : input.files().map(Input::position).filter(path -> !path.isEmpty());
    }

    /** The inputs whose records reach an output other than through a lookup, the other side of a join, or as rejects. */
    private static BitSet mainInputs(JobPlan plan) {
        BitSet steps = new BitSet();
        BitSet inputs = new BitSet();
        for (int id = plan.steps().size() - 1; id >= 0; id--) {
            Step step = plan.steps().get(id);
            if (steps.get(id) || step.action() instanceof Action.Write) {
                mainSteps(step).forEach(steps::set);
                if (step.action() instanceof Action.Read read) {
                    inputs.set(read.input());
                }
            }
        }
        return inputs;
    }

    private static List<Integer> mainSteps(Step step) {
        if (step.action() instanceof Action.Join join) {
            if (join.type() == JoinType.FULL || join.type() == JoinType.COGROUP) {
                throw new IllegalPlan("--incremental cannot tell which side of " + step.verb() + " is to be read whole,"
                        + " since both reach the output. Choose in the program, with Input.incremental.");
            }
            return List.of(step.inputs().get(0));
        }
        boolean aside = step.form() instanceof Form.Rejects || step.form() instanceof Form.OtherSide;
        return aside ? List.of() : step.inputs();
    }
}
