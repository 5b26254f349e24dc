package io.rondo.formats.json;

import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Gives a text to a parser, and keeps the parts of it that are rows. The parser reads ahead by one block, so a row's
 * start, once found, still lies in the last block.
 */
final class RecordedText extends InputStream {
    private static final int BLOCK = 1 << 13;
    private static final int NOT_RECORDING = -1;

    /** From this size on, the buffer grows in small steps: the parser's copies of a long string leave little room. */
    private static final int LARGE = 4 << 20;

    private final JsonText text;
    private final RecordLimit limit = RecordLimit.current();
    private final byte[] block = new byte[BLOCK];
    private int blockLength;

    /** The number of {@code block[0]} among the bytes of the text. */
    private long blockAt;

    /** Where the bytes in the block begin that are still to be kept. */
    private int from = NOT_RECORDING;

    private byte[] kept = new byte[BLOCK];
    private int keptLength;
    private int rowStart;

    RecordedText(JsonText text) {
        this.text = text;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (from != NOT_RECORDING) {
            keepUpTo(blockLength);
            from = 0;
        }
        blockAt += blockLength;
        blockLength = text.read(block, 0, Math.min(length, BLOCK));
        System.arraycopy(block, 0, target, offset, blockLength);
        return blockLength == 0 && length > 0 ? -1 : blockLength;
    }

    /** Forgets the rows so far. */
    void clear() {
        keptLength = 0;
    }

    /** Begins to keep a row, at the byte with this number. */
    void begin(long index) {
        from = inBlock(index);
        rowStart = keptLength;
    }

    /** Ends the row before the byte with this number. */
    void end(long index) throws UnreadableInput {
        keepUpTo(inBlock(index));
        from = NOT_RECORDING;
    }

    /** Keeps a row of a few characters of ASCII, which may have begun in an earlier block. */
    void add(String literal) {
        if (literal.length() > kept.length - keptLength) {
            kept = Arrays.copyOf(kept, kept.length + BLOCK);
        }
        for (int i = 0; i < literal.length(); i++) {
            kept[keptLength++] = (byte) literal.charAt(i);
        }
    }

    private int inBlock(long index) {
        return (int) Math.max(0, Math.min(blockLength, index - blockAt));
    }

    private void keepUpTo(int end) throws UnreadableInput {
        int count = end - from;
        if ((long) keptLength - rowStart + count > limit.bytes()) {
            throw limit.exceededBy("the object");
        } else if (count > kept.length - keptLength) {
            long most = Math.min(Integer.MAX_VALUE - Long.BYTES, (long) rowStart + limit.bytes());
            long needed = (long) keptLength + count;
            kept = Arrays.copyOf(kept, (int) Math.min(most, needed + (needed < LARGE ? needed : needed / 8)));
        }
        System.arraycopy(block, from, kept, keptLength, count);
        keptLength += count;
    }

    /** The bytes of the rows that are kept, which lie one after the other. */
    int keptLength() {
        return keptLength;
    }

    String kept(int start, int end) {
        return Utf8.decode(kept, start, end - start);
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
