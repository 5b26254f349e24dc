package io.rondo.formats.csv;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** A text in an unusual layout, as the plain CSV that {@link CsvScanner} takes. A subclass gives it byte by byte. */
abstract class RewrittenText extends InputStream {
    /** Stands for a delimiter that is not one byte. It is ASCII's unit separator, which texts do not have. */
    static final char SEPARATOR = 0x1F;

    private final InputStream in;
    private byte[] buffer = new byte[CsvText.SAMPLE_BYTES];
    private int start;
    private int end;
    private boolean begun;

    RewrittenText(InputStream in) {
        this.in = in;
    }

    /** @param charset that of the stream: UTF-8, or one with a byte for each character */
    static InputStream of(InputStream in, CsvOptions options, Charset charset) {
        InputStream table = options.footerLines() > 0 ? new WithoutFooter(in, options.footerLines()) : in;
        if (options.gives(CsvOption.WIDTHS)) {
            return new FixedWidths(table, options.text(CsvOption.WIDTHS), charset.equals(StandardCharsets.UTF_8));
        } else if (options.isOn(CsvOption.SPACES)) {
            return new SpacedFields(table, CsvSyntax.of(options));
        }
        return options.gives(CsvOption.LONG_DELIMITER)
                ? new LongDelimiters(table, options.delimiterText().getBytes(charset), CsvSyntax.of(options))
                : table;
    }

    /** A byte of the source, counted from the first that is not passed; -1 beyond its end. */
    final int peek(int ahead) throws IOException {
        return start + ahead < end || fill(ahead) ? buffer[start + ahead] & 0xFF : -1;
    }

    private boolean fill(int ahead) throws IOException {
        byte[] target = 2L * ahead < buffer.length ? buffer : new byte[2 * buffer.length];
        System.arraycopy(buffer, start, target, 0, end - start);
        buffer = target;
        end -= start;
        start = 0;
        end += in.readNBytes(buffer, end, buffer.length - end);
        return ahead < end;
    }

    /** Drops the mark of UTF-8 if nothing has been read yet, since it is no part of the first field. */
    final void passByteOrderMark() throws IOException {
        if (!begun && peek(0) == 0xEF && peek(1) == 0xBB && peek(2) == 0xBF) {
            pass(CsvHead.BYTE_ORDER_MARK.length);
        }
        begun = true;
    }

    /** Passes bytes that have been peeked at. */
    final void pass(int count) {
        start += count;
    }

    @Override
    public final int read(byte[] target, int offset, int length) throws IOException {
        for (int count = 0; count < length; count++) {
            int next = read();
            if (next < 0) {
                return count == 0 ? -1 : count;
            }
            target[offset + count] = (byte) next;
        }
        return length;
    }
}
