package io.rondo.formats.parquet.write;

import io.rondo.formats.row.ScalarType;
import java.util.List;

/**
 * A column of the file.
 *
 * @param path its name, after those of the groups around it
 * @param maxDefinition how many parts of the path are optional or repeated
 * @param maxRepetition how many are repeated
 */
record Leaf(List<String> path, FileField field, int maxDefinition, int maxRepetition) {
    ScalarType type() {
        return (ScalarType) field.type();
    }

    PhysicalType physical() {
        return field.fixedBytes() > 0 ? PhysicalType.FIXED_LEN_BYTE_ARRAY : PhysicalType.of(type());
    }
}
