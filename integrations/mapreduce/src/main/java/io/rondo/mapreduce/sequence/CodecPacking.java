package io.rondo.mapreduce.sequence;

import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.DataOutputBuffer;
import org.apache.hadoop.io.compress.CodecPool;
import org.apache.hadoop.io.compress.CompressionCodec;
import org.apache.hadoop.io.compress.CompressionInputStream;
import org.apache.hadoop.io.compress.CompressionOutputStream;
import org.apache.hadoop.io.compress.Compressor;
import org.apache.hadoop.io.compress.Decompressor;
import org.apache.hadoop.util.ReflectionUtils;

/** Packs with a codec of Hadoop's, or one that the job brings. Its streams have large buffers, so they are reused. */
final class CodecPacking implements Packing {
    private final CompressionCodec codec;
    private final DataInputBuffer input = new DataInputBuffer();
    private final DataOutputBuffer output = new DataOutputBuffer();
    private Compressor compressor;
    private CompressionOutputStream compressing;
    private Decompressor decompressor;
    private CompressionInputStream decompressing;

    CodecPacking(String name) throws Damage {
        ClassLoader loader = name.startsWith(CompressionCodec.class.getPackageName())
                ? CompressionCodec.class.getClassLoader() // also where the job has a Hadoop of its own
                : Thread.currentThread().getContextClassLoader();
        try {
            codec = ReflectionUtils.newInstance(
                    Class.forName(name, false, loader).asSubclass(CompressionCodec.class), new Configuration(false));
        } catch (ClassNotFoundException | ClassCastException e) {
            throw new Damage("it is compressed with " + name + ", which is not among the job's codecs. Give its jar"
                    + " with --libjars");
        }
    }

    @Override
    public DataOutputBuffer pack(DataOutputBuffer plain) throws IOException {
        if (compressing == null) {
            compressor = CodecPool.getCompressor(codec);
            compressing = codec.createOutputStream(output, compressor);
        }
        compressing.resetState();
        output.reset();
        plain.writeTo(compressing);
        compressing.finish();
        return output;
    }

    @Override
    public Bytes unpacked(byte[] packed, int offset, int length) throws IOException {
        if (decompressing == null) {
            decompressor = CodecPool.getDecompressor(codec);
            decompressing = codec.createInputStream(input, decompressor);
        }
        input.reset(packed, offset, length);
        decompressing.resetState();
        return decompressing::read;
    }

    @Override
    public void close() {
        CodecPool.returnCompressor(compressor);
        CodecPool.returnDecompressor(decompressor);
        compressor = null;
        decompressor = null;
    }
}
