package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The text of a whole file in UTF-8: decompressed, without a byte order mark, and converted if it is in UTF-16. */
final class JsonText implements Closeable {
    static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private static final int CONVERTED_CHARS = 1 << 13;

    private final long fileLength;

    /** Null unless the file is compressed. */
    private final DecompressedSlice decompressed;

    private InputStream in;
    private int skipped;

    /** Null unless the text is converted. */
    private Reader wide;

    /** @param slice any of the file's */
    JsonText(InputFile file, FileSlice slice) throws IOException {
        fileLength = slice.fileLength();
        Optional<Decompression> compression = Compressions.of(file, slice);
        decompressed = compression.isEmpty() ? null : new DecompressedSlice(compression.get(), file, whole(slice));
        in = decompressed == null
                ? FileStreams.range(file, 0, fileLength)
                : FileStreams.range(decompressed, 0, Long.MAX_VALUE);
        try {
            findEncoding();
        } catch (IOException | RuntimeException e) {
            try (decompressed) {
                throw e;
            }
        }
    }

    static FileSlice whole(FileSlice slice) {
        return new FileSlice(
                slice.uri(),
                slice.identity(),
                0,
                slice.fileLength(),
                slice.fileLength(),
                slice.hosts(),
                slice.compression());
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
        if (e.getOriginalMessage().startsWith("Invalid UTF-8")) {
            return "the text is not UTF-8. Convert the file, as with iconv -f windows-1252 -t UTF-8";
        }
        return e.getOriginalMessage().replaceFirst(" \\([^(]*(\\[Source: |Feature ').*", "");
    }

    /** JSON begins with a character of ASCII, so a zero byte shows UTF-16 as surely as a mark does. */
    private void findEncoding() throws IOException {
        in.mark(BYTE_ORDER_MARK.length);
        byte[] start = in.readNBytes(BYTE_ORDER_MARK.length);
        if (Arrays.equals(start, BYTE_ORDER_MARK)) {
            skipped = start.length;
            return;
        }
        in.reset();
        if (start.length < 2) {
            return;
        }
        int unit = (start[0] & 0xFF) << Byte.SIZE | (start[1] & 0xFF);
        if (unit == 0xFEFF || unit == 0xFFFE) {
            convertFrom(StandardCharsets.UTF_16);
        } else if ((start[0] == 0) != (start[1] == 0)) {
            convertFrom(start[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        }
    }

    private void convertFrom(Charset charset) {
        wide = new InputStreamReader(in, charset.newDecoder());
        in = InputStream.nullInputStream();
    }

    boolean isConverted() {
        return wide != null;
    }

    /** Fills a range of an array, and returns the number of bytes, which is lower only at the end of the text. */
    int read(byte[] target, int offset, int length) throws IOException {
        int read = in.readNBytes(target, offset, length);
        while (read < length && wide != null && convertMore()) {
            read += in.readNBytes(target, offset + read, length - read);
        }
        return read;
    }

    private boolean convertMore() throws IOException {
        char[] chars = new char[CONVERTED_CHARS + 1];
        int count;
        try {
            count = wide.read(chars, 0, CONVERTED_CHARS);
            if (count < 0) {
                return false;
            } else if (Character.isHighSurrogate(chars[count - 1])) {
                chars[count++] = (char) wide.read();
            }
        } catch (CharacterCodingException e) {
            throw UnreadableInput.ofUnnamedFile("it begins as UTF-16 does, but is damaged or in another character set");
        }
        in = new ByteArrayInputStream(new String(chars, 0, count).getBytes(StandardCharsets.UTF_8));
        return true;
    }

    /** The position of the text's byte with this number, if the mark is counted too. */
    long position(long index) {
        return skipped + index;
    }

    /** About where in the file a byte lies that has just been read. */
    long offset(long index) {
        return decompressed != null
                ? decompressed.compressedPosition()
                : Math.min(fileLength, wide != null ? Character.BYTES * index : position(index));
    }

    @Override
    public void close() throws IOException {
        if (decompressed != null) {
            decompressed.close();
        }
    }
}
