package io.rondo.engine.planned.job;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.engine.planned.job.StatefulSteps.Statefulness;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Which steps are stateless and why, for {@code bin/submit --explain} and the test kit. */
public record StateReport(List<Statefulness> verdicts) {
    /** One call of the program may make several steps. It is stateless if all of them are. */
    public static StateReport of(List<Statefulness> ofSteps) {
        Map<String, Statefulness> byCall = new LinkedHashMap<>();
        for (Statefulness verdict : ofSteps) {
            byCall.merge(verdict.step().shown(), verdict, (first, next) -> first.stateless() ? next : first);
        }
        return new StateReport(List.copyOf(byCall.values()));
    }

    /** Each line follows a line break. */
    public String text() {
        Map<String, List<String>> statelessByReason = new LinkedHashMap<>();
        List<Statefulness> stateful = new ArrayList<>();
        for (Statefulness verdict : verdicts) {
            if (verdict.stateless()) {
                statelessByReason
                        .computeIfAbsent(verdict.reason(), reason -> new ArrayList<>())
                        .add(verdict.step().shown());
            } else {
                stateful.add(verdict);
            }
        }
        List<String> lines = new ArrayList<>();
        statelessByReason.forEach(
                (reason, steps) -> lines.add("Stateless, since " + reason + ": " + String.join(", ", steps)));
        stateful.forEach(
                verdict -> lines.add(verdict.step().shown() + " may keep state, since " + verdict.reason() + "."));
        if (!stateful.isEmpty()) {
            lines.add("Up to a step that may keep state, tasks are not fitted to the machine." + advice(stateful));
        }
        return lines.stream()
                .map(line -> "\n" + ControlCharacters.escaped(line))
                .collect(Collectors.joining());
    }

    private static String advice(List<Statefulness> stateful) {
        List<String> declarable = stateful.stream()
                .filter(Statefulness::declarable)
                .map(verdict -> verdict.step().shown())
                .toList();
        if (declarable.isEmpty()) {
            return "";
        }
        return " If " + (declarable.size() == stateful.size() ? "it" : String.join(" or ", declarable))
                + " keeps nothing, add .stateless() after it.";
    }

    public List<JsonObject> json() {
        return verdicts.stream()
                .map(verdict -> new JsonObject()
                        .with("step", verdict.step().shown())
                        .with("stateless", verdict.stateless())
                        .with("reason", verdict.reason()))
                .toList();
    }
}
