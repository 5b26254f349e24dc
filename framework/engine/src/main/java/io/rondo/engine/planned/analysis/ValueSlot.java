package io.rondo.engine.planned.analysis;

import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A place at which a program's functions keep values: a captured variable or a field, as it is reached from a step or a static field.
 * The elements of a collection are in the collection's slot, and their fields in its children. The slot's hash is a sum, so that it does
 * not depend on the order in which the values are met. For one thread.
 */
public final class ValueSlot {
    private static final String ORDER = "order";

    private static final Pattern BY_POSITION = Pattern.compile("get(First|Last)?|(lastI|i)ndexOf|subList");
    private static final Pattern RESETS = Pattern.compile("clear|setTime|setTimeInMillis|setMillis");
    private static final Pattern SETS_FIELDS = Pattern.compile("set");
    private static final Pattern READS_INSTANT =
            Pattern.compile("getTime(InMillis)?|toInstant|toString|before|after|compareTo");

    private final String name;
    private final ValueSlot parent;
    private final Map<String, ValueSlot> children = new LinkedHashMap<>();

    /** Each with one of its objects. There are several if the slot is that of several lambdas. */
    private final Map<Field, Object> fields = new LinkedHashMap<>();

    private long hash;
    private boolean excused;
    private boolean ofRows;
    private boolean mayBeScratch;

    /** @param parent null for a step, or for all static fields */
    ValueSlot(ValueSlot parent, String name) {
        this.parent = parent;
        this.name = name;
    }

    /** The same in each definition of a program, on every machine. */
    public String name() {
        return parent == null ? name : parent.name() + "/" + name;
    }

    /** 0 if it holds only nulls. */
    public long hash() {
        return hash;
    }

    void add(long ofValue) {
        hash += ofValue;
    }

    /** Leaves it and its children out of the comparison. */
    void excuse() {
        excused = true;
    }

    /** Its values are a step's records, so all that they hold matters. */
    void holdRows() {
        ofRows = true;
    }

    /** A calendar or its like is made with the current time, which does not matter if the steps set another. */
    void mayBeScratch() {
        mayBeScratch = true;
    }

    /** The names of a lambda's fields tell only their places, and that of its class differs between JVMs. */
    ValueSlot child(Field field, Object owner) {
        Class<?> type = field.getDeclaringClass();
        ValueSlot child = child(
                type.isHidden()
                        ? field.getName() + " " + field.getType().getName()
                        : type.getName() + "." + field.getName());
        child.fields.putIfAbsent(field, owner);
        return child;
    }

    /** Holds the positions of the elements. */
    ValueSlot order() {
        return child(ORDER);
    }

    private ValueSlot child(String key) {
        ValueSlot child = children.get(key);
        if (child == null) {
            child = new ValueSlot(this, key);
            children.put(key, child);
        }
        return child;
    }

    void collect(Map<String, ValueSlot> byName) {
        if (!excused) {
            if (parent != null || ofRows) {
                byName.put(name(), this);
            }
            for (ValueSlot child : children.values()) {
                child.collect(byName);
            }
        }
    }

    /** The name of the collection's slot, if this one holds its order. Otherwise null. */
    public String orderOf() {
        return parent != null && name.equals(ORDER) ? parent.name() : null;
    }

    /** Such as {@code a captured Instant} or {@code the field Load.salt}. */
    public String shown() {
        if (orderOf() != null) {
            return "the order of " + parent.shown();
        } else if (fields.isEmpty()) {
            return "a value";
        }
        Field field = fields.keySet().iterator().next();
        return field.getDeclaringClass().isHidden()
                ? "a captured " + field.getType().getSimpleName()
                : "the field " + field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    /** Whether the code of the steps does more with its values than log them. */
    public boolean matters(TaskCode code) {
        if (orderOf() != null) {
            return !parent.isOfRows() && parent.matters(code, BY_POSITION);
        }
        return matters(code, null) && (isOfRows() || !mayBeScratch || !isScratch(code));
    }

    /** Code that sets a calendar's day, and asks only for its fields, does not see its time of day. */
    private boolean isScratch(TaskCode code) {
        return matters(code, RESETS) || (matters(code, SETS_FIELDS) && !matters(code, READS_INSTANT));
    }

    private boolean isOfRows() {
        return ofRows || (parent != null && parent.isOfRows());
    }

    /** @param sought as in {@link LoggedValues} */
    private boolean matters(TaskCode code, Pattern sought) {
        for (Map.Entry<Field, Object> held : fields.entrySet()) {
            Field field = held.getKey();
            Class<?> type = field.getDeclaringClass();
            boolean used = type.isHidden()
                    ? code.inSteps(sought).variableMatters(held.getValue(), indexOfVariable(field))
                    : code.inSteps(sought).fieldMatters(field);
            // A record that is emitted, printed or compared shows all its components.
            if (used || (type.isRecord() && sought == null && parent.matters(code, null))) {
                return true;
            }
        }
        return isOfRows();
    }

    /** The JDK calls them {@code arg$1}, {@code arg$2} and so on. */
    private static int indexOfVariable(Field field) {
        return Integer.parseInt(field.getName().substring(field.getName().indexOf('$') + 1)) - 1;
    }
}
