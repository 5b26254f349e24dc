package io.rondo.cli;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.protocol.HeapUse;
import io.rondo.jobmaster.client.protocol.StageDescription;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.StepDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A job's stages with the lines of its program, for {@code bin/submit --explain} and {@code bin/jobs show}.
 *
 * @param profiles what the finished tasks have measured
 */
record StageReport(List<StageSpec> stages, List<StageProfile> profiles) {
    StageReport(List<StageSpec> stages) {
        this(stages, List.of());
    }

    private Map<String, Long> counters(StageSpec stage) {
        return profiles.stream()
                .filter(profile -> profile.number() == stage.number())
                .map(StageProfile::counters)
                .findFirst()
                .orElse(Map.of());
    }

    /** A line for each stage, and one for each of its steps. */
    String text() {
        int width = stages.stream()
                .flatMap(stage -> stage.described().steps().stream())
                .mapToInt(step -> location(step).length())
                .max()
                .orElse(0);
        return stages.stream()
                .map(stage -> heading(stage) + steps(stage.described(), width, counters(stage)))
                .collect(Collectors.joining("\n"));
    }

    private String heading(StageSpec stage) {
        List<Integer> awaited = new ArrayList<>(stage.awaits());
        awaited.removeAll(stage.reads());
        boolean optional = stages.stream()
                .flatMap(other -> other.described().feeds().stream())
                .anyMatch(feed -> feed.unless() == stage.number());
        return stage.name() + ": " + Quantities.count(stage.tasks(), "task")
                + (stage.reads().isEmpty() ? "" : "; reads " + String.join(", ", names(stage.reads())))
                + (awaited.isEmpty() ? "" : "; waits for " + String.join(", ", names(awaited)))
                + (optional ? "; skipped if the join is broadcast" : "")
                + HeapUse.in(counters(stage)).map(heap -> "; " + heap.text()).orElse("");
    }

    private static String steps(StageDescription description, int width, Map<String, Long> counters) {
        List<String> lines = new ArrayList<>();
        for (StepDescription step : description.steps()) {
            String location = location(step);
            lines.add(location
                    + " ".repeat(width - location.length() + 2)
                    + ControlCharacters.escaped(step.explained())
                    + step.rows(counters)
                            .map(rows -> ": " + Quantities.count(rows, "row"))
                            .orElse(""));
        }
        if (description.omitted() > 0 && !lines.isEmpty()) {
            lines.add(lines.size() - 1, "(" + Quantities.count(description.omitted(), "more step") + ")");
        }
        return lines.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }

    private static String location(StepDescription step) {
        return ControlCharacters.escaped(step.location());
    }

    List<JsonObject> json() {
        return stages.stream()
                .map(stage -> JobJson.withHeap(
                        new JsonObject()
                                .with("name", stage.name())
                                .with("tasks", stage.tasks())
                                .with("reads", names(stage.reads()))
                                .with("awaits", names(stage.awaits()))
                                .with("title", stage.described().title())
                                .with(
                                        "steps",
                                        stage.described().steps().stream()
                                                .map(step -> json(step, counters(stage)))
                                                .toList())
                                .with("moreSteps", stage.described().omitted()),
                        HeapUse.in(counters(stage))))
                .toList();
    }

    private static JsonObject json(StepDescription step, Map<String, Long> counters) {
        JsonObject fields = new JsonObject()
                .with("step", step.verb())
                .with("names", step.names())
                .with("moreNames", step.moreNames())
                .with("note", step.note())
                .with("file", step.file())
                .with("line", step.line())
                .with("runs", step.runs());
        step.rows(counters).ifPresent(rows -> fields.with("rows", rows));
        return fields;
    }

    private static List<String> names(List<Integer> numbers) {
        return numbers.stream().map(StageKind::nameOf).toList();
    }
}
