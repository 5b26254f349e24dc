package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Says where a file has the fields of a record. */
final class CsvHeader {
    private final int width;
    private final int[] positions;

    private CsvHeader(int width, int[] positions) {
        this.width = width;
        this.positions = positions;
    }

    /** For a file without a header, whose columns are the record's components. */
    static CsvHeader implied(RowType<?> type) {
        int width = type.fields().size();
        return new CsvHeader(width, IntStream.range(0, width).toArray());
    }

    /** Reads the header for a slice that begins after it. */
    static CsvHeader ofFile(InputFile file, FileSlice slice, CsvOptions options, RowType<?> type) throws IOException {
        var firstByte = new FileSlice(slice.uri(), slice.identity(), 0, 1, slice.fileLength(), slice.hosts());
        try (var text = new CsvText(file, firstByte)) {
            var scanner = new CsvScanner(text, options);
            return scanner.next(1) == 0 ? of(List.of(""), type) : ofFirstRow(scanner, text.bytes(), type);
        }
    }

    /** Takes row 0 of a scanner's batch as the header. */
    static CsvHeader ofFirstRow(CsvScanner scanner, byte[] bytes, RowType<?> type) {
        int last = scanner.fields(0) - 1;
        return of(
                IntStream.rangeClosed(0, last)
                        .mapToObj(i -> name(bytes, scanner.start(0, i), i == last ? scanner.end(0) : scanner.end(0, i)))
                        .toList(),
                type);
    }

    private static String name(byte[] bytes, int start, int end) {
        if (bytes[start] != CsvScanner.QUOTE) {
            return Utf8.decode(bytes, start, end - start);
        }
        byte[] name = new byte[end - start];
        return Utf8.decode(name, 0, CsvColumn.unescape(bytes, start + 1, end - 1, name));
    }

    private static CsvHeader of(List<String> names, RowType<?> type) {
        if (names.stream().anyMatch(name -> name.replace("\r\n", "").contains("\r"))) {
            throw new BadValue("its lines end with CR alone. Convert them to LF");
        }
        try {
            return new CsvHeader(names.size(), type.positionsIn(names));
        } catch (BadValue e) {
            throw new BadValue("in the header, " + e.getMessage()
                    + ". CsvOptions are for files with another delimiter or no header");
        }
    }

    /** The number of fields in each row. */
    int width() {
        return width;
    }

    /** The column of a record's field; -1 if the file lacks it. */
    int position(int field) {
        return positions[field];
    }
}
