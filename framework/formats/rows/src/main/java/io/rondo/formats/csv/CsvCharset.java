package io.rondo.formats.csv;

import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decodes fields. If a file's character set is not known, a field is UTF-8 if it can be, and else Windows-1252, unless the head of the
 * file or the field itself shows another. So no task needs to know what the others have seen.
 */
final class CsvCharset {
    private static final char UNDEFINED = '\uFFFD';

    /** How many characters of ASCII show that a text without a byte order mark is UTF-16. */
    private static final int WIDE_CHARACTERS = 4;

    private static final int LOOKED_AT = 512;

    /** Null if it is not known. */
    private final Charset known;

    /** Whether the text has one byte for each character. Else it is UTF-8, by nature or recoded. */
    private final boolean narrow;

    private final Optional<OtherCharset> ofHead;

    /** @param head the first bytes of the text */
    CsvCharset(Charset known, boolean recoded, byte[] head) {
        ofHead = known == null ? OtherCharset.ofSample(head) : Optional.empty();
        this.known = known;
        narrow = known != null && !recoded && !known.equals(StandardCharsets.UTF_8);
    }

    /** UTF-16 or UTF-32 if the first bytes of a file show it, by a byte order mark or by their zeros; else null. */
    static Charset shownBy(byte[] head) {
        ByteBuffer start = ByteBuffer.wrap(Arrays.copyOf(head, Integer.BYTES));
        if (head.length >= Integer.BYTES && (start.getInt(0) == 0xFFFE0000 || start.getInt(0) == 0xFEFF)) {
            return Charset.forName("UTF-32");
        } else if (start.getChar(0) == 0xFFFE || start.getChar(0) == 0xFEFF) {
            return StandardCharsets.UTF_16;
        }
        int pairs = Math.min(head.length, LOOKED_AT) / 2;
        int little = 0;
        int big = 0;
        for (int at = 0; at < 2 * pairs; at += 2) {
            little += head[at] > 0 && head[at + 1] == 0 ? 1 : 0;
            big += head[at] == 0 && head[at + 1] > 0 ? 1 : 0;
        }
        int most = Math.max(little, big);
        if (most < WIDE_CHARACTERS || most < pairs / 4 || most < 8 * Math.min(little, big)) {
            return null;
        }
        return little > big ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
    }

    /** Whether each byte below 128 is its character of ASCII, wherever it stands. */
    static boolean extendsAscii(Charset charset) {
        byte[] ascii = new byte[128];
        for (int i = 0; i < ascii.length; i++) {
            ascii[i] = (byte) i;
        }
        return charset.equals(StandardCharsets.UTF_8)
                || (charset.canEncode()
                        && charset.newEncoder().maxBytesPerChar() == 1
                        && new String(ascii, charset).equals(new String(ascii, StandardCharsets.US_ASCII)));
    }

    boolean isKnown() {
        return known != null;
    }

    /** Whether bytes can be taken as UTF-8. */
    boolean isUtf8(byte[] bytes, int start, int end) {
        return narrow ? ByteScan.isAscii(bytes, start, end) : Utf8.isValid(bytes, start, end);
    }

    /** Decodes any bytes. */
    String decode(byte[] bytes, int start, int end) {
        if (isUtf8(bytes, start, end)) {
            return Utf8.decode(bytes, start, end - start);
        }
        Charset charset = narrow ? known : known == null ? Charset.forName("windows-1252") : StandardCharsets.UTF_8;
        return new String(bytes, start, end - start, charset);
    }

    /** Why {@link #decode} would be wrong for a field that is not UTF-8; null if it is not. */
    BadValue problem(byte[] bytes, int start, int end) {
        boolean undefined = decode(bytes, start, end).indexOf(UNDEFINED) >= 0;
        if (known != null) {
            return undefined ? new BadValue("the text is not valid in the character set " + known.name()) : null;
        }
        Optional<OtherCharset> other = other(bytes, start, end);
        return other.isPresent() || undefined || isDamagedUtf8(bytes, start, end)
                ? other.orElseGet(() -> new OtherCharset(Optional.empty())).refusal()
                : null;
    }

    /** The character set of a field that is not UTF-8, if none is known and it is not Windows-1252. */
    Optional<OtherCharset> other(byte[] bytes, int start, int end) {
        return known != null ? Optional.empty() : ofHead.or(() -> OtherCharset.ofField(bytes, start, end));
    }

    private static boolean isDamagedUtf8(byte[] bytes, int start, int end) {
        for (int at = start; at + 1 < end; at++) {
            int each = bytes[at] & 0xFF;
            int next = bytes[at + 1] & 0xFF;
            boolean accent = each == 0xC3 && next >= 0xA0 && next <= 0xBF;
            boolean punctuation = each == 0xE2 && next == 0x80;
            if (accent || punctuation) {
                return true;
            }
        }
        return false;
    }

    /** The name of the character set of a text that begins so. */
    String name(byte[] bytes, int start, int end) {
        return known != null ? known.name() : isUtf8(bytes, start, end) ? "UTF-8" : "Windows-1252";
    }
}
