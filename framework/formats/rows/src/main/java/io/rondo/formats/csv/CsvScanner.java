package io.rondo.formats.csv;

import io.rondo.formats.row.BadValue;
import io.rondo.plan.batch.Column;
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
 */
final class CsvScanner {
    static final int BLOCK = Long.SIZE;
    static final byte QUOTE = '"';
    static final String MULTILINE = "If fields contain line feeds, use CsvOptions.DEFAULT.withMultiline()";

    /** Keeps a quote that is never closed from drawing the rest of the file into memory. */
    private static final int MAX_OPEN_MIB = 16;

    /** So many separators are listed at once, whether or not the block has them: that is quicker than to ask. */
    private static final int LISTED_AT_ONCE = 12;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final long LOW_BITS = ~HIGH_BITS;

    /** A product with this has the high bits of all eight bytes in its highest byte. */
    private static final long GATHER = 0x0002040810204081L;

    private static final int NO_FAULT = -1;

    private final CsvText text;
    private final byte delimiter;
    private final boolean multiline;

    /** The positions of the batch's separators, after that of the byte before the batch. */
    private int[] separators = new int[4 * BLOCK];

    private int separatorCount;

    /** For each row, and for the one after the last, the index of the separator before it. */
    private final int[] rowStarts = new int[Column.BATCH_ROWS + BLOCK + 1];

    private int rows;
    private long firstLine = 1;
    private boolean quotedLineFeeds;
    private boolean doubledQuotes;

    /** All bits are set if the next block begins within quotes, and else none. */
    private long open;

    /** 1 if a quote that begins the next block follows a separator or a closing quote, and else 0. */
    private long mayOpen;

    /** The position of the byte at which the quotes are wrong. */
    private int fault;

    CsvScanner(CsvText text, CsvOptions options) {
        this.text = text;
        delimiter = (byte) options.delimiter();
        multiline = options.multiline();
        separators[0] = -1;
    }

    /**
     * Goes on to the next batch, which ends before a row with wrong quotes.
     *
     * @return the number of rows, from 1 to {@code most}; 0 at the end
     * @throws BadValue if the quotes of row 0 are wrong
     */
    int next(int most) throws IOException {
        firstLine = line(rows);
        int start = start(rows);
        scan(start, most);
        while (rows == 0) {
            if (fault != NO_FAULT) {
                throw wrongQuotes();
            } else if (text.end() - separators[separatorCount - 1] > MAX_OPEN_MIB << 20) {
                throw new BadValue("its quotes are wrong (a quote is open for more than " + MAX_OPEN_MIB + " MiB)");
            }
            text.dropBefore(start);
            start = 0;
            separators[0] = -1;
            if (!readMore()) {
                return 0;
            }
            scan(0, most);
        }
        return rows;
    }

    /** Reads more lines. An unfinished row is scanned again, so its text is at least doubled. */
    private boolean readMore() throws IOException {
        int unfinished = text.end();
        boolean more = text.extend();
        if (!more && unfinished > 0) {
            throw new BadValue("a quote is open until the end of the file");
        }
        for (boolean left = more; left && text.end() - unfinished < unfinished; ) {
            left = text.extend();
        }
        return more;
    }

    private BadValue wrongQuotes() {
        int found = text.bytes()[fault] & 0xFF;
        return new BadValue(
                found == '\n'
                        ? "a quote is open at the end of the line. " + MULTILINE
                        : "its quotes are wrong (Unexpected character after closing quote: '%s' (0x%x))"
                                .formatted(found == '\r' ? "\\r" : (char) found, found));
    }

    private void scan(int start, int most) {
        separators[0] = start - 1;
        separatorCount = 1;
        rows = 0;
        quotedLineFeeds = false;
        doubledQuotes = false;
        open = 0;
        mayOpen = 1;
        fault = NO_FAULT;
        byte[] bytes = text.bytes();
        for (int at = start, end = text.end(); at < end && rows < most && fault == NO_FAULT; at += BLOCK) {
            scanBlock(bytes, at);
        }
        rows = Math.min(rows, most);
    }

    private void scanBlock(byte[] bytes, int at) {
        long eachDelimiter = delimiter * EACH_BYTE;
        long delimiters = 0;
        long feeds = 0;
        long quotes = 0;
        for (int i = 0; i < BLOCK; i += Long.BYTES) {
            long word = ByteScan.word(bytes, at + i);
            delimiters |= matches(word, eachDelimiter) << i;
            feeds |= matches(word, '\n' * EACH_BYTE) << i;
            quotes |= matches(word, QUOTE * EACH_BYTE) << i;
        }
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
     * Returns the candidates that are separators, up to a fault. A doubled quote needs no care: it closes the quotes
     * and opens them again.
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
        doubledQuotes |= (closing & quotes >>> 1) != 0 || (closing >>> (BLOCK - 1) != 0 && bytes[at + BLOCK] == QUOTE);
        quotedLineFeeds |= (feeds & within) != 0;

        int firstFault = multiline || (feeds & within) == 0 ? NO_FAULT : Long.numberOfTrailingZeros(feeds & within);
        // What follows these is a fault, a CR, or in the next block.
        for (long unsure = closing & ~((candidates | quotes) >>> 1); unsure != 0; unsure &= unsure - 1) {
            int after = Long.numberOfTrailingZeros(unsure) + 1;
            if (!mayFollowQuote(bytes, at + after)) {
                firstFault = firstFault == NO_FAULT ? after : Math.min(firstFault, after);
                break;
            }
        }
        if (firstFault == NO_FAULT) {
            return found;
        }
        fault = at + firstFault;
        return firstFault == BLOCK ? found : found & (1L << firstFault) - 1;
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
        return next == delimiter || next == QUOTE || next == '\n' || (next == '\r' && bytes[at + 1] == '\n');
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

    /** Where a field ends that is not its row's last. */
    int end(int row, int field) {
        return separators[rowStarts[row] + field + 1];
    }

    /** Where a row's text and its last field end, which is before the line end. */
    int end(int row) {
        int feed = separators[rowStarts[row + 1]];
        return feed > 0 && text.bytes()[feed - 1] == '\r' ? feed - 1 : feed;
    }

    /** False if no field of the batch has a doubled quote. */
    boolean hasDoubledQuotes() {
        return doubledQuotes;
    }

    /** The line of the slice in which a row begins, from 1. */
    long line(int row) {
        if (!quotedLineFeeds) {
            return firstLine + row;
        }
        long line = firstLine;
        int end = start(row);
        for (int at = start(0); at < end; at = ByteScan.indexOf('\n', text.bytes(), at, end) + 1) {
            line++;
        }
        return line;
    }
}
