package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import org.apache.parquet.CorruptDeltaByteArrays;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageType;

/**
 * Walks the entries of a column within records, lists and maps. An entry has a repetition level, a definition level,
 * and a value if that is the highest. They are decoded into arrays, one run of a page at a time. Damage is a
 * {@link BadValue}.
 */
final class LeafEntries {
    private static final int RUN = Column.BATCH_ROWS;

    /** Values that share their beginnings can be far longer together than their page. */
    private static final int RUN_OF_PREFIXES = 32;

    /** By entry of the run: its value as {@link Values} decodes it, or its index if there are {@link #shared} ones. */
    long[] raw;

    /** What the run's spans refer to. */
    byte[] bytes;

    Dictionary dictionary;

    /** Null unless the run has indexes. Then it has room for an object for each entry of the {@link #dictionary}. */
    Object[] shared;

    private final Footer footer;
    private final SchemaNode column;
    private final String path;
    final int maxDefinition;
    private final int maxRepetition;
    private final boolean needsValues;
    private final boolean worthSharing;
    private final Pages pages;
    private byte[] page = {};
    private byte[] dictionaryPage = {};
    private Object[] dictionaryObjects;

    /** Whether a page's first value may share bytes with the page before it, as old writers let it (PARQUET-246). */
    private boolean pagesDepend;

    private DeltaValues.Prefixes lastPrefixes;

    /** Of the current page. Its values are null until one is needed, as a page of nulls may lack even their header. */
    private Levels levels;

    private Values values;
    private boolean indexed;
    private int pageEntries;
    private int entriesDecoded;
    private int valuesDecoded;

    /** Of the current run, whose entries from {@code next} up to {@code end} have not been taken. */
    long[] repetitions;

    long[] definitions;
    int next;
    int end;

    /**
     * @param path names the column in messages
     * @param conversion null if only the levels are needed
     */
    LeafEntries(
            InputFile file,
            Footer footer,
            SchemaNode column,
            String path,
            int maxDefinition,
            int maxRepetition,
            Conversion conversion) {
        this.footer = footer;
        this.column = column;
        this.path = path;
        this.maxDefinition = maxDefinition;
        this.maxRepetition = maxRepetition;
        needsValues = conversion != null;
        worthSharing = needsValues && conversion.isWorthSharing();
        pages = new Pages(file);
    }

    /** Goes to the start of a row group. */
    void open(Footer.RowGroup group) {
        Footer.Chunk chunk = group.chunks()[column.leaf];
        pages.open(chunk);
        pagesDepend = chunk.hasPrefixes
                && CorruptDeltaByteArrays.requiresSequentialReads(
                        footer.createdBy, org.apache.parquet.column.Encoding.DELTA_BYTE_ARRAY);
        if (raw == null) {
            raw = new long[RUN];
            repetitions = new long[RUN];
            definitions = new long[RUN];
        }
        dictionary = null;
        lastPrefixes = null;
        pageEntries = 0;
        entriesDecoded = 0;
        next = 0;
        end = 0;
    }

    /** That of the next entry; 0 after the last, as if a row began there. */
    int repetition() {
        return maxRepetition > 0 && (next < end || nextRun()) ? (int) repetitions[next] : 0;
    }

    /** That of the next entry. */
    int definition() {
        requireEntry();
        return (int) definitions[next];
    }

    /**
     * Passes the next entry, and returns its place in the run, which stays until another entry is asked about.
     *
     * @param repetition the level that it must have to fit the other leaves
     */
    int take(int repetition) {
        requireEntry();
        if (repetitions[next] != repetition) {
            throw misplaced(repetition);
        }
        return next++;
    }

    boolean hasValue(int entry) {
        return definitions[entry] == maxDefinition;
    }

    /** The length of the list that begins with the next entry, as far as it lies in the run. */
    int elementsAhead(int repetition) {
        int count = 1;
        for (int i = next + 1; repetition > 0 && i < end && repetitions[i] >= repetition; i++) {
            count += repetitions[i] == repetition ? 1 : 0;
        }
        return count;
    }

    /** Goes from the start of a row to that of a later one. */
    void skipRows(long rows) {
        if (maxRepetition == 0) {
            skipEntries(rows);
            return;
        }
        take(0);
        long left = rows - 1;
        do {
            for (int i = next; i < end; i++) {
                if (repetitions[i] == 0 && left-- == 0) {
                    next = i;
                    return;
                }
            }
            next = end;
        } while (nextRun());
    }

    /** Outside of lists an entry is a row, so whole pages can stay compressed. */
    private void skipEntries(long count) {
        long left = count;
        while (left > end - next) {
            left -= end - next;
            next = end;
            if (!pagesDepend && left >= pageEntries - entriesDecoded) {
                left -= pageEntries - entriesDecoded;
                left -= nextPage(left);
            }
            requireEntry();
        }
        next += (int) left;
    }

    private void requireEntry() {
        if (next == end && !nextRun()) {
            throw Pages.damaged(Values.tooFew(), path);
        }
    }

    private BadValue misplaced(int repetition) {
        return Pages.damaged(
                new IOException(
                        repetition == 0
                                ? "a row begins within a list"
                                : "its lists do not fit those of the other columns"),
                path);
    }

    /** Returns false after the chunk's last entry. */
    private boolean nextRun() {
        if (entriesDecoded == pageEntries) {
            nextPage(0);
        }
        int count = Math.min(
                pageEntries - entriesDecoded, pages.encoding == Encoding.DELTA_BYTE_ARRAY ? RUN_OF_PREFIXES : RUN);
        if (count == 0) {
            return false;
        }
        try {
            int present = levels.read(entriesDecoded, count, repetitions, definitions);
            if (needsValues && present > 0) {
                readValues(present, count);
            }
        } catch (IOException | RuntimeException e) {
            throw Pages.damaged(e, path);
        }
        entriesDecoded += count;
        next = 0;
        end = count;
        return true;
    }

    private void readValues(int present, int count) throws IOException {
        if (values == null) {
            values = openValues(levels.valuesStart, pages.valuesEnd());
        }
        long[] out = raw;
        values.range(valuesDecoded, present, out, 0);
        valuesDecoded += present;
        bytes = indexed ? dictionary.bytes : values.bytes;
        if (indexed) {
            lookUp(out, present);
        }
        // Each value moves to its entry, the last first. What an entry without a value gets is never read.
        long[] levelsOfRun = definitions;
        long highest = maxDefinition;
        for (int entry = count - 1, value = present - 1; value >= 0 && value < entry; entry--) {
            out[entry] = out[value];
            value += (int) ((levelsOfRun[entry] - highest) >>> (Long.SIZE - 1))
                    - 1; // a branch would often be mispredicted
        }
    }

    private void lookUp(long[] indexes, int count) throws IOException {
        long last = dictionary.size() - 1L;
        long signs = 0;
        for (int i = 0; i < count; i++) {
            signs |= last - indexes[i];
        }
        if (signs < 0) {
            throw new IOException("it names an entry that its dictionary lacks");
        } else if (shared == null) {
            for (int i = 0; i < count; i++) {
                indexes[i] = dictionary.raw((int) indexes[i]);
            }
        }
    }

    /**
     * Opens the next page, if there is one, and returns how many entries the pages before it had.
     *
     * @param unwanted how many entries may be passed over
     */
    private long nextPage(long unwanted) {
        pageEntries = 0;
        entriesDecoded = 0;
        long passed = 0;
        try {
            while (pages.next()) {
                if (pages.type == PageType.DICTIONARY_PAGE) {
                    dictionary = needsValues ? new Dictionary(column, pages, dictionaryPage) : null;
                    dictionaryPage = needsValues ? dictionary.bytes : dictionaryPage;
                    dictionaryObjects = worthSharing ? new Object[dictionary.size()] : null;
                } else if (pages.values <= unwanted - passed) {
                    passed += pages.values;
                } else {
                    page = pages.body(page);
                    levels = new Levels(pages, page, maxRepetition, maxDefinition);
                    pageEntries = pages.values;
                    values = null;
                    valuesDecoded = 0;
                    break;
                }
            }
            return passed;
        } catch (IOException | RuntimeException e) {
            throw Pages.damaged(e, path);
        }
    }

    private Values openValues(int at, int valuesEnd) throws IOException {
        indexed = Dictionary.isUsedBy(pages.encoding);
        shared = indexed ? dictionaryObjects : null;
        if (indexed) {
            if (dictionary == null) {
                throw new IOException("its dictionary is missing");
            }
            return new RunValues(page, at + 1, valuesEnd, page[at]);
        }
        Values opened = Values.of(column, pages.encoding, page, at, valuesEnd);
        if (pagesDepend && opened instanceof DeltaValues.Prefixes prefixes) {
            if (lastPrefixes != null) {
                prefixes.follow(lastPrefixes);
            }
            lastPrefixes = prefixes;
        }
        return opened;
    }
}
