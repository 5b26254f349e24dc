package io.rondo.formats.table;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The names and types of the columns of {@linkplain Row rows}. Every column may have nulls. Immutable. */
public final class Schema implements Stateless {
    /** No columns, to begin with. */
    public static final Schema EMPTY = new Schema(List.of(), false);

    private final List<Member> members;
    private final boolean sampled;
    private final Map<String, Integer> positions = new HashMap<>();
    private final Class<?>[] classes;
    private volatile Class<Row> rowClass;

    /** @param sampled whether the columns are found in some rows, so that readers must refuse values outside them */
    Schema(List<Member> members, boolean sampled) {
        this.members = Shapes.normalised(members);
        this.sampled = sampled;
        this.classes = this.members.stream()
                .map(member -> Shapes.classOf(member.shape()))
                .toArray(Class<?>[]::new);
        for (Member member : this.members) {
            if (positions.put(member.name(), positions.size()) != null) {
                throw refusal("Two columns would be called " + member.name());
            }
        }
    }

    /** The columns of a record, a bean or a data class. Enums become text, and sets and arrays lists. */
    public static Schema of(Class<?> type) {
        return GeneratedClass.of(type)
                .map(generated -> (Schema) generated.description())
                .orElseGet(() -> new Schema(Shapes.membersOf(RowType.of(type)), false));
    }

    public List<String> names() {
        return members.stream().map(Member::name).toList();
    }

    /** The class of a column's values: a scalar's, or {@code List}, {@code Map} or {@code Row}. */
    public Class<?> typeOf(String column) {
        return classes[positionOf(column)];
    }

    /**
     * The same with one more column at the end, or with another type for the column of this name.
     *
     * @param type a number's, String, Boolean, {@code byte[]}, UUID or one of {@code java.time}
     */
    public Schema with(String column, Class<?> type) {
        if (!Shapes.isScalar(type)) {
            throw new IllegalPlan("The column " + column + " cannot have the type " + type.getTypeName()
                    + ". Choose among " + Shapes.scalarNames() + ".");
        }
        return with(column, new Shape.Scalar(type));
    }

    /** The same for a BigDecimal with other digits than the 38 and 18 of {@link io.rondo.formats.row.Decimal}. */
    public Schema withDecimal(String column, int precision, int scale) {
        if (precision < 1 || scale < 0 || scale > precision) {
            throw new IllegalPlan(
                    "The column " + column + " needs a precision of 1 or more, and a scale from 0 to the precision.");
        }
        return with(column, new Shape.Scalar(BigDecimal.class, "", precision, scale));
    }

    Schema with(String column, Shape shape) {
        List<Member> changed = new ArrayList<>(members);
        Integer position = positions.get(column);
        if (position == null) {
            changed.add(new Member(column, shape));
        } else {
            changed.set(
                    position, new Member(column, shape, members.get(position).optional()));
        }
        return new Schema(changed, sampled);
    }

    /** The same with a {@link io.rondo.formats.row.Column#pattern} by which a column of numbers or times is read from text. */
    public Schema withPattern(String column, String pattern) {
        if (!(members.get(positionOf(column)).shape() instanceof Shape.Scalar old)) {
            throw refusal("The column " + column + " is nested, and cannot have a pattern");
        }
        return with(column, new Shape.Scalar(old.type(), pattern, old.precision(), old.scale()));
    }

    /** Only these columns, in this order. */
    public Schema select(List<String> columns) {
        return new Schema(
                columns.stream().map(column -> members.get(positionOf(column))).toList(), false);
    }

    Schema rename(String column, String name) {
        List<Member> changed = new ArrayList<>(members);
        Member old = members.get(positionOf(column));
        changed.set(positionOf(column), new Member(name, old.shape(), old.optional()));
        return new Schema(changed, false);
    }

    /**
     * The class of these rows, for every method that takes the class of a record, such as {@code Csv.rows} and {@code
     * Jdbc.table}.
     *
     * @throws IllegalPlan without a column, or with more than 1,000
     */
    public Class<Row> rowClass() {
        Class<Row> known = rowClass;
        if (known == null) {
            known = GeneratedRows.classOf(this);
            rowClass = known;
        }
        return known;
    }

    /**
     * Makes a row of one value for each column.
     *
     * @throws IllegalPlan if their number or a type is wrong
     */
    public Row row(Object... values) {
        if (values.length != classes.length) {
            throw refusal("A row needs " + classes.length + " values, not " + values.length);
        }
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null && !classes[i].isInstance(values[i])) {
                throw wrongType(i, values[i].getClass());
            }
        }
        return RowType.of(rowClass()).create(values);
    }

    /** -1 if there is no such column. */
    int find(String column) {
        return positions.getOrDefault(column, -1);
    }

    /** Whether both have the same {@link #rowClass}, without making it. */
    boolean hasClassOf(Schema other) {
        return sampled == other.sampled && members.equals(other.members);
    }

    int positionOf(String column) {
        Integer position = positions.get(column);
        if (position == null) {
            throw refusal("There is no column " + column);
        }
        return position;
    }

    int positionOf(String column, Class<?> type) {
        int position = positionOf(column);
        if (!(type.isPrimitive() ? Shapes.boxed(type) : type).isAssignableFrom(classes[position])) {
            throw wrongType(position, type);
        }
        return position;
    }

    private IllegalPlan wrongType(int position, Class<?> type) {
        return refusal("The column " + members.get(position).name() + " has the type "
                + classes[position].getSimpleName() + ", not " + type.getSimpleName());
    }

    IllegalPlan refusal(String problem) {
        return new IllegalPlan(problem + ". The columns are: " + this + ".");
    }

    List<Member> members() {
        return members;
    }

    /** Whether the types were guessed from a sample of a file. */
    public boolean isSampled() {
        return sampled;
    }

    /** Whether the other has the same names and types in the same order. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Schema that && Shapes.bare(members).equals(Shapes.bare(that.members));
    }

    @Override
    public int hashCode() {
        return names().hashCode();
    }

    /** Such as {@code id Long, price BigDecimal(8,2)}. */
    @Override
    public String toString() {
        return Shapes.describe(members);
    }
}
