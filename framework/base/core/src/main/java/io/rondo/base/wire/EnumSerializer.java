package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Writes an enum constant as its ordinal. */
record EnumSerializer(Class<?> type, int[] levels) implements FieldSerializer {
    EnumSerializer(Class<?> type) {
        this(type, SinceLevels.ofConstants(type));
    }

    @Override
    public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
        out.writeUInt32(field, ((Enum<?>) value).ordinal());
    }

    @Override
    public Object read(CodedInputStream in, int depth) throws IOException {
        int ordinal = in.readUInt32();
        Object[] constants = type.getEnumConstants();
        if (ordinal < 0 || ordinal >= constants.length) {
            throw WireException.newer(type.getSimpleName() + " has no constant number " + ordinal);
        }
        return constants[ordinal];
    }

    @Override
    public int level(Object value) {
        return levels[((Enum<?>) value).ordinal()];
    }

    @Override
    public int wireType() {
        return WireFormat.WIRETYPE_VARINT;
    }
}
