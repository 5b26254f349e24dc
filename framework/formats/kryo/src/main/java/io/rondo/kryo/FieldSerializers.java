package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.SerializerFactory;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.TransientFields;
import java.util.ArrayDeque;
import java.util.Queue;

/** Makes Kryo's usual serializers, which write the same bytes but lose no {@link TransientFields} in silence. */
final class FieldSerializers extends SerializerFactory.BaseSerializerFactory<Serializer<Object>> {
    /** During a copy, the objects with transient fields in the order in which they are read. */
    private final Queue<Object> originals = new ArrayDeque<>();

    private boolean copying;

    /** Copies a value by a codec that uses these serializers. */
    <T> T copy(T value, Codec<T> codec) {
        copying = true;
        try {
            return codec.decode(codec.encode(value));
        } finally {
            copying = false;
            originals.clear();
        }
    }

    /** Forgets the objects of a pass whose bytes are discarded. */
    void reset() {
        originals.clear();
    }

    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    public Serializer<Object> newSerializer(Kryo kryo, Class type) {
        return checking(new FieldSerializer<>(kryo, type), new TransientFields(type));
    }

    /** Applies the rules for transient fields to a serializer that skips them. */
    Serializer<Object> checking(Serializer<Object> serializer, TransientFields fields) {
        return fields.isEmpty() ? serializer : new Checking(serializer, fields);
    }

    private final class Checking extends Serializer<Object> {
        private final Serializer<Object> serializer;
        private final TransientFields transients;
        private Object blank;

        Checking(Serializer<Object> serializer, TransientFields transients) {
            this.serializer = serializer;
            this.transients = transients;
        }

        @Override
        public void write(Kryo kryo, Output output, Object object) {
            if (copying) {
                originals.add(object);
            } else {
                if (blank == null) {
                    blank = kryo.newInstance(object.getClass());
                }
                transients.checkEncoding(object, blank);
            }
            serializer.write(kryo, output, object);
        }

        @Override
        public Object read(Kryo kryo, Input input, Class<?> type) {
            Object original = originals.poll();
            if (original != null) {
                originals.add(original); // the codec may read the whole value twice
            }
            Object object = serializer.read(kryo, input, type);
            if (original != null) {
                transients.complete(object, original);
            }
            return object;
        }
    }
}
