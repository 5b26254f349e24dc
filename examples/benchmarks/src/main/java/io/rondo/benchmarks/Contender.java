package io.rondo.benchmarks;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A system's command for the work of a row. It leaves its result in {@code output}, a file or a directory of parts.
 *
 * @param slow whether it takes many times as long as the others, so that it may run less often
 * @param system the name in the table, for example {@code Rondo} or {@code Spark local[2]}
 * @param servers running processes that work for the command
 */
record Contender(String system, boolean slow, List<String> command, Path output, List<ProcessHandle> servers) {
    Contender {
        command = List.copyOf(command);
        servers = List.copyOf(servers);
    }

    Contender(String system, boolean slow, List<String> command, Path output) {
        this(system, slow, command, output, List.of());
    }

    /** The same with one more argument, after the output. */
    Contender withArgument(String argument) {
        return with(Stream.concat(command.stream(), Stream.of(argument)));
    }

    /** The same with options before all other arguments. */
    Contender withOptions(String... options) {
        return with(Stream.of(command.subList(0, 1), List.of(options), command.subList(1, command.size()))
                .flatMap(List::stream));
    }

    /** The same with {@code NAME=VALUE} in its environment. */
    Contender withVariable(String assignment) {
        return withVariables(List.of(assignment));
    }

    Contender withVariables(List<String> assignments) {
        return with(Stream.of(List.of("env"), assignments, command).flatMap(List::stream));
    }

    /** The same after a directory has been replaced by a copy of another, which counts for its time. */
    Contender afterCopying(Path from, Path to) {
        String script = "rm -rf \"$2\" && cp -R \"$1\" \"$2\" && shift 2 && exec \"$@\"";
        return with(
                Stream.concat(Stream.of("sh", "-c", script, "sh", from.toString(), to.toString()), command.stream()));
    }

    private Contender with(Stream<String> words) {
        return new Contender(system, slow, words.toList(), output, servers);
    }
}
