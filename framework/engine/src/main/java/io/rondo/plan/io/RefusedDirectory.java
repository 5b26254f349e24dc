package io.rondo.plan.io;

/** A record's directory exceeds a limit. The message is complete: the record's types play no part. */
public final class RefusedDirectory extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    static final String TOO_MANY = "A task writes to more than ";
    static final String TOO_LONG = "The directory ";

    /** @param message begins with one of the constants */
    RefusedDirectory(String message) {
        super(message);
    }

    /** Whether an attempt's failure is such a refusal. Its code is shared with failures that a retry may mend. */
    public static boolean isReportedAs(String code, String message) {
        return code.equals("not-serialisable") && (message.startsWith(TOO_MANY) || message.startsWith(TOO_LONG));
    }
}
