package io.rondo.cli.copy;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.cli.copy.Transfer.Action;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides how a run makes each table of a mirror equal to its source. A part of the {@link Survey}. */
final class Mirror {
    /** The stages that a table's comparison adds. */
    private static final int STAGES_OF_COMPARISON = 2;

    /** The stages that the search for one table's deleted keys adds, at most. */
    private static final int STAGES_OF_DELETES = 5;

    /** Iceberg takes no such keys, and they need not come back from a database as they were written. */
    private static final Set<Class<?>> UNFIT_KEYS = Set.of(Float.class, Double.class, List.class);

    private final CopyArguments given;
    private final Tables target;
    private final MirrorPosition position;
    private final boolean hasRejects;

    /** The target's tables that may have rows, by their names. */
    private final Map<String, Table> filled = new HashMap<>();

    private int spareStages;

    Mirror(CopyArguments given, boolean hasRejects, int spareStages) {
        this.given = given;
        this.target = given.target().orElseThrow();
        this.position = new MirrorPosition(given);
        this.hasRejects = hasRejects;
        this.spareStages = spareStages;
    }

    MirrorPosition position() {
        return position;
    }

    /**
     * Replacing a table stands in wherever an upsert cannot work.
     *
     * @param copy empty if the target lacks the table
     */
    Transfer transfer(Table table, String name, Optional<Table> copy, boolean mayHaveRows) throws Exception {
        if (mayHaveRows) {
            filled.put(name, copy.orElseThrow());
        }
        if (table.key().isEmpty()
                || table.key().stream().map(table.schema()::typeOf).anyMatch(UNFIT_KEYS::contains)
                || (copy.isPresent()
                        && (!hasKeyOf(table, copy.get())
                                || shiftsKey(table, copy.get())
                                || outgrowsCopy(table, name)))) {
            return new Transfer(table, name, Action.REPLACE);
        }
        Optional<String> cursor = trustedCursor(table);
        Optional<Table> compared =
                mayHaveRows && cursor.isEmpty() ? asCompared(table, copy.orElseThrow()) : Optional.empty();
        boolean compares = compared.isPresent();
        if (!mayHaveRows || given.keepsDeleted()) {
            return new Transfer(table, name, Action.UPSERT, cursor, compared);
        } else if (compares && !hasRejects) {
            return new Transfer(table, name, Action.UPSERT_AND_DELETE, cursor, compared);
        }
        Action action = compares ? Action.UPSERT_AND_DELETE_WITH_REJECTS : Action.UPSERT_AND_DELETE;
        return !respellsKey(table, copy.orElseThrow()) && reserves(STAGES_OF_DELETES)
                ? new Transfer(table, name, action, cursor, compared)
                : new Transfer(table, name, Action.REPLACE);
    }

    /** The search for deleted keys takes them as they are, and so would miss one that the copy pads. */
    private boolean respellsKey(Table table, Table copy) throws Exception {
        var pair = new TablePair(table, Optional.of(Comparison.withSpellings(given, table, copy)));
        return table.key().stream()
                .anyMatch(name -> pair.spellingOf(pair.columns().get(name)).isPresent());
    }

    /** Keys that are read from the copy would be given their zone a second time. */
    private boolean shiftsKey(Table table, Table copy) {
        Map<String, String> names = new TablePair(table, Optional.of(copy)).columns();
        List<String> shifted = table.key().stream()
                .filter(name -> given.shiftsTimes()
                        && names.containsKey(name)
                        && table.schema().typeOf(name) != Instant.class
                        && copy.schema().typeOf(names.get(name)) == Instant.class)
                .toList();
        if (!shifted.isEmpty()) {
            Warnings.notice("Each run replaces all rows of " + copy.name() + ", since its key has a zone in "
                    + String.join(", ", shifted) + ", and that of the source has none.");
        }
        return !shifted.isEmpty();
    }

    private Optional<String> trustedCursor(Table table) throws Exception {
        Optional<String> column = given.items("rising").stream()
                .filter(any -> given.has("trust-cursor"))
                .flatMap(named -> CopyArguments.column(table, named).stream())
                .findFirst();
        return column.isPresent() && given.source().orElseThrow().hasNulls(table.name(), column.get())
                ? Optional.empty()
                : column;
    }

    private boolean reserves(int stages) {
        if (spareStages < stages) {
            return false;
        }
        spareStages -= stages;
        return true;
    }

    /** Whether the commit adds a column or may convert one, so that the copy's present values prove nothing. */
    private boolean reshapes(Table table, Table copy) throws Exception {
        var pair = new TablePair(table, Optional.of(copy));
        boolean hasSameTypes = pair.columns().entrySet().stream()
                .allMatch(names -> pair.spellingOf(names.getValue()).isEmpty()
                        && table.schema().typeOf(names.getKey())
                                == copy.schema().typeOf(names.getValue()));
        return !pair.missingColumns().isEmpty()
                || (!hasSameTypes
                        && !target.changesBy(List.of(target.upsert(table.withName(copy.name()), Optional.empty())))
                                .get(0)
                                .certain()
                                .isEmpty());
    }

    /**
     * The copy under the source's names. Its key has the source's types too, since deleted keys join the source's rows.
     * Empty if all rows have to be written.
     */
    private Optional<Table> asCompared(Table table, Table described) throws Exception {
        Table copy = Comparison.withSpellings(given, table, Comparison.withDeclaredText(given, table, described));
        if (reshapes(table, copy) || !reserves(STAGES_OF_COMPARISON)) {
            return Optional.empty();
        }
        Map<String, Shape> types = new HashMap<>();
        Shapes.structOf(copy.schema()).members().forEach(column -> types.put(column.name(), column.shape()));
        Map<String, String> names = new TablePair(table, Optional.of(copy)).columns();
        Map<String, String> spellings = new HashMap<>();
        List<Shape.Member> columns = new ArrayList<>();
        for (Shape.Member column : Shapes.structOf(table.schema()).members()) {
            String inCopy = names.get(column.name());
            columns.add(
                    table.key().contains(column.name()) ? column : new Shape.Member(column.name(), types.get(inCopy)));
            Optional.ofNullable(copy.declaredTypes().get(inCopy)).ifPresent(how -> spellings.put(column.name(), how));
        }
        return Optional.of(new Table(copy.name(), Shapes.schemaOf(columns), table.key()).withDeclaredTypes(spellings));
    }

    private boolean outgrowsCopy(Table table, String name) throws Exception {
        List<String> columns = target.columnsToRewrite(table.withName(name), !given.keepsDeleted());
        if (!columns.isEmpty()) {
            Warnings.notice("This run replaces all rows of " + name + ", since the source has another type for "
                    + String.join(", ", columns) + ".");
        }
        return !columns.isEmpty();
    }

    private boolean hasKeyOf(Table table, Table copy) {
        if (given.to().startsWith(Location.JDBC)
                && !copy.key().isEmpty()
                && !inAnyCase(copy.key()).equals(inAnyCase(table.key()))) {
            Warnings.give(
                    "The table " + copy.name() + " has the primary key (" + String.join(", ", copy.key())
                            + "), and its source (" + String.join(", ", table.key())
                            + "). So each run replaces its rows, and fails if they do not fit that key. Give it the source's key, or drop it to have it copied anew.");
            return false;
        }
        return inAnyCase(copy.schema().names()).containsAll(table.key());
    }

    private static Set<String> inAnyCase(List<String> names) {
        Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        all.addAll(names);
        return all;
    }

    /** With {@code --keep-deleted}, has the job check each table that it replaces, for whatever reason, for rows to keep. */
    List<Transfer> guardingKeptRows(List<Transfer> transfers) throws Exception {
        List<Transfer> all = new ArrayList<>();
        for (Transfer one : transfers) {
            Table copy = filled.get(one.target());
            boolean mayLoseRows =
                    given.keepsDeleted() && one.action().replaces() && copy != null && Survey.hasRows(target, copy);
            all.add(mayLoseRows ? guarded(one.table(), copy) : one);
        }
        return all;
    }

    /** Rows are told by the source's key or, if either table lacks that, by all the columns that both have. */
    private Transfer guarded(Table table, Table copy) {
        Set<String> shared = new TablePair(table, Optional.of(copy)).columns().keySet();
        if (shared.isEmpty() || !reserves(STAGES_OF_DELETES)) {
            Warnings.refuse(
                    Finding.KEPT_ROWS_LOST, Copy.loss(copy.name(), "cannot be checked for rows that its source lacks"));
            return new Transfer(table, copy.name(), Action.REPLACE);
        } else if (!table.key().isEmpty() && shared.containsAll(table.key())) {
            return new Transfer(table, copy.name(), hasRejects ? Action.REWRITE_WITH_REJECTS : Action.REWRITE);
        }
        Table whole = new Table(copy.name(), table.schema().select(List.copyOf(shared)), List.of());
        return new Transfer(table, copy.name(), Action.REWRITE, Optional.empty(), Optional.of(whole));
    }
}
