package io.rondo.engine.planned.position;

import io.rondo.base.text.ShellWords;
import java.util.stream.Stream;

/** Words the commands that refusals and warnings offer as a way on. */
public final class PositionCommands {
    /** The value before all rows and files. */
    public static final String START = "start";

    /** How to pass over all that an input has at present, as a clause. */
    public static final String MARK_READ =
            "give the job's command --mark-read once, which passes over what is new in all its incremental inputs";

    private PositionCommands() {}

    public static String of(String action, Object position, String... arguments) {
        StringBuilder command = new StringBuilder("bin/rondo position " + action + " " + ShellWords.path(position));
        if (Stream.of(arguments).anyMatch(argument -> argument.startsWith("-"))) {
            command.append(" --");
        }
        for (String argument : arguments) {
            command.append(' ').append(ShellWords.quoted(argument));
        }
        return command.toString();
    }
}
