package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.file.BadRow;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.PageType;

/**
 * Reads a column with one value or null in each row. For the rows of a batch that lie in one page, the definition
 * levels say which values they have, {@link Values} decodes those, and a {@link Conversion} or the {@link Dictionary}
 * makes the component's values of them.
 */
final class FlatColumn implements ColumnReader {
    private final SchemaNode column;
    private final Conversion conversion;
    private final Pages pages;
    private byte[] page = {};
    private byte[] dictionaryPage = {};
    private Dictionary dictionary;
    private long chunkRows;

    /** The current page has the row group's rows from {@code pageStart} up to {@code pageEnd}. */
    private long pageStart;

    private long pageEnd;
    private Values values;

    /** Whether {@link #values} gives indexes, for the dictionary's objects. */
    private boolean sharing;

    /** 1 for a row of the page that has a value, and 0 for a null. Null if all have one. */
    private RunValues levels;

    /** The levels of the page's first {@code levelsRead} rows have been read, and had {@code valuesPassed} ones. */
    private int levelsRead;

    private int valuesPassed;

    /** The raw values for a column of objects, and the objects beside a column of numbers. */
    private long[] spareNumbers;

    private Object[] spareObjects;
    /** Whether all rows of the batch so far need no objects. They are then in {@link #compact}, and not yet in the target. */
    private boolean isCompact;

    private Column compact;

    private Gaps gaps;

    FlatColumn(InputFile file, SchemaNode column, Conversion conversion) {
        this.column = column;
        this.conversion = conversion;
        pages = new Pages(file);
    }

    @Override
    public List<Risk> risks() {
        return List.of(conversion);
    }

    @Override
    public void open(Footer.RowGroup group) {
        pages.open(group.chunks()[column.leaf]);
        chunkRows = group.rows();
        dictionary = null;
        pageEnd = 0;
    }

    @Override
    public void read(long first, int[] rows, int count, Column target) {
        target.nulls = null;
        target.codes = null;
        target.strings = null;
        if (target.compact != null) {
            target.compact = null;
            target.packed = null;
            target.numbers = null;
            target.objects = spareObjects;
        }
        isCompact = conversion.compact != null;
        if (isCompact) {
            compact = compact != null ? compact : Column.ofCompact(conversion.compact, Column.BATCH_ROWS);
            compact.nulls = null;
        }
        int from = 0;
        try {
            while (from < count) {
                if (first + rows[from] >= pageEnd) {
                    loadPageOf(first + rows[from]);
                }
                int to = count;
                if (first + rows[count - 1] >= pageEnd) {
                    int found = Arrays.binarySearch(rows, from, count, (int) (pageEnd - first));
                    to = found < 0 ? -found - 1 : found;
                }

                readInPage(rows, from, to, (int) (first - pageStart), target);
                if (isCompact && conversion.compact == Compact.TEXT) {
                    compact.packed = to - from == count ? new ByteOutput(textBytes(), 0, 0) : keepTexts(rows, from, to);
                    if (sharing && to - from == count) {
                        target.codes = spareNumbers;
                        target.strings = dictionary.strings();
                    }
                }
                from = to;
            }
        } catch (BadRow e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new BadRow(rows[from], Pages.damaged(e, column.name));
        } finally {
            if (isCompact) {
                spareObjects = target.objects;
                target.objects = null;
                target.numbers = compact.numbers;
                target.nulls = compact.nulls;
                target.compact = compact.compact;
                target.packed = compact.packed;
            }
        }
    }

    private byte[] textBytes() {
        return sharing ? dictionary.bytes : values.bytes;
    }

    /** Copies the texts of a batch that crosses pages, since the next page takes the place of this one. */
    private ByteOutput keepTexts(int[] rows, int from, int to) {
        ByteOutput texts = from == 0 ? new ByteOutput(Column.BATCH_ROWS) : compact.packed;
        for (int i = from; i < to; i++) {
            if (!compact.isNull(rows[i])) {
                int start = texts.position;
                texts.write(textBytes(), compact.start(rows[i]), compact.length(rows[i]));
                compact.numbers[rows[i]] = Column.span(start, texts.position);
            }
        }
        return texts;
    }

    /** @param shift what is added to a row of the batch to get that of the page */
    private void readInPage(int[] rows, int from, int to, int shift, Column target) throws IOException {
        if (target.numbers == null && spareNumbers == null) {
            spareNumbers = new long[Column.BATCH_ROWS];
        }
        long[] raw = target.numbers != null ? target.numbers : spareNumbers;
        int valueShift = shift;
        if (levels != null) {
            int start = rows[from] + shift;
            int end = rows[to - 1] + shift + 1;
            valuesPassed += levels.countOnes(levelsRead, start);
            levelsRead = end;
            if (!levels.isRunOfOnes(start, end)) {
                gaps = gaps != null ? gaps : new Gaps();
                int present = gaps.read(rows, from, to, shift, raw);
                if (!staysCompact(raw, gaps.rowsWithValues, 0, present)) {
                    expand(rows, from, target);
                }
                if (present < to - from) {
                    gaps.markNulls(rows[from], rows[to - 1] + 1, isCompact ? compact : target);
                }
                if (!isCompact) {
                    convert(raw, gaps.rowsWithValues, 0, present, target);
                }
                return;
            }
            valueShift = valuesPassed - rows[from];
            valuesPassed += end - start;
        }
        values.read(rows, from, to, valueShift, raw);
        if (!staysCompact(raw, rows, from, to)) {
            expand(rows, from, target);
            convert(raw, rows, from, to, target);
        }
    }

    private boolean staysCompact(long[] raw, int[] rows, int from, int to) {
        if (isCompact && sharing && dictionary.sharesLazily()) {
            for (int i = from; i < to; i++) {
                compact.numbers[rows[i]] = dictionary.raw((int) raw[rows[i]]);
            }
            return conversion.toCompact(compact.numbers, dictionary.bytes, rows, from, to, compact.numbers);
        }
        return isCompact && !sharing && conversion.toCompact(raw, values.bytes, rows, from, to, compact.numbers);
    }

    /** Makes objects of the batch's first rows, if they are compact. */
    private void expand(int[] rows, int count, Column target) {
        for (int i = 0; isCompact && i < count; i++) {
            target.objects[rows[i]] = compact.get(rows[i], Object.class);
        }
        isCompact = false;
    }

    private void convert(long[] raw, int[] rows, int from, int to, Column target) {
        if (from == to) {
            return;
        } else if (!sharing) {
            conversion.convert(raw, values.bytes, rows, from, to, target);
        } else if (target.objects != null) {
            dictionary.share(conversion, raw, rows, from, to, target.objects);
            target.codes = raw;
        } else {
            unboxShared(rows, from, to, target);
        }
    }

    private void unboxShared(int[] rows, int from, int to, Column target) {
        spareObjects = spareObjects != null ? spareObjects : new Object[Column.BATCH_ROWS];
        BadRow bad = null;
        try {
            dictionary.share(conversion, target.numbers, rows, from, to, spareObjects);
        } catch (BadRow e) {
            bad = e;
        }
        for (int i = from; i < to && (bad == null || rows[i] < bad.row()); i++) {
            target.set(rows[i], spareObjects[rows[i]]);
        }
        if (bad != null) {
            throw bad;
        }
    }

    private void loadPageOf(long row) throws IOException {
        while (row >= pageEnd) {
            if (!pages.next()) {
                throw Values.tooFew();
            } else if (pages.type == PageType.DICTIONARY_PAGE) {
                dictionary = new Dictionary(column, pages, dictionaryPage);
                dictionaryPage = dictionary.bytes;
            } else {
                pageStart = pageEnd;
                pageEnd += pages.values;
            }
        }
        page = pages.body(page);
        int at = openLevels();
        if (levels != null && levels.isRunOfOnes(0, pages.values)) {
            levels = null;
        }
        levelsRead = 0;
        valuesPassed = 0;
        sharing = false;
        // A page of nulls may lack even the header of its encoding.
        values = at == pages.valuesEnd() && levels != null
                ? RunValues.packed(page, at, at, 1)
                : openValues(at, pages.valuesEnd());
    }

    /** Returns where the values begin. */
    @SuppressWarnings("deprecation") // old files have BIT_PACKED
    private int openLevels() throws IOException {
        boolean optional = column.repetition == FieldRepetitionType.OPTIONAL;
        if (!optional || pages.type == PageType.DATA_PAGE_V2) {
            levels = optional ? new RunValues(page, pages.length - pages.definitionBytes, pages.length, 1) : null;
            return 0;
        } else if (pages.definitionEncoding == Encoding.RLE) {
            int end = Values.endOfCounted(page, 0, pages.length);
            levels = new RunValues(page, Integer.BYTES, end, 1);
            return end;
        } else if (pages.definitionEncoding == Encoding.BIT_PACKED) {
            int end = (int) Math.min(pages.length, (pages.values + 7L) / Byte.SIZE);
            for (int i = 0; i < end; i++) { // it has the highest bit first
                page[i] = (byte) (Integer.reverse(page[i]) >>> Integer.SIZE - Byte.SIZE);
            }
            levels = RunValues.packed(page, 0, end, 1);
            return end;
        }
        throw new IOException("its levels have the encoding " + pages.definitionEncoding);
    }

    private Values openValues(int at, int end) throws IOException {
        Encoding encoding = pages.encoding;
        if (Dictionary.isUsedBy(encoding)) {
            if (dictionary == null) {
                throw new IOException("its dictionary is missing");
            }
            RunValues indexes = new RunValues(page, at + 1, end, page[at]);
            sharing = conversion.isWorthSharing()
                    && (conversion.compact == null
                            || (conversion.compact == Compact.TEXT && dictionary.isWorthObjects(chunkRows)));
            return sharing ? indexes : dictionary.entries(indexes);
        }
        return Values.of(column, encoding, page, at, end);
    }

    /** Reads rows among which there may be nulls, for which a page has no values. */
    private final class Gaps {
        final int[] rowsWithValues = new int[Column.BATCH_ROWS];

        /** By row: its level, and how many values lie between the first row and it. */
        private final long[] defined = new long[Column.BATCH_ROWS];

        private final int[] ranks = new int[Column.BATCH_ROWS];
        private final int[] picks = new int[Column.BATCH_ROWS];
        private final long[] picked = new long[Column.BATCH_ROWS];
        private final boolean[] nulls = new boolean[Column.BATCH_ROWS];

        /** Puts the values of the rows that have one into {@code raw}, and returns how many these are. */
        int read(int[] rows, int from, int to, int shift, long[] raw) throws IOException {
            int first = rows[from];
            int end = rows[to - 1] + 1;
            levels.range(first + shift, end - first, defined, first);
            int spanned = rank(first, end);
            int present = choose(rows, from, to);
            if (present > 0) {
                values.read(picks, 0, present, valuesPassed, picked);
                spread(present, raw);
            }
            valuesPassed += spanned;
            return present;
        }

        private int rank(int first, int end) {
            int rank = 0;
            for (int row = first; row < end; row++) {
                ranks[row] = rank;
                rank += (int) defined[row];
            }
            return rank;
        }

        /** Each row is written, and stays if it has a value. A branch would often be mispredicted. */
        private int choose(int[] rows, int from, int to) {
            int present = 0;
            for (int i = from; i < to; i++) {
                int row = rows[i];
                rowsWithValues[present] = row;
                picks[present] = ranks[row];
                present += (int) defined[row];
            }
            return present;
        }

        private void spread(int present, long[] raw) {
            for (int i = 0; i < present; i++) {
                raw[rowsWithValues[i]] = picked[picks[i]];
            }
        }

        /** To be called before the values of a column of objects are set. */
        void markNulls(int first, int end, Column target) {
            if (target.objects != null) {
                Arrays.fill(target.objects, first, end, null);
                return;
            } else if (target.nulls == null) {
                Arrays.fill(nulls, false);
                target.nulls = nulls;
            }
            for (int row = first; row < end; row++) {
                target.nulls[row] = defined[row] == 0;
            }
        }
    }
}
