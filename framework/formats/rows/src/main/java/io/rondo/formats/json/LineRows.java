package io.rondo.formats.json;

import static io.rondo.formats.json.JsonText.BYTE_ORDER_MARK;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.text.TextColumn;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.format.LineRuns;
import java.io.IOException;
import java.util.Arrays;

/**
 * The objects of a slice of JSON lines; a line may have several. A line goes to a parser unless the {@link Shortcut}
 * takes it whole. A parser costs as much to make as a line to parse, so one parser reads on through such lines. If it
 * fails or strays beyond a line, the rest of that line is read again by a parser of its own, whose verdict counts.
 */
final class LineRows extends JsonRows {
    /** Reads a row as the {@link ObjectReader} would, without a parser. */
    interface Shortcut {
        /**
         * Returns the end of the object with which a line begins, or -1 to leave the line to the parser. The line has a
         * line feed, and {@link TextColumn#PADDING} bytes after it.
         */
        int read(byte[] bytes, int start, int row);
    }

    /** After so many lines in a row that the shortcut has left, it is not tried for the rest of the batch. */
    private static final int MAX_MISSES = 16;

    private static final String ONE_A_LINE = "In a file of JSON lines, each line must be one whole object";

    private final JsonFactory parsers;
    private final JsonFile file;
    private final LineRuns runs;

    /** By row: where its text lies in {@link #bytes}. */
    private final int[] starts = new int[Column.BATCH_ROWS];

    private final int[] ends = new int[Column.BATCH_ROWS];
    private long linesRead;

    /** The current line's text goes on from {@code next} to {@code textEnd}. The run's other lines follow it. */
    private byte[] bytes;

    private int next;
    private int textEnd;
    private int nextLine;
    private int runEnd;

    /** The position in the file of {@code bytes[0]}. */
    private long position;

    /** The parser, and where it began; null if there is none yet. */
    private JsonParser parser;

    private int parserStart;

    /** Null if there is none. */
    private Shortcut shortcut;

    /** Where the lines of the run end that have what the shortcut needs after them. */
    private int paddedEnd;

    private int misses;

    LineRows(JsonFile file, JsonFactory parsers) throws IOException {
        this.parsers = parsers;
        this.file = file;
        runs = new LineRuns(file.file(), file.slice());
        position = file.slice().start();
    }

    void tryFirst(Shortcut quick) {
        shortcut = quick;
    }

    @Override
    boolean nextBatch() throws IOException {
        misses = 0;
        locate(0, nextLine, linesRead + 1);
        ends[0] = -1;
        if (next < textEnd || nextLine < runEnd) {
            return true;
        }
        dropParser();
        if (!runs.next()) {
            return false;
        }
        ByteView run = runs.value();
        bytes = run.bytes;
        nextLine = run.offset;
        runEnd = run.offset + run.length;
        position = runs.key() - nextLine;
        if (!runs.isUtf8(run)) {
            failAtInvalidLine();
        }
        paddedEnd = Math.min(runEnd, bytes.length - TextColumn.PADDING);
        while (paddedEnd > nextLine && bytes[paddedEnd - 1] != '\n') {
            paddedEnd--;
        }
        return true;
    }

    /** Only a reader from the file's start knows the number of that line. */
    private void failAtInvalidLine() throws IOException {
        try (JsonText text = new JsonText(file)) {
            byte[] block = new byte[1 << 16];
            while (text.read(block, 0, block.length) > 0) {
                // The text fails at its first invalid byte.
            }
        }
        throw new IOException(file.slice().uri() + " has changed while it was read");
    }

    private void locate(int row, int start, long line) {
        starts[row] = start;
        positions[row] = position + start;
        offsets[row] = runs.decompresses() ? runs.offset() : positions[row];
        lines[row] = line;
    }

    @Override
    boolean next(int row, ObjectReader reader) throws IOException {
        while (next == textEnd) {
            if (nextLine == runEnd) {
                return false;
            } else if (shortcut != null && nextLine < paddedEnd && misses < MAX_MISSES && readQuickly(row)) {
                return true;
            }
            beginLine();
        }
        locate(row, next, linesRead);
        BadValue bad;
        try {
            bad = read(row, reader, runEnd);
        } catch (JsonProcessingException e) {
            bad = readAlone(row, reader);
        }
        if (bad != null) {
            throw bad;
        }
        return true;
    }

    private boolean readQuickly(int row) throws IOException {
        int end = shortcut.read(bytes, nextLine, row);
        int feed = end;
        while (end >= 0 && isSpace(bytes[feed])) {
            feed++;
        }
        if (end < 0 || bytes[feed] != '\n') {
            misses++;
            return false;
        }
        misses = 0;
        dropParser();
        locate(row, nextLine, ++linesRead);
        ends[row] = end;
        nextLine = feed + 1;
        return true;
    }

    private void beginLine() throws IOException {
        int feed = ByteScan.indexOf('\n', bytes, nextLine, runEnd);
        next = nextLine;
        textEnd = feed < 0 ? runEnd : feed;
        nextLine = feed < 0 ? runEnd : feed + 1;
        linesRead++;
        int mark = BYTE_ORDER_MARK.length;
        if (textEnd - next >= mark
                && bytes[next] < 0
                && Arrays.equals(bytes, next, next + mark, BYTE_ORDER_MARK, 0, mark)) {
            next += mark; // of a file that was appended to another
            dropParser();
        }
        while (textEnd > next && isSpace(bytes[textEnd - 1])) {
            textEnd--;
        }
    }

    static boolean isSpace(byte character) {
        return character == ' ' || character == '\t' || character == '\r';
    }

    private BadValue readAlone(int row, ObjectReader reader) throws IOException {
        dropParser();
        try {
            return read(row, reader, textEnd);
        } catch (JsonProcessingException e) {
            ends[row] = textEnd;
            next = textEnd;
            return JsonText.refusal(e, problem -> problem + ". " + ONE_A_LINE);
        } finally {
            dropParser();
        }
    }

    /**
     * Reads an object and moves on. Returns the problem of its values, or null.
     *
     * @param end where a new parser's text ends
     */
    private BadValue read(int row, ObjectReader reader, int end) throws IOException {
        if (parser == null) {
            parser = parsers.createParser(bytes, next, end - next);
            parserStart = next;
        }
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new JsonParseException(parser, "the line is no object");
        }
        BadValue bad = null;
        try {
            reader.read(parser, row);
        } catch (BadValue e) {
            bad = e;
        }
        int after = parserStart + (int) parser.currentLocation().getByteOffset();
        ends[row] = after;
        while (after < textEnd && isSpace(bytes[after])) {
            after++;
        }
        if (after > textEnd || (after < textEnd && bytes[after] != '{')) {
            throw new JsonParseException(parser, "the line goes on after its object");
        }
        next = after;
        return bad;
    }

    private void dropParser() throws IOException {
        if (parser != null) {
            parser.close();
            parser = null;
        }
    }

    @Override
    String text(int row) {
        return ends[row] < 0 ? null : Utf8.decode(bytes, starts[row], ends[row] - starts[row]);
    }

    @Override
    long linesRead() {
        return linesRead;
    }

    @Override
    public void close() throws IOException {
        try (runs) {
            dropParser();
        }
    }
}
