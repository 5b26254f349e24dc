package io.rondo.plan.format;

import io.rondo.plan.compress.UnreadableInput;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The one rule by which the bytes of CSV, JSON and lines become text: in the character set that an option names, else in that of a
 * byte order mark, else in UTF-8.
 */
public final class TextCharset {
    /** The setting that has the option {@code charset=}. */
    public static final String SETTING = "rondo.csv";

    public static final Pattern OPTION = Pattern.compile("(?<!\\S)charset=(\\S*)");

    /** The length of the longest byte order mark. */
    public static final int MARK_BYTES = 4;

    /** What to do about text that has a NUL for every other byte. */
    public static final String IF_UTF_16 =
            "If it is text in UTF-16 without a byte order mark, name that character set with"
                    + " -D rondo.csv=charset=UTF-16LE, as Windows writes it, or charset=UTF-16BE";

    private TextCharset() {}

    /** The character set that a job's settings name. Throws an IllegalArgumentException if there is none of that name. */
    public static Optional<Charset> named(Map<String, String> settings) {
        Optional<String> name = OPTION.matcher(settings.getOrDefault(SETTING, ""))
                .results()
                .map(option -> option.group(1))
                .reduce((earlier, later) -> later);
        try {
            return name.map(Charset::forName);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "The setting " + SETTING
                            + " cannot be used. Its option charset needs the name of a character set, such as"
                            + " windows-1250, and not " + name.orElseThrow() + ".",
                    e);
        }
    }

    /** The character set whose byte order mark begins a text. */
    public static Optional<Charset> marked(byte[] head) {
        int first = ByteBuffer.wrap(Arrays.copyOf(head, MARK_BYTES)).getInt();
        if (head.length >= MARK_BYTES && (first == 0xFFFE0000 || first == 0xFEFF)) {
            return Optional.of(Charset.forName("UTF-32"));
        } else if (first >>> 16 == 0xFFFE || first >>> 16 == 0xFEFF) {
            return Optional.of(StandardCharsets.UTF_16);
        }
        return first >>> 8 == 0xEFBBBF ? Optional.of(StandardCharsets.UTF_8) : Optional.empty();
    }

    /** The character set of the file with these first bytes. A file whose mark contradicts the option is refused. */
    public static Charset of(String uri, Optional<Charset> named, byte[] head) throws UnreadableInput {
        Optional<Charset> marked = marked(head);
        if (named.isPresent()
                && marked.isPresent()
                && !named.get().name().contains(marked.get().name())) {
            throw refusal(
                    uri,
                    "it begins with the byte order mark of " + marked.get() + ", but the character set " + named.get()
                            + " was named. Read it without that option, apart from any files that need it");
        }
        return named.or(() -> marked).orElse(StandardCharsets.UTF_8);
    }

    /** As {@link #of}, for a format whose text has no NUL. UTF-16 without a mark would pass as UTF-8 with many of them. */
    public static Charset ofRows(String uri, Optional<Charset> named, byte[] head) throws UnreadableInput {
        Charset charset = of(uri, named, head);
        if (named.isEmpty() && charset.equals(StandardCharsets.UTF_8)) {
            for (int at = 0; at < head.length && head[at] != '\n'; at++) {
                if (head[at] == 0) {
                    throw refusal(uri, "line 1 has a NUL. " + IF_UTF_16);
                }
            }
        }
        return charset;
    }

    /** A clause on bytes that are no text in a character set, and a sentence on what to do. */
    public static String problem(String subject, Charset charset) {
        return subject + " is not valid " + charset + ". Unless the file is damaged, name its character set:"
                + " -D rondo.csv=charset=windows-1252 is usual in Western Europe and America, windows-1250 in Central Europe,"
                + " windows-1251 for Cyrillic, windows-1254 for Turkish, and GB18030, Big5, windows-31j or windows-949 in East Asia";
    }

    /** The failure of a file at a line that is no text in its character set. */
    public static UnreadableInput invalid(String uri, long line, Charset charset) {
        return refusal(uri, problem("line " + line, charset));
    }

    static UnreadableInput refusal(String uri, String problem) {
        return new UnreadableInput("The file " + uri + " cannot be read: " + problem + ".");
    }
}
