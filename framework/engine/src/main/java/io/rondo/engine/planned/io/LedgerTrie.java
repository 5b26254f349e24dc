package io.rondo.engine.planned.io;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Lines in a {@link RunLedger}, found by the hexadecimal digits with which they begin. Neither a search nor an addition costs more as
 * the lines become many.
 *
 * <p>Each <em>part</em> is one entry of the ledger, and has lines that begin with its prefix. New lines are merged into the part with the
 * empty prefix. A part that grows too large is handed down to those whose prefixes are one digit longer. So a line is in one of the few
 * parts on its path. Parts never change: a merge writes the new one before it removes the old. Two merges at once therefore
 * leave a line twice at worst, and need no conditional write.
 */
final class LedgerTrie {
    private static final int MAX_PART_CHARACTERS = 64 << 10;
    private static final int MAX_DEPTH = 4;

    /** A value may be incomplete while it is written. */
    private static final String END = "end";

    /** @param own whether this user may merge it */
    record Part(String key, String prefix, boolean own) {}

    private final RunLedger ledger;
    private final List<Part> parts;

    /** @param parts as one listing has found them */
    LedgerTrie(RunLedger ledger, List<Part> parts) {
        this.ledger = ledger;
        this.parts = parts;
    }

    static String value(Collection<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining("", "", END));
    }

    /** Empty if the value is incomplete. */
    static Optional<List<String>> lines(String value) {
        List<String> lines = value.lines().toList();
        return !lines.isEmpty() && lines.get(lines.size() - 1).equals(END)
                ? Optional.of(lines.subList(0, lines.size() - 1))
                : Optional.empty();
    }

    /** The keys of the parts that may have lines which begin with one of these texts. */
    List<String> keysFor(Collection<String> beginnings) {
        return parts.stream()
                .filter(part -> beginnings.stream().anyMatch(beginning -> beginning.startsWith(part.prefix())))
                .map(Part::key)
                .toList();
    }

    /**
     * @param keyOf begins the key of a new part with a prefix
     * @param thinned drops the lines of a part that are of no more use
     */
    void add(List<String> lines, Function<String, String> keyOf, UnaryOperator<List<String>> thinned)
            throws IOException {
        List<String> merged = new ArrayList<>();
        List<String> written = new ArrayList<>();
        add("", lines, keyOf, thinned, merged, written);
        merged.removeAll(written);
        if (!merged.isEmpty()) {
            ledger.remove(merged);
        }
    }

    private void add(
            String prefix,
            List<String> added,
            Function<String, String> keyOf,
            UnaryOperator<List<String>> thinned,
            List<String> merged,
            List<String> written)
            throws IOException {
        List<String> all = new ArrayList<>();
        Map<String, String> present = new TreeMap<>(ledger.values(parts.stream()
                .filter(part -> part.own() && part.prefix().equals(prefix))
                .map(Part::key)
                .toList()));
        present.forEach((key, value) -> lines(value).ifPresent(whole -> {
            all.addAll(whole);
            merged.add(key);
        }));
        all.addAll(added);
        List<String> kept = thinned.apply(all);
        String value = value(kept);
        if (value.length() <= MAX_PART_CHARACTERS || prefix.length() == MAX_DEPTH) {
            String key = keyOf.apply(prefix) + RunLedger.digest(value);
            ledger.put(key, value);
            written.add(key);
            return;
        }
        Map<String, List<String>> byPrefix = kept.stream()
                .collect(Collectors.groupingBy(
                        line -> line.substring(0, prefix.length() + 1), LinkedHashMap::new, Collectors.toList()));
        for (Map.Entry<String, List<String>> below : byPrefix.entrySet()) {
            add(below.getKey(), below.getValue(), keyOf, thinned, merged, written);
        }
    }
}
