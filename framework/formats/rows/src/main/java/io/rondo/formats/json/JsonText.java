package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.rondo.api.io.FileSlice;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.format.RecodedText;
import io.rondo.plan.format.RecordLimit;
import io.rondo.plan.format.TextCharset;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The text of a whole file in valid UTF-8: decompressed, recoded, and without a byte order mark. */
final class JsonText implements Closeable {
    static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    /** So much of the first line is searched for a NUL. */
    private static final int HEAD_BYTES = 256;

    private final long fileLength;
    /** Null unless the file is compressed. */
    private final DecompressedSlice decompressed;

    private final Charset charset;
    private final InputStream in;
    private final int skipped;

    JsonText(JsonFile json) throws IOException {
        FileSlice slice = json.slice();
        fileLength = slice.fileLength();
        Optional<Decompression> compression = Compressions.of(json.file(), slice);
        decompressed = compression.isEmpty()
                ? null
                : new DecompressedSlice(
                        compression.get(), json.file(), json.whole().slice());
        InputStream stored = decompressed == null
                ? FileStreams.range(json.file(), 0, fileLength)
                : FileStreams.range(decompressed, 0, Long.MAX_VALUE);
        try {
            stored.mark(HEAD_BYTES);
            charset = TextCharset.ofRows(slice.uri(), json.charset(), stored.readNBytes(HEAD_BYTES));
            stored.reset();
            var text = new PushbackInputStream(
                    new RecodedText(slice.uri(), stored::read, charset), BYTE_ORDER_MARK.length);
            byte[] start = text.readNBytes(BYTE_ORDER_MARK.length);
            skipped = Arrays.equals(start, BYTE_ORDER_MARK) ? start.length : 0;
            text.unread(start, skipped, start.length - skipped);
            in = text;
        } catch (IOException | RuntimeException e) {
            try (decompressed) {
                throw e;
            }
        }
    }

    /** Python writes NaN without quotes, and people a last comma. The parser holds a string as two bytes a character. */
    static JsonFactory parsers() {
        return new JsonFactoryBuilder()
                .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .disable(JsonFactory.Feature.CHARSET_DETECTION)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(RecordLimit.current().bytes() / Character.BYTES)
                        .build())
                .build();
    }

    /** @param wording makes the message of the parser's complaint */
    static BadValue refusal(JsonProcessingException e, UnaryOperator<String> wording) {
        if (e instanceof StreamConstraintsException && e.getOriginalMessage().startsWith("String value length")) {
            var tooLong = RecordLimit.current().exceededBy("a string, at two bytes a character,");
            return new BadValue(wording.apply(tooLong.getMessage()), tooLong);
        }
        return new BadValue(wording.apply(problem(e)), e);
    }

    /** The parser's complaint, without the place and the advice that are meant for users of its API. */
    private static String problem(JsonProcessingException e) {
        return e.getOriginalMessage().replaceFirst(" \\([^(]*(\\[Source: |Feature ').*", "");
    }

    boolean isConverted() {
        return !charset.equals(StandardCharsets.UTF_8);
    }

    /** Fills a range of an array, and returns the number of bytes, which is lower only at the end of the text. */
    int read(byte[] target, int offset, int length) throws IOException {
        return in.readNBytes(target, offset, length);
    }

    /** The position of the text's byte with this number, if the mark is counted too. */
    long position(long index) {
        return skipped + index;
    }

    /** About where in the file a byte lies that has just been read. */
    long offset(long index) {
        return decompressed != null ? decompressed.compressedPosition() : Math.min(fileLength, position(index));
    }

    @Override
    public void close() throws IOException {
        if (decompressed != null) {
            decompressed.close();
        }
    }
}
