package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.jdbc.read.KeyOrigin;
import io.rondo.jdbc.write.LoadRules;
import io.rondo.jdbc.write.LoadRules.Option;
import io.rondo.jdbc.write.LoadRules.Upsert;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a job's rows do to those that a table has. Immutable.
 *
 * <pre>{@code
 * shop.table("totals", Total.class, WriteMode.upsert("customer").adding("orders", "amount").creatingTable())
 * }</pre>
 */
public final class WriteMode {

    private static final WriteMode APPEND = new WriteMode(LoadRules.APPEND);

    private final LoadRules rules;

    private WriteMode(LoadRules rules) {
        this.rules = rules;
    }

    LoadRules rules() {
        return rules;
    }

    /** Adds the rows. */
    public static WriteMode append() {
        return APPEND;
    }

    /** Deletes all rows and adds the job's. The table keeps its indexes, triggers and grants. */
    public static WriteMode replaceAll() {
        return replaceWhere(LoadRules.ALL_ROWS);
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
            throw LoadRules.readsClock(condition);
        }
        return new WriteMode(LoadRules.replacing(condition));
    }

    /**
     * Updates the rows whose key the table has, and adds the others. The job fails if two of its rows have one key, or
     * a key has a null.
     *
     * @param key names a component of the record, as {@code more} do; their columns should be the table's primary key
     *     or have a unique index
     */
    public static WriteMode upsert(String key, String... more) {
        return APPEND.with(new Upsert(names(key, more), List.of(), List.of(), List.of()));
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
        List<String> all = Stream.concat(rules.added().stream(), names(component, more).stream())
                .distinct()
                .toList();
        return with(new Upsert(rules.key(), all, rules.version(), rules.mark()));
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
        return with(new Upsert(rules.key(), rules.added(), List.of(component), rules.mark()));
    }

    /**
     * The same upsert, in which a marked row is not written, and deletes the table's rows with its key.
     *
     * @param component a boolean that is true in marked rows; it needs no column
     * @throws IllegalPlan if this is no upsert
     */
    public WriteMode deletingMarked(String component) {
        requireUpsert("delete marked rows");
        return with(new Upsert(rules.key(), rules.added(), rules.version(), List.of(component)));
    }

    private void requireUpsert(String ability) {
        if (rules.key().isEmpty()) {
            throw new IllegalPlan("Only an upsert can " + ability + ". Begin with WriteMode.upsert(KEY).");
        }
    }

    /** The same mode, which creates the table from the record if there is none. An upsert's key is its primary key. */
    public WriteMode creatingTable() {
        return with(Option.CREATES_TABLE);
    }

    /**
     * The same mode, which creates a missing table with this primary key.
     *
     * @param key names a component of the record, as {@code more} do
     */
    public WriteMode creatingTable(String key, String... more) {
        return new WriteMode(rules.withPrimaryKey(names(key, more))).creatingTable();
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
        return new WriteMode(rules.with(option));
    }

    private WriteMode with(Upsert upsert) {
        return new WriteMode(rules.with(upsert));
    }

    private static List<String> names(String first, String[] more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).distinct().toList();
    }
}
