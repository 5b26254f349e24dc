package io.rondo.mapreduce.sequence;

import io.rondo.api.IllegalPlan;
import io.rondo.mapreduce.writable.PlainType;
import io.rondo.mapreduce.writable.Writables;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.hadoop.io.BytesWritable;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.Writable;
import org.apache.hadoop.io.WritableComparator;
import org.apache.hadoop.io.WritableUtils;

/** The keys or the values of SequenceFiles, as a program wants them: a plain Java type, or a Writable. */
final class Field<T> {
    private final Class<T> type;
    private final Optional<PlainType<T, ?>> plain;

    /** @throws IllegalPlan if the type is neither */
    Field(Class<T> type) {
        this.type = type;
        this.plain = PlainType.of(type);
        Writables.refuseOtherHadoop(type);
        if (plain.isEmpty() && !Writable.class.isAssignableFrom(type)) {
            throw new IllegalPlan("A SequenceFile cannot hold " + type.getTypeName() + ". Use String, Long, Integer,"
                    + " Short, Byte, Double, Float, Boolean, byte[], Void or a Writable. For another serialization,"
                    + " give Hadoop's format to hadoopFile or saveAsHadoopFile.");
        }
    }

    Class<T> type() {
        return type;
    }

    /** The class that is written. */
    Class<?> stored() {
        return plain.isPresent() ? plain.get().writable() : type;
    }

    void write(T value, DataOutput out) throws IOException {
        if (plain.isPresent()) {
            plain.get().wrap(value).write(out);
        } else if (value == null) {
            throw Writables.cannotBeNull(type);
        } else if (value.getClass() != type) {
            throw new IllegalArgumentException("A SequenceFile of " + type.getName() + " cannot hold a "
                    + value.getClass().getName() + ". Map the records to that very class.");
        } else {
            ((Writable) value).write(out);
        }
    }

    /** Empty if the stored class of this name cannot be read as this type. */
    Optional<Decoder<T>> decoder(String stored) {
        if (plain.isPresent()) {
            return PlainType.ofWritable(stored)
                    .filter(found -> found.type() == type)
                    .map(found -> {
                        Writable reused =
                                Writables.maker(found.writable()).orElseThrow().get();
                        return new Decoder<>(() -> reused, value -> type.cast(found.unwrap(value)));
                    });
        }
        return subclass(stored).flatMap(Writables::maker).map(maker -> new Decoder<>(maker, type::cast));
    }

    /** A file can name any class, so none is initialised unless the program has asked for its kind. */
    private Optional<Class<?>> subclass(String name) {
        if (name.equals(type.getName())) {
            return Optional.of(type);
        }
        try {
            Class<?> found = Class.forName(name, false, Thread.currentThread().getContextClassLoader());
            return type.isAssignableFrom(found) ? Optional.of(found) : Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /** Makes objects that share nothing with those before. For one thread. */
    static final class Decoder<T> {
        private final Supplier<Writable> maker;
        private final Function<Writable, T> result;
        private final DataInputBuffer input = new DataInputBuffer();

        private Decoder(Supplier<Writable> maker, Function<Writable, T> result) {
            this.maker = maker;
            this.result = result;
        }

        T decode(byte[] bytes, int offset, int length) throws Damage {
            Writable value = maker.get();
            input.reset(bytes, offset, length);
            try {
                if (statesLength(value, bytes, offset, length)) {
                    value.readFields(input);
                    if (input.getPosition() == offset + length) {
                        return result.apply(value);
                    }
                }
            } catch (IOException | RuntimeException e) {
                throw new Damage(misfit(value, length), e);
            }
            throw new Damage(misfit(value, length));
        }

        /** These two classes make an array of whatever length they read, which damage can make larger than the heap. */
        private static boolean statesLength(Writable value, byte[] bytes, int offset, int length) throws IOException {
            if (value.getClass() == Text.class) {
                return WritableComparator.readVLong(bytes, offset)
                        == length - WritableUtils.decodeVIntSize(bytes[offset]);
            }
            return value.getClass() != BytesWritable.class
                    || WritableComparator.readInt(bytes, offset) == length - Integer.BYTES;
        }

        private static String misfit(Writable value, int length) {
            return length + " bytes are not one " + value.getClass().getName()
                    + ", so the file is damaged, or was written with another version of that class";
        }
    }
}
