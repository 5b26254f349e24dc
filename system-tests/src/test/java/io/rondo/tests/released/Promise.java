package io.rondo.tests.released;

import java.util.ArrayList;
import java.util.List;

/** What a release promises, and which differences between its list and the present code break that. */
public enum Promise {
    /** Each released line still holds, and nothing was added that users would have to implement. */
    PROGRAMS(
            "A program that follows the manual of the last release keeps working. If the manual does not show this, or users"
                    + " gain by the break, remove the line from the list, and put the upgrade step into the changelog.") {
        @Override
        List<String> breaks(String heading, List<String> released, Listing present) {
            List<String> breaks = new ArrayList<>();
            released.stream()
                    .filter(line -> !present.holds(heading, line))
                    .forEach(line -> breaks.add("gone or changed: " + line));
            present.lines(heading).stream()
                    .filter(line -> line.startsWith(ABSTRACT) && !released.contains(line))
                    .forEach(line -> breaks.add("users' implementations lack it, so it needs a default: " + line));
            return breaks;
        }
    },

    /** The released lines are the first of the present ones. */
    DATA("What was stored with a release opens whole: components, constants and permits are stored by position, so"
            + " only append. If nothing but a name has changed, change it in the list too.") {
        @Override
        List<String> breaks(String heading, List<String> released, Listing present) {
            List<String> lines = present.lines(heading);
            for (int i = 0; i < released.size(); i++) {
                String now = i < lines.size() ? lines.get(i) : "gone";
                if (!now.equals(released.get(i))) {
                    return List.of("number " + (i + 1) + " was " + released.get(i) + ", and is " + now);
                }
            }
            return List.of();
        }
    };

    /** Begins the line of a method that users' classes must implement. */
    static final String ABSTRACT = "abstract ";

    /** Ends the heading of a type that was never stored itself, and that no supported peer sends. */
    private static final String RETIRED = " (retired)";

    private final String text;

    Promise(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    abstract List<String> breaks(String heading, List<String> released, Listing present);

    List<String> breaks(Listing released, Listing present) {
        List<String> breaks = new ArrayList<>();
        for (String heading : released.headings()) {
            if (present.has(heading)) {
                breaks(heading, released.lines(heading), present).forEach(each -> breaks.add(heading + ": " + each));
            } else if (!heading.endsWith(RETIRED)) {
                breaks.add(heading + ": gone or changed");
            }
        }
        return breaks;
    }
}
