package io.rondo.jdbc.write;

import io.rondo.api.IllegalPlan;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What a {@code WriteMode} or a copy has chosen for a table.
 *
 * @param replaced the SQL of the condition under which old rows go, or empty if all stay
 * @param namedKey the primary key of a table that is created; empty for an upsert's key, or for none
 * @param retyped the components whose columns a mirror widens although it {@link #keepsTypes}
 */
public record LoadRules(
        String replaced,
        Upsert upsert,
        Set<Option> options,
        List<String> namedKey,
        Set<String> retyped,
        DeclaredTypes declared,
        Loading loading) {
    /** The condition that replaces all rows. */
    public static final String ALL_ROWS = "1 = 1";

    public static final LoadRules APPEND = replacing("");

    public enum Option {
        CREATES_TABLE,
        ADDS_COLUMNS,
        MIRRORS,
        COPIES,
        KEEPS_TYPES,
        ALLOWS_SKIPPED_ROWS
    }

    /** Names of components. Version and mark have at most one. */
    public record Upsert(List<String> key, List<String> added, List<String> version, List<String> mark) {
        static final Upsert NONE = new Upsert(List.of(), List.of(), List.of(), List.of());

        public Upsert {
            if (!added.isEmpty() && !version.isEmpty()) {
                throw new IllegalPlan("An upsert cannot both add and keep the newer version, since the numbers of older"
                        + " rows would be lost. Leave out one.");
            }
        }
    }

    public static LoadRules replacing(String condition) {
        return new LoadRules(condition, Upsert.NONE, Set.of(), List.of(), Set.of(), DeclaredTypes.NONE, Loading.USUAL);
    }

    public static IllegalPlan readsClock(String condition) {
        return new IllegalPlan("The condition " + condition + " reads the clock, so a commit that is finished"
                + " later would delete the rows of another day. Put the date itself into the condition.");
    }

    public LoadRules with(Option option) {
        Set<Option> all = EnumSet.of(option);
        all.addAll(options);
        return new LoadRules(replaced, upsert, all, namedKey, retyped, declared, loading);
    }

    public LoadRules with(Upsert other) {
        return new LoadRules(replaced, other, options, namedKey, retyped, declared, loading);
    }

    public LoadRules withPrimaryKey(List<String> key) {
        return new LoadRules(replaced, upsert, options, key, retyped, declared, loading);
    }

    /** For rows that have all columns of another table, whether or not the target computes or numbers them. */
    public LoadRules copying(DeclaredTypes types, Loading values) {
        return new LoadRules(replaced, upsert, options, namedKey, retyped, types, values).with(Option.COPIES);
    }

    /** For a mirror that allows no further nulls, and widens only these columns. */
    public LoadRules keepingTypesBut(Set<String> columns) {
        return new LoadRules(replaced, upsert, options, namedKey, Set.copyOf(columns), declared, loading)
                .with(Option.KEEPS_TYPES);
    }

    public List<String> primaryKey() {
        return namedKey.isEmpty() ? key() : namedKey;
    }

    public List<String> key() {
        return upsert.key;
    }

    public List<String> added() {
        return upsert.added;
    }

    public List<String> version() {
        return upsert.version;
    }

    public List<String> mark() {
        return upsert.mark;
    }

    boolean copies() {
        return options.contains(Option.COPIES);
    }

    boolean allowsSkippedRows() {
        return options.contains(Option.ALLOWS_SKIPPED_ROWS);
    }

    public boolean mirrors() {
        return options.contains(Option.MIRRORS);
    }

    boolean keepsTypes() {
        return options.contains(Option.KEEPS_TYPES);
    }

    boolean widens(String column) {
        return !keepsTypes() || retyped.contains(column);
    }

    public boolean addsColumns() {
        return options.contains(Option.ADDS_COLUMNS);
    }

    boolean createsTable() {
        return options.contains(Option.CREATES_TABLE);
    }
}
