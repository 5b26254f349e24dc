package io.rondo.cli;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.TaskStack;
import java.util.stream.Collectors;

/** {@code bin/jobs stack}: what the running attempts of a job do now. */
final class StackReport {
    private StackReport() {}

    static String text(LogProtocol.Stacks all) {
        if (all.stacks().isEmpty()) {
            return "No running attempts.";
        }
        return all.stacks().stream().map(StackReport::text).collect(Collectors.joining("\n\n"))
                + (all.omitted() == 0
                        ? ""
                        : "\n\n(" + Quantities.count(all.omitted(), "more attempt") + "; name one to see it)");
    }

    private static String text(TaskStack stack) {
        return stack.attempt().name() + ": " + ControlCharacters.escaped(stack.state())
                + stack.heap().map(heap -> "; " + heap.text()).orElse("")
                + stack.frames().stream()
                        .map(frame -> "\n    at " + ControlCharacters.escaped(frame))
                        .collect(Collectors.joining());
    }

    static String json(LogProtocol.Stacks all) {
        return new JsonObject()
                .with("attempts", all.stacks().stream().map(StackReport::json).toList())
                .with("moreAttempts", all.omitted())
                .toString();
    }

    private static JsonObject json(TaskStack stack) {
        return JobJson.withHeap(
                new JsonObject()
                        .with("attempt", stack.attempt())
                        .with("state", stack.state())
                        .with("frames", stack.frames()),
                stack.heap());
    }
}
