package io.rondo.cli;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.RowColumns;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.row.RowType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The columns that a job uses of each input of rows, for {@code bin/submit --explain}. */
record ColumnReport(List<Columns> inputs) {
    /** @param declared the number of the record's components */
    record Columns(String path, List<String> read, int declared) {}

    static ColumnReport of(StageGraph graph) {
        JobPlan plan = graph.plan();
        List<Columns> inputs = new ArrayList<>();
        for (PlanNode node : graph.physical().nodes()) {
            Step step = graph.step(node);
            InputPlan<?, ?> input = node.operator() == OperatorKind.SCAN && step.action() instanceof Action.Read reading
                    ? plan.inputs().get(reading.input())
                    : null;
            if (input != null
                    && input.files()
                            .filter(files -> files.format() instanceof RowInput)
                            .isPresent()) {
                List<RowType.Field> fields =
                        RowType.of(step.types().valueClass()).fields();
                BitSet read = new BitSet();
                Optional<RowColumns> decoded = node.table().or(node::output);
                decoded.ifPresent(columns -> columns.values().components().forEach(read::set));
                if (decoded.filter(columns -> columns.values().encoding() == RowColumns.Encoding.COMPONENTS)
                                .isEmpty()
                        || input.tapped().orElseThrow().isReaderTapped()) {
                    read.set(0, fields.size()); // to find the bad rows, or for the code of the class
                }
                inputs.add(new Columns(
                        Passwords.hiddenIn(String.join(", ", input.paths())),
                        read.stream().mapToObj(i -> fields.get(i).name()).toList(),
                        fields.size()));
            }
        }
        return new ColumnReport(inputs);
    }

    /** A line for each input, each after a line break. */
    String text() {
        return inputs.stream()
                .map(input -> "\n"
                        + ControlCharacters.escaped("It reads " + input.read.size() + " of "
                                + Quantities.count(input.declared, "column") + " of " + input.path
                                + (input.read.isEmpty() ? "" : ": " + String.join(", ", input.read))))
                .collect(Collectors.joining());
    }

    List<JsonObject> json() {
        return inputs.stream()
                .map(input -> new JsonObject()
                        .with("path", input.path)
                        .with("read", input.read)
                        .with("declared", input.declared))
                .toList();
    }
}
