package io.rondo.tests.limits;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;

/** Writes files with one value that may be larger than the heap. They are small, since they repeat a compressed piece. */
final class LongValueFiles {
    private static final String MEBIBYTE = "x".repeat(1 << 20);
    private static final String PARQUET_MAGIC = "PAR1";

    private LongValueFiles() {}

    /** A file with a run of letters between two texts, which is one byte short of the mebibytes. */
    static Path gzip(String name, String before, int mebibytes, String after) throws IOException {
        byte[] mebibyte = member(MEBIBYTE);
        try (OutputStream out = Files.newOutputStream(Path.of(name))) {
            out.write(member(before));
            for (int i = 1; i < mebibytes; i++) {
                out.write(mebibyte);
            }
            out.write(member("x".repeat((1 << 20) - 1) + after));
        }
        return Path.of(name);
    }

    private static byte[] member(String text) throws IOException {
        return member(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] member(byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(plain);
        }
        return bytes.toByteArray();
    }

    /** One row with the column {@code text}. Without compression the file is sparse. */
    static Path avro(String name, int mebibytes, boolean compressed) throws IOException {
        byte[] marker = "sixteen of these".getBytes(StandardCharsets.US_ASCII);
        try (var header = new DataFileWriter<>(new GenericDatumWriter<>())) {
            header.setCodec(compressed ? CodecFactory.deflateCodec(1) : CodecFactory.nullCodec())
                    .create(
                            SchemaBuilder.record("Blob")
                                    .fields()
                                    .requiredString("text")
                                    .endRecord(),
                            Files.newOutputStream(Path.of(name)),
                            marker);
        }
        byte[] length = avroLong((long) mebibytes << 20);
        byte[] block = compressed ? deflated(length, mebibytes) : length;
        long hole = compressed ? 0 : (long) mebibytes << 20;
        try (var file = new RandomAccessFile(name, "rw")) {
            file.seek(file.length());
            file.write(avroLong(1));
            file.write(avroLong(block.length + hole));
            file.write(block);
            file.seek(file.length() + hole);
            file.write(marker);
        }
        return Path.of(name);
    }

    private static byte[] avroLong(long number) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        EncoderFactory.get().directBinaryEncoder(bytes, null).writeLong(number);
        return bytes.toByteArray();
    }

    /** What follows a full flush refers to nothing before it, so it can be repeated. */
    private static byte[] deflated(byte[] before, int mebibytes) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        byte[] piece = new byte[1 << 16];
        deflater.setInput(before);
        all.write(piece, 0, deflater.deflate(piece, 0, piece.length, Deflater.FULL_FLUSH));
        deflater.setInput(MEBIBYTE.getBytes(StandardCharsets.US_ASCII));
        int length = deflater.deflate(piece, 0, piece.length, Deflater.FULL_FLUSH);
        for (int i = 0; i < mebibytes; i++) {
            all.write(piece, 0, length);
        }
        deflater.finish();
        all.write(piece, 0, deflater.deflate(piece));
        deflater.end();
        return all.toByteArray();
    }

    /** Like {@link #avro}. */
    static Path parquet(String name, int mebibytes, boolean compressed) throws IOException {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        byte[] length = littleEndian(mebibytes << 20);
        page.write(compressed ? member(length) : length);
        byte[] mebibyte = member(MEBIBYTE);
        for (int i = 0; compressed && i < mebibytes; i++) {
            page.write(mebibyte);
        }
        int hole = compressed ? 0 : mebibytes << 20;
        ByteArrayOutputStream header = new ByteArrayOutputStream();
        int plainBytes = length.length + (mebibytes << 20);
        Util.writePageHeader(
                new PageHeader(PageType.DATA_PAGE, plainBytes, page.size() + hole)
                        .setData_page_header(new DataPageHeader(1, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
                header);
        byte[] footer = footer(compressed, header.size() + plainBytes, header.size() + page.size() + hole);
        Files.deleteIfExists(Path.of(name));
        try (var file = new RandomAccessFile(name, "rw")) {
            file.writeBytes(PARQUET_MAGIC);
            file.write(header.toByteArray());
            file.write(page.toByteArray());
            file.seek(file.length() + hole);
            file.write(footer);
            file.write(littleEndian(footer.length));
            file.writeBytes(PARQUET_MAGIC);
        }
        return Path.of(name);
    }

    private static byte[] footer(boolean compressed, int plainBytes, int storedBytes) throws IOException {
        var codec = compressed ? CompressionCodec.GZIP : CompressionCodec.UNCOMPRESSED;
        int start = PARQUET_MAGIC.length();
        var chunk = new ColumnChunk(start)
                .setMeta_data(new ColumnMetaData(
                        Type.BYTE_ARRAY,
                        List.of(Encoding.PLAIN),
                        List.of("text"),
                        codec,
                        1,
                        plainBytes,
                        storedBytes,
                        start));
        var schema = List.of(
                new SchemaElement("Blob").setNum_children(1),
                new SchemaElement("text").setType(Type.BYTE_ARRAY).setRepetition_type(FieldRepetitionType.REQUIRED));
        ByteArrayOutputStream footer = new ByteArrayOutputStream();
        Util.writeFileMetaData(
                new FileMetaData(1, schema, 1, List.of(new RowGroup(List.of(chunk), plainBytes, 1))), footer);
        return footer.toByteArray();
    }

    private static byte[] littleEndian(int number) {
        return ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(number)
                .array();
    }
}
