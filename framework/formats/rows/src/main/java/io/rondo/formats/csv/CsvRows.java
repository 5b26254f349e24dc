package io.rondo.formats.csv;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.LineRows;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.format.ByteLines;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads a slice of a CSV file. A slice cannot know whether it begins within quotes. But the first quoted line feed of a
 * file is met by a slice that began outside of them, and that one fails the job.
 *
 * <p>Line feeds in quoted fields must be enabled explicitly. Accepting them in files that happen to be one slice would
 * let a job pass its tests and then fail on large inputs.
 */
final class CsvRows<R> extends LineRows<R> {
    private static final String MULTILINE = "If fields contain line feeds, use CsvOptions.DEFAULT.withMultiline()";

    private final InputFile file;
    private final FileSlice slice;
    private final RowType<R> type;
    private final ScalarType[] scalars;
    private final CsvOptions options;
    private final CsvFields fields;
    private final Object[] values;
    private QuotedRows quoted;
    private int lineLength;
    /** The column of each field; null until the header is read. */
    private int[] positions;

    private int width;

    CsvRows(InputFile file, FileSlice slice, RowType<R> type, CsvOptions options) throws IOException {
        super(file, slice);
        this.file = file;
        this.slice = slice;
        this.type = type;
        this.options = options;
        scalars = type.scalars("CSV").toArray(ScalarType[]::new);
        fields = new CsvFields(options);
        values = new Object[scalars.length];
        if (!options.header()) {
            width = scalars.length;
            positions = IntStream.range(0, width).toArray();
        }
    }

    @Override
    protected R parse(ByteView line) throws IOException {
        if (positions == null) {
            if (slice.start() == 0) {
                readHeader(line);
                return null;
            }
            readHeaderOfFile();
        }
        if (line.length == 0 && !emptyLineIsRow()) {
            return null;
        }
        try {
            return row(line);
        } catch (BadValue e) {
            throw slice.start() == 0 || e.getMessage().endsWith(MULTILINE)
                    ? e
                    : new BadValue(e.getMessage() + ". " + MULTILINE, e.getCause());
        }
    }

    /** An empty line is a row only where that is how a null in the file's only column is written. */
    private boolean emptyLineIsRow() {
        return width == 1
                && options.nullText().isEmpty()
                && IntStream.range(0, positions.length).allMatch(i -> positions[i] != 0 || scalars[i].nullable());
    }

    private R row(ByteView line) {
        split(line);
        if (fields.count() != width) {
            throw new BadValue("the row has " + fields.count() + " fields, and "
                    + (options.header() ? "the header" : type) + " has " + width);
        }
        for (int i = 0; i < values.length; i++) {
            if (positions[i] < 0) {
                values[i] = type.absent(i);
                continue;
            }
            try {
                values[i] = fields.value(positions[i], scalars[i]);
            } catch (BadValue e) {
                throw e.in(type.fields().get(i).name());
            }
        }
        return type.create(values);
    }

    private void readHeaderOfFile() throws IOException {
        var firstByte = new FileSlice(slice.uri(), slice.identity(), 0, 1, slice.fileLength(), slice.hosts());
        try (var head = new ByteLines().open(file, firstByte)) {
            readHeader(head.next() ? head.value() : new ByteView());
        }
    }

    private void readHeader(ByteView line) {
        split(line);
        width = fields.count();
        List<String> names = IntStream.range(0, width).mapToObj(fields::text).toList();
        if (names.stream().anyMatch(name -> name.replace("\r\n", "").contains("\r"))) {
            throw new BadValue("its lines end with CR alone. Convert them to LF");
        }
        try {
            positions = type.positionsIn(names);
        } catch (BadValue e) {
            throw new BadValue("in the header, " + e.getMessage()
                    + ". CsvOptions are for files with another delimiter or no header");
        }
    }

    private void split(ByteView line) {
        if (!fields.cut(line)) {
            if (quoted == null) {
                quoted = new QuotedRows(options.delimiter(), fields, this::continueRow);
            }
            lineLength = line.length;
            quoted.parse(line);
        }
    }

    private void continueRow() throws IOException {
        if (!options.multiline()) {
            throw new BadValue("a quote is open at the end of the line. " + MULTILINE);
        }
        long lineEnd = linePosition() + lineLength;
        ByteView next = nextLine();
        if (next == null) {
            throw new BadValue("a quote is open until the end of the file");
        }
        lineLength = next.length;
        quoted.resume(next, linePosition() - lineEnd == "\r\n".length());
    }
}
