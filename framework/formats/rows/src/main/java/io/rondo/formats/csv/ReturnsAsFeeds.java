package io.rondo.formats.csv;

import java.io.IOException;
import java.io.InputStream;

/** A text with LF for each CR and CR LF of another. Spreadsheets on the Mac end their lines with CR alone. */
final class ReturnsAsFeeds extends InputStream {
    private final InputStream in;
    private boolean afterReturn;

    ReturnsAsFeeds(InputStream in) {
        this.in = in;
    }

    /**
     * Whether the first line end outside of quotes is a CR alone. Without a header that might be data, so then most
     * of them must be.
     */
    static boolean areNeeded(byte[] head, CsvOptions options) {
        CsvSyntax syntax = CsvSyntax.of(options);
        int returns = 0;
        int feeds = 0;
        boolean quoted = false;
        for (int at = 0; at < head.length; at++) {
            if (head[at] == '\\' && syntax.escapes() && (quoted || syntax.escapesBare())) {
                at++;
            } else if (head[at] == syntax.quote()) {
                quoted = !quoted && (at == 0 || !Character.isLetterOrDigit(head[at - 1])); // as in: 5" disk
            } else if (head[at] == '\n' && !quoted) {
                if (returns == 0) {
                    return false;
                }
                feeds++;
            } else if (head[at] == '\r' && !quoted) {
                boolean alone = at + 1 < head.length ? head[at + 1] != '\n' : head.length < CsvText.SAMPLE_BYTES;
                returns += alone ? 1 : 0;
            }
        }
        return options.header() ? returns > 0 : returns > 0 && returns >= feeds;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int kept = 0;
        while (kept == 0 && length > 0) {
            int count = in.read(target, offset, length);
            if (count < 0) {
                return -1;
            }
            for (int at = offset; at < offset + count; at++) {
                byte each = target[at];
                if (each != '\n' || !afterReturn) {
                    target[offset + kept++] = each == '\r' ? (byte) '\n' : each;
                }
                afterReturn = each == '\r';
            }
        }
        return kept;
    }
}
