package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Writes a sealed interface: alternative n is field n, and exactly one field is present. */
final class UnionSerializer extends MessageSerializer {
    private final Class<?>[] types;
    private MessageSerializer[] alternatives;

    UnionSerializer(String name, Class<?>[] types) {
        super(name);
        this.types = types;
    }

    void alternatives(MessageSerializer[] serializers) {
        this.alternatives = serializers;
    }

    @Override
    void writeFields(CodedOutputStream out, Object message, int depth) throws IOException {
        int index = indexOf(message);
        alternatives[index].write(out, index + 1, message, depth);
    }

    private int indexOf(Object message) {
        for (int i = 0; i < types.length; i++) {
            if (types[i].isInstance(message)) {
                return i;
            }
        }
        throw new WireException(name() + " cannot be null");
    }

    @Override
    public int level(Object message) {
        return alternatives[indexOf(message)].level(message);
    }

    @Override
    Object decodeFields(CodedInputStream in, int depth) throws IOException {
        Object value = null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int index = WireFormat.getTagFieldNumber(tag) - 1;
            if (index >= types.length) {
                throw WireException.newer(name() + " has no alternative number " + (index + 1));
            }
            if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED || value != null) {
                throw new WireException(name() + " is not exactly one alternative");
            }
            value = alternatives[index].read(in, depth);
        }
        if (value == null) {
            throw new WireException(name() + " is empty");
        }
        return value;
    }
}
