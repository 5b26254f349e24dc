package io.rondo.mapreduce.writable;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.HadoopCodecs;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.DataOutputBuffer;
import org.apache.hadoop.io.NullWritable;
import org.apache.hadoop.io.Writable;

/**
 * Sends values that are Writables by their own {@code write} and {@code readFields}. Those that cannot be sent so, since
 * they are of a subclass or write nothing, go by their fields like any other object.
 */
public final class WritableCodecs implements HadoopCodecs {
    @Override
    public <T> Optional<Codec<T>> find(Class<T> type) {
        return Writables.maker(type).map(maker -> new WritableCodec<>(type, maker));
    }

    private static final class WritableCodec<T> implements Codec<T> {
        /** Begins each value that has written itself. Those of Kryo begin with 0 or 1. */
        private static final byte MARK = 0x7f;

        private final Class<T> type;
        private final Supplier<Writable> maker;
        private final DataOutputBuffer output = new DataOutputBuffer();
        private final DataInputBuffer input = new DataInputBuffer();

        /** Null until a value needs it. */
        private Codec<T> byFields;

        WritableCodec(Class<T> type, Supplier<Writable> maker) {
            this.type = type;
            this.maker = maker;
        }

        @Override
        public void write(T value, ByteOutput out) {
            if (value.getClass() != type) {
                byFields("it is a " + value.getClass().getName() + ", and would not be read as one")
                        .write(value, out);
                return;
            }
            try {
                ((Writable) value).write(output.reset());
            } catch (IOException e) {
                throw refused("its method write has thrown " + e, e);
            }
            if (output.getLength() == 0 && type != NullWritable.class) {
                byFields("its method write writes nothing").write(value, out);
                return;
            }
            out.writeByte(MARK);
            out.write(output.getData(), 0, output.getLength());
        }

        @Override
        public T read(ByteInput in) {
            if (in.bytes[in.position] != MARK) {
                return byFields("another worker has written it by its fields").read(in);
            }
            input.reset(in.bytes, in.position + 1, in.remaining() - 1);
            in.position = in.limit;
            Writable value = maker.get();
            try {
                value.readFields(input);
            } catch (IOException e) {
                throw refused("its method readFields has thrown " + e, e);
            }
            if (input.getPosition() != in.limit) {
                throw refused("its method readFields reads less than write has written", null);
            }
            return type.cast(value);
        }

        private Codec<T> byFields(String why) {
            if (byFields == null) {
                byFields = Codecs.byFields(type).orElseThrow(() -> refused(why, null));
            }
            return byFields;
        }

        private IllegalArgumentException refused(String why, Exception cause) {
            return new IllegalArgumentException(
                    "A value of " + type.getName() + " cannot be serialised: " + why
                            + ". Map it to a record of standard types first.",
                    cause);
        }

        @Override
        public boolean ordered() {
            return false;
        }

        @Override
        public String name() {
            return "writable:" + type.getName();
        }
    }
}
