package io.rondo.jobmaster.client.protocol;

import static java.util.Objects.requireNonNullElse;

import io.rondo.base.text.Excerpt;
import io.rondo.base.text.Quantities;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A call in the program, and what one stage does for it. The rounds of a loop are one step.
 *
 * @param verb the method of the API, such as {@code filter}
 * @param names the first paths or tables that it reads or writes, without passwords; or its mapper's or reducer's class
 * @param moreNames the number of names that are left out
 * @param note the stage's part in a step that spans stages, such as {@code to shuffle}; or empty
 * @param file such as {@code Sales.java}; empty if it is not known
 * @param line 0 if it is not known
 * @param runs how, and why: such as {@code loop, hashed shuffle}; empty if there is no choice, or the client was older
 * @param rowCounter the number of the counter of its rows, or 0
 */
public record StepDescription(
        String verb,
        List<String> names,
        int moreNames,
        String note,
        String file,
        int line,
        String runs,
        int rowCounter) {
    private static final int SHORT_NAME = 24;

    public StepDescription {
        verb = requireNonNullElse(verb, "");
        note = requireNonNullElse(note, "");
        file = requireNonNullElse(file, "");
        runs = requireNonNullElse(runs, "");
    }

    public StepDescription(
            String verb, List<String> names, int moreNames, String note, String file, int line, String runs) {
        this(verb, names, moreNames, note, file, line, runs, 0);
    }

    /** The rows that it has passed on or written, by the counters of its stage or of an attempt. */
    public Optional<Long> rows(Map<String, Long> counters) {
        return Optional.ofNullable(counters.get(StepRows.counter(rowCounter)));
    }

    /** Such as {@code read data/orders.csv and 2 more}, or {@code join (broadcast)}. */
    public String text() {
        return withNames(names, moreNames) + (note.isEmpty() ? "" : " (" + note + ")");
    }

    /** The text, and how the step runs: {@code filter [loop]}. */
    public String explained() {
        return runs.isEmpty() ? text() : text() + " [" + runs + "]";
    }

    /** The verb with the end of its first name: {@code read orders.csv}. */
    public String brief() {
        return names.isEmpty() ? verb : withNames(List.of(shortened(names.get(0))), moreNames + names.size() - 1L);
    }

    private String withNames(List<String> shown, long more) {
        return verb
                + (shown.isEmpty() ? "" : " " + String.join(", ", shown))
                + (more > 0 ? " and " + Quantities.count(more) + " more" : "");
    }

    /** A path is known by its end, and a name such as {@code orders of jdbc:…} by its beginning. */
    private static String shortened(String name) {
        if (name.length() <= SHORT_NAME
                || name.substring(0, name.indexOf('/') + 1).contains(" ")) {
            return Excerpt.shortened(name, SHORT_NAME);
        }
        String end = Excerpt.end(name, SHORT_NAME);
        int slash = end.indexOf('/');
        return "…" + (slash < 0 || slash == end.length() - 1 ? end : end.substring(slash));
    }

    /** Such as {@code Sales.java:24}; empty if it is not known. */
    public String location() {
        return line > 0 ? file + ":" + line : file;
    }
}
