package io.rondo.formats.parquet.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.RefusedRow;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Collects the values of one column in pages, and writes them as a chunk at the end of each row group. As a comparator
 * it orders the bounds in their statistics.
 *
 * <p>A chunk's first page tries a dictionary. If that pays, pages hold the ids of its entries until it is full. All
 * other pages hold plain values.
 */
abstract class ChunkWriter implements Comparator<byte[]> {
    private static final int PAGE_ENTRIES = 20_000;
    private static final int PAGE_BYTES = 1 << 20;
    private static final int DICTIONARY_BYTES = 1 << 20;
    private static final int PAGE_HEADER_BYTES = 20;

    private enum Mode {
        TRIAL,
        IDS,
        PLAIN
    }

    final Leaf leaf;
    /** The number of values in the open page, without its nulls. */
    int values;
    /** For each of them its entry in the dictionary, once {@link #findIds} has run. */
    int[] ids = new int[0];

    /** About the bytes of the longest value so far. */
    int longest;

    private final PageCompressor compressor;
    private int nulls;
    /** For each value and null, how far it is below the highest definition level; beyond the array, 0. */
    private int[] undefined = new int[0];
    /** For each value and null, its repetition level; beyond the array, 0. */
    private int[] repetitions = new int[0];

    private int firstRow;
    private Mode mode;
    private FinishedPages pages;
    private ChunkStatistics statistics;

    private ChunkStatistics fileStatistics;
    private long fileBytes;
    private long fileEntries;

    ChunkWriter(Leaf leaf, PageCompressor compressor) {
        this.leaf = leaf;
        this.compressor = compressor;
    }

    static ChunkWriter of(Leaf leaf, PageCompressor compressor) {
        ChunkWriter writer = leaf.physical().isNumber()
                ? new NumberChunkWriter(leaf, compressor)
                : new BinaryChunkWriter(leaf, compressor);
        writer.fileStatistics = new ChunkStatistics(writer, writer.lexical());
        writer.beginChunk();
        return writer;
    }

    /** Adds rows of a column that is not nested. Throws {@link RefusedRow}. */
    abstract void add(Column column, int[] rows, int from, int to);

    /** An upper bound on the bytes that such rows add to the open page, and to the dictionary. */
    abstract long maxBytes(Column column, int[] rows, int from, int to);

    /** Adds a value that is not null, and counts it in {@link #values}. */
    abstract void addValue(Object value);

    /** The memory that the open page's values take. */
    abstract int pendingBytes();

    /** Adds the open page, which has values, to the statistics. */
    abstract void measure(ChunkStatistics target, int pageNulls);

    /** Makes sure that the dictionary has the open page's values, and {@link #ids} their entries. */
    abstract void findIds();

    /** The length of the open page's values in plain form, while it uses the dictionary. */
    abstract long plainBytes();

    abstract void writePlain(ByteOutput page);

    abstract int dictionarySize();

    /** The length of the dictionary's page. */
    abstract int dictionaryBytes();

    abstract long dictionaryMemory();

    abstract void writeDictionary(ByteOutput page);

    /** Empties the dictionary. The open page keeps its values. */
    abstract void dropDictionary();

    /** Whether the order of values is that of their unsigned bytes. */
    abstract boolean lexical();

    /** Called after a page has been encoded. */
    void clearValues() {
        values = 0;
    }

    final boolean usesDictionary() {
        return mode != Mode.PLAIN;
    }

    final void add(Object value, int repetition) {
        repetitions = with(repetitions, repetition);
        addValue(value);
    }

    final void addNull(int repetition, int definition) {
        repetitions = with(repetitions, repetition);
        undefined = with(undefined, leaf.maxDefinition() - definition);
        nulls++;
    }

    /** Sets the level of the next value or null. */
    private int[] with(int[] levels, int level) {
        if (level == 0) {
            return levels;
        }
        int at = values + nulls;
        int[] enough = at < levels.length ? levels : Arrays.copyOf(levels, 2 * at + 1);
        enough[at] = level;
        return enough;
    }

    final boolean pageIsFull() {
        return values + nulls >= PAGE_ENTRIES
                || pendingBytes() >= PAGE_BYTES
                || (usesDictionary() && dictionaryBytes() >= DICTIONARY_BYTES);
    }

    final int entriesLeft() {
        return PAGE_ENTRIES - values - nulls;
    }

    /** An upper bound on its {@link #memory} with further rows; the greatest long if their bytes may fill the page. */
    final long memoryWith(Column column, int[] rows, int from, int to) {
        long bytes = maxBytes(column, rows, from, to);
        if (pendingBytes() + bytes >= PAGE_BYTES
                || (usesDictionary() && dictionaryBytes() + bytes >= DICTIONARY_BYTES)) {
            return Long.MAX_VALUE;
        }
        return memory()
                + bytes
                + (usesDictionary() && !leaf.physical().isNumber() ? BinaryDictionary.memory(bytes, to - from) : 0);
    }

    /** The memory that the chunk takes so far. */
    final long memory() {
        return pages.storedBytes() + pendingBytes() + (long) nulls * Integer.BYTES + dictionaryMemory();
    }

    /** @param rows the number of rows in the row group so far */
    final void endPage(int rows) throws IOException {
        if (values + nulls > 0) {
            encodePage(false);
            firstRow = rows;
        }
    }

    private void encodePage(boolean last) throws IOException {
        if (values == 0) {
            statistics.addPageOfNulls(nulls);
        } else {
            measure(statistics, nulls);
        }
        if (usesDictionary()) {
            findIds();
        }
        if (mode == Mode.TRIAL) {
            mode = dictionaryPays(last) ? Mode.IDS : Mode.PLAIN;
            if (mode == Mode.PLAIN) {
                dropDictionary();
            }
        }
        ByteOutput page = compressor.emptyPage();
        writeLevels(page);
        if (mode == Mode.IDS) {
            page.writeByte(idWidth());
            RunsAndBits.encode(ids, values, idWidth(), page);
        } else {
            writePlain(page);
        }
        int entries = values + nulls;
        nulls = 0;
        clearValues();
        pages.addData(page, entries, mode == Mode.IDS, firstRow);
        if (mode == Mode.IDS && dictionaryBytes() >= DICTIONARY_BYTES) {
            endDictionary();
        }
    }

    private int idWidth() {
        return RunsAndBits.width(dictionarySize() - 1);
    }

    /**
     * Judges the first page. If more follow, they share the cost of the dictionary, so it is enough that one value in
     * eight has come before: then there are few enough for them all to fit. A value that repeats its neighbour does not
     * count, since compression removes those of a sorted key better than ids do.
     */
    private boolean dictionaryPays(boolean onlyPage) {
        if (values == 0) {
            return false;
        } else if (onlyPage) {
            return PAGE_HEADER_BYTES + dictionaryBytes() + (long) values * idWidth() / Byte.SIZE < plainBytes();
        }
        long changes = 1;
        for (int i = 1; i < values; i++) {
            changes += ids[i] == ids[i - 1] ? 0 : 1;
        }
        return 8L * dictionarySize() <= 7 * changes || 16L * dictionaryBytes() <= plainBytes();
    }

    private void endDictionary() throws IOException {
        ByteOutput page = compressor.emptyPage();
        writeDictionary(page);
        int size = dictionarySize();
        mode = Mode.PLAIN;
        dropDictionary();
        pages.addDictionary(page, size);
    }

    private void writeLevels(ByteOutput page) {
        int count = values + nulls;
        if (leaf.maxRepetition() > 0) {
            repetitions = writeLevels(atLeast(repetitions, count), leaf.maxRepetition(), page);
        }
        if (nulls > 0) {
            int[] definitions = atLeast(undefined, count);
            for (int i = 0; i < count; i++) {
                definitions[i] = leaf.maxDefinition() - definitions[i];
            }
            undefined = writeLevels(definitions, leaf.maxDefinition(), page);
        } else if (leaf.maxDefinition() > 0) {
            int start = beginSized(page);
            RunsAndBits.run(leaf.maxDefinition(), count, RunsAndBits.width(leaf.maxDefinition()), page);
            endSized(page, start);
        }
    }

    /** Returns the array, cleared. */
    private int[] writeLevels(int[] levels, int max, ByteOutput page) {
        int start = beginSized(page);
        RunsAndBits.encode(levels, values + nulls, RunsAndBits.width(max), page);
        endSized(page, start);
        Arrays.fill(levels, 0, values + nulls, 0);
        return levels;
    }

    static int[] atLeast(int[] array, int length) {
        return array.length >= length ? array : Arrays.copyOf(array, length);
    }

    /** Leaves room for the length of the bytes that follow. Returns their start. */
    static int beginSized(ByteOutput out) {
        out.ensure(Integer.BYTES);
        out.position += Integer.BYTES;
        return out.position;
    }

    static void endSized(ByteOutput out, int start) {
        RunsAndBits.INTS.set(out.bytes, start - Integer.BYTES, out.position - start);
    }

    /** Writes the chunk, and begins the next. */
    final WrittenChunk writeTo(OutputStream out) throws IOException {
        if (values + nulls > 0) {
            encodePage(true);
        }
        if (mode == Mode.IDS) {
            endDictionary();
        }
        WrittenChunk chunk = pages.writeTo(out, statistics);
        if (leaf.field().id() != FileField.NO_ID) { // only tables ask, and bounds can be long
            fileStatistics.addChunk(statistics);
            fileBytes += chunk.storedBytes();
            fileEntries += pages.entries();
        }
        beginChunk();
        return chunk;
    }

    /** Of the chunks that are written. */
    final ColumnMetrics metrics() {
        return fileStatistics.metrics(leaf, fileBytes, fileEntries);
    }

    /** Values of a fixed length get no dictionary, as in Spark's files, since some readers fail on one. */
    private void beginChunk() {
        firstRow = 0;
        mode = leaf.physical() == PhysicalType.BOOLEAN || leaf.field().fixedBytes() > 0 ? Mode.PLAIN : Mode.TRIAL;
        pages = new FinishedPages(leaf, compressor);
        statistics = new ChunkStatistics(this, lexical());
    }
}
