package io.rondo.jobmaster.server.core;

import io.rondo.base.text.Excerpt;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import java.util.Map;

/** Shortens texts from outside to what an entry of the journal can hold. Null becomes empty. */
final class TextLimits {
    /** The length to which workers shorten messages, with room for a sentence around them. */
    private static final int LONGEST = 3_000;

    private static final int MAX_CODE = 100;
    private static final int MAX_PLACE = 1_000;
    private static final int MAX_FIRST = 800;
    private static final int MAX_LOG = 8_000;
    private static final int CHARS_OF_ENTRY = 4;

    private TextLimits() {}

    static String shortened(String text) {
        return beginning(text, LONGEST);
    }

    /** The result has less than 40,000 bytes. Advice takes its room from the log. */
    static Failure shortened(Failure failure) {
        String log = failure.log() == null ? "" : failure.log();
        int advised = failure.advice().entrySet().stream()
                .mapToInt(words -> words.getKey().length() + words.getValue().length() + CHARS_OF_ENTRY)
                .sum();
        boolean fits = advised <= LONGEST;
        return new Failure(
                failure.kind(),
                beginning(failure.code(), MAX_CODE),
                shortened(failure.message()),
                beginning(failure.where(), MAX_PLACE),
                failure.attempt(),
                failure.worker(),
                Excerpt.end(log, MAX_LOG - (fits ? advised : 0)),
                beginning(failure.user(), MAX_CODE),
                beginning(failure.first(), MAX_FIRST),
                fits ? failure.advice() : Map.of());
    }

    private static String beginning(String text, int most) {
        return text == null ? "" : Excerpt.shortened(text, most);
    }
}
