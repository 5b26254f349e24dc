package io.rondo.formats.table;

import io.rondo.api.DoNotImplement;
import io.rondo.api.Internal;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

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
     * @param mark a column of booleans that is not written, and is true in rows that delete their key. A database
     *     deletes before it writes, so there a key may come both marked and unmarked.
     */
    Sink<Object, Row> upsert(Table table, Optional<String> mark);

    /** As {@link #replace}, but a column that stays keeps its constraints, and its type unless it is among the retyped. */
    default Sink<Object, Row> replaceKeepingTypes(Table table, Set<String> retyped) {
        return replace(table);
    }

    /**
     * Replaces the table's rows, and changes none of its columns.
     *
     * @since 0.7.0
     */
    Sink<Object, Row> replaceRows(Table table);

    /**
     * The same tables, with rules for how their sinks interpret times and text.
     *
     * @param zone assumed for a time without a zone that goes into a column with a zone
     * @param ofFiles whether a text such as {@code \x01ff} stands for bytes in a binary column
     * @since 0.7.0
     */
    default Tables loading(ZoneId zone, boolean ofFiles) {
        return this;
    }

    /**
     * As {@link #loading}, for a zone that nobody has named, and that the tables therefore do not remember.
     *
     * @param zone if it is empty, a time that needs it fails the job
     * @since 0.8.0
     */
    default Tables loadingAsFound(Optional<ZoneId> zone, boolean ofFiles) {
        return this;
    }

    /** The zone in which the database's own loader reads this user's times; empty if Java has none like it. */
    @Internal
    default Optional<ZoneId> timeZone() throws Exception {
        return Optional.of(ZoneOffset.UTC);
    }

    /**
     * The zones to which earlier copies have bound some of these tables, by their SQL; empty where that is in doubt.
     *
     * @param own the {@link #timeZone}
     */
    @Internal
    default Map<String, Optional<ZoneId>> timeZonesOf(List<String> tables, Optional<ZoneId> own) throws Exception {
        return Map.of();
    }

    /** The declared type of a column with a zone, for times that are passed on as text. */
    @Internal
    default Optional<String> instantType() {
        return Optional.empty();
    }

    /** Whether one of the texts is a time that the database reads, and Rondo does not. */
    @Internal
    default boolean readsOtherTime(List<String> texts) throws Exception {
        return false;
    }

    /**
     * Turns a value into the instant that a sink would store for it, and leaves one that is no time. For one thread.
     *
     * @param zoned whether the column has a zone
     */
    @Internal
    default UnaryOperator<Object> timesAsStored(boolean zoned) {
        return UnaryOperator.identity();
    }

    /** The names of a table's columns, which a user may learn without the right to read it. */
    @Internal
    default List<String> columnNames(String table) throws Exception {
        return describe(List.of(table)).get(0).schema().names();
    }

    /** Those of a table's columns that have a value in some row, and no default, so that a row which lacks them gets nulls. */
    @Internal
    default List<String> filledWithoutDefault(String table, List<String> columns) throws Exception {
        return List.of();
    }

    /** The {@linkplain #declaredTypes type} of a new column for JSON, unless that is the one for text. */
    @Internal
    default Optional<String> documentType() {
        return Optional.empty();
    }

    /** For each table, the types of its columns by their names, in a form that only this integration reads. */
    @Internal
    default List<Map<String, String>> declaredTypes(List<String> names) throws Exception {
        return names.stream().map(name -> Map.<String, String>of()).toList();
    }

    /** The name under which a table is listed. PostgreSQL cuts a long one. */
    @Internal
    default String storedName(String name) throws Exception {
        return name;
    }

    /**
     * The types as which text must be read for a table. A column that takes any text as it is may be left out. One for JSON has
     * the pattern {@link io.rondo.formats.row.TargetForm#DOCUMENT}.
     */
    @Internal
    default Schema typesOf(String table) throws Exception {
        return describe(List.of(table)).get(0).schema();
    }

    /**
     * What a sink does to the columns of its table, as clauses.
     *
     * @param possible those that depend on the values, and that the sink tells when it makes them
     */
    @Internal
    record Changes(List<String> certain, List<String> possible) {}

    /** The changes by each of these sinks, which are this object's, and whose tables exist. It makes none of them. */
    @Internal
    default List<Changes> changesBy(List<Sink<Object, Row>> sinks) throws Exception {
        return sinks.stream().map(sink -> new Changes(List.of(), List.of())).toList();
    }

    /** How a column changes the text that it is given. */
    @Internal
    enum Spelling {
        /** It adds or removes trailing spaces. */
        PADDED,
        /** It rewrites a document's spaces and the order of its members. */
        JSON
    }

    /** The columns of a table that do not keep text as it is. */
    @Internal
    default Map<String, Spelling> spellings(String table) throws Exception {
        return Map.of();
    }

    /** What a table is to a copy. */
    @Internal
    enum Role {
        SOURCE,
        /** A source whose copy is created in a database. */
        SOURCE_OF_NEW_TABLE,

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
