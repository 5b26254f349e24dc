package io.rondo.iceberg.read;

import io.rondo.api.io.Split;
import java.util.List;
import java.util.Optional;

/**
 * Pieces of a table's files, with all that a task needs to read them without the catalog.
 *
 * @param fields the columns that the record names, each followed by its members
 * @param mapsNames whether the table has a mapping of names, for files without ids
 * @param vendedKeys whether the task must ask the catalog for keys, which no split may hold
 */
public record TableSplit(List<Field> fields, boolean mapsNames, boolean vendedKeys, List<Piece> pieces)
        implements Split {
    /** @param members how many columns lie directly within it */
    public record Field(int id, String name, List<String> storedNames, Optional<Value> initial, int members) {}

    /** A range of a data file. It stands for the row groups whose middle it has. */
    public record Piece(
            String location,
            long start,
            long length,
            long fileLength,
            long fileRows,
            List<Constant> partition,
            List<DeleteRange> deletes) {}

    /** The value that a column has in all rows of a file; empty for null. */
    public record Constant(int id, Optional<Value> value) {}

    /**
     * @param vector whether it is a deletion vector, and not a whole file
     * @param equalOn the columns that an equality delete compares; empty if it names positions
     */
    public record DeleteRange(
            String location, boolean vector, long start, long length, long rows, List<KeyColumn> equalOn) {}

    /** @param type as Iceberg names it */
    public record KeyColumn(Field field, String type) {}

    @Override
    public long length() {
        return pieces.stream().mapToLong(Piece::length).sum();
    }

    @Override
    public String toString() {
        return pieces.get(0).location() + (pieces.size() > 1 ? " and " + (pieces.size() - 1) + " more" : "");
    }
}
