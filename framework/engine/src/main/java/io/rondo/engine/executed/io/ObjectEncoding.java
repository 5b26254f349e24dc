package io.rondo.engine.executed.io;

import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.recorded.graph.StepTypes;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Encodes keys or values that the same task reads again: by their declared type, or else each by its class. */
final class ObjectEncoding {
    private final boolean declared;
    private final List<Delimited<Object>> codecs = new ArrayList<>();
    private final Map<Class<?>, Integer> indexes = new HashMap<>();

    ObjectEncoding(Supplier<DataType> type) {
        StepTypes.known(type).flatMap(ObjectEncoding::codec).ifPresent(codecs::add);
        this.declared = !codecs.isEmpty();
    }

    private static Optional<Delimited<Object>> codec(DataType type) {
        try {
            return Optional.of(new Delimited<>(Codecs.value(type)));
        } catch (NoCodecException e) {
            return Optional.empty(); // the type is an interface or Object, and the objects' classes may have codecs
        }
    }

    void write(Object object, ByteOutput out) {
        int index = declared ? 0 : indexes.computeIfAbsent(classOf(object), this::add);
        out.writeLength(index);
        codecs.get(index).write(object, out);
    }

    private static Class<?> classOf(Object object) {
        if (object instanceof Enum<?> constant) {
            return constant.getDeclaringClass();
        }
        return object == null ? Void.class : object.getClass();
    }

    private int add(Class<?> type) {
        codecs.add(new Delimited<>(Codecs.value(DataType.of(type))));
        return codecs.size() - 1;
    }

    Object read(ByteInput in) {
        return codecs.get(in.readLength()).read(in);
    }
}
