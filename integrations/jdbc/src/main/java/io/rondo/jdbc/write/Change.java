package io.rondo.jdbc.write;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@link LoadRules} in the terms of one table. It is stored with the marker before the decision, since a dead run may
 * be finished by the next day's, whose condition names another day.
 *
 * @param replaced the condition under which old rows go; empty if all stay
 * @param key the quoted columns of an upsert's key
 * @param added the quoted columns to which an upsert adds
 * @param definition the columns and constraints with which a missing table is created; empty if it is not
 * @param version the quoted column by which an upsert keeps the newer row; empty if there is none
 * @param deletesMarked whether the staging table has the column {@link StagingTable#MARKED}
 * @param alterations the statements that give a mirror the staged columns
 * @param dropped the bare names of its other columns, which go after the commit
 * @param generated the quoted staged columns that are not written, since the target computes them
 * @param numbered the quoted staged columns whose sequences advance
 */
public record Change(
        String replaced,
        List<String> key,
        List<String> added,
        String definition,
        String version,
        boolean deletesMarked,
        List<String> alterations,
        List<String> dropped,
        List<String> generated,
        List<String> numbered) {
    static final Change APPEND =
            new Change("", List.of(), List.of(), "", "", false, List.of(), List.of(), List.of(), List.of());

    /** Tells stored changes from the receipts beside them. */
    static final String PREFIX = "change ";

    static Change parse(String line) {
        String[] words = line.substring(PREFIX.length()).split(" ", -1);
        boolean more = words.length > 4;
        return new Change(
                decoded(words[0]),
                list(words[1]),
                list(words[2]),
                decoded(words[3]),
                more ? decoded(words[4]) : "",
                more && Boolean.parseBoolean(words[5]),
                words.length > 6 ? list(words[6]) : List.of(),
                words.length > 7 ? list(words[7]) : List.of(),
                words.length > 8 ? list(words[8]) : List.of(),
                words.length > 9 ? list(words[9]) : List.of());
    }

    /** A stored digest vouches for it, so the words after the fourth are there only if they count. */
    String line() {
        String lists = (" " + String.join(" ", word(alterations), word(dropped), word(generated), word(numbered)))
                .stripTrailing();
        return PREFIX
                + String.join(" ", encoded(replaced), word(key), word(added), encoded(definition))
                + (writesAllRows() && lists.isEmpty() ? "" : " " + encoded(version) + " " + deletesMarked)
                + lists;
    }

    public boolean writesAllRows() {
        return version.isEmpty() && !deletesMarked;
    }

    private static String word(List<String> texts) {
        return texts.stream().map(Change::encoded).collect(Collectors.joining(","));
    }

    private static List<String> list(String word) {
        return word.isEmpty()
                ? List.of()
                : Stream.of(word.split(",")).map(Change::decoded).toList();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String word) {
        return URLDecoder.decode(word, StandardCharsets.UTF_8);
    }
}
