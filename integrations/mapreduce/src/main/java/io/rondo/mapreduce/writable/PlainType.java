package io.rondo.mapreduce.writable;

import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.hadoop.io.BooleanWritable;
import org.apache.hadoop.io.ByteWritable;
import org.apache.hadoop.io.BytesWritable;
import org.apache.hadoop.io.DoubleWritable;
import org.apache.hadoop.io.FloatWritable;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.ShortWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.VIntWritable;
import org.apache.hadoop.io.VLongWritable;
import org.apache.hadoop.io.Writable;

/** A Java type that stands for one of Hadoop's Writables. Neither conversion keeps anything of its argument. */
public record PlainType<T, W extends Writable>(
        Class<T> type, Class<W> writable, Function<W, T> unwrapping, Function<T, W> wrapping) {
    /** The first of each Java type is the one that is written. */
    private static final List<PlainType<?, ?>> ALL = List.of(
            new PlainType<>(String.class, Text.class, PlainType::string, PlainType::text),
            new PlainType<>(Long.class, LongWritable.class, LongWritable::get, LongWritable::new),
            new PlainType<>(Long.class, VLongWritable.class, VLongWritable::get, VLongWritable::new),
            new PlainType<>(Integer.class, IntWritable.class, IntWritable::get, IntWritable::new),
            new PlainType<>(Integer.class, VIntWritable.class, VIntWritable::get, VIntWritable::new),
            new PlainType<>(Short.class, ShortWritable.class, ShortWritable::get, ShortWritable::new),
            new PlainType<>(Byte.class, ByteWritable.class, ByteWritable::get, ByteWritable::new),
            new PlainType<>(Double.class, DoubleWritable.class, DoubleWritable::get, DoubleWritable::new),
            new PlainType<>(Float.class, FloatWritable.class, FloatWritable::get, FloatWritable::new),
            new PlainType<>(Boolean.class, BooleanWritable.class, BooleanWritable::get, BooleanWritable::new),
            new PlainType<>(
                    byte[].class,
                    BytesWritable.class,
                    BytesWritable::copyBytes,
                    bytes -> new BytesWritable(bytes.clone())),
            new PlainType<>(Void.class, NullWritable.class, nothing -> null, nothing -> NullWritable.get()));

    /** How a Java type is written; empty if it stands for no Writable. */
    @SuppressWarnings("unchecked")
    public static <T> Optional<PlainType<T, ?>> of(Class<T> type) {
        return ALL.stream().filter(one -> one.type == type).findFirst().map(one -> (PlainType<T, ?>) one);
    }

    /** The Java type for the Writable of this name. */
    public static Optional<PlainType<?, ?>> ofWritable(String name) {
        return ALL.stream().filter(one -> one.writable.getName().equals(name)).findFirst();
    }

    /** The class literal with which a program best reads the class of this name, such as {@code String.class}. */
    public static String literalFor(String name) {
        return ofWritable(name)
                        .map(plain -> plain.type.getSimpleName())
                        .orElse(name.substring(name.lastIndexOf('.') + 1).replace('$', '.'))
                + ".class";
    }

    public T unwrap(Object value) {
        return unwrapping.apply(writable.cast(value));
    }

    /** Throws IllegalArgumentException for null, unless the type is Void. */
    public W wrap(T value) {
        if (value == null && type != Void.class) {
            throw Writables.cannotBeNull(writable);
        }
        return wrapping.apply(value);
    }

    /** Text often holds bytes that are not UTF-8. Hadoop's own conversions would replace them. */
    private static String string(Text text) {
        return Utf8.decode(text.getBytes(), 0, text.getLength());
    }

    private static Text text(String string) {
        ByteOutput encoded = new ByteOutput(string.length());
        Utf8.encode(string, encoded);
        Text text = new Text();
        text.set(encoded.bytes, 0, encoded.position);
        return text;
    }
}
