package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import java.util.List;

/**
 * Streams the objects of a whole file, however it is indented. They stand alone or in arrays, at the top or below a
 * path of members. Broken syntax ends the file, since nothing then says where the next row begins.
 */
final class DocumentRows extends JsonRows {
    /** A batch ends when its rows have this many bytes. */
    private static final int BATCH_BYTES = 1 << 20;

    private final List<String> members;
    private final RowShape shape;

    /** Of the elements of rows that are arrays. */
    private final List<String> columns;

    /** How many objects lie around a row. */
    private final int depth;

    /** Whether an array at the top is a row, and does not hold rows. */
    private final boolean arraysAreRows;

    private final JsonFactory parsers;
    private final JsonText text;
    private final RecordedText recorded;
    private final JsonParser parser;

    /** By row: where its recorded text ends, and that of the next begins; -1 if it has none. */
    private final int[] ends = new int[Column.BATCH_ROWS];

    /** The members beside those of the path, for the message if it leads nowhere. */
    private final MemberNames others = new MemberNames();

    /** How many objects around the rows are open. */
    private int level;

    /** The name of the member that holds the current row, if rows are members. */
    private String key = "";

    private boolean foundPath;
    private boolean keepsText = true;
    private boolean ended;

    /** What is thrown after the rows before it. */
    private IOException broken;

    DocumentRows(JsonFile file, List<String> members, RowShape shape, List<String> columns, JsonFactory parsers)
            throws IOException {
        this.members = members;
        this.shape = shape;
        this.columns = columns;
        this.parsers = parsers;
        depth = members.size() + (shape == RowShape.MEMBERS ? 1 : 0);
        arraysAreRows = shape == RowShape.ARRAYS && members.isEmpty() && !beginsWithList(file, parsers);
        text = new JsonText(file);
        recorded = new RecordedText(text);
        parser = parsers.createParser(recorded);
        foundPath = members.isEmpty();
    }

    /** Whether the file begins with an array that is empty or has an array first. */
    private static boolean beginsWithList(JsonFile file, JsonFactory parsers) throws IOException {
        try (JsonParser first = parsers.createParser(new RecordedText(new JsonText(file)))) {
            return first.nextToken() == JsonToken.START_ARRAY
                    && (first.nextToken() == JsonToken.START_ARRAY || first.currentToken() == JsonToken.END_ARRAY);
        } catch (JsonProcessingException e) {
            return false; // the reader of the rows says what is wrong
        }
    }

    /** For a search of names, in which an object may be as large as the file. */
    DocumentRows withoutTexts() {
        keepsText = false;
        return this;
    }

    @Override
    boolean nextBatch() throws IOException {
        recorded.clear();
        locate(0, parser.currentLocation());
        ends[0] = -1;
        if (broken instanceof JsonProcessingException syntax) {
            throw syntax instanceof JsonEOFException
                    ? new BadValue("it ends within a value, so it was cut short or is still being written", syntax)
                    : JsonText.refusal(syntax, problem -> problem);
        } else if (broken != null) {
            throw broken;
        } else if (ended && !foundPath && !others.isEmpty()) {
            throw new BadValue("there is no member " + String.join(".", members) + " among " + others);
        }
        return !ended;
    }

    private void locate(int row, JsonLocation location) {
        positions[row] = text.position(location.getByteOffset());
        offsets[row] = text.offset(location.getByteOffset());
        lines[row] = Integer.toUnsignedLong(location.getLineNr());
    }

    @Override
    boolean next(int row, ObjectReader reader) {
        try {
            if (recorded.keptLength() >= BATCH_BYTES || !findRow()) {
                return false;
            }
            JsonLocation start = parser.currentTokenLocation();
            locate(row, start);
            boolean records = keepsText && !isLiteral();
            if (records) {
                recorded.begin(start.getByteOffset());
            }
            BadValue bad = read(row, reader);
            if (records) {
                recorded.end(parser.currentLocation().getByteOffset());
            } else if (keepsText) {
                recorded.add(parser.getText());
            }
            ends[row] = recorded.keptLength();
            if (bad != null) {
                throw bad;
            }
            return true;
        } catch (IOException e) {
            broken = e;
            return false;
        }
    }

    /** The parser has already passed a number, true, false or null when it shows one. */
    private boolean isLiteral() {
        return parser.currentToken().isScalarValue() && parser.currentToken() != JsonToken.VALUE_STRING;
    }

    /** Returns the problem of the row, or null. */
    private BadValue read(int row, ObjectReader reader) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == (shape == RowShape.ARRAYS ? JsonToken.START_ARRAY : JsonToken.START_OBJECT)) {
            try {
                if (shape == RowShape.OBJECTS || !keepsText) {
                    reader.read(parser, row);
                    return null;
                }
                try (JsonParser object = parsers.createParser(
                        shape == RowShape.ARRAYS
                                ? RowShape.withNames(parser, columns)
                                : RowShape.withKey(parser, key))) {
                    object.nextToken();
                    reader.read(object, row);
                }
                return null;
            } catch (BadValue e) {
                return e;
            }
        }
        parser.skipChildren();
        if (keepsText) {
            parser.finishToken();
        }
        String found =
                token.isScalarValue() ? "a single value" : token == JsonToken.START_ARRAY ? "an array" : "an object";
        return new BadValue("the row is " + found + (shape == RowShape.ARRAYS ? ", and no array" : ", and no object"));
    }

    /** Moves to the first token of the next row; false at the end of the file. */
    private boolean findRow() throws IOException {
        for (JsonToken token; (token = parser.nextToken()) != null; ) {
            boolean amongRows = level == depth;
            if (token == JsonToken.FIELD_NAME) {
                followOrSkip(parser.currentName());
            } else if (token == JsonToken.END_OBJECT) {
                level--;
            } else if (token == JsonToken.START_OBJECT && !amongRows) {
                level++;
            } else if ((amongRows && isRow(token))
                    || (level == members.size()
                            && !amongRows
                            && token.isScalarValue()
                            && token != JsonToken.VALUE_NULL)) {
                return true;
            }
        }
        ended = true;
        return false;
    }

    private void followOrSkip(String name) throws IOException {
        if (level > members.size()) {
            key = name;
            return;
        } else if (name.equals(members.get(level - 1))) {
            foundPath |= level == members.size();
            return;
        }
        if (!foundPath) {
            others.add(level == 1 ? name : String.join(".", members.subList(0, level - 1)) + "." + name);
        }
        parser.nextToken();
        parser.skipChildren();
    }

    /** An array holds rows, and a null in its place none. Within that array, each value is meant to be a row. */
    private boolean isRow(JsonToken token) {
        return switch (token) {
            case START_ARRAY ->
                arraysAreRows || parser.getParsingContext().getParent().inArray();
            case VALUE_NULL -> parser.getParsingContext().inArray();
            default -> token != JsonToken.END_ARRAY;
        };
    }

    @Override
    String text(int row) {
        return ends[row] < 0 ? null : recorded.kept(row == 0 ? 0 : ends[row - 1], ends[row]);
    }

    @Override
    long linesRead() {
        return Integer.toUnsignedLong(parser.currentLocation().getLineNr());
    }

    @Override
    public void close() throws IOException {
        try (recorded) {
            parser.close();
        }
    }
}
