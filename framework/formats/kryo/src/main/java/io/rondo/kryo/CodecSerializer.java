package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.RegisteredCodec;

/** Writes an object within a bean by the codec that the job has registered for its class. */
final class CodecSerializer extends Serializer<Object> {
    private final RegisteredCodec registered;

    /** Found when first used, since the stored form may need a Kryo of its own. */
    private Codec<Object> stored;

    CodecSerializer(RegisteredCodec registered) {
        this.registered = registered;
    }

    private Codec<Object> stored() {
        if (stored == null) {
            stored = Codecs.value(registered.stored());
        }
        return stored;
    }

    @Override
    public void write(Kryo kryo, Output output, Object value) {
        byte[] bytes = stored().encode(registered.encode(value));
        output.writeVarInt(bytes.length, true);
        output.writeBytes(bytes);
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        Object value = registered.decode(stored().decode(input.readBytes(input.readVarInt(true))));
        if (!type.isInstance(value)) { // Kryo would store it in a field of that class unchecked
            throw new IllegalPlan("A " + type.getName() + " does not come back from the codec of "
                    + registered.type().getName() + ". Let that codec decode its subclasses too.");
        }
        return value;
    }
}
