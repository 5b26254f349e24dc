package io.rondo.formats.parquet;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.parquet.Condition.Operator;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * A condition on the rows of a Parquet input or an Iceberg table. Exactly the rows that meet it are read, and row groups whose statistics
 * rule it out are not fetched.
 *
 * <p>A column is a component of the record. Values are converted to its type, so "2024-01-31" will do for a LocalDate.
 * Text, enums and UUIDs compare by the bytes of their text. Null and NaN meet no comparison.
 */
public final class Where {
    /** The condition that all rows meet. */
    public static final Where ALL = new Where("true", type -> RowFilter.ALL, type -> new Condition.AllOf(List.of()));

    private final String text;
    private final Function<RowType<?>, RowFilter> filter;
    private final Function<RowType<?>, Condition> parts;

    private Where(String text, Function<RowType<?>, RowFilter> filter, Function<RowType<?>, Condition> parts) {
        this.text = text;
        this.filter = filter;
        this.parts = parts;
    }

    public static Where equalTo(String column, Object value) {
        return comparison(column, "=", Operator.EQUAL, value, sign -> sign == 0);
    }

    public static Where notEqualTo(String column, Object value) {
        return comparison(column, "<>", Operator.NOT_EQUAL, value, sign -> sign != 0);
    }

    public static Where lessThan(String column, Object value) {
        return comparison(column, "<", Operator.LESS, value, sign -> sign < 0);
    }

    public static Where atMost(String column, Object value) {
        return comparison(column, "<=", Operator.AT_MOST, value, sign -> sign <= 0);
    }

    public static Where greaterThan(String column, Object value) {
        return comparison(column, ">", Operator.GREATER, value, sign -> sign > 0);
    }

    public static Where atLeast(String column, Object value) {
        return comparison(column, ">=", Operator.AT_LEAST, value, sign -> sign >= 0);
    }

    /** Includes both ends, as in SQL. */
    public static Where between(String column, Object low, Object high) {
        return atLeast(column, low).and(atMost(column, high));
    }

    public static Where in(String column, Collection<?> values) {
        // The text is part of the plan's fingerprint, and the order of a set differs between processes.
        String text = values.stream()
                .map(value -> equalTo(column, value).toString())
                .sorted()
                .collect(Collectors.joining(" or ", "(", ")"));
        List<?> members = List.copyOf(values);
        return new Where(
                text,
                type -> ColumnFilters.membership(type, column, members),
                type -> ColumnFilters.part(type, column, Operator.IN, members));
    }

    public static Where isNull(String column) {
        return new Where(
                column + " is null",
                type -> ColumnFilters.nullness(type, column, true),
                type -> ColumnFilters.part(type, column, Operator.IS_NULL, List.of()));
    }

    public static Where isNotNull(String column) {
        return new Where(
                column + " is not null",
                type -> ColumnFilters.nullness(type, column, false),
                type -> ColumnFilters.part(type, column, Operator.IS_NOT_NULL, List.of()));
    }

    public Where and(Where other) {
        return combined(List.of(this, other), " and ", RowFilter::allOf, Condition.AllOf::new);
    }

    public Where or(Where other) {
        return combined(List.of(this, other), " or ", RowFilter::anyOf, Condition.AnyOf::new);
    }

    private static Where comparison(String column, String symbol, Operator operator, Object value, IntPredicate signs) {
        if (value == null) {
            throw new IllegalPlan("The column " + column + " is compared with null. Use Where.isNull.");
        }
        return new Where(
                column + " " + symbol + " " + ScalarType.format(value),
                type -> ColumnFilters.comparison(type, column, value, signs),
                type -> ColumnFilters.part(type, column, operator, List.of(value)));
    }

    private static Where combined(
            List<Where> parts,
            String operator,
            Function<List<RowFilter>, RowFilter> combine,
            Function<List<Condition>, Condition> join) {
        return new Where(
                parts.stream().map(Where::toString).collect(Collectors.joining(operator, "(", ")")),
                type -> combine.apply(parts.stream().map(part -> part.on(type)).toList()),
                type -> join.apply(parts.stream().map(part -> part.parts(type)).toList()));
    }

    RowFilter on(RowType<?> type) {
        return filter.apply(type);
    }

    Condition parts(RowType<?> type) {
        return parts.apply(type);
    }

    @Override
    public String toString() {
        return text;
    }
}
