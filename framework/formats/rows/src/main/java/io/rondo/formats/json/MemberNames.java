package io.rondo.formats.json;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** The first names that a file has, for a message. */
final class MemberNames {
    private static final int LISTED = 40;
    private static final int LISTED_CHARS = 80;

    private final Set<String> names = new LinkedHashSet<>();

    void add(String name) {
        if (names.size() <= LISTED) {
            names.add(name.length() > LISTED_CHARS ? name.substring(0, LISTED_CHARS) + "..." : name);
        }
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    @Override
    public String toString() {
        return names.stream().limit(LISTED).map(name -> '"' + name + '"').collect(Collectors.joining(", "))
                + (names.size() > LISTED ? " and more" : "");
    }
}
