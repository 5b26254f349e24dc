package io.rondo.mapreduce.sequence;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.hadoop.io.Text;

/**
 * The beginning of a SequenceFile.
 *
 * @param codec the name of Hadoop's class; empty if nothing is compressed
 * @param blocks whether records are compressed in blocks, and not each value by itself
 * @param sync what stands between records wherever a reader may begin: the length -1, and the file's own marker
 */
@SuppressWarnings("ArrayRecordComponent") // it is never compared
record Header(String keyClass, String valueClass, String codec, boolean blocks, byte[] sync) {
    static final int MARKER_BYTES = 16;

    private static final byte[] MAGIC = {'S', 'E', 'Q'};

    /** What Hadoop has written since 2007. */
    private static final int VERSION = 6;

    private static final int MAX_NAME_BYTES = 65_535;

    static byte[] syncOf(byte[] marker) {
        return ByteBuffer.allocate(Integer.BYTES + MARKER_BYTES)
                .putInt(-1)
                .put(marker, 0, MARKER_BYTES)
                .array();
    }

    static Header read(Cursor in) throws IOException {
        if (in.remaining() == 0) {
            throw new Damage("it is empty, without even a header");
        }
        int version = in.remaining() > MAGIC.length && Arrays.equals(MAGIC, in.copy(MAGIC.length)) ? in.readByte() : -1;
        if (version != VERSION) {
            throw new Damage(
                    version > 0 && version < VERSION
                            ? "it has the old version " + version + ". Read it with HadoopFormats.hadoopFile and"
                                    + " SequenceFileInputFormat"
                            : "it does not begin as one does. If it is in another format, read it with that");
        }
        String keyClass = name(in);
        String valueClass = name(in);
        int compressed = in.readByte();
        int blocks = in.readByte();
        if (blocks < 0 || blocks > compressed || compressed > 1) {
            throw new Damage("its header is damaged");
        }
        String codec = compressed == 1 ? name(in) : "";
        for (long texts = 2 * Integer.toUnsignedLong(in.readInt()); texts > 0; texts--) {
            in.take(in.readCount()); // the names and values of the metadata
        }
        return new Header(keyClass, valueClass, codec, blocks == 1, syncOf(in.copy(MARKER_BYTES)));
    }

    private static String name(Cursor in) throws IOException {
        int length = in.readCount();
        String name = length > MAX_NAME_BYTES ? "" : new String(in.copy(length), StandardCharsets.UTF_8);
        if (name.isEmpty() || name.chars().anyMatch(Character::isISOControl)) {
            throw new Damage("its header is damaged");
        }
        return name;
    }

    void write(DataOutput out) throws IOException {
        out.write(MAGIC);
        out.writeByte(VERSION);
        Text.writeString(out, keyClass);
        Text.writeString(out, valueClass);
        out.writeBoolean(!codec.isEmpty());
        out.writeBoolean(blocks);
        if (!codec.isEmpty()) {
            Text.writeString(out, codec);
        }
        out.writeInt(0); // no metadata
        out.write(sync, Integer.BYTES, MARKER_BYTES);
    }
}
