package io.rondo.mapreduce.sequence;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.mapreduce.writable.PlainType;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.util.Arrays;
import org.apache.hadoop.io.WritableComparator;
import org.apache.hadoop.io.WritableUtils;

/**
 * Reads the records that follow the sync marks which begin in a slice; the first slice also has those before the first
 * mark. It checks the mark at which it stops, since the next slice's search would pass over a damaged one.
 */
final class SequenceReader<K, V> implements RecordReader<K, V> {
    private final InputFile file;
    private final FileSlice slice;
    private final Cursor in;
    private final RecordLimit limit = RecordLimit.current();
    private final Header header;
    private final Field.Decoder<K> keys;
    private final Field.Decoder<V> values;

    /** Null if the file is not compressed. */
    private final Packing packing;

    private final Column keysOfBlock = new Column();
    private final Column valuesOfBlock = new Column();
    private final ByteOutput unpackedValue = new ByteOutput(256);
    private int leftInBlock;

    /** Where the current record or block begins. */
    private long offset;

    private boolean ended;
    private K key;
    private V value;

    SequenceReader(InputFile file, FileSlice slice, Field<K> keyField, Field<V> valueField) throws IOException {
        this.file = file;
        this.slice = slice;
        this.in = new Cursor(file, slice.fileLength());
        try {
            header = Header.read(in);
            keys = keyField.decoder(header.keyClass()).orElseThrow(() -> otherTypes(keyField, valueField));
            values = valueField.decoder(header.valueClass()).orElseThrow(() -> otherTypes(keyField, valueField));
            packing = header.codec().isEmpty() ? null : Packing.of(header.codec());
            ended = slice.start() > 0 && !in.find(header.sync(), Math.max(slice.start(), in.position()), end());
        } catch (Damage e) {
            throw unreadable("", e);
        }
    }

    private Damage otherTypes(Field<K> keyField, Field<V> valueField) {
        return new Damage("its keys and values are " + header.keyClass() + " and " + header.valueClass()
                + ", which cannot be read as " + keyField.type().getSimpleName() + " and "
                + valueField.type().getSimpleName() + ". "
                + (slice.uri().endsWith("/index")
                        ? "If it belongs to a MapFile, name the files of data alone, as in DIRECTORY/*/data"
                        : "Read it with " + PlainType.literalFor(header.keyClass()) + " and "
                                + PlainType.literalFor(header.valueClass())));
    }

    private long end() {
        return slice.start() + slice.length();
    }

    @Override
    public boolean next() throws IOException {
        try {
            ended = ended || !(header.blocks() ? nextOfBlock() : nextRecord());
            return !ended;
        } catch (Damage e) {
            throw unreadable(" at byte " + offset, e);
        }
    }

    private boolean nextRecord() throws IOException {
        while (in.remaining() > 0) {
            offset = in.position();
            int length = in.readInt();
            if (length != -1) {
                readRecord(length);
                return true;
            }
            if (!passMarker()) {
                return false;
            }
        }
        return false;
    }

    /** Reads the rest of a sync mark. Returns whether what follows it belongs to this slice. */
    private boolean passMarker() throws IOException {
        if (!Arrays.equals(Header.syncOf(in.copy(Header.MARKER_BYTES)), header.sync())) {
            throw new Damage("its sync mark is damaged");
        }
        return offset < end();
    }

    private void readRecord(int length) throws IOException {
        int keyLength = in.readInt();
        if (keyLength < 0 || keyLength > length) {
            throw new Damage("it is damaged: a record of " + length + " bytes states a key of " + keyLength);
        }
        int start = take(length, limit.bytes(), "the record");
        key = keys.decode(in.bytes(), start, keyLength);
        if (packing == null) {
            value = values.decode(in.bytes(), start + keyLength, length - keyLength);
        } else if (packing.unpack(in.bytes(), start + keyLength, length - keyLength, unpackedValue, limit.bytes())) {
            value = values.decode(unpackedValue.bytes, 0, unpackedValue.position);
        } else {
            throw new Damage(limit.exceededBy("the record"));
        }
    }

    private int take(int length, int most, String what) throws IOException {
        if (length > most && length <= in.remaining()) {
            throw new Damage(limit.exceededBy(what));
        }
        return in.take(length);
    }

    private boolean nextOfBlock() throws IOException {
        while (leftInBlock == 0) {
            if (!keysOfBlock.isUsedUp() || !valuesOfBlock.isUsedUp()) {
                throw new Damage("it is damaged: the block has more than the records that it states");
            }
            if (in.remaining() == 0) {
                return false;
            }
            offset = in.position();
            if (in.readInt() != -1) {
                throw new Damage("its sync mark is damaged");
            }
            if (!passMarker()) {
                return false;
            }
            leftInBlock = in.readCount();
            keysOfBlock.load();
            valuesOfBlock.load();
        }
        leftInBlock--;
        key = keysOfBlock.next(keys);
        value = valuesOfBlock.next(values);
        return true;
    }

    /** The keys or the values of a block. Their lengths are compressed first, and then their bytes. */
    private final class Column {
        private final ByteOutput lengths = new ByteOutput(256);
        private final ByteOutput contents = new ByteOutput(256);
        private int inLengths;
        private int inContents;

        void load() throws IOException {
            unpack(lengths);
            unpack(contents);
            inLengths = 0;
            inContents = 0;
        }

        private void unpack(ByteOutput plain) throws IOException {
            int length = in.readCount();
            int start = take(length, limit.blockBytes(), "the block");
            if (!packing.unpack(in.bytes(), start, length, plain, limit.blockBytes())) {
                throw new Damage(limit.exceededBy("the block"));
            }
        }

        <T> T next(Field.Decoder<T> decoder) throws IOException {
            int size = inLengths < lengths.position ? WritableUtils.decodeVIntSize(lengths.bytes[inLengths]) : 1;
            long length =
                    size <= lengths.position - inLengths ? WritableComparator.readVLong(lengths.bytes, inLengths) : -1;
            if (length < 0 || length > contents.position - inContents) {
                throw new Damage("it is damaged: the block has less than the records that it states");
            }
            inLengths += size;
            inContents += (int) length;
            return decoder.decode(contents.bytes, inContents - (int) length, (int) length);
        }

        boolean isUsedUp() {
            return inLengths == lengths.position && inContents == contents.position;
        }
    }

    private UnreadableInput unreadable(String place, Damage damage) {
        var unreadable = new UnreadableInput("The file " + slice.uri() + " cannot be read as a SequenceFile" + place
                + ": " + damage.getMessage() + ".");
        unreadable.initCause(damage.getCause());
        return unreadable;
    }

    @Override
    public K key() {
        return key;
    }

    @Override
    public V value() {
        return value;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public void close() throws IOException {
        try (file;
                packing) {
            ended = true;
        }
    }
}
