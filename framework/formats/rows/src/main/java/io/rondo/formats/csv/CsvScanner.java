package io.rondo.formats.csv;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.util.Arrays;

/**
 * Finds the rows and fields of a text, a batch at a time. It changes no byte, and a field includes its quotes.
 *
 * <p>Each block of 64 bytes becomes three masks with a bit for each byte: delimiters, line feeds and quotes. A byte is
 * within quotes if an odd number of them precede it, which a prefix sum modulo 2 gives for the whole block. The
 * delimiters and line feeds that remain are <em>separators</em>, and their positions are listed. So the work has few
 * branches that depend on the lengths of fields. The method is that of Langdale and Lemire's simdjson, with longs for
 * vectors.
 *
 * <p>That serves for rows of one line with regular quotes. At any other row the blocks stop, a {@link RowParser} adds
 * that row to the batch, and the blocks begin again after it.
 */
final class CsvScanner {
    static final int BLOCK = Long.SIZE;

    /** This many separators are listed at once, whether or not the block has them: that is quicker than to ask. */
    private static final int LISTED_AT_ONCE = 12;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final long LOW_BITS = ~HIGH_BITS;

    /** A product with this has the high bits of all eight bytes in its highest byte. */
    private static final long GATHER = 0x0002040810204081L;

    private final CsvSource source;
    private final CsvText text;
    private final CsvDialect dialect;
    private final RowParser parser;
    private final byte delimiter;
    private final byte quote;

    /** All bits are set if the syntax has quotes, and else none. */
    private final long hasQuotes;

    /** Whether blocks can serve the syntax at all. */
    private final boolean inBlocks;

    /** The positions of the batch's separators, after that of the byte before the batch. */
    private int[] separators = new int[4 * BLOCK];

    private int separatorCount;

    /** For each row, and for the one after the last, the index of the separator before it. */
    private final int[] rowStarts = new int[Column.BATCH_ROWS + BLOCK + 1];

    private int rows;
    private long firstLine = 1;
    private boolean escapes;

    /** The bits that any word of the batch has. */
    private long allWords;

    /** Whether the parser has added a row to the batch. Unless it has, the next two arrays are blank. */
    private boolean parsed;

    /** By row: the line feeds within it. */
    private final int[] innerFeeds = new int[Column.BATCH_ROWS];

    /** By row: what is wrong with its quotes. */
    private final BadValue[] faults = new BadValue[Column.BATCH_ROWS];

    /** All bits are set if the next block begins within quotes, and else none. */
    private long open;

    /** 1 if a quote that begins the next block follows a separator or a closing quote, and else 0. */
    private long mayOpen;

    /** Whether the blocks have met a row that is the parser's. */
    private boolean stopped;

    /** @param firstLine the number of the text's first line */
    CsvScanner(CsvSource source, CsvText text, CsvDialect dialect, long firstLine) {
        this.source = source;
        this.text = text;
        this.dialect = dialect;
        this.firstLine = firstLine;
        CsvSyntax syntax = dialect.syntax();
        parser = new RowParser(text, syntax, dialect.options().multiline());
        delimiter = (byte) syntax.delimiter();
        quote = (byte) syntax.quote();
        hasQuotes = syntax.quote() == CsvSyntax.NONE ? 0 : -1;
        inBlocks = !syntax.escapes() && !syntax.trims();
        separators[0] = -1;
        text.nameLongLine(() -> text.end() > 0 ? "a quote is not closed, or its row" : "the row");
    }

    /**
     * Goes on to the next batch.
     *
     * @return the number of rows, from 1 to {@link Column#BATCH_ROWS}; 0 at the end of the slice
     * @throws BadValue if row 0 has no end within bounds
     */
    int next() throws IOException {
        firstLine = line(rows);
        int start = start(rows);
        scan(start);
        while (rows == 0 && source.owns(start)) {
            text.dropBefore(start);
            start = 0;
            separators[0] = -1;
            if (!text.extend() && text.end() == 0) {
                return 0;
            }
            scan(0);
        }
        return rows;
    }

    private void scan(int start) {
        separators[0] = start - 1;
        rows = 0;
        escapes = false;
        allWords = 0;
        if (parsed) {
            Arrays.fill(innerFeeds, 0);
            Arrays.fill(faults, null);
            parsed = false;
        }
        for (boolean more = true; more && hasNextRow(); ) {
            more = (!inBlocks || scanBlocks()) && hasNextRow() && parseRow();
        }
        rows = Math.min(rows, Column.BATCH_ROWS);
        while (rows > 0 && !source.owns(start(rows - 1))) {
            rows--;
        }
        if (start(rows) - start > text.limit()) {
            endBeforeLongRow();
        }
    }

    private boolean hasNextRow() {
        return rows < Column.BATCH_ROWS && start(rows) < text.end() && source.owns(start(rows));
    }

    /** The window has room for more than a small limit allows. */
    private void endBeforeLongRow() {
        for (int row = 0; row < rows; row++) {
            if (end(row) - start(row) > text.limit()) {
                rows = row;
                if (row == 0) {
                    throw text.tooLong("the row");
                }
            }
        }
    }

    /** Adds the next row. Returns false if the batch ends before it. */
    private boolean parseRow() {
        if (parser.parse(start(rows)) == RowParser.UNFINISHED) {
            return false;
        }
        if (parser.fault() != null && parser.lines() > RowParser.MAX_LINES) { // to go on would take quadratic time
            if (rows == 0) {
                throw parser.problem(dialect);
            }
            return false;
        }
        int last = rowStarts[rows];
        if (separators.length <= last + parser.fields()) {
            separators = Arrays.copyOf(separators, 2 * (last + parser.fields()));
        }
        for (int field = 0; field < parser.fields(); field++) {
            separators[++last] = parser.separator(field);
        }
        faults[rows] = parser.fault() == null ? null : parser.problem(dialect);
        innerFeeds[rows] = parser.fault() == null ? parser.lines() - 1 : 0;
        rowStarts[++rows] = last;
        parsed = true;
        escapes = true;
        return true;
    }

    /** Adds rows. Returns true if it has stopped before one that is the parser's. */
    private boolean scanBlocks() {
        separatorCount = rowStarts[rows] + 1;
        open = 0;
        mayOpen = 1;
        stopped = false;
        byte[] bytes = text.bytes();
        for (int at = start(rows), end = text.end(); at < end && rows < Column.BATCH_ROWS && !stopped; at += BLOCK) {
            scanBlock(bytes, at);
        }
        return stopped;
    }

    private void scanBlock(byte[] bytes, int at) {
        long eachDelimiter = delimiter * EACH_BYTE;
        long eachQuote = quote * EACH_BYTE;
        long delimiters = 0;
        long feeds = 0;
        long quotes = 0;
        long words = 0;
        for (int i = 0; i < BLOCK; i += Long.BYTES) {
            long word = ByteScan.word(bytes, at + i);
            words |= word;
            delimiters |= matches(word, eachDelimiter) << i;
            feeds |= matches(word, '\n' * EACH_BYTE) << i;
            quotes |= matches(word, eachQuote) << i;
        }
        allWords |= words;
        quotes &= hasQuotes;
        long found = delimiters | feeds;
        if ((quotes | open) == 0) {
            mayOpen = found >>> (BLOCK - 1);
        } else {
            found = outsideQuotes(bytes, at, found, feeds, quotes);
        }
        listRows(found, feeds & found);
        listSeparators(at, found);
    }

    /**
     * A bit for each byte of a word that equals an ASCII character. Adding 127 to the low seven bits of a difference
     * sets its high bit unless they are 0, and carries nothing into the next byte.
     */
    private static long matches(long word, long eachWanted) {
        long differences = ((word & LOW_BITS) ^ eachWanted) + LOW_BITS;
        return (~differences & (~word & HIGH_BITS)) * GATHER >>> (Long.SIZE - Byte.SIZE);
    }

    /**
     * Returns the candidates that are separators, up to a byte that stops the blocks. A doubled quote needs no care:
     * it closes the quotes and opens them again.
     */
    private long outsideQuotes(byte[] bytes, int at, long candidates, long feeds, long allQuotes) {
        long quotes = allQuotes;
        long within;
        long stray;
        do { // A quote amid a field without quotes is data, as in: 5" disk.
            within = prefixParity(quotes) ^ open;
            stray = Long.lowestOneBit(quotes & within & ~((candidates | quotes) << 1 | mayOpen));
            quotes ^= stray;
        } while (stray != 0);
        long closing = quotes & ~within;
        long found = candidates & ~within;
        open = within >> (BLOCK - 1);
        mayOpen = (found | closing) >>> (BLOCK - 1);
        escapes |= (closing & quotes >>> 1) != 0 || (closing >>> (BLOCK - 1) != 0 && bytes[at + BLOCK] == quote);

        stopped = (feeds & within) != 0;
        int stop = Long.numberOfTrailingZeros(feeds & within);
        // What follows these is irregular, a CR, or in the next block.
        for (long unsure = closing & ~((candidates | quotes) >>> 1); unsure != 0; unsure &= unsure - 1) {
            int after = Long.numberOfTrailingZeros(unsure) + 1;
            if (!mayFollowQuote(bytes, at + after)) {
                stopped = true;
                stop = Math.min(stop, after);
                break;
            }
        }
        return stop == BLOCK ? found : found & (1L << stop) - 1;
    }

    /** Sets each bit to the parity of the bits up to and including it. */
    private static long prefixParity(long bits) {
        long parity = bits;
        for (int shift = 1; shift < Long.SIZE; shift <<= 1) {
            parity ^= parity << shift;
        }
        return parity;
    }

    private boolean mayFollowQuote(byte[] bytes, int at) {
        byte next = bytes[at];
        return next == delimiter || next == quote || next == '\n' || (next == '\r' && bytes[at + 1] == '\n');
    }

    /** The first entry is written even for a block without a line feed, and then does not count. */
    private void listRows(long found, long feeds) {
        int row = rows;
        long left = feeds;
        do {
            rowStarts[++row] = separatorCount + Long.bitCount(found & (left - 1) & ~left);
            left &= left - 1;
        } while (left != 0);
        rows += Long.bitCount(feeds);
    }

    private void listSeparators(int at, long found) {
        if (separators.length - separatorCount < BLOCK + LISTED_AT_ONCE) {
            separators = Arrays.copyOf(separators, 2 * separators.length);
            stopped |= separatorCount - rowStarts[rows] > RowParser.MAX_FIELDS; // the parser refuses the row
        }
        int[] list = separators;
        int next = separatorCount;
        long left = found;
        do {
            for (int i = 0; i < LISTED_AT_ONCE; i++) {
                list[next + i] = at + Long.numberOfTrailingZeros(left);
                left &= left - 1;
            }
            next += LISTED_AT_ONCE;
        } while (left != 0);
        separatorCount += Long.bitCount(found);
    }

    /** Leaves a row and those after it to the next batch. */
    void endBefore(int row) {
        rows = row;
    }

    int fields(int row) {
        return rowStarts[row + 1] - rowStarts[row];
    }

    /** Where a row's text begins. */
    int start(int row) {
        return start(row, 0);
    }

    int start(int row, int field) {
        return separators[rowStarts[row] + field] + 1;
    }

    /** The delimiter or line feed after a field. */
    int separator(int row, int field) {
        return separators[rowStarts[row] + field + 1];
    }

    /** Where a field ends, which is before the line end if it is its row's last. */
    int end(int row, int field) {
        int separator = separator(row, field);
        byte[] bytes = text.bytes();
        return separator > 0 && bytes[separator - 1] == '\r' && bytes[separator] == '\n' ? separator - 1 : separator;
    }

    /** Where a row's text ends. */
    int end(int row) {
        return end(row, fields(row) - 1);
    }

    /** False if no field of the batch has a doubled quote, or a backslash that escapes. */
    boolean mayHaveEscapes() {
        return escapes;
    }

    /** True only if all bytes of the batch are ASCII. */
    boolean isAscii() {
        return !parsed && (allWords & HIGH_BITS) == 0;
    }

    /** Whether each row of the batch is one line with regular quotes. */
    boolean isRegular() {
        return !parsed;
    }

    /** What is wrong with the quotes of a row; null if nothing is. */
    BadValue fault(int row) {
        return faults[row];
    }

    boolean hasSeveralLines(int row) {
        return innerFeeds[row] > 0;
    }

    /** The line of the slice in which a row begins, from 1. */
    long line(int row) {
        long line = firstLine + row;
        for (int before = 0; parsed && before < row; before++) {
            line += innerFeeds[before];
        }
        return line;
    }
}
