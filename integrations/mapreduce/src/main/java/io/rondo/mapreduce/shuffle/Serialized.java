package io.rondo.mapreduce.shuffle;

import io.rondo.plan.bytes.ByteOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Objects;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.WritableUtils;
import org.apache.hadoop.io.serializer.Deserializer;
import org.apache.hadoop.io.serializer.Serialization;
import org.apache.hadoop.io.serializer.SerializationFactory;
import org.apache.hadoop.io.serializer.Serializer;
import org.apache.hadoop.io.serializer.WritableSerialization;

/**
 * Writes and reads the objects of one class as the job's serialization does. The most common Writables get the same
 * bytes without its streams. For one thread.
 */
final class Serialized<T> {
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Hadoop writes the numbers from here to 127 as one byte. A lower first byte gives the sign and the length. */
    private static final int LOWEST_SINGLE_BYTE = -112;

    private final Class<T> type;
    private final Serialization<T> serialization;
    private final boolean writable;
    private final Appender appender = new Appender();
    private final DataInputBuffer input = new DataInputBuffer();
    private Serializer<T> serializer;
    private Deserializer<T> deserializer;

    Serialized(Configuration conf, Class<T> type) throws IOException {
        this.type = type;
        this.serialization = new SerializationFactory(conf).getSerialization(type);
        if (serialization == null) {
            throw new IOException("The map output's " + type + " is no Writable, and no serialization in"
                    + " io.serializations accepts it.");
        }
        this.writable = isOfWritables(serialization);
    }

    static boolean isWritable(Configuration conf, Class<?> type) {
        return isOfWritables(new SerializationFactory(conf).getSerialization(type));
    }

    private static boolean isOfWritables(Object serialization) {
        return serialization != null && serialization.getClass() == WritableSerialization.class;
    }

    /** Appends an object of exactly this class. */
    void write(T object, ByteOutput out) throws IOException {
        if (writable && type == IntWritable.class) {
            writeInt(((IntWritable) object).get(), out);
        } else if (writable && type == LongWritable.class) {
            writeLong(((LongWritable) object).get(), out);
        } else if (writable && type == Text.class) {
            Text text = (Text) object;
            writeVLong(text.getLength(), out);
            out.write(text.getBytes(), 0, text.getLength());
        } else {
            serialize(object, out);
        }
    }

    private void serialize(T object, ByteOutput out) throws IOException {
        appender.target = out;
        if (serializer == null) {
            serializer = serialization.getSerializer(type);
            serializer.open(new UnsynchronizedStream(appender));
        }
        serializer.serialize(object);
    }

    /** @param reused the object that was returned before, or null */
    T read(byte[] bytes, int offset, int length, T reused) throws IOException {
        if (!writable || reused == null) {
            return deserialize(bytes, offset, length, reused);
        } else if (type == IntWritable.class) {
            ((IntWritable) reused).set((int) INTS.get(bytes, offset));
        } else if (type == LongWritable.class) {
            ((LongWritable) reused).set((long) LONGS.get(bytes, offset));
        } else if (type == Text.class) {
            int header = WritableUtils.decodeVIntSize(bytes[offset]);
            ((Text) reused).set(bytes, offset + header, length - header);
        } else {
            return deserialize(bytes, offset, length, reused);
        }
        return reused;
    }

    private T deserialize(byte[] bytes, int offset, int length, T reused) throws IOException {
        if (deserializer == null) {
            deserializer = serialization.getDeserializer(type);
            deserializer.open(input);
        }
        input.reset(bytes, offset, length);
        return deserializer.deserialize(reused);
    }

    static void writeInt(int number, ByteOutput out) {
        out.ensure(Integer.BYTES);
        INTS.set(out.bytes, out.position, number);
        out.position += Integer.BYTES;
    }

    static void writeLong(long number, ByteOutput out) {
        out.ensure(Long.BYTES);
        LONGS.set(out.bytes, out.position, number);
        out.position += Long.BYTES;
    }

    /** In the format of {@link WritableUtils#writeVLong}. */
    static void writeVLong(long number, ByteOutput out) {
        if (number >= LOWEST_SINGLE_BYTE && number <= Byte.MAX_VALUE) {
            out.writeByte((int) number);
            return;
        }
        long magnitude = number < 0 ? ~number : number;
        int count = Long.BYTES - Long.numberOfLeadingZeros(magnitude) / Byte.SIZE;
        out.writeByte(LOWEST_SINGLE_BYTE - (number < 0 ? Long.BYTES : 0) - count);
        for (int i = count - 1; i >= 0; i--) {
            out.writeByte((int) (magnitude >>> Byte.SIZE * i));
        }
    }

    private static final class Appender extends OutputStream {
        ByteOutput target;

        @Override
        public void write(int b) {
            target.writeByte(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            target.write(bytes, offset, length);
        }
    }

    /** A stream and not just a DataOutput, since some Writables cast theirs. */
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    private static final class UnsynchronizedStream extends DataOutputStream {
        private final Appender appender;

        UnsynchronizedStream(Appender appender) {
            super(appender);
            this.appender = appender;
        }

        @Override
        public void write(int b) {
            appender.write(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            appender.write(bytes, offset, length);
        }
    }
}
