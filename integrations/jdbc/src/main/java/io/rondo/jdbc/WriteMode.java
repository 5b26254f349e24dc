package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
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
    /** The condition of {@link #replaceAll}. */
    static final String ALL_ROWS = "1 = 1";

    private static final WriteMode APPEND = new WriteMode("", List.of(), List.of(), false, false);

    /** The SQL of the condition under which old rows go, or empty if all stay. */
    private final String replaced;

    private final List<String> key;
    private final List<String> added;
    private final boolean createsTable;
    private final boolean allowsSkippedRows;

    private WriteMode(
            String replaced, List<String> key, List<String> added, boolean createsTable, boolean allowsSkippedRows) {
        this.replaced = replaced;
        this.key = key;
        this.added = added;
        this.createsTable = createsTable;
        this.allowsSkippedRows = allowsSkippedRows;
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
        return new WriteMode(condition, List.of(), List.of(), false, false);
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
        return new WriteMode("", names(key, more), List.of(), false, false);
    }

    /**
     * The same upsert, in which some numbers are added to those in the table instead of replacing them, as running
     * totals need. A null counts as nothing, as in SQL's {@code SUM}.
     *
     * @param component names a component of the record, as {@code more} do
     * @throws IllegalPlan if this is no upsert
     */
    public WriteMode adding(String component, String... more) {
        if (key.isEmpty()) {
            throw new IllegalPlan("Only an upsert can add to columns. Begin with WriteMode.upsert(KEY).");
        }
        List<String> all = Stream.concat(added.stream(), names(component, more).stream())
                .distinct()
                .toList();
        return new WriteMode(replaced, key, all, createsTable, allowsSkippedRows);
    }

    /** The same mode, which creates the table from the record if there is none. An upsert's key is its primary key. */
    public WriteMode creatingTable() {
        return new WriteMode(replaced, key, added, true, allowsSkippedRows);
    }

    /**
     * The same mode for a table that ignores some changes on purpose, as a trigger does that drops duplicates or keeps
     * the newer of two versions. Without it, a row that is written nowhere fails the job.
     */
    public WriteMode allowingSkippedRows() {
        return new WriteMode(replaced, key, added, createsTable, true);
    }

    boolean allowsSkippedRows() {
        return allowsSkippedRows;
    }

    String replaced() {
        return replaced;
    }

    List<String> key() {
        return key;
    }

    List<String> added() {
        return added;
    }

    boolean createsTable() {
        return createsTable;
    }

    private static List<String> names(String first, String[] more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).distinct().toList();
    }
}
