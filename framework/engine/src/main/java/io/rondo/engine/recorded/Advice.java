package io.rondo.engine.recorded;

import io.rondo.base.log.Warnings;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A part of an error's message that is meant for the author of a program, and the words that take its place for the user of
 * {@code rondo copy}. The place that throws has the first in its message, and adds the advice to its exception.
 */
public record Advice(String forProgram, String forCommand) {
    /** What the user of a command can do about a target's type that is too narrow and cannot be altered. */
    public static final String REWRITE =
            "copy the target to a new one with --type COLUMN=TYPE, and go on with that one";

    /** What that user can do about a column whose type is not the target's. */
    public static final String AS_IN_TARGET =
            "Give the target's type with --type COLUMN=TYPE. If that type is too narrow, " + REWRITE;

    /** Marks the refusal of a value. It has no words, since those of a command depend on its options. */
    public static final Advice ON_TYPES = new Advice("", "");

    /** Advice is a suppressed exception, so that an error of any class can have it. */
    private static final class Carrier extends Exception {
        private static final long serialVersionUID = 1L;

        private final String forProgram;

        Carrier(String forProgram, String forCommand) {
            super(forCommand, null, false, false);
            this.forProgram = forProgram;
        }
    }

    /** Returns the error. Advice that its message lacks does no harm. */
    public <T extends Throwable> T on(T error) {
        error.addSuppressed(new Carrier(forProgram, forCommand));
        return error;
    }

    /** Returns the words for a warning of this thread. The failure that {@code --fail-on-warning} makes of it has the advice. */
    public String inWarning() {
        Warnings.noteOnFailure(this::on);
        return forProgram;
    }

    /** For an error that quotes another one, and does not have it as its cause. Returns that error. */
    public static <T extends Throwable> T pass(Throwable quoted, T error) {
        carriers(quoted).forEach(error::addSuppressed);
        return error;
    }

    /** The advice of an error and its causes, as a failure stores it: the words for a command by those for a program. */
    public static Map<String, String> of(Throwable error) {
        Map<String, String> all = new TreeMap<>();
        carriers(error).forEach(advice -> all.put(advice.forProgram, advice.getMessage()));
        return all;
    }

    private static Stream<Carrier> carriers(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(20) // causes may form a cycle
                .flatMap(cause -> Stream.of(cause.getSuppressed()))
                .filter(Carrier.class::isInstance)
                .map(Carrier.class::cast);
    }

    /** The message with the words for a command. */
    public static String forCommand(String message, Map<String, String> advice) {
        String text = message;
        for (Map.Entry<String, String> words : advice.entrySet()) {
            text = text.replace(words.getKey(), words.getValue());
        }
        return text;
    }

    @Override
    public String toString() {
        return forProgram;
    }
}
