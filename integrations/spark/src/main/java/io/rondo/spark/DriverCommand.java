package io.rondo.spark;

import io.rondo.base.text.Terminal;
import io.rondo.cli.SubmitCommand;

/** The command {@code bin/submit} in a process that belongs to Spark. */
public final class DriverCommand {
    private DriverCommand() {}

    /** Returns the exit code. */
    public static int run(String[] args) {
        Terminal.guard();
        try (GivenFiles files = new GivenFiles(System.getProperties())) {
            return SubmitCommand.executeWith(files::locate, args).number();
        }
    }
}
