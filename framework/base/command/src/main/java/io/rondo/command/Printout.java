package io.rondo.command;

import io.rondo.base.text.JsonObject;

/**
 * The end of a command in both of its forms, so that neither can be forgotten.
 *
 * @param text for people; nothing is printed if it is empty
 * @param document for {@code --json}
 */
public record Printout(ExitCode exit, String text, JsonObject document) {
    public static Printout done(String text, JsonObject document) {
        return new Printout(ExitCode.SUCCEEDED, text, document);
    }

    /** The end of a check, which fails if it has found a problem. */
    public static Printout checked(boolean good, String text, JsonObject document) {
        return new Printout(good ? ExitCode.SUCCEEDED : ExitCode.FAILED, text, document);
    }
}
