package io.rondo.spark;

import io.rondo.base.text.Terminal;
import io.rondo.cli.CopyCommand;
import io.rondo.cli.SubmitCommand;
import io.rondo.command.ExitCode;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** The commands in a process that belongs to Spark. Each returns its exit code. */
public final class DriverCommand {
    private DriverCommand() {}

    public static int submit(String[] args) {
        return run(SubmitCommand::executeWith, args);
    }

    public static int copy(String[] args) {
        return run(CopyCommand::executeWith, args);
    }

    private static int run(BiFunction<UnaryOperator<String>, String[], ExitCode> command, String[] args) {
        Terminal.guard();
        try (GivenFiles files = new GivenFiles(System.getProperties())) {
            return command.apply(files::locate, args).number();
        }
    }
}
