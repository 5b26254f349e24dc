package io.rondo.engine.planned.job;

import io.rondo.api.io.FileSlice;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.stage.StateRule;
import io.rondo.engine.planned.stage.StateRule.Limit;
import io.rondo.engine.planned.stage.StateRule.Need;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import java.util.List;

/** Refuses a plan in which a mapper that needs an instance for each file gets none, as after a sequential step on several files. */
final class OwnFiles {
    private OwnFiles() {}

    /** @param splits of each input */
    static void require(StateRule rule, StageGraph graph, List<List<InputSplit>> splits) {
        for (Limit limit : rule.limits()) {
            Step step = limit.step();
            if ((limit.need() == Need.WHOLE_FILES || limit.need() == Need.ONE_FILE)
                    && !isMet(rule, step, graph, splits)) {
                String message = step.shown() + " " + limit.cause()
                        + ", so each file needs a mapper of its own. But its records "
                        + (rule.needs(step, Need.ONE_TASK)
                                ? "must all go through one task. Call TaskContext.input() in map, to learn where a file begins"
                                : "have left their files for a sequential step or a lookup. Move the mapper before that step")
                        + (step.state() == StateScope.UNDECLARED
                                ? ", or add .sequential() after it if one mapper should take all files."
                                : ".");
                if (limit.isCertain()) {
                    Warnings.refuse(Finding.FILES_LOST, message);
                } else {
                    Warnings.give(message);
                }
            }
        }
    }

    private static boolean isMet(StateRule rule, Step mapper, StageGraph graph, List<List<InputSplit>> splits) {
        List<InputSplit> read = rule.headsOf(mapper).stream()
                .flatMap(head -> splits.get(((Action.Read) head.action()).input()).stream())
                .toList();
        List<Stage> stages = graph.stages().stream()
                .filter(stage -> graph.physical().nodesOf(stage).stream()
                        .anyMatch(node -> node.step() == mapper.id() && node.operator() == OperatorKind.MAPPER))
                .toList();
        return stages.stream().allMatch(stage -> stage.kind() == Stage.Kind.MAP)
                ? read.stream().allMatch(split -> filesOf(List.of(split)) <= 1)
                : filesOf(read) <= 1 && stages.stream().mapToInt(Stage::tasks).sum() == 1;
    }

    private static long filesOf(List<InputSplit> splits) {
        return splits.stream()
                .flatMap(split -> split.slices().stream())
                .map(FileSlice::uri)
                .distinct()
                .count();
    }
}
