package io.rondo.benchmarks;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A system's command for the work of a row. It leaves its result in {@code output}, a file or a directory of parts.
 *
 * @param slow whether it takes many times as long as the others, so that it may run less often
 * @param system the name in the table, for example {@code Rondo} or {@code Spark local[2]}
 */
record Contender(String system, boolean slow, List<String> command, Path output) {
    Contender {
        command = List.copyOf(command);
    }

    /** The same with one more argument, after the output. */
    Contender withArgument(String argument) {
        return new Contender(
                system,
                slow,
                Stream.concat(command.stream(), Stream.of(argument)).toList(),
                output);
    }
}
