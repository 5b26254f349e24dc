package io.rondo.engine.data.codec;

import io.rondo.engine.data.bytecode.ByClass;
import io.rondo.engine.data.bytecode.Nestmates;
import io.rondo.engine.data.bytecode.RecordCode;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.List;
import java.util.Optional;

/**
 * Encodes a record as its components, one after the other. It takes the first records apart by method handles. For many,
 * it changes to {@linkplain RecordCode generated code}, which gives the same bytes. For one thread.
 */
public class RecordParts {
    /** The records that pass before code is generated, so that a small job does not wait for it. */
    private static final int BEFORE_GENERATED = 4096;

    private static final ClassValue<Optional<Class<?>>> SUBCLASSES =
            new ByClass<>(record -> RecordCode.define(record, RecordParts.class, Codec.class));

    /** The codecs of the components. Their bytes are self-delimiting, so they can follow one another. */
    protected Codec<Object>[] parts;

    private Properties properties;
    private RecordParts generated;
    private int records;

    protected RecordParts() {}

    @SuppressWarnings("unchecked")
    RecordParts(Properties properties, List<Codec<Object>> parts) {
        this.properties = properties;
        this.parts = parts.toArray(Codec[]::new);
    }

    /** The quickest way for the next record. */
    final RecordParts next() {
        if (generated == null && ++records == BEFORE_GENERATED) {
            generated = SUBCLASSES
                    .get(properties.owner())
                    .map(subclass -> (RecordParts) Nestmates.instanceOf(subclass))
                    .orElse(this);
            generated.parts = parts;
        }
        return generated == null ? this : generated;
    }

    protected void write(Object record, ByteOutput out) {
        properties.requireRebuildable(record);
        for (int i = 0; i < parts.length; i++) {
            parts[i].write(properties.all().get(i).of(record), out);
        }
    }

    protected Object read(ByteInput in) {
        int start = in.position;
        Object[] values = readParts(in);
        if (!properties.changesArguments()) {
            return properties.build(values, values);
        }
        in.position = start;
        return properties.build(values, readParts(in));
    }

    private Object[] readParts(ByteInput in) {
        Object[] values = new Object[parts.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = parts[i].read(in);
        }
        return values;
    }

    // Generated code calls these in place of the parts of primitives.

    protected static void write(long value, ByteOutput out) {
        NumberCodec.writeLong(value, out);
    }

    protected static void write(double value, ByteOutput out) {
        NumberCodec.writeLong(NumberCodec.sortable(value), out);
    }

    protected static void write(int value, ByteOutput out) {
        NumberCodec.writeInt(value, out);
    }

    protected static long readLong(ByteInput in) {
        return NumberCodec.readLong(in);
    }

    protected static double readDouble(ByteInput in) {
        return NumberCodec.unsortable(NumberCodec.readLong(in));
    }

    protected static int readInt(ByteInput in) {
        return NumberCodec.readInt(in);
    }
}
