package io.rondo.formats.table;

import io.rondo.api.DoNotImplement;
import io.rondo.api.Internal;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import java.util.List;
import java.util.Optional;

/**
 * The tables of a database's schema or of an Iceberg namespace. All names are text, not SQL. Only the methods that may throw
 * an exception connect, and {@code toString} has no secrets. The sinks create a table that is missing.
 */
@DoNotImplement
public interface Tables {
    /** In their order, without views, partitions and Rondo's own tables. */
    List<String> names() throws Exception;

    /** The columns and keys that these tables or views have now. */
    List<Table> describe(List<String> names) throws Exception;

    Source<Long, Row, ?> read(Table table);

    /**
     * Reads what no committed run has read.
     *
     * @param rising a column whose values rise with each change. A database needs it, and Iceberg does not.
     */
    Source<Long, Row, ?> readNew(Table table, Optional<String> rising, String position);

    Sink<Object, Row> append(Table table);

    /** Replaces the table's rows and columns. */
    Sink<Object, Row> replace(Table table);

    /**
     * Replaces the table's columns, and the rows with the written keys.
     *
     * @param mark a column of booleans that is not written, and is true in rows that delete their key
     */
    Sink<Object, Row> upsert(Table table, Optional<String> mark);

    /** Replaces the table's rows. Its columns keep their types and constraints. */
    default Sink<Object, Row> replaceRows(Table table) {
        return replace(table);
    }

    /** What a table is to a copy. */
    @Internal
    enum Role {
        SOURCE,
        /** A source of which only the rows with a new value in the rising column are read. */
        MIRRORED_SOURCE,
        TARGET
    }

    /** What the catalog shows of these tables, and a copy does not carry or see. Each is a notice for the user. */
    @Internal
    default List<String> notices(Role role, List<String> names) throws Exception {
        return List.of();
    }

    /** A foreign key. A child in another schema has that before its name. */
    @Internal
    record Reference(String child, String parent, boolean cascades) {}

    /** The foreign keys that refer to these tables. */
    @Internal
    default List<Reference> references() throws Exception {
        return List.of();
    }

    /** Whether {@link #readNew} would refuse this rising column for its nulls. */
    @Internal
    default boolean hasNulls(String table, String rising) throws Exception {
        return false;
    }

    /**
     * The columns of an existing table to which {@link #replace} can give these types, and {@link #upsert} cannot.
     *
     * @param alsoWidened whether to include the columns that an upsert widens without rewriting their old values
     */
    @Internal
    default List<String> columnsToRewrite(Table table, boolean alsoWidened) throws Exception {
        return List.of();
    }
}
