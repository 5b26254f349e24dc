package io.rondo.plan.compress;

import java.io.IOException;

/** An input file is not in the format in which it is read. Retries do not help. */
public class UnreadableInput extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean namesFile;

    /** @param message a sentence that names the file */
    public UnreadableInput(String message) {
        this(message, true);
    }

    protected UnreadableInput(String message, boolean namesFile) {
        super(message);
        this.namesFile = namesFile;
    }

    UnreadableInput(String message, Throwable cause) {
        super(message, cause);
        this.namesFile = true;
    }

    /** @param problem a clause, to which a caller adds the file's name */
    public static UnreadableInput ofUnnamedFile(String problem) {
        return new UnreadableInput(problem, false);
    }

    /** Whether the message is complete. The method is static, so that no subclass in the public API gains it. */
    public static boolean namesFile(UnreadableInput failure) {
        return failure.namesFile;
    }
}
