package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The start of a file, which decides whether it has JSON lines or is a document. Each task looks at the same bytes, so
 * all agree.
 */
final class JsonHead {
    private static final int USUAL_BYTES = 1 << 16;

    /** A file with a longer first line is streamed as a document. */
    private static final int MAX_BYTES = 1 << 23;

    private static final int OBJECTS = 100;
    private static final int OPENING_BYTES = 256;
    private static final Pattern INDENTED = Pattern.compile("\\s*\\{[ \\t\\r]*\\n\\s*\"");

    private final JsonFactory parsers;
    private final boolean converted;
    private byte[] bytes;
    private int length;
    private boolean wholeFile;

    JsonHead(JsonFile file, JsonFactory parsers) throws IOException {
        this.parsers = parsers;
        try (JsonText text = new JsonText(file)) {
            converted = text.isConverted();
            bytes = new byte
                    [(int) Math.min(
                            USUAL_BYTES, Math.max(OPENING_BYTES, file.slice().fileLength() + 1))];
            length = text.read(bytes, 0, bytes.length);
            while (length == bytes.length && length < MAX_BYTES && (length < USUAL_BYTES || !hasLineFeed())) {
                bytes = Arrays.copyOf(bytes, Math.min(MAX_BYTES, Math.max(USUAL_BYTES, 2 * length)));
                length += text.read(bytes, length, bytes.length - length);
            }
            wholeFile = length < bytes.length;
        }
    }

    private boolean hasLineFeed() {
        return ByteScan.indexOf('\n', bytes, 0, length) >= 0;
    }

    private String opening() {
        return new String(bytes, 0, Math.min(length, OPENING_BYTES), StandardCharsets.ISO_8859_1);
    }

    boolean isArray() {
        return opening().stripLeading().startsWith("[");
    }

    JsonParser parser() throws IOException {
        return parsers.createParser(bytes, 0, length);
    }

    /**
     * Whether the first objects each lie within a line. Broken ones count as lines too: a line that was cut short
     * seems to go on in the next, but does not make a whole object with it.
     */
    boolean hasLines() throws IOException {
        if (converted
                || !hasLineFeed()
                || isArray()
                || INDENTED.matcher(opening()).lookingAt()) {
            return false;
        }
        int end = length;
        while (!wholeFile && bytes[end - 1] != '\n') {
            end--;
        }
        try (JsonParser parser = parsers.createParser(bytes, 0, end)) {
            return !hasObjectOverLines(parser, end);
        }
    }

    private boolean hasObjectOverLines(JsonParser parser, int end) throws IOException {
        int firstLine = 0;
        int lastLine = 0;
        try {
            for (int i = 0; i < OBJECTS && lastLine == firstLine && parser.nextToken() == JsonToken.START_OBJECT; i++) {
                firstLine = parser.currentTokenLocation().getLineNr();
                lastLine = firstLine;
                while (!parser.getParsingContext().inRoot()) {
                    parser.nextToken();
                    lastLine = parser.currentTokenLocation().getLineNr();
                }
            }
            return lastLine > firstLine;
        } catch (JsonProcessingException e) {
            boolean goesOnAfterHead = !wholeFile && parser.currentLocation().getByteOffset() >= end;
            return goesOnAfterHead && lastLine > firstLine;
        }
    }
}
