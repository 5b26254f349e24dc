package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import java.io.IOException;

/**
 * Finds the first row of a slice that begins amid a file, where a line may as well be the rest of a quoted field.
 *
 * <p>It looks at the lines before the slice, and parses a row from each, whether or not one begins there. A line that
 * none of these rows reaches over does begin a row, provided that the look began {@link RowParser#MAX_SPAN} bytes
 * before it, since no row reaches further. From that line it follows the true rows to the slice. If it finds no such
 * line, it looks further back, at last to the file's first row. So it never guesses.
 */
final class RowStarts {
    private static final long UNKNOWN = -1;

    private RowStarts() {}

    /**
     * The position of the first row that begins in or after the slice; any position after the slice if it has none.
     *
     * @param firstRow the position of the file's first row
     */
    static long first(InputFile file, FileSlice slice, CsvSyntax syntax, long firstRow) throws IOException {
        long found = slice.start() <= firstRow ? firstRow : UNKNOWN;
        for (long back = 2L * RowParser.MAX_SPAN; found == UNKNOWN; back *= 4) {
            long from = Math.max(firstRow, slice.start() - back);
            found = search(file, slice, syntax, from, from == firstRow);
        }
        return found;
    }

    private static long search(InputFile file, FileSlice slice, CsvSyntax syntax, long from, boolean beginsRow)
            throws IOException {
        long sliceEnd = slice.start() + slice.length();
        int capacity = (int) Math.min(CsvText.SAMPLE_BYTES, slice.fileLength() - from + 1);
        var text = new CsvText(FileStreams.range(file, from, slice.fileLength()), from, capacity);
        if (!beginsRow && !text.dropLine(sliceEnd)) {
            return sliceEnd;
        }
        var parser = new RowParser(text, syntax, false);
        boolean certain = beginsRow;
        long reach = 0;
        for (int at = 0; ; ) {
            long position = text.position(at);
            certain |= position > from + RowParser.MAX_SPAN && position >= reach;
            if (position >= slice.start()) {
                return certain ? position : UNKNOWN;
            }
            if (at > text.end() / 2) {
                text.dropBefore(at);
                at = 0;
            }
            if (!text.hasLine(at)) {
                return sliceEnd;
            }
            int next = parser.skip(at);
            reach = Math.max(reach, text.position(next));
            at = certain ? next : text.nextLine(at);
        }
    }
}
