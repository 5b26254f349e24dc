package io.rondo.base.text;

import io.rondo.base.error.ErrorKind;

/** What every command prints with {@code --json} when it ends without its result. */
public final class CommandFailure {
    private CommandFailure() {}

    /** @param state REFUSED, FAILED or INTERRUPTED */
    public static JsonObject document(String state, int exitCode, ErrorKind kind, String code, String message) {
        JsonObject failure =
                new JsonObject().with("kind", kind).with("code", code).with("message", message);
        return new JsonObject().with("state", state).with("exitCode", exitCode).with("failure", failure);
    }
}
