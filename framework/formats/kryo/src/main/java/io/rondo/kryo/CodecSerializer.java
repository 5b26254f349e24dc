package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;

/** Writes an object within a bean by the codec that the job has registered for its class. */
final class CodecSerializer extends Serializer<Object> {
    private final Codec<Object> codec;

    CodecSerializer(Class<?> type) {
        this.codec = Codecs.value(DataType.of(type));
    }

    @Override
    public void write(Kryo kryo, Output output, Object value) {
        byte[] bytes = codec.encode(value);
        output.writeVarInt(bytes.length, true);
        output.writeBytes(bytes);
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        return codec.decode(input.readBytes(input.readVarInt(true)));
    }
}
