package io.rondo.formats.row;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.Advice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The columns of a record, a bean or a Kotlin data class, all of which are called records here. A reader finds its columns with {@link #positionsIn}, converts their values with
 * {@link ScalarType#convert} and calls {@link #create}; a writer calls {@link #get}. Safe for several threads.
 */
public final class RowType<R> implements ColumnType {
    /** What the user of a command can do about a file that lacks a column. */
    public static final String OTHER_COLUMNS = "Copy files with other columns apart";

    private static final int LISTED_COLUMNS = 40;

    /** Each task asks again, and new method handles would have to be compiled again too. */
    private static final ClassValue<RowType<?>> KNOWN = new ClassValue<>() {
        @Override
        protected RowType<?> computeValue(Class<?> type) {
            return new RowType<>(type, ColumnTypes.fields(DataType.of(type), 0));
        }
    };

    /**
     * A component of the record.
     *
     * @param name the name of its column
     * @param component its name in Java
     * @param optional whether an input may lack the column
     */
    public record Field(String name, String component, ColumnType type, boolean optional) {}

    private final Class<R> javaClass;
    private final List<Field> fields;
    private final Map<String, Integer> byName = new HashMap<>();
    private final Map<String, Integer> byLooseName = new HashMap<>();
    /** Null if the type is {@link #untyped}. */
    private final RowClass rowClass;

    /** The fields whose component is an Optional of their type. */
    private final BitSet wrapped = new BitSet();

    /** By field; null where a column holds the component's own value. */
    private final StoredForm[] forms;

    private final boolean converts;

    /** By field: the value for an input without the column, or the {@link BadValue} if it does not fit. */
    private final Map<Integer, Object> defaults = new HashMap<>();

    /**
     * Looks at a class, which need not be public.
     *
     * @throws IllegalPlan if it is of another kind, or has a component that cannot be a column
     */
    @SuppressWarnings("unchecked")
    public static <R> RowType<R> of(Class<R> type) {
        return (RowType<R>) KNOWN.get(type);
    }

    /** A type for reading without a record class: a row is the array of its values. */
    public static RowType<Object[]> untyped(List<Field> fields) {
        return new RowType<>(Object[].class, List.copyOf(fields));
    }

    RowType(Class<R> javaClass, List<Field> fields) {
        this.javaClass = javaClass;
        this.fields = fields;
        for (int i = 0; i < fields.size(); i++) {
            String name = fields.get(i).name();
            if (byName.put(name, i) != null) {
                throw new IllegalPlan(javaClass.getName() + " has two columns called " + name + ". Rename one.");
            }
            byLooseName.merge(loose(name), i, (one, other) -> -1);
        }
        rowClass = javaClass == Object[].class ? null : RowClass.of(javaClass);
        forms = new StoredForm[rowClass == null ? 0 : rowClass.components().size()];
        for (int i = 0; i < forms.length; i++) {
            wrapped.set(i, rowClass.components().get(i).type() == Optional.class);
            forms[i] = StoredForm.of(rowClass.components().get(i), javaClass);
        }
        converts = !wrapped.isEmpty() || Arrays.stream(forms).anyMatch(Objects::nonNull);
    }

    /** A copy without defaults. */
    private RowType(RowType<R> other) {
        javaClass = other.javaClass;
        fields = other.fields;
        byName.putAll(other.byName);
        byLooseName.putAll(other.byLooseName);
        rowClass = other.rowClass;
        wrapped.or(other.wrapped);
        forms = other.forms;
        converts = other.converts;
    }

    /** The same type for an input that may lack these columns, and then has the given texts, or nulls, in all rows. */
    public RowType<R> withDefaults(Map<String, String> columns) {
        if (columns.isEmpty()) {
            return this;
        }
        RowType<R> copy = new RowType<>(this);
        columns.forEach((name, text) -> {
            int field = fieldOf(name);
            if (field >= 0 && fields.get(field).type() instanceof ScalarType scalar) {
                try {
                    copy.defaults.put(field, text == null ? null : scalar.parse(text));
                } catch (BadValue e) {
                    copy.defaults.put(field, e.in(name));
                }
            }
        });
        return copy;
    }

    /** Some of the fields, for a writer that is given their columns. It can neither make records nor take them apart. */
    public RowType<R> only(int[] kept) {
        return new RowType<>(
                javaClass, Arrays.stream(kept).mapToObj(fields::get).toList());
    }

    /**
     * The value of a field whose column the input lacks: its default, or null. Throws {@link BadValue} if the default
     * does not fit.
     */
    public Object absent(int field) {
        Object value = defaults.get(field);
        if (value instanceof BadValue bad) {
            throw bad;
        }
        return value;
    }

    /** Whether the rows of an input that lacks a field's column are bad. */
    public boolean refusesAbsent(int field) {
        Object value = defaults.get(field);
        return value == null ? !fields.get(field).type().nullable() : value instanceof BadValue;
    }

    /**
     * Whether {@link #create} may refuse values that each fit their field.
     *
     * @param positions as {@link #positionsIn} gives them
     */
    public boolean mayRefuse(int[] positions) {
        return runsCode()
                || IntStream.range(0, positions.length).anyMatch(field -> positions[field] < 0 && refusesAbsent(field));
    }

    /** Whether {@link #create} runs code of the user's, which needs all values and may refuse them. */
    public boolean runsCode() {
        return rowClass != null
                && (!PlainRecords.isPlainRow(javaClass) || Arrays.stream(forms).anyMatch(Objects::nonNull));
    }

    /** Whether {@link #withDefaults} has given a field a value, or a null. */
    public boolean hasDefault(int field) {
        return defaults.containsKey(field);
    }

    /** The values with which a row begins: those of the fields that {@link #positionsIn} has not found, and nulls. */
    public Object[] blankRow(int[] positions) {
        Object[] values = new Object[positions.length];
        Arrays.setAll(values, field -> positions[field] < 0 ? absent(field) : null);
        return values;
    }

    public Class<R> javaClass() {
        return javaClass;
    }

    /** Whether a component has another type than its field: an Optional, a Date, or a class with a registered codec. */
    public boolean converts() {
        return converts;
    }

    /** The components, in the order of their declaration. */
    public List<Field> fields() {
        return fields;
    }

    /**
     * The types of the fields, for a format without nested values.
     *
     * @param format its name, for the message
     * @throws IllegalPlan if a field is a record, a list or a map
     */
    public List<ScalarType> scalars(String format) {
        List<ScalarType> scalars = new ArrayList<>();
        for (Field field : fields) {
            if (!(field.type() instanceof ScalarType scalar)) {
                throw new IllegalPlan("The component " + field.component() + " of "
                        + (GeneratedClass.of(javaClass).isPresent() ? this : javaClass.getName()) + " is "
                        + field.type() + ", and " + format + " has no nested values. Use a flat record.");
            }
            scalars.add(scalar);
        }
        return List.copyOf(scalars);
    }

    /**
     * The index of the field for a column, or -1. Unless a name is equal, case, underscores, hyphens and spaces are
     * ignored.
     */
    public int fieldOf(String column) {
        Integer exact = byName.get(column);
        return exact != null ? exact : byLooseName.getOrDefault(loose(column), -1);
    }

    /** A leading underscore counts, since systems mark their own columns so: {@code _id} is not {@code id}. */
    private static String loose(String name) {
        StringBuilder loose = new StringBuilder(name.startsWith("_") ? "_" : "");
        String lower = name.toLowerCase(Locale.ROOT);
        for (int i = 0; i < lower.length(); i++) {
            char each = lower.charAt(i);
            if (each != '_' && each != '-' && !TextParsers.isSpace(each)) {
                loose.append(each);
            }
        }
        return loose.toString();
    }

    /**
     * The position of each field among the columns of an input; -1 if it lacks one that is optional or has a default.
     *
     * @throws BadValue if a field has no column, or two
     */
    public int[] positionsIn(List<String> columns) {
        int[] positions = new int[fields.size()];
        Arrays.fill(positions, -1);
        Set<String> present = new HashSet<>(columns);
        for (int i = 0; i < columns.size(); i++) {
            int field = fieldOf(columns.get(i));
            if (field < 0) {
                continue;
            }
            String name = fields.get(field).name();
            if (name.equals(columns.get(i)) || !present.contains(name)) {
                if (positions[field] >= 0) {
                    throw new BadValue("the columns " + columns.get(positions[field]) + " and " + columns.get(i)
                            + " both match " + name + " of " + this);
                }
                positions[field] = i;
            }
        }
        for (int i = 0; i < positions.length; i++) {
            if (positions[i] < 0 && !fields.get(i).optional() && !defaults.containsKey(i)) {
                var advice = new Advice("Rename the component, or annotate it with @Column", OTHER_COLUMNS);
                throw advice.on(
                        new BadValue("there is no column " + fields.get(i).name() + " for " + this + " among "
                                + columns.stream()
                                        .limit(LISTED_COLUMNS)
                                        .map(BadValue::quoted)
                                        .collect(Collectors.joining(", "))
                                + (columns.size() > LISTED_COLUMNS ? " and more" : "")
                                + ". " + advice));
            }
        }
        return positions;
    }

    /**
     * Makes a record of one value for each field; null is an empty Optional. The array may be used again.
     *
     * @throws BadValue if a primitive's value is null, or if the constructor refuses the values
     */
    public R create(Object[] values) {
        if (rowClass == null) {
            return javaClass.cast(values.clone());
        }
        try {
            return javaClass.cast(rowClass.create(converts ? converted(values) : values));
        } catch (BadValue | Error e) {
            throw e;
        } catch (Throwable e) {
            throw refusal(values, e);
        }
    }

    private Object[] converted(Object[] values) {
        Object[] arguments = values.clone();
        for (int field = 0; field < arguments.length; field++) {
            if (wrapped.get(field)) {
                arguments[field] = Optional.ofNullable(values[field]);
            } else if (forms[field] != null && values[field] != null) {
                try {
                    arguments[field] = forms[field].fromColumn().apply(values[field]);
                } catch (RuntimeException e) {
                    throw (e instanceof BadValue bad ? bad : new BadValue("its codec threw " + e, e))
                            .in(fields.get(field).name());
                }
            }
        }
        return arguments;
    }

    private BadValue refusal(Object[] values, Throwable cause) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && fields.get(i).type() instanceof ScalarType scalar && !scalar.nullable()) {
                return missing(i);
            } else if (values[i] == null && rowClass.refusesNull(i)) {
                return new BadValue("the value is missing, and " + fields.get(i).component() + " of " + this
                                + " cannot be null. Put a ? after its type, or give it a default value")
                        .in(fields.get(i).name());
            }
        }
        return refusal(cause);
    }

    /** The failure of a row for which the constructor has thrown. */
    public BadValue refusal(Throwable cause) {
        return new BadValue(rowClass.makers() + " of " + this + " threw " + cause, cause);
    }

    /** The failure of a row that has no value for a primitive field. */
    public BadValue missing(int field) {
        return new BadValue("the value is missing, and " + fields.get(field).type() + " cannot be null. Declare it as "
                        + classOf(field).getSimpleName())
                .in(fields.get(field).name());
    }

    /** The class of a scalar field's values, which is the box of a primitive; Object for a nested field. */
    public Class<?> classOf(int field) {
        return fields.get(field).type() instanceof ScalarType scalar ? scalar.javaClass() : Object.class;
    }

    /** The value of a record's field; that within an Optional, or null. */
    public Object get(Object record, int field) {
        try {
            Object given = rowClass.get(record, field);
            Object value = given instanceof Optional<?> optional ? optional.orElse(null) : given;
            return value == null || forms[field] == null
                    ? value
                    : forms[field].toColumn().apply(value);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new BadValue("the accessor threw " + e, e);
        }
    }

    @Override
    public String toString() {
        if (GeneratedClass.of(javaClass).isPresent()) {
            return "the rows";
        }
        return (javaClass.isRecord() || rowClass == null ? "the record " : "the class ") + javaClass.getSimpleName();
    }

    /** Whether a component is converted from its column, by code that may refuse a value. */
    public boolean hasStoredForms() {
        return Arrays.stream(forms).anyMatch(Objects::nonNull);
    }
}
