package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Writes a record: component n is field n. The components are set after construction, as a record may contain itself.
 */
final class RecordSerializer extends MessageSerializer {
    private final Constructor<?> constructor;
    private final int level;
    private final Method[] accessors;
    private ComponentSerializer[] components;

    RecordSerializer(String name, Constructor<?> constructor, Method[] accessors) {
        super(name);
        this.constructor = constructor;
        this.level = SinceLevels.of(constructor.getDeclaringClass());
        this.accessors = accessors;
    }

    void components(ComponentSerializer[] serializers) {
        this.components = serializers;
    }

    @Override
    void writeFields(CodedOutputStream out, Object message, int depth) throws IOException {
        for (int i = 0; i < components.length; i++) {
            try {
                components[i].write(out, i + 1, accessors[i].invoke(message), depth);
            } catch (ReflectiveOperationException | ClassCastException | NullPointerException e) {
                throw new WireException(name() + "." + accessors[i].getName() + " cannot be written", e);
            }
        }
    }

    @Override
    public int level(Object message) {
        int highest = level;
        for (int i = 0; i < components.length; i++) {
            try {
                highest = Math.max(highest, components[i].level(accessors[i].invoke(message)));
            } catch (ReflectiveOperationException e) {
                throw new WireException(name() + "." + accessors[i].getName() + " cannot be read", e);
            }
        }
        return highest;
    }

    @Override
    Object decodeFields(CodedInputStream in, int depth) throws IOException {
        Object[] values = new Object[components.length];
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int index = WireFormat.getTagFieldNumber(tag) - 1;
            if (index < components.length) {
                values[index] = components[index].add(in, WireFormat.getTagWireType(tag), values[index], depth);
            } else if (!in.skipField(tag)) {
                throw new WireException(name() + " has a stray end of group");
            }
        }
        for (int i = 0; i < values.length; i++) {
            values[i] = components[i].finish(values[i]);
        }
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new WireException(
                    name() + " refused its values: " + e.getCause().getMessage(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new WireException(name() + " cannot be built", e);
        }
    }
}
