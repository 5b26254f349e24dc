package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.plan.batch.Column;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.format.LineRuns;
import java.io.IOException;
import java.util.BitSet;

/**
 * Reads a slice of JSON lines. A parser costs as much to make as a line to parse, so one parser reads on through a run
 * of lines. A line that it does not find to be exactly one good object is read again by a parser of its own, whose
 * verdict counts.
 */
final class JsonBatches implements SliceBatches {
    private static final String ONE_A_LINE = "Each line must be one whole object; jq -c converts other JSON";

    // Python writes NaN without quotes. Strings need no limit, since the line is in memory already.
    private final JsonFactory parsers = new JsonFactoryBuilder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();
    private final RowType<?> type;
    private final LineRuns runs;
    private final boolean fromStart;
    private final long[] positions = new long[Column.BATCH_ROWS];
    private final long[] lines = new long[Column.BATCH_ROWS];
    private JsonObjects objects;
    private long linesRead;

    /** The lines of the run that are still to be read are those from {@code next} to {@code end}. */
    private byte[] bytes;

    private int next;
    private int end;

    /** The position in the file of {@code bytes[0]}. */
    private long position;

    /** The parser for the rest of the run, and where it began; null if there is none yet. */
    private JsonParser shared;

    private int sharedStart;

    JsonBatches(InputFile file, FileSlice slice, RowType<?> type) throws IOException {
        this.type = type;
        runs = new LineRuns(file, slice);
        fromStart = slice.start() == 0;
        position = slice.start();
    }

    @Override
    public void select(BitSet fields) {
        objects = new JsonObjects(type, fields, Column.BATCH_ROWS);
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        locate(0);
        if (next == end && !nextRun()) {
            return -1;
        }
        objects.clear();
        int count = 0;
        while (count < Column.BATCH_ROWS && next < end) {
            locate(count);
            try {
                if (readLine(count)) {
                    rows[count] = count;
                    count++;
                }
            } catch (IOException | RuntimeException e) {
                throw new BadRow(count, e);
            }
        }
        return count;
    }

    /** Notes that a row is on the next line. */
    private void locate(int row) {
        positions[row] = position + next;
        lines[row] = linesRead + 1;
    }

    private boolean nextRun() throws IOException {
        dropSharedParser();
        if (!runs.next()) {
            return false;
        }
        ByteView run = runs.value();
        bytes = run.bytes;
        next = run.offset;
        end = run.offset + run.length;
        position = runs.key() - next;
        return true;
    }

    /** Returns false if the line is blank. */
    private boolean readLine(int row) throws IOException {
        int start = next;
        int feed = ByteScan.indexOf('\n', bytes, start, end);
        int lineEnd = feed < 0 ? end : feed > start && bytes[feed - 1] == '\r' ? feed - 1 : feed;
        next = feed < 0 ? end : feed + 1;
        linesRead++;
        int textEnd = lineEnd;
        while (textEnd > start && (bytes[textEnd - 1] == ' ' || bytes[textEnd - 1] == '\t')) {
            textEnd--;
        }
        return textEnd > start && (readOn(start, textEnd, row) || readAlone(start, lineEnd, row));
    }

    /** Whether the shared parser has found a good object that ends with the line's text. */
    private boolean readOn(int start, int textEnd, int row) throws IOException {
        try {
            if (shared == null) {
                shared = parsers.createParser(bytes, start, end - start);
                sharedStart = start;
            }
            if (shared.nextToken() == JsonToken.START_OBJECT) {
                objects.read(shared, row);
                return sharedStart + shared.currentLocation().getByteOffset() == textEnd;
            }
            return false;
        } catch (IOException | BadValue e) {
            return false; // the parser may have strayed into other lines
        }
    }

    private boolean readAlone(int start, int lineEnd, int row) throws IOException {
        dropSharedParser();
        try (JsonParser parser = parsers.createParser(bytes, start, lineEnd - start)) {
            if (parser.nextToken() == null) {
                return false;
            }
            if (!parser.isExpectedStartObjectToken()) {
                throw new BadValue("the line is no object. " + ONE_A_LINE);
            }
            objects.read(parser, row);
            if (parser.nextToken() != null) {
                throw new BadValue("the line goes on after its object. " + ONE_A_LINE);
            }
            return true;
        } catch (JsonProcessingException e) {
            throw new BadValue(
                    e.getOriginalMessage().replaceFirst(" \\([^(]*\\[Source: .*", "") + ". " + ONE_A_LINE, e);
        }
    }

    private void dropSharedParser() throws IOException {
        if (shared != null) {
            shared.close();
            shared = null;
        }
    }

    @Override
    public void decode(int field, int[] rows, int count) {}

    @Override
    public Column column(int field) {
        return objects.column(field);
    }

    @Override
    public long key(int row) {
        return positions[row];
    }

    @Override
    public long offset(int row) {
        return runs.decompresses() ? runs.offset() : positions[row];
    }

    @Override
    public String place(int row) {
        return fromStart ? "line " + lines[row] : "byte " + offset(row);
    }

    @Override
    public void close() throws IOException {
        try (runs) {
            dropSharedParser();
        }
    }
}
