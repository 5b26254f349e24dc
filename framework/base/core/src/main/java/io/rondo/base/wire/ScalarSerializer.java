package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Writes numbers, booleans, strings and byte arrays. */
enum ScalarSerializer implements FieldSerializer {
    INT(WireFormat.WIRETYPE_VARINT) {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            out.writeSInt32(field, (Integer) value);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return in.readSInt32();
        }
    },
    UNSIGNED(WireFormat.WIRETYPE_VARINT) {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            out.writeUInt32(field, (Integer) value);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return in.readUInt32();
        }
    },
    LONG(WireFormat.WIRETYPE_VARINT) {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            out.writeSInt64(field, (Long) value);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return in.readSInt64();
        }
    },
    BOOLEAN(WireFormat.WIRETYPE_VARINT) {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            out.writeBool(field, (Boolean) value);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return in.readBool();
        }
    },
    DOUBLE(WireFormat.WIRETYPE_FIXED64) {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            out.writeDouble(field, (Double) value);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return in.readDouble();
        }
    },
    STRING(WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            out.writeByteArray(field, TextEncoding.encode((String) value));
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return TextEncoding.decode(in.readByteArray());
        }
    },
    BYTES(WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            out.writeByteArray(field, (byte[]) value);
        }

        @Override
        public Object read(CodedInputStream in, int depth) throws IOException {
            return in.readByteArray();
        }
    };

    private final int wireType;

    ScalarSerializer(int wireType) {
        this.wireType = wireType;
    }

    @Override
    public int wireType() {
        return wireType;
    }
}
