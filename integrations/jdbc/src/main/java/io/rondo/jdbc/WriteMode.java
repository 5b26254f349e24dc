package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a job's rows do to those that a table has. Immutable.
 *
 * <pre>{@code
 * shop.table("totals", Total.class, WriteMode.upsert("customer").adding("orders", "amount").creatingTable())
 * }</pre>
 */
public final class WriteMode {
    /** The condition of {@link #replaceAll}. */
    static final String ALL_ROWS = "1 = 1";

    private static final WriteMode APPEND = new WriteMode("", Upsert.NONE, Set.of(), List.of());

    private enum Option {
        CREATES_TABLE,
        ADDS_COLUMNS,
        MIRRORS,
        COPIES,
        KEEPS_TYPES,
        ALLOWS_SKIPPED_ROWS
    }

    /** Names of components. Version and mark have at most one. */
    private record Upsert(List<String> key, List<String> added, List<String> version, List<String> mark) {
        static final Upsert NONE = new Upsert(List.of(), List.of(), List.of(), List.of());

        Upsert {
            if (!added.isEmpty() && !version.isEmpty()) {
                throw new IllegalPlan("An upsert cannot both add and keep the newer version, since the numbers of older"
                        + " rows would be lost. Leave out one.");
            }
        }
    }

    /** The SQL of the condition under which old rows go, or empty if all stay. */
    private final String replaced;

    private final Upsert upsert;
    private final Set<Option> options;

    /** That of a table that is created; empty for an upsert's key, or for none. */
    private final List<String> primaryKey;

    private final DeclaredTypes declared;
    private final Loading loading;

    /** The components whose columns a mirror widens although it {@link #keepsTypes}. */
    private final Set<String> retyped;

    private WriteMode(String replaced, Upsert upsert, Set<Option> options, List<String> primaryKey) {
        this(replaced, upsert, options, primaryKey, Set.of(), DeclaredTypes.NONE, Loading.USUAL);
    }

    private WriteMode(
            String replaced,
            Upsert upsert,
            Set<Option> options,
            List<String> primaryKey,
            Set<String> retyped,
            DeclaredTypes declared,
            Loading loading) {
        this.loading = loading;
        this.declared = declared;
        this.retyped = retyped;
        this.replaced = replaced;
        this.upsert = upsert;
        this.options = options;
        this.primaryKey = primaryKey;
    }

    /** Adds the rows. */
    public static WriteMode append() {
        return APPEND;
    }

    /** Deletes all rows and adds the job's. The table keeps its indexes, triggers and grants. */
    public static WriteMode replaceAll() {
        return replaceWhere(ALL_ROWS);
    }

    /**
     * Deletes the rows that meet a condition and adds the job's. The job fails if one of its own rows does not meet it,
     * since a second run would double that row.
     *
     * @param condition SQL about the columns that the job writes, such as {@code day = '2024-05-01'}; it goes into
     *     statements as it is
     * @throws IllegalPlan if it is blank, or reads the clock as {@code current_date} does
     */
    public static WriteMode replaceWhere(String condition) {
        if (condition.isBlank()) {
            throw new IllegalPlan("The condition of replaceWhere is empty. To replace all rows, use replaceAll().");
        }
        if (KeyOrigin.readsClock(condition)) {
            throw readsClock(condition);
        }
        return new WriteMode(condition, Upsert.NONE, Set.of(), List.of());
    }

    static IllegalPlan readsClock(String condition) {
        return new IllegalPlan("The condition " + condition + " reads the clock, so a commit that is finished"
                + " later would delete the rows of another day. Put the date itself into the condition.");
    }

    /**
     * Updates the rows whose key the table has, and adds the others. The job fails if two of its rows have one key, or
     * a key has a null.
     *
     * @param key names a component of the record, as {@code more} do; their columns should be the table's primary key
     *     or have a unique index
     */
    public static WriteMode upsert(String key, String... more) {
        return new WriteMode("", new Upsert(names(key, more), List.of(), List.of(), List.of()), Set.of(), List.of());
    }

    /**
     * The same upsert, in which some numbers are added to those in the table instead of replacing them, as running
     * totals need. A null counts as nothing, as in SQL's {@code SUM}.
     *
     * @param component names a component of the record, as {@code more} do
     * @throws IllegalPlan if this is no upsert
     */
    public WriteMode adding(String component, String... more) {
        requireUpsert("add to columns");
        List<String> all = Stream.concat(added().stream(), names(component, more).stream())
                .distinct()
                .toList();
        return new WriteMode(replaced, new Upsert(key(), all, version(), mark()), options, primaryKey);
    }

    /**
     * The same upsert, in which a row replaces or deletes no row with a greater version. Of the job's own rows with one
     * key, only the newest counts.
     *
     * @param component a whole number, a decimal, a date, a time or a text that is never null in the job's rows
     * @throws IllegalPlan if this is no upsert, or one that adds
     */
    public WriteMode keepingNewer(String component) {
        requireUpsert("keep the newer version");
        return new WriteMode(replaced, new Upsert(key(), added(), List.of(component), mark()), options, primaryKey);
    }

    /**
     * The same upsert, in which a marked row is not written, and deletes the table's rows with its key.
     *
     * @param component a boolean that is true in marked rows; it needs no column
     * @throws IllegalPlan if this is no upsert
     */
    public WriteMode deletingMarked(String component) {
        requireUpsert("delete marked rows");
        return new WriteMode(replaced, new Upsert(key(), added(), version(), List.of(component)), options, primaryKey);
    }

    private void requireUpsert(String ability) {
        if (key().isEmpty()) {
            throw new IllegalPlan("Only an upsert can " + ability + ". Begin with WriteMode.upsert(KEY).");
        }
    }

    /** The same mode, which creates the table from the record if there is none. An upsert's key is its primary key. */
    public WriteMode creatingTable() {
        return with(Option.CREATES_TABLE);
    }

    /**
     * The same with a primary key for the table that is created.
     *
     * @param key names a component of the record, as {@code more} do
     */
    public WriteMode creatingTable(String key, String... more) {
        return new WriteMode(replaced, upsert, options, names(key, more)).creatingTable();
    }

    /**
     * The same mode for a table that is a copy of the job's source, and has the record's columns. The commit creates the
     * table, adds and widens columns, allows the nulls that it writes, and <b>drops the columns that the record lacks</b>.
     * MariaDB keeps the added and widened columns if the job then fails.
     * If this is an upsert of {@link Jdbc#incrementalRows}, a table that is new or empty gets all rows of the source.
     */
    public WriteMode mirroring() {
        return creatingTable().with(Option.MIRRORS);
    }

    /**
     * The same mode, which adds a column for each component with {@code @Column(optional = true)} that has none. That
     * happens before the first task, so a job that fails leaves it, without values.
     */
    public WriteMode addingColumns() {
        return with(Option.ADDS_COLUMNS);
    }

    /**
     * The same mode for a table that ignores some changes on purpose, as a trigger does that drops duplicates.
     * Without it, a row that is written nowhere fails the job.
     */
    public WriteMode allowingSkippedRows() {
        return with(Option.ALLOWS_SKIPPED_ROWS);
    }

    private WriteMode with(Option option) {
        Set<Option> all = EnumSet.of(option);
        all.addAll(options);
        return new WriteMode(replaced, upsert, all, primaryKey, retyped, declared, loading);
    }

    /**
     * The same mode for rows that have all columns of another table, whether or not the target computes or numbers them.
     * This must be the last call, since no other one keeps the types.
     */
    WriteMode copying(DeclaredTypes types, Loading values) {
        return new WriteMode(replaced, upsert, with(Option.COPIES).options, primaryKey, retyped, types, values);
    }

    boolean copies() {
        return options.contains(Option.COPIES);
    }

    DeclaredTypes declared() {
        return declared;
    }

    Loading loading() {
        return loading;
    }

    boolean allowsSkippedRows() {
        return options.contains(Option.ALLOWS_SKIPPED_ROWS);
    }

    String replaced() {
        return replaced;
    }

    List<String> key() {
        return upsert.key;
    }

    List<String> added() {
        return upsert.added;
    }

    List<String> version() {
        return upsert.version;
    }

    List<String> mark() {
        return upsert.mark;
    }

    List<String> primaryKey() {
        return primaryKey.isEmpty() ? key() : primaryKey;
    }

    boolean mirrors() {
        return options.contains(Option.MIRRORS);
    }

    /** The same mirror, which allows no further nulls, and widens only these columns. */
    WriteMode keepingTypesBut(Set<String> columns) {
        return new WriteMode(replaced, upsert, options, primaryKey, Set.copyOf(columns), declared, loading)
                .with(Option.KEEPS_TYPES);
    }

    boolean keepsTypes() {
        return options.contains(Option.KEEPS_TYPES);
    }

    boolean widens(String column) {
        return !keepsTypes() || retyped.contains(column);
    }

    boolean addsColumns() {
        return options.contains(Option.ADDS_COLUMNS);
    }

    boolean createsTable() {
        return options.contains(Option.CREATES_TABLE);
    }

    private static List<String> names(String first, String[] more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).distinct().toList();
    }
}
