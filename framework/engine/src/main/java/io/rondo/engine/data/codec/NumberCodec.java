package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * The codec of types that map to whole numbers of one to eight bytes. They are big-endian with a flipped sign bit, so
 * that unsigned bytes have the order of the numbers.
 */
public record NumberCodec<T>(String name, int fixedLength, ToLongFunction<T> toLong, LongFunction<T> fromLong)
        implements Codec<T> {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    static void writeLong(long number, ByteOutput out) {
        out.ensure(Long.BYTES);
        LONGS.set(out.bytes, out.position, number ^ Long.MIN_VALUE);
        out.position += Long.BYTES;
    }

    static long readLong(ByteInput in) {
        in.position += Long.BYTES;
        return (long) LONGS.get(in.bytes, in.position - Long.BYTES) ^ Long.MIN_VALUE;
    }

    static void writeInt(int number, ByteOutput out) {
        out.ensure(Integer.BYTES);
        INTS.set(out.bytes, out.position, number ^ Integer.MIN_VALUE);
        out.position += Integer.BYTES;
    }

    static int readInt(ByteInput in) {
        in.position += Integer.BYTES;
        return (int) INTS.get(in.bytes, in.position - Integer.BYTES) ^ Integer.MIN_VALUE;
    }

    @Override
    public void write(T value, ByteOutput out) {
        if (fixedLength == Long.BYTES) {
            writeLong(toLong.applyAsLong(value), out);
            return;
        } else if (fixedLength == Integer.BYTES) {
            writeInt((int) toLong.applyAsLong(value), out);
            return;
        }
        out.ensure(fixedLength);
        long number = toLong.applyAsLong(value) ^ 1L << 8 * fixedLength - 1;
        for (int shift = 8 * (fixedLength - 1); shift >= 0; shift -= 8) {
            out.bytes[out.position++] = (byte) (number >>> shift);
        }
    }

    @Override
    public T read(ByteInput in) {
        if (fixedLength == Long.BYTES) {
            return fromLong.apply(readLong(in));
        } else if (fixedLength == Integer.BYTES) {
            return fromLong.apply(readInt(in));
        }
        long number = 0;
        for (int i = 0; i < fixedLength; i++) {
            number = number << 8 | in.bytes[in.position++] & 0xFF;
        }
        int unused = 64 - 8 * fixedLength;
        return fromLong.apply((number ^ 1L << 8 * fixedLength - 1) << unused >> unused);
    }

    @Override
    public boolean ordered() {
        return true;
    }

    /** Maps doubles to longs in the same order: negative numbers have all bits flipped. */
    public static long sortable(double value) {
        long bits = Double.doubleToLongBits(value);
        return bits ^ (bits >> 63 & Long.MAX_VALUE);
    }

    public static double unsortable(long sortable) {
        return Double.longBitsToDouble(sortable ^ (sortable >> 63 & Long.MAX_VALUE));
    }
}
