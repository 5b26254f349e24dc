package io.rondo.mapreduce.shuffle;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.apache.hadoop.io.BooleanWritable;
import org.apache.hadoop.io.ByteWritable;
import org.apache.hadoop.io.BytesWritable;
import org.apache.hadoop.io.DataOutputBuffer;
import org.apache.hadoop.io.DoubleWritable;
import org.apache.hadoop.io.FloatWritable;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.RawComparator;
import org.apache.hadoop.io.ShortWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.VIntWritable;
import org.apache.hadoop.io.VLongWritable;
import org.apache.hadoop.io.Writable;
import org.apache.hadoop.io.WritableComparator;
import org.apache.hadoop.mapred.JobConf;
import org.junit.jupiter.api.Test;

/** Keys that travel as bytes sort as Hadoop's comparators sort them, and come back as Hadoop serializes them. */
class KeyFormTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final double[] ODD = {
        0.0, -0.0, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, -Float.MIN_VALUE
    };

    private final Random random = new Random(SEED);

    @Test
    void hadoopsOwnTypesSortByTheirBytes() throws IOException {
        List<Supplier<Writable>> types = List.of(
                () -> new Text(bytes()),
                () -> new BytesWritable(bytes()),
                () -> new ByteWritable((byte) number()),
                () -> new ShortWritable((short) number()),
                () -> new IntWritable((int) number()),
                () -> new LongWritable(number()),
                () -> new VIntWritable((int) number()),
                () -> new VLongWritable(number()),
                () -> new FloatWritable((float) fraction()),
                () -> new DoubleWritable(fraction()),
                () -> new BooleanWritable(random.nextBoolean()),
                NullWritable::get);
        for (Supplier<Writable> type : types) {
            check(type);
        }
    }

    private void check(Supplier<Writable> keys) throws IOException {
        JobConf job = job(keys.get().getClass());
        KeyForm form = KeyForm.of(job);
        assertNotEquals(KeyForm.COMPARED, form, job.getMapOutputKeyClass().getName());
        RawComparator<?> comparator = job.getOutputKeyComparator();
        RecordEncoder<Writable, Writable> encoder = new RecordEncoder<>(job, form);
        for (int i = 0; i < 1_000; i++) {
            Writable one = keys.get();
            Writable other = keys.get();
            byte[] a = serialized(one);
            byte[] b = serialized(other);
            assertEquals(
                    Integer.signum(comparator.compare(a, 0, a.length, b, 0, b.length)),
                    Integer.signum(Arrays.compareUnsigned(packed(one, form, encoder), packed(other, form, encoder))),
                    () -> one.getClass() + ": " + one + " and " + other + ", -Drondo.seed=" + SEED);
        }
    }

    private static byte[] serialized(Writable key) {
        DataOutputBuffer out = new DataOutputBuffer();
        try {
            key.write(out);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return Arrays.copyOf(out.getData(), out.getLength());
    }

    /** Checks the way back too, and that values are written as Hadoop writes them. */
    private static byte[] packed(Writable key, KeyForm form, RecordEncoder<Writable, Writable> encoder)
            throws IOException {
        String message = key.getClass() + ": " + key + ", -Drondo.seed=" + SEED;
        ByteOutput out = new ByteOutput(1);
        out.writeByte(-1);
        long before = encoder.serializedBytes();
        encoder.writeKey(key, out);
        assertEquals(serialized(key).length, encoder.serializedBytes() - before, message);
        ByteOutput back = new ByteOutput(1);
        form.unpack(out.bytes, 1, out.position - 1, back);
        assertArrayEquals(serialized(key), Arrays.copyOf(back.bytes, back.position), message);
        back.position = 0;
        encoder.writeValue(key, back);
        assertArrayEquals(serialized(key), Arrays.copyOf(back.bytes, back.position), message);
        return Arrays.copyOfRange(out.bytes, 1, out.position);
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(10) == 0 ? random.nextInt(400) : random.nextInt(4)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (random.nextInt(3) - 1);
        }
        return bytes;
    }

    private long number() {
        return random.nextBoolean()
                ? random.nextLong() >> random.nextInt(Long.SIZE)
                : (1L << random.nextInt(Long.SIZE)) - random.nextInt(2);
    }

    private double fraction() {
        return random.nextBoolean() ? ODD[random.nextInt(ODD.length)] : Double.longBitsToDouble(random.nextLong());
    }

    private static JobConf job(Class<?> keys) {
        JobConf job = new JobConf(false);
        job.setMapOutputKeyClass(keys);
        job.setMapOutputValueClass(keys);
        return job;
    }

    @Test
    void onlyTheNaturalComparatorOfExactlyThatClassIsLeftOut() {
        JobConf job = job(LongWritable.class);
        job.setOutputKeyComparatorClass(LongWritable.Comparator.class);
        assertEquals(KeyForm.INTEGER, KeyForm.of(job));
        job.setOutputKeyComparatorClass(LongWritable.DecreasingComparator.class);
        assertEquals(KeyForm.COMPARED, KeyForm.of(job));
        job.setOutputKeyComparatorClass(IntWritable.Comparator.class);
        assertEquals(KeyForm.COMPARED, KeyForm.of(job));
        assertEquals(KeyForm.COMPARED, KeyForm.of(job(Plain.class)));
    }

    @Test
    void aRegisteredComparatorIsNotSharedWithOtherTasks() {
        JobConf plain = job(Plain.class);
        Comparators.unshare(plain);
        assertEquals(Plain.Order.class, plain.getOutputValueGroupingComparator().getClass());
        assertNotSame(plain.getOutputKeyComparator(), plain.getOutputKeyComparator());

        JobConf reversed = job(Reversed.class);
        Comparators.unshare(reversed);
        RawComparator<?> locked = reversed.getOutputKeyComparator();
        assertEquals(Comparators.OneAtATime.class, locked.getClass());
        assertEquals(1, Integer.signum(locked.compare(new byte[] {1, 'a'}, 0, 2, new byte[] {1, 'b'}, 0, 2)));
    }

    static final class Plain extends Text {
        static {
            WritableComparator.define(Plain.class, new Order());
        }

        static final class Order extends WritableComparator {
            Order() {
                super(Plain.class, true);
            }
        }
    }

    /** Its comparator's constructor does not say how it compares. */
    static final class Reversed extends Text {
        static {
            Signed order = new Signed();
            order.sign = -1;
            WritableComparator.define(Reversed.class, order);
        }

        static final class Signed extends Text.Comparator {
            int sign = 1;

            @Override
            public int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
                return sign * Integer.signum(super.compare(a, aOffset, aLength, b, bOffset, bLength));
            }
        }
    }
}
