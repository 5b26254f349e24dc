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
record Leaf(List<String> path, ScalarType type, int maxDefinition, int maxRepetition) {
    PhysicalType physical() {
        return PhysicalType.of(type);
    }
}
