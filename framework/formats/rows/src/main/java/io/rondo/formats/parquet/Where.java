package io.rondo.formats.parquet;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * A condition on the rows of a Parquet input. Exactly the rows that meet it are read, and row groups whose statistics
 * rule it out are not fetched.
 *
 * <p>A column is a component of the record. Values are converted to its type, so "2024-01-31" will do for a LocalDate.
 * Text, enums and UUIDs compare by the bytes of their text. Null and NaN meet no comparison.
 */
public final class Where {
    /** The condition that all rows meet. */
    public static final Where ALL = new Where("true", type -> RowFilter.ALL);

    private final String text;
    private final Function<RowType<?>, RowFilter> filter;

    private Where(String text, Function<RowType<?>, RowFilter> filter) {
        this.text = text;
        this.filter = filter;
    }

    public static Where equalTo(String column, Object value) {
        return comparison(column, "=", value, sign -> sign == 0);
    }

    public static Where notEqualTo(String column, Object value) {
        return comparison(column, "<>", value, sign -> sign != 0);
    }

    public static Where lessThan(String column, Object value) {
        return comparison(column, "<", value, sign -> sign < 0);
    }

    public static Where atMost(String column, Object value) {
        return comparison(column, "<=", value, sign -> sign <= 0);
    }

    public static Where greaterThan(String column, Object value) {
        return comparison(column, ">", value, sign -> sign > 0);
    }

    public static Where atLeast(String column, Object value) {
        return comparison(column, ">=", value, sign -> sign >= 0);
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
        return new Where(text, type -> ColumnFilters.membership(type, column, members));
    }

    public static Where isNull(String column) {
        return new Where(column + " is null", type -> ColumnFilters.nullness(type, column, true));
    }

    public static Where isNotNull(String column) {
        return new Where(column + " is not null", type -> ColumnFilters.nullness(type, column, false));
    }

    public Where and(Where other) {
        return combined(List.of(this, other), " and ", RowFilter::allOf);
    }

    public Where or(Where other) {
        return combined(List.of(this, other), " or ", RowFilter::anyOf);
    }

    private static Where comparison(String column, String operator, Object value, IntPredicate signs) {
        if (value == null) {
            throw new IllegalPlan("The column " + column + " is compared with null. Use Where.isNull.");
        }
        return new Where(
                column + " " + operator + " " + ScalarType.format(value),
                type -> ColumnFilters.comparison(type, column, value, signs));
    }

    private static Where combined(List<Where> parts, String operator, Function<List<RowFilter>, RowFilter> combine) {
        return new Where(
                parts.stream().map(Where::toString).collect(Collectors.joining(operator, "(", ")")),
                type -> combine.apply(parts.stream().map(part -> part.on(type)).toList()));
    }

    RowFilter on(RowType<?> type) {
        return filter.apply(type);
    }

    @Override
    public String toString() {
        return text;
    }
}
