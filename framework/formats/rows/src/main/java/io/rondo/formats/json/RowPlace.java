package io.rondo.formats.json;

import io.rondo.api.IllegalPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the rows of a JSON file are.
 *
 * @param members the names that lead to them; none if they are at the top
 */
public record RowPlace(RowShape shape, List<String> members) {
    public static final RowPlace TOP = new RowPlace(RowShape.OBJECTS, List.of());

    private static final String BARE = "[^.\"*$\\[\\]][^.\"\\[\\]]*";
    private static final Pattern STEP = Pattern.compile("(?:(" + BARE + ")|\"((?:[^\"]|\"\")*+)\")(?:\\.|$)");

    /** Reads a path such as {@code data.items}, {@code users.*} or {@code .}, also as JSONPath and jq spell it. */
    static RowPlace of(String path) {
        String rest = path.replaceFirst("^\\$?\\.|^\\$(?=$|\\[)", "").replaceFirst("\\[\\*?]$", "");
        List<String> members = new ArrayList<>();
        for (Matcher step = STEP.matcher(rest); step.lookingAt(); step = STEP.matcher(rest)) {
            rest = rest.substring(step.end());
            members.add(step.group(1) != null ? step.group(1) : step.group(2).replace("\"\"", "\""));
        }
        if (!rest.isEmpty() && !rest.equals("*")) {
            throw new IllegalPlan("The JSON path " + path + " is no list of names, such as data.items. Put a name with"
                    + " dots or brackets in double quotes.");
        }
        return new RowPlace(rest.isEmpty() ? RowShape.OBJECTS : RowShape.MEMBERS, members);
    }

    /** The form that {@link #of} reads. */
    public String path() {
        String path = Stream.concat(
                        members.stream()
                                .map(name -> name.matches(BARE) ? name : '"' + name.replace("\"", "\"\"") + '"'),
                        Stream.of("*").filter(any -> shape == RowShape.MEMBERS))
                .collect(Collectors.joining("."));
        return path.isEmpty() ? "." : path;
    }
}
