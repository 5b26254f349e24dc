package io.rondo.mapreduce.shuffle;

import io.rondo.engine.data.codec.EncodedOrder;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.RawComparator;
import org.apache.hadoop.io.WritableComparable;
import org.apache.hadoop.io.WritableComparator;
import org.apache.hadoop.mapred.JobConf;

/** Gives each user of a job's comparator an instance of its own, since comparators keep keys and buffers. */
final class Comparators {
    private Comparators() {}

    /** Empty if the keys sort by their bytes. */
    static Optional<EncodedOrder> order(JobConf job, KeyForm form) {
        if (form != KeyForm.COMPARED) {
            return Optional.empty();
        }
        RawComparator<?> comparator = job.getOutputKeyComparator();
        return Optional.of(comparator::compare);
    }

    /**
     * Changes a task's configuration so that it no longer gives out the one comparator that a key's class has registered
     * for the whole JVM, in which other tasks run too.
     */
    static void unshare(JobConf job) {
        RawComparator<?> comparator = job.getOutputKeyComparator();
        boolean stateless = comparator.getClass().getPackage() == WritableComparator.class.getPackage();
        if (!stateless && comparator == job.getOutputKeyComparator()) {
            job.setOutputKeyComparatorClass(
                    canBeMadeAgain(comparator.getClass()) ? comparator.getClass() : OneAtATime.class);
        }
    }

    /** Whether a new instance is sure to compare as the registered one does. */
    private static boolean canBeMadeAgain(Class<?> type) {
        for (Class<?> own = type; own != WritableComparator.class; own = own.getSuperclass()) {
            for (Field field : own.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers())) {
                    return false;
                }
            }
        }
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        return constructors.length == 1 && constructors[0].getParameterCount() == 0;
    }

    /** The registered comparator of the job's keys, under its lock. Jobs cast it to the class that it extends. */
    @SuppressWarnings("rawtypes") // as Hadoop declares the methods
    static final class OneAtATime extends WritableComparator {
        private WritableComparator shared;

        @Override
        public void setConf(Configuration conf) {
            super.setConf(conf);
            if (conf != null) {
                Class<?> keys = new JobConf(conf).getMapOutputKeyClass();
                shared = WritableComparator.get(keys.asSubclass(WritableComparable.class), conf);
            }
        }

        @Override
        public Class<? extends WritableComparable> getKeyClass() {
            return shared.getKeyClass();
        }

        @Override
        public WritableComparable newKey() {
            return shared.newKey();
        }

        @Override
        public int compare(WritableComparable a, WritableComparable b) {
            WritableComparator comparator = shared;
            synchronized (comparator) {
                return comparator.compare(a, b);
            }
        }

        @Override
        public int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
            WritableComparator comparator = shared;
            synchronized (comparator) {
                return comparator.compare(a, aOffset, aLength, b, bOffset, bLength);
            }
        }

        @Override
        public int compare(Object a, Object b) {
            WritableComparator comparator = shared;
            synchronized (comparator) {
                return comparator.compare(a, b);
            }
        }
    }
}
