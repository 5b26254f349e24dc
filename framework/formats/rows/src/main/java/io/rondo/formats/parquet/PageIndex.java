package io.rondo.formats.parquet;

import static io.rondo.formats.parquet.ThriftReader.END;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.format.FieldRepetitionType;

/**
 * Reads the statistics of a chunk's pages from its OffsetIndex and ColumnIndex of parquet.thrift, for a column with one
 * value or null in each row. No checksum covers them, so they count only if they fit each other and the footer.
 */
final class PageIndex {
    private static final int MAX_BYTES = 4 << 20;

    private final Footer footer;
    private final Footer.Chunk chunk;
    private final SchemaNode column;

    /** By page. */
    private final List<Long> firstRows = new ArrayList<>();

    private final List<Boolean> onlyNulls = new ArrayList<>();
    private final List<byte[]> mins = new ArrayList<>();
    private final List<byte[]> maxes = new ArrayList<>();

    /** Empty if the writer has not counted them. */
    private final List<Long> nulls = new ArrayList<>();

    private PageIndex(Footer footer, Footer.Chunk chunk, SchemaNode column) {
        this.footer = footer;
        this.chunk = chunk;
        this.column = column;
    }

    /** What {@link #read} reads of the file; nothing if the chunk has no index that could be trusted. */
    static List<ByteRange> ranges(InputFile file, Footer footer, Footer.Chunk chunk, SchemaNode column) {
        if (chunk.encrypted
                || !isIn(file, chunk.columnIndexAt, chunk.columnIndexBytes)
                || !isIn(file, chunk.offsetIndexAt, chunk.offsetIndexBytes)
                || !ChunkStatistics.areTrusted(footer, column)) {
            return List.of();
        }
        return List.of(
                new ByteRange(chunk.columnIndexAt, chunk.columnIndexAt + chunk.columnIndexBytes),
                new ByteRange(chunk.offsetIndexAt, chunk.offsetIndexAt + chunk.offsetIndexBytes));
    }

    private static boolean isIn(InputFile file, long start, long bytes) {
        return start > 0 && bytes > 0 && bytes <= MAX_BYTES && start <= file.length() - bytes;
    }

    /** The pages in their order, which have all rows of the chunk; none if the index is absent or damaged. */
    static List<ChunkStatistics> read(InputFile file, Footer footer, Footer.Chunk chunk, SchemaNode column)
            throws IOException {
        List<ByteRange> ranges = ranges(file, footer, chunk, column);
        if (ranges.isEmpty()) {
            return List.of();
        }
        ThriftReader bounds = fetch(file, ranges.get(0));
        ThriftReader offsets = fetch(file, ranges.get(1));
        PageIndex index = new PageIndex(footer, chunk, column);
        try {
            index.readColumnIndex(bounds);
            index.readOffsetIndex(offsets);
            return index.pages();
        } catch (IOException | StackOverflowError damaged) {
            return List.of();
        }
    }

    private static ThriftReader fetch(InputFile file, ByteRange range) throws IOException {
        byte[] bytes = new byte[(int) (range.end() - range.start())];
        return new ThriftReader(bytes, 0, Pages.read(file, range.start(), bytes, 0, bytes.length));
    }

    private void readColumnIndex(ThriftReader in) throws IOException {
        for (int id = in.field(0); id != END; id = in.field(id)) {
            if (id != 1 && id != 2 && id != 3 && id != 5) {
                in.skip();
                continue;
            }
            for (int count = in.list(); count > 0; count--) {
                switch (id) {
                    case 1 -> onlyNulls.add(in.unsigned() == 1); // in a list, a boolean is a byte
                    case 2 -> mins.add(in.binary());
                    case 3 -> maxes.add(in.binary());
                    default -> nulls.add(in.number());
                }
            }
        }
    }

    private void readOffsetIndex(ThriftReader in) throws IOException {
        for (int id = in.field(0); id != END; id = in.field(id)) {
            if (id != 1) {
                in.skip();
                continue;
            }
            long end = chunk.start;
            for (int count = in.list(); count > 0; count--) {
                end = readLocation(in, end);
            }
            require(end == chunk.start + chunk.bytes);
        }
    }

    /** Returns where the page ends. Only the first may lie further on, behind a dictionary. */
    private long readLocation(ThriftReader in, long endOfPrevious) throws IOException {
        long start = -1;
        long bytes = -1;
        long firstRow = -1;
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 1 -> start = in.number();
                case 2 -> bytes = in.number();
                case 3 -> firstRow = in.number();
                default -> in.skip();
            }
        }
        require(bytes > 0 && firstRow >= 0 && firstRow < chunk.values);
        require(firstRows.isEmpty() ? start >= endOfPrevious && firstRow == 0 : start == endOfPrevious);
        firstRows.add(firstRow);
        return start + bytes;
    }

    private List<ChunkStatistics> pages() throws IOException {
        int count = firstRows.size();
        require(onlyNulls.size() == count && mins.size() == count && maxes.size() == count);
        require(nulls.isEmpty() || nulls.size() == count);
        List<ChunkStatistics> pages = new ArrayList<>();
        long allNulls = 0;
        for (int page = 0; page < count; page++) {
            pages.add(page(page, (page + 1 < count ? firstRows.get(page + 1) : chunk.values) - firstRows.get(page)));
            allNulls += pages.get(page).nulls();
        }
        long expected = ChunkStatistics.of(footer, chunk, column).nulls();
        require(nulls.isEmpty() || expected < 0 || expected == allNulls);
        return pages;
    }

    /** A writer may mark any page without bounds as one of nulls, so only the count proves that it is. */
    private ChunkStatistics page(int page, long rows) throws IOException {
        long count = nulls.isEmpty() ? -1 : nulls.get(page);
        require(rows > 0 && count <= (column.repetition == FieldRepetitionType.REQUIRED ? 0 : rows));
        require(nulls.isEmpty() || (count >= 0 && onlyNulls.get(page) == (count == rows)));
        return onlyNulls.get(page)
                ? new ChunkStatistics(column, rows, count, null, null)
                : ChunkStatistics.bounded(footer, column, rows, count, mins.get(page), maxes.get(page));
    }

    private static void require(boolean consistent) throws IOException {
        if (!consistent) {
            throw new IOException("the index contradicts itself or the footer");
        }
    }
}
