package io.rondo.formats.csv;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.Utf8;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mozilla.universalchardet.Constants;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * A character set that is neither UTF-8 nor Windows-1252, as Mozilla's detector judges it. The detector takes a few accents or signs for
 * Chinese or Thai, so it is asked only about a text whose words are mostly written beyond ASCII.
 *
 * @param name empty if the detector knows none that fits
 */
record OtherCharset(Optional<String> name) {
    /** The bytes beyond ASCII that a word must have if many words are judged together. */
    private static final int LETTERS_IN_SAMPLE = 3;

    /** The same for one field, of which a large file has enough for any rare Western word to occur. */
    private static final int LETTERS_IN_FIELD = 5;

    /** The detector gives no verdict on a few bytes, so they are repeated up to this length. */
    private static final int LEAST_BYTES = 256;

    /** In Windows-1252: the euro, the ellipsis, quotes, dashes and the space. */
    private static final String SIGNS = "\u0080\u0085\u0091\u0092\u0093\u0094\u0095\u0096\u0097\u00a0\u00ab\u00bb";

    /** In a text that has a character for each byte. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z\\x80-\\xFF]+");

    static Optional<OtherCharset> ofSample(byte[] bytes) {
        return Utf8.isValid(bytes, 0, bytes.length)
                ? Optional.empty()
                : of(bytes, 0, bytes.length, LETTERS_IN_SAMPLE, false)
                        .or(() -> lacksLatinLetters(bytes)
                                ? Optional.of(new OtherCharset(Optional.empty()))
                                : Optional.empty());
    }

    /** Western words have their accents among letters of ASCII. This settles words that are too few or too short for the detector. */
    private static boolean lacksLatinLetters(byte[] sample) {
        int latin = 0;
        int others = 0;
        for (Matcher words = WORD.matcher(new String(sample, StandardCharsets.ISO_8859_1)); words.find(); ) {
            if (Utf8.isValid(sample, words.start(), words.end())) {
                continue;
            } else if (words.group().chars().anyMatch(each -> each < 0x80)) {
                latin++;
            } else if (hasSeveralLetters(words.group())) {
                others++;
            }
        }
        return others > 1 && others > 2 * latin;
    }

    private static boolean hasSeveralLetters(String word) {
        return word.chars().filter(each -> SIGNS.indexOf(each) < 0).distinct().count() > 1
                && word.chars().anyMatch(Character::isLetter);
    }

    static Optional<OtherCharset> ofField(byte[] bytes, int start, int end) {
        return of(bytes, start, end, LETTERS_IN_FIELD, true);
    }

    /** @param oneSuffices whether one such word counts, or only most of those that are not UTF-8 */
    private static Optional<OtherCharset> of(byte[] bytes, int start, int end, int letters, boolean oneSuffices) {
        var foreign = new ByteArrayOutputStream(0);
        int lead = 0;
        for (int from = start, to; from < end; from = to + 1) {
            to = from;
            while (to < end && (bytes[to] < 0 || bytes[to] >= '@')) { // the second byte of a character may be in ASCII
                to++;
            }
            int found = letters(bytes, from, to);
            if (found > 0
                    && to < end + (oneSuffices ? 1 : 0)
                    && !Utf8.isValid(bytes, from, to)) { // a sample may end within a word
                boolean isForeign = found >= letters && 2 * found >= to - from;
                lead += isForeign ? found : -found;
                if (isForeign) {
                    foreign.write(bytes, from, to - from);
                    foreign.write(' ');
                }
            }
        }
        return foreign.size() > 0 && (oneSuffices || lead > 0) ? judged(foreign.toByteArray()) : Optional.empty();
    }

    private static int letters(byte[] bytes, int from, int to) {
        int count = 0;
        for (int at = from; at < to; at++) {
            boolean repeated = at > from && bytes[at] == bytes[at - 1];
            count += bytes[at] < 0 && !repeated && SIGNS.indexOf(bytes[at] & 0xFF) < 0 ? 1 : 0;
        }
        return count;
    }

    private static Optional<OtherCharset> judged(byte[] words) {
        var detector = new UniversalDetector();
        for (int given = 0; given < LEAST_BYTES; given += words.length) {
            detector.handleData(words);
        }
        detector.dataEnd();
        String verdict = detector.getDetectedCharset();
        if (Constants.CHARSET_WINDOWS_1252.equals(verdict)) {
            return Optional.empty();
        }
        // These two share their small letters, and the second is rare.
        String usual = Constants.CHARSET_MACCYRILLIC.equals(verdict) ? Constants.CHARSET_WINDOWS_1251 : verdict;
        return Optional.of(new OtherCharset(Optional.ofNullable(usual)
                .filter(Charset::isSupported)
                .map(known -> Charset.forName(known).name())));
    }

    BadValue refusal() {
        String example = name.orElse("NAME");
        Advice advice = CsvOption.advice("withCharset(Charset.forName(\"" + example + "\"))", "charset=" + example);
        return advice.on(new BadValue("the text is neither UTF-8 nor Windows-1252"
                + name.map(known -> ", and seems to be " + known).orElse("")
                + ". Name the file's character set, as in "
                + advice
                + (name.isEmpty() ? ". If it is a Western text after all, name windows-1252" : "")));
    }
}
