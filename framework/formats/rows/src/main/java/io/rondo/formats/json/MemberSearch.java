package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.engine.recorded.Advice;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Looks through a file for a member that matches a component. Missing members are null, so without this search an
 * envelope such as {@code {"results": [...]}} would be one row of nulls.
 */
final class MemberSearch {
    private static final int MAX_DEPTH = 4;

    /** A file that begins with this many broken rows is no JSON, which its reader will say. */
    private static final int MAX_BROKEN_ROWS = 100;

    private final RowType<?> type;
    private final List<String> members;
    private final MemberNames seen = new MemberNames();
    private boolean matched;
    private boolean byColumn;

    /** The first path below a row at which there is a match; null if there is none. */
    private List<String> below;

    /** @param members the path to the rows */
    MemberSearch(RowType<?> type, List<String> members) {
        this.type = type;
        this.members = members;
        matched = IntStream.range(0, type.fields().size()).allMatch(type::hasDefault);
    }

    /** Whether the file's first object settles it, as it nearly always does. */
    boolean matchesIn(JsonHead head) throws IOException {
        try (JsonParser parser = head.parser()) {
            JsonToken token = parser.nextToken();
            if ((token == JsonToken.START_ARRAY ? parser.nextToken() : token) == JsonToken.START_OBJECT) {
                read(parser, 0);
            }
            return matched;
        } catch (JsonProcessingException e) {
            return matched; // the head may end within the object
        }
    }

    /** Throws {@link BadValue} if the rows have members, and none matches. Damage is left to the rows' reader. */
    void requireMatchIn(JsonRows rows) throws IOException {
        int broken = 0;
        while (!matched && hasBatch(rows)) {
            for (boolean more = true; more && !matched; ) {
                try {
                    more = rows.next(0, this::read);
                } catch (BadValue e) {
                    if (++broken >= MAX_BROKEN_ROWS && seen.isEmpty()) {
                        return;
                    }
                }
            }
        }
        if (!matched && !seen.isEmpty()) {
            throw problem();
        }
    }

    private boolean hasBatch(JsonRows rows) throws IOException {
        try {
            return rows.nextBatch();
        } catch (BadValue e) {
            matched = true; // the damage may hide a match
            return false;
        }
    }

    private void read(JsonParser parser, int row) throws IOException {
        search(parser, List.of());
    }

    /** Reads the object whose start is the current token, and which lies at a path below the row. */
    private void search(JsonParser parser, List<String> path) throws IOException {
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            JsonToken token = parser.nextToken();
            int field = type.fieldOf(name);
            if (path.isEmpty()) {
                seen.add(name);
            }
            if (field < 0) {
                searchBelow(parser, path, name);
            } else if (!path.isEmpty()) {
                below = below != null ? below : path;
                parser.skipChildren();
            } else if (token == JsonToken.START_OBJECT
                    && type.fields().get(field).type() instanceof ScalarType) {
                boolean numbered = isNumberedFromZero(parser);
                byColumn |= numbered;
                matched |= !numbered;
            } else {
                matched = true;
                parser.skipChildren();
            }
        }
    }

    private void searchBelow(JsonParser parser, List<String> path, String name) throws IOException {
        if (!parser.currentToken().isStructStart() || below != null || path.size() == MAX_DEPTH) {
            parser.skipChildren();
            return;
        }
        List<String> inner = new ArrayList<>(path);
        inner.add(name);
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            search(parser, inner);
            return;
        }
        for (JsonToken token; (token = parser.nextToken()) != JsonToken.END_ARRAY; ) {
            if (token == JsonToken.START_OBJECT && below == null) {
                search(parser, inner);
            } else {
                parser.skipChildren();
            }
        }
    }

    /** Reads an object. By default, pandas writes each column as one, whose members are the numbers of the rows. */
    private static boolean isNumberedFromZero(JsonParser parser) throws IOException {
        String first = parser.nextFieldName();
        for (String name = first; name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            parser.skipChildren();
        }
        return "0".equals(first);
    }

    private BadValue problem() {
        if (byColumn) {
            return new BadValue("it has an object for each column, and not for each row. In pandas, write it with"
                    + " orient=\"records\"");
        }
        Advice advice = advice();
        return advice.on(new BadValue("there is no column "
                + type.fields().get(0).name() + (type.fields().size() > 1 ? ", nor any other," : "") + " for " + type
                + " among " + seen + ". " + advice));
    }

    private Advice advice() {
        if (below == null) {
            return new Advice("Rename the components, or annotate them with @Column", RowType.OTHER_COLUMNS);
        }
        List<String> path = new ArrayList<>(members);
        path.addAll(below);
        return new Advice(
                "To read the objects below " + String.join(".", path) + ", use Json.rows(path, "
                        + type.javaClass().getSimpleName() + ".class, "
                        + path.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", ")) + ")",
                "Its rows lie below " + String.join(".", path) + ", so copy this file apart");
    }
}
