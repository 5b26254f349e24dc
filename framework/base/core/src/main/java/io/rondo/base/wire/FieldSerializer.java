package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;

/** Writes one value as a field, and reads it back after its tag. */
interface FieldSerializer {
    /** @param depth nesting depth of the message that has the field */
    void write(CodedOutputStream out, int field, Object value, int depth) throws IOException;

    Object read(CodedInputStream in, int depth) throws IOException;

    int wireType();

    /** See {@link Wire#level}. */
    default int level(Object value) {
        return SinceLevels.FIRST;
    }
}
