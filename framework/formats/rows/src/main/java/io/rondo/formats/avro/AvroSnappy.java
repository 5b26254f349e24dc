package io.rondo.formats.avro;

import io.rondo.formats.file.SnappyBlocks;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.apache.avro.file.Codec;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileConstants;

/** Stands in for Avro's own codec, which exists only where Snappy's native library loads. */
final class AvroSnappy extends Codec {
    private static boolean checked;

    private AvroSnappy() {}

    /** Avro looks a codec up by name even to read a header, in a map that is not thread-safe. */
    static synchronized void registerIfMissing() {
        if (!checked && CodecFactory.snappyCodec() == null) {
            CodecFactory.addCodec(DataFileConstants.SNAPPY_CODEC, new CodecFactory() {
                @Override
                protected Codec createInstance() {
                    return new AvroSnappy();
                }
            });
        }
        checked = true;
    }

    @Override
    public String getName() {
        return DataFileConstants.SNAPPY_CODEC;
    }

    @Override
    public ByteBuffer compress(ByteBuffer plain) throws IOException {
        ByteOutput block = new ByteOutput(Integer.BYTES);
        SnappyBlocks.compress(plain.array(), computeOffset(plain), plain.remaining(), block);
        block.ensure(Integer.BYTES);
        return ByteBuffer.wrap(block.bytes, 0, block.position + Integer.BYTES).putInt(block.position, checksum(plain));
    }

    @Override
    public ByteBuffer decompress(ByteBuffer block) throws IOException {
        byte[] stored = new byte[block.remaining() - Integer.BYTES];
        int expected = block.duplicate().get(stored).getInt();
        ByteBuffer plain = ByteBuffer.allocate(Math.toIntExact(SnappyBlocks.plainLength(stored, stored.length)));
        SnappyBlocks.decompress(stored, stored.length, plain.array());
        if (checksum(plain) != expected) {
            throw new IOException("the checksum of a block is wrong");
        }
        return plain;
    }

    private static int checksum(ByteBuffer plain) {
        CRC32 crc = new CRC32();
        crc.update(plain.duplicate());
        return (int) crc.getValue();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AvroSnappy;
    }

    @Override
    public int hashCode() {
        return getName().hashCode();
    }
}
