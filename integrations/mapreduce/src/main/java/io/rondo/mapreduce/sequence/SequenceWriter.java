package io.rondo.mapreduce.sequence;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.RecordWriter;
import java.io.IOException;
import java.util.List;
import org.apache.hadoop.io.DataOutputBuffer;
import org.apache.hadoop.io.MD5Hash;
import org.apache.hadoop.io.WritableUtils;

/** Gathers the records between two sync marks, and writes them at once. */
final class SequenceWriter<K, V> implements RecordWriter<K, V> {
    /** Hadoop's defaults. */
    private static final int BYTES_BETWEEN_MARKS = 100 << 10;

    private static final int BYTES_OF_BLOCK = 1_000_000;

    private final OutputFile file;
    private final Field<K> keyField;
    private final Field<V> valueField;
    private final String codec;

    /** Null if the file is not compressed. */
    private final Packing packing;

    private final DataOutputBuffer record = new DataOutputBuffer();
    private final DataOutputBuffer keyLengths = new DataOutputBuffer();
    private final DataOutputBuffer keys = new DataOutputBuffer();
    private final DataOutputBuffer valueLengths = new DataOutputBuffer();
    private final DataOutputBuffer values = new DataOutputBuffer();
    private int inBlock;

    /** What follows the next sync mark. */
    private final DataOutputBuffer gathered = new DataOutputBuffer();

    /** Null until it is written. */
    private Header header;

    private boolean closed;

    SequenceWriter(OutputFile file, Field<K> keyField, Field<V> valueField, String codec) throws IOException {
        this.file = file;
        this.keyField = keyField;
        this.valueField = valueField;
        this.codec = codec;
        this.packing = codec.isEmpty() ? null : Packing.of(codec);
    }

    @Override
    public void write(K key, V value) throws IOException {
        keyField.write(key, record.reset());
        int keyLength = record.getLength();
        valueField.write(value, record);
        if (packing == null) {
            gathered.writeInt(record.getLength());
            gathered.writeInt(keyLength);
            record.writeTo(gathered);
            if (gathered.getLength() >= BYTES_BETWEEN_MARKS) {
                flush();
            }
        } else {
            int valueLength = record.getLength() - keyLength;
            WritableUtils.writeVInt(keyLengths, keyLength);
            keys.write(record.getData(), 0, keyLength);
            WritableUtils.writeVInt(valueLengths, valueLength);
            values.write(record.getData(), keyLength, valueLength);
            if (++inBlock + (long) keys.getLength() + values.getLength() >= BYTES_OF_BLOCK) {
                flush();
            }
        }
    }

    private void flush() throws IOException {
        if (inBlock > 0) {
            packBlock();
        }
        boolean first = header == null;
        if (first) {
            writeHeader();
        }
        if (gathered.getLength() > 0) {
            if (header.blocks() || !first) {
                file.write(header.sync(), 0, header.sync().length);
            }
            file.write(gathered.getData(), 0, gathered.getLength());
            gathered.reset();
        }
    }

    private void packBlock() throws IOException {
        WritableUtils.writeVInt(gathered, inBlock);
        inBlock = 0;
        for (DataOutputBuffer part : List.of(keyLengths, keys, valueLengths, values)) {
            DataOutputBuffer packed = packing.pack(part);
            WritableUtils.writeVInt(gathered, packed.getLength());
            packed.writeTo(gathered);
            part.reset();
        }
    }

    /**
     * The marker is a digest of the first records. It must be the same in each attempt, yet differ between files, since
     * a value may be a whole SequenceFile.
     */
    private void writeHeader() throws IOException {
        byte[] marker =
                MD5Hash.digest(gathered.getData(), 0, gathered.getLength()).getDigest();
        header = new Header(
                keyField.stored().getName(),
                valueField.stored().getName(),
                codec,
                packing != null,
                Header.syncOf(marker));
        header.write(record.reset());
        file.write(record.getData(), 0, record.getLength());
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            try (file;
                    packing) {
                flush();
            }
        }
    }
}
