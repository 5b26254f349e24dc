package io.rondo.engine.recorded.pipe;

import io.rondo.base.text.Excerpt;
import io.rondo.base.text.ShellWords;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A command that a task runs.
 *
 * @param text as its user wrote it, for messages
 * @param words the program and its arguments
 * @param environment variables beside those of the task's process
 */
public record TaskCommand(String text, List<String> words, Map<String, String> environment) {
    private static final int MAX_SHOWN = 200;

    public TaskCommand {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    public static TaskCommand ofShell(String line, Map<String, String> environment) {
        return new TaskCommand(line, List.of("/bin/sh", "-c", line), environment);
    }

    public static TaskCommand ofWords(List<String> words, Map<String, String> environment) {
        String text = words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
        return new TaskCommand(text, words, environment);
    }

    /** Leaves out the environment, which may hold secrets. */
    @Override
    public String toString() {
        return "`" + Excerpt.shortened(text, MAX_SHOWN) + "`";
    }
}
