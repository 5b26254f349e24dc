package io.rondo.formats.preview;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.file.Note;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why a column is left as text, and which type a person may give it.
 *
 * @param reason a clause
 * @param patterns with each of which that type reads the column; none if it needs none
 * @param isNested whether the column lies within another, where only a record can give it a type
 * @param nullTexts texts such as NA, if only they keep the column from having that type
 */
record Doubt(String reason, Class<?> type, List<String> patterns, boolean isNested, List<String> nullTexts) {
    Doubt(String reason, Class<?> type, String... patterns) {
        this(reason, type, List.of(patterns), false, List.of());
    }

    Doubt nested() {
        return new Doubt(reason, type, patterns, true, nullTexts);
    }

    Note about(String column, Preview.Request request) {
        String fact = "The column " + RecordSource.literal(column) + " is left as text, since " + reason + ".";
        if (!request.lossless()) {
            return Note.notice(fact + " To convert it, declare it as " + declarations() + ".");
        }
        return new Note(
                Note.Level.NOTICE,
                isNested
                        ? fact
                        : fact + " To convert it, choose its type, as with " + options(column) + " in bin/copy.",
                List.of(column));
    }

    private String declarations() {
        return type.getSimpleName()
                + (patterns.isEmpty() ? "" : " with ")
                + patterns.stream()
                        .map(pattern -> "@Column(pattern = \"" + pattern + "\")")
                        .collect(Collectors.joining(" or "));
    }

    /** The options of {@code bin/copy} that give the column its type. */
    String options(String column) {
        return (patterns.isEmpty() ? Stream.of("") : patterns.stream().map(":"::concat))
                .map(pattern -> "--type " + Connectors.shellWord(column + "=" + type.getSimpleName() + pattern))
                .collect(Collectors.joining(" or "));
    }
}
