package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.batch.Column;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads a slice of a CSV file. The quotes and the number of fields are checked in all rows, but a field is parsed only
 * when its value is asked for.
 *
 * <p>A slice cannot know whether it begins within quotes. But the first quoted line feed of a file is met by a slice
 * that began outside of them, and that one fails the job. Line feeds in quoted fields must be enabled explicitly.
 * Accepting them in files that happen to be one slice would let a job pass its tests and then fail on large inputs.
 */
final class CsvBatches implements SliceBatches {
    private final InputFile file;
    private final FileSlice slice;
    private final RowType<?> type;
    private final List<ScalarType> scalars;
    private final CsvOptions options;
    private final CsvText text;
    private final CsvScanner scanner;
    private final Column[] columns;

    /** Null for a field that the file lacks, or that has not been asked for yet. */
    private final CsvColumn[] parsers;

    /** Null until the slice has shown a row. */
    private CsvHeader header;

    private boolean emptyLineIsRow;

    CsvBatches(InputFile file, FileSlice slice, RowType<?> type, CsvOptions options) throws IOException {
        this.file = file;
        this.slice = slice;
        this.type = type;
        this.options = options;
        scalars = type.scalars("CSV");
        text = new CsvText(file, slice);
        scanner = new CsvScanner(text, options);
        columns = new Column[scalars.size()];
        parsers = new CsvColumn[scalars.size()];
    }

    @Override
    public void select(BitSet fields) {
        fields.stream().forEach(field -> columns[field] = Column.of(type.classOf(field), Column.BATCH_ROWS));
    }

    @Override
    public int nextBatch(int[] rows) throws IOException {
        if (header == null && !begin()) {
            return -1;
        }
        int scanned = scan(Column.BATCH_ROWS);
        int width = header.width();
        int count = 0;
        for (int row = 0; row < scanned; row++) {
            int fields = scanner.fields(row);
            if (fields == 1 && !emptyLineIsRow && scanner.start(row) == scanner.end(row)) {
                continue;
            } else if (fields == width) {
                rows[count++] = row;
            } else if (row > 0) {
                scanner.endBefore(row);
                break;
            } else {
                throw advised(new BadValue("the row has " + fields + " fields, and "
                        + (options.header() ? "the header" : type) + " has " + width));
            }
        }
        return scanned == 0 ? -1 : count;
    }

    /** Finds the columns. Returns false if the slice has no line. */
    private boolean begin() throws IOException {
        if (scan(1) == 0) {
            return false;
        } else if (options.header() && slice.start() == 0) {
            header = CsvHeader.ofFirstRow(scanner, text.bytes(), type);
        } else {
            scanner.endBefore(0);
            header = options.header() ? CsvHeader.ofFile(file, slice, options, type) : CsvHeader.implied(type);
        }
        // An empty line is a row only where that is how a null in the file's only column is written.
        emptyLineIsRow = header.width() == 1
                && options.nullText().isEmpty()
                && IntStream.range(0, columns.length)
                        .allMatch(i -> header.position(i) != 0 || scalars.get(i).nullable());
        return true;
    }

    private int scan(int most) throws IOException {
        try {
            return scanner.next(most);
        } catch (BadValue e) {
            throw advised(e);
        }
    }

    /** A slice that begins within a quoted field may meet any problem. */
    private BadValue advised(BadValue problem) {
        return slice.start() == 0 || problem.getMessage().endsWith(CsvScanner.MULTILINE)
                ? problem
                : new BadValue(problem.getMessage() + ". " + CsvScanner.MULTILINE, problem.getCause());
    }

    @Override
    public void decode(int field, int[] rows, int count) {
        int position = header.position(field);
        if (position < 0) {
            for (int i = 0; i < count; i++) {
                columns[field].set(rows[i], type.absent(field));
            }
            return;
        }
        if (parsers[field] == null) {
            parsers[field] =
                    new CsvColumn(scanner, position, header.width(), options, scalars.get(field), columns[field]);
        }
        try {
            parsers[field].parse(text.bytes(), rows, count);
        } catch (BadRow e) {
            throw new BadRow(
                    e.row(),
                    advised(((BadValue) e.getCause())
                            .in(type.fields().get(field).name())));
        }
    }

    @Override
    public Column column(int field) {
        return columns[field];
    }

    @Override
    public long key(int row) {
        return text.position(scanner.start(row));
    }

    @Override
    public long offset(int row) {
        return text.offset(scanner.start(row));
    }

    @Override
    public String place(int row) {
        return slice.start() == 0 ? "line " + scanner.line(row) : "byte " + offset(row);
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
