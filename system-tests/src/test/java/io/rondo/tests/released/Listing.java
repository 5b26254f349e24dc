package io.rondo.tests.released;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Headings, each with its lines. As text, the headings are sorted and their lines are indented. */
public final class Listing {
    private static final String INDENT = "  ";

    private final Map<String, List<String>> sections = new TreeMap<>();
    private final Set<List<String>> implied = new HashSet<>();

    static Listing parse(String text) {
        Listing listing = new Listing();
        String heading = "";
        for (String line : text.lines().filter(each -> !each.isBlank()).toList()) {
            if (line.startsWith(INDENT)) {
                listing.add(heading, line.strip());
            } else {
                heading = line.strip();
                listing.add(heading);
            }
        }
        return listing;
    }

    void add(String heading) {
        sections.computeIfAbsent(heading, absent -> new ArrayList<>());
    }

    public void add(String heading, String line) {
        add(heading);
        if (!sections.get(heading).contains(line)) {
            sections.get(heading).add(line);
        }
    }

    /** Notes a line that holds, but need not be listed, since a stronger one is. */
    void imply(String heading, String line) {
        implied.add(List.of(heading, line));
    }

    boolean holds(String heading, String line) {
        return lines(heading).contains(line) || implied.contains(List.of(heading, line));
    }

    boolean has(String heading) {
        return sections.containsKey(heading);
    }

    List<String> headings() {
        return List.copyOf(sections.keySet());
    }

    List<String> lines(String heading) {
        return List.copyOf(sections.getOrDefault(heading, List.of()));
    }

    void sortLines() {
        sections.values().forEach(lines -> lines.sort(null));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        sections.forEach((heading, lines) -> {
            text.append(heading).append('\n');
            lines.forEach(line -> text.append(INDENT).append(line).append('\n'));
        });
        return text.toString();
    }
}
