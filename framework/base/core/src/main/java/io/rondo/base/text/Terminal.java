package io.rondo.base.text;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Keeps the control characters of inputs, names and logs from a command's terminal, whichever code prints them: Rondo's,
 * a library's or a job's.
 */
public final class Terminal {
    /** Set by the scripts if standard output is a terminal. Java can only tell whether standard input is one too. */
    private static final String OUTPUT_PROPERTY = "io.rondo.terminal-output";

    private static volatile PrintStream rawErrors;

    private Terminal() {}

    /**
     * Has this process's standard streams escape control characters from now on. Standard error is for people, wherever
     * it leads. Standard output may be data, and stays as it is unless it is a terminal.
     */
    public static void guard() {
        rawErrors = System.err;
        System.setErr(guarded(System.err));
        if (Boolean.getBoolean(OUTPUT_PROPERTY)) {
            System.setOut(guarded(System.out));
        }
    }

    /** Standard error, for a display that moves the cursor. It must escape its text itself. */
    public static PrintStream rawErrors() {
        PrintStream raw = rawErrors;
        return raw == null ? System.err : raw;
    }

    private static PrintStream guarded(PrintStream stream) {
        return new PrintStream(new EscapingStream(stream), true, StandardCharsets.UTF_8);
    }
}
