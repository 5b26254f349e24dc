package io.rondo.engine.planned.analysis.state;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The static fields that one function changes, and those among them in which two tasks would disturb each other. A change
 * is harmless under a lock that all tasks share, if it only counts, or if any task would store the same.
 */
final class StaticScratch {
    private final Set<Field> changed = new LinkedHashSet<>();
    private final Set<Field> overwritten = new LinkedHashSet<>();

    /** Their objects' methods change them, which some classes allow to all threads at once. */
    private final Set<Field> modified = new LinkedHashSet<>();

    /** Each thread may store a record's value in such a cell, which is volatile or atomic, as long as it does not rely on finding it there. */
    private final Set<Cell> published = new HashSet<>();

    /** Notes a write to a field, an element or a container, before the function's cells show it. */
    void write(Site site, Cell cell, Cell.Change change, Set<Object> value) {
        Field field = cell.staticField == null ? publishedIn(site, cell.owner) : cell.staticField;
        if (field != null) {
            if (change != Cell.Change.ASSIGN) {
                note(site, field, modified);
            } else if (isOfOneRecord(site, cell, value)) {
                if (cell.isOfAtomic || Modifier.isVolatile(field.getModifiers())) {
                    published.add(cell);
                } else {
                    note(site, field, overwritten);
                }
            }
            changed.add(field);
        }
    }

    /** Notes a read of what the same call has stored. */
    void readBack(Site site, Cell cell) {
        if (published.contains(cell)) {
            note(site, cell.staticField, overwritten);
        }
    }

    /** Notes a call that changes its receiver, as {@code format} changes a date format. */
    void modify(Site site, HeapObject object, boolean isThreadSafe) {
        Field field = object.staticField == null ? publishedIn(site, object) : object.staticField;
        note(site, field, isThreadSafe ? changed : modified);
    }

    /** Notes a call that fills an array. */
    void fill(Site site, HeapObject array) {
        note(site, array.staticField, overwritten);
    }

    private void note(Site site, Field field, Set<Field> kind) {
        if (field != null && !ThreadLocal.class.isAssignableFrom(field.getType())) {
            changed.add(field);
            if (!site.isLocked) {
                kind.add(field);
            }
        }
    }

    /** The static field to which this call has already assigned a new object; null if there is none. */
    private static Field publishedIn(Site site, HeapObject object) {
        for (Cell cell : site.function.cells.overwritten()) {
            if (cell.staticField != null && cell.content.objects().contains(object)) {
                return cell.staticField;
            }
        }
        return null;
    }

    /** Whether a value is neither a running count, nor the same for all records, as that of a lazy initialisation is. */
    private static boolean isOfOneRecord(Site site, Cell cell, Set<Object> value) {
        Set<Object> deciding = Condition.tested(Set.copyOf(site.conditions()));
        return !value.contains(cell)
                && (Traced.hasArguments(Condition.tested(value))
                        || (site.function.isAtRecord()
                                && site.function.cells.overwritten().contains(cell))
                        || (Traced.hasArguments(deciding) && !deciding.contains(cell)));
    }

    /** Adds the fields that two tasks must not use at once, given those that are seen to change and not to be thread-safe. */
    void addRaces(Set<Field> unsafe, Set<Field> races) {
        races.addAll(overwritten);
        modified.stream().filter(unsafe::contains).forEach(races::add);
    }

    boolean changes(Field field) {
        return changed.contains(field);
    }
}
