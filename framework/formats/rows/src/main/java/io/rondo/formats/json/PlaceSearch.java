package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the rows of a file without a record, and refuses a file that has several meanings. It goes by the names and kinds
 * of a whole document's values, and never by their number, which changes from day to day.
 */
public final class PlaceSearch {
    private static final int MAX_DEPTH = 4;
    private static final int LISTED_ARRAYS = 10;

    /** So many names of an object are kept. An object with so many like members is not read to its end. */
    private static final int MAX_NAMES = 1000;

    private static final Set<Set<String>> SPLIT = Set.of(Set.of("columns", "data"), Set.of("columns", "index", "data"));

    /** The names of files that have a row in each line: by their suffix, or as the part of a job's output. */
    private static final Pattern LINES =
            Pattern.compile("(?is).*(\\.(jsonl|ndjson)(\\.\\w+)?|/part-([mr]-)?\\d{5}[^/]*)");

    private final JsonParser parser;
    private final String uri;

    /** The arrays that hold objects or arrays, or may do so on another day. */
    private final Set<List<String>> arrays = new LinkedHashSet<>();

    /** Whether one of them is taken if it is the only one. Arrays of arrays are as often coordinates. */
    private boolean anyLikely;

    private final Set<String> names = new HashSet<>();

    /** The names within the document's members, and whether those are all objects with much the same names. */
    private final Set<String> innerNames = new HashSet<>();

    private boolean alike = true;

    /** How many of those are not empty. */
    private int filled;

    /** Whether the objects at the top are known to be the rows. */
    private boolean atTop;

    /** Whether they all have the same names, and whether each has values of one kind, as columns do. */
    private boolean sameNames = true;

    private boolean eachOfOneKind = true;

    private PlaceSearch(JsonParser parser, String uri) {
        this.parser = parser;
        this.uri = uri;
    }

    /** @param path as {@link RowPlace#of} reads it; empty to search, which throws {@link IllegalPlan} in doubt */
    public static RowPlace in(JsonFile file, String path) throws IOException {
        return in(file, path, RowPlace.TOP);
    }

    private static RowPlace in(JsonFile file, String path, RowPlace ofFirst) throws IOException {
        return in(file, new JsonOutline(new JsonText(file)), path, ofFirst);
    }

    private static RowPlace in(JsonFile file, InputStream text, String path, RowPlace ofFirst) throws IOException {
        try (JsonParser parser = JsonText.parsers().createParser(text)) {
            var search = new PlaceSearch(parser, file.slice().uri());
            try {
                parser.nextToken();
                RowPlace own = path.isEmpty() ? search.find() : search.follow(RowPlace.of(path));
                if (search.atTop && !ofFirst.members().isEmpty()) {
                    throw search.refusal(
                            "has a row for each object at its top, and the first file seems to have its rows below "
                                    + ofFirst.path() + ". For those, give " + option(ofFirst) + ".");
                }
                return own;
            } catch (JsonProcessingException e) { // the reader of the rows says what is wrong
                if (!path.isEmpty()) {
                    return RowPlace.of(path);
                } else if (text instanceof JsonOutline) { // only the whole text tells a cut file from a broken line
                    return in(file, new RecordedText(new JsonText(file)), path, ofFirst);
                }
                return e instanceof JsonEOFException && search.anyLikely
                        ? new RowPlace(
                                RowShape.OBJECTS, search.arrays.iterator().next())
                        : RowPlace.TOP;
            }
        }
    }

    /** Throws {@link IllegalPlan} if a later file has other or further arrays than the one that was found in the first. */
    public static void confirm(JsonFile file, RowPlace found) throws IOException {
        if (found.members().isEmpty()) {
            return;
        }
        RowPlace own = in(file, "", found);
        if (!own.members().isEmpty() && !own.equals(found)) {
            throw new IllegalPlan("The file " + file.slice().uri() + " has its rows below " + own.path()
                    + ", and the first file below " + found.path() + ". Read it apart.");
        }
    }

    private RowPlace follow(RowPlace place) throws IOException {
        if (place.shape() == RowShape.MEMBERS) {
            return place;
        }
        for (String member : place.members()) {
            while (parser.nextFieldName() != null && !parser.currentName().equals(member)) {
                parser.nextToken();
                parser.skipChildren();
            }
            if (parser.currentToken() != JsonToken.FIELD_NAME) {
                return place;
            }
            parser.nextToken();
        }
        return hasArraysAsRows() ? new RowPlace(RowShape.ARRAYS, place.members()) : place;
    }

    /** Whether the value that has just begun is an array of arrays, or the first of several arrays of single values. */
    private boolean hasArraysAsRows() throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            return false;
        } else if (!parser.nextToken().isScalarValue()) {
            return parser.currentToken() == JsonToken.START_ARRAY;
        }
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            parser.skipChildren();
        }
        return parser.nextToken() == JsonToken.START_ARRAY;
    }

    private RowPlace find() throws IOException {
        // In JSON Lines, one line is as much a row as two are.
        if (parser.currentToken() != JsonToken.START_OBJECT
                || LINES.matcher(uri).matches()) {
            atTop = parser.currentToken() == JsonToken.START_OBJECT;
            return follow(RowPlace.TOP);
        }
        for (String name; !(alike && names.size() == MAX_NAMES) && (name = parser.nextFieldName()) != null; ) {
            alike &= parser.nextToken() == JsonToken.START_OBJECT;
            keep(name, names);
            search(List.of(name));
        }
        if (parser.getParsingContext().inRoot() && parser.nextToken() != null) {
            atTop = true;
            return RowPlace.TOP;
        } else if (alike && !innerNames.isEmpty() && (filled > 1 || areNumbers(names) || areNumbers(innerNames))) {
            return members();
        } else if (SPLIT.contains(names) && arrays.contains(List.of("data"))) {
            throw refusal("has its labels apart from its \"data\", as pandas writes with orient=\"split\". "
                    + rewriting("split") + " For the rows of \"data\" without these labels, give --json-path data.");
        } else if (names.equals(Set.of("schema", "data")) && arrays.contains(List.of("schema", "fields"))) {
            return new RowPlace(RowShape.OBJECTS, List.of("data")); // a Table Schema, as of pandas' orient="table"
        }
        if (arrays.size() > 1) {
            throw refusal("has several arrays that could be the rows. Choose one: "
                    + arrays.stream()
                            .map(array -> option(new RowPlace(RowShape.OBJECTS, array)))
                            .collect(Collectors.joining(" or "))
                    + ".");
        }
        return anyLikely ? new RowPlace(RowShape.OBJECTS, arrays.iterator().next()) : RowPlace.TOP;
    }

    private RowPlace members() {
        var rows = new RowPlace(RowShape.MEMBERS, List.of());
        if (sameNames && (eachOfOneKind || areNumbers(innerNames))) {
            throw refusal("may have an object for each column, as pandas writes by default, with orient=\"columns\". "
                    + rewriting("columns") + " If it has one for each row, as with orient=\"index\", give "
                    + option(rows) + ".");
        }
        return rows;
    }

    /** Reads the value that has just begun. */
    private void search(List<String> path) throws IOException {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            boolean likely = parser.nextToken() == JsonToken.END_ARRAY;
            boolean nested = likely;
            for (; parser.currentToken() != JsonToken.END_ARRAY; parser.nextToken()) {
                likely |= parser.currentToken() == JsonToken.START_OBJECT;
                nested |= parser.currentToken().isStructStart();
                parser.skipChildren();
            }
            if (nested && arrays.size() < LISTED_ARRAYS) {
                arrays.add(path);
                anyLikely |= likely && path.size() <= MAX_DEPTH;
            }
        } else if (parser.currentToken() == JsonToken.START_OBJECT) {
            Set<String> own = new HashSet<>();
            Set<JsonToken> kinds = new HashSet<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                JsonToken token = parser.nextToken();
                keep(name, own);
                if (token != JsonToken.VALUE_NULL) {
                    kinds.add(
                            token.isNumeric()
                                    ? JsonToken.VALUE_NUMBER_INT
                                    : token.isBoolean() ? JsonToken.VALUE_TRUE : token);
                }
                if (token.isStructStart()) {
                    List<String> inner = new ArrayList<>(path);
                    inner.add(name);
                    search(inner);
                }
            }
            if (path.size() == 1 && alike) {
                filled += own.isEmpty() ? 0 : 1;
                alike = innerNames.isEmpty()
                        || 2 * own.stream().filter(innerNames::contains).count() >= own.size();
                sameNames &= names.size() == 1 || own.equals(innerNames);
                eachOfOneKind &= kinds.size() <= 1;
                innerNames.addAll(own);
            }
        }
    }

    private static void keep(String name, Set<String> kept) {
        if (kept.size() < MAX_NAMES) {
            kept.add(name);
        }
    }

    private static boolean areNumbers(Set<String> labels) {
        return labels.stream().allMatch(label -> label.matches("-?\\d+"));
    }

    private static String rewriting(String orient) {
        return "Write it with orient=\"records\", as by pandas.read_json(FILE, orient=\"" + orient
                + "\", dtype=False, convert_dates=False, precise_float=True).reset_index()"
                + ".to_json(NEW, orient=\"records\").";
    }

    private static String option(RowPlace place) {
        return "--json-path " + Connectors.shellWord(place.path());
    }

    private IllegalPlan refusal(String problem) {
        return new IllegalPlan("The file " + uri + " " + problem + " " + otherWays());
    }

    /** The end of a message that has named paths. */
    public static String otherWays() {
        return "For the whole document as one row, give " + option(RowPlace.TOP)
                + " instead. In a program, such a path is the third argument of Rows.read.";
    }
}
