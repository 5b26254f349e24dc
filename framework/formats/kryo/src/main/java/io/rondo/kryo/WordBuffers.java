package io.rondo.kryo;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Kryo's buffers over arrays, which copy doubles and floats as words and not byte by byte. The bytes are the same. */
final class WordBuffers {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private WordBuffers() {}

    /** Grows as needed. */
    static final class WordOutput extends Output {
        WordOutput() {
            super(256, -1);
        }

        @Override
        public void writeDoubles(double[] array, int offset, int count) {
            require(Math.multiplyExact(count, Double.BYTES));
            for (int i = 0; i < count; i++) {
                LONGS.set(buffer, position + i * Double.BYTES, Double.doubleToLongBits(array[offset + i]));
            }
            position += count * Double.BYTES;
        }

        @Override
        public void writeFloats(float[] array, int offset, int count) {
            require(Math.multiplyExact(count, Float.BYTES));
            for (int i = 0; i < count; i++) {
                INTS.set(buffer, position + i * Float.BYTES, Float.floatToIntBits(array[offset + i]));
            }
            position += count * Float.BYTES;
        }
    }

    /** Leaves a length that the bytes cannot have to Kryo, which refuses it. */
    static final class WordInput extends Input {
        @Override
        public double[] readDoubles(int length) {
            if (length < 0 || length > (limit - position) / Double.BYTES) {
                return super.readDoubles(length);
            }
            double[] array = new double[length];
            for (int i = 0; i < length; i++) {
                array[i] = Double.longBitsToDouble((long) LONGS.get(buffer, position + i * Double.BYTES));
            }
            position += length * Double.BYTES;
            return array;
        }

        @Override
        public float[] readFloats(int length) {
            if (length < 0 || length > (limit - position) / Float.BYTES) {
                return super.readFloats(length);
            }
            float[] array = new float[length];
            for (int i = 0; i < length; i++) {
                array[i] = Float.intBitsToFloat((int) INTS.get(buffer, position + i * Float.BYTES));
            }
            position += length * Float.BYTES;
            return array;
        }
    }
}
