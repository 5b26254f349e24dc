package io.rondo.formats.parquet;

import io.rondo.formats.row.RowType;
import java.util.List;

/** The parts of a {@link Where} for one record class, for a source that can skip whole files by them. */
public sealed interface Condition {
    /** Throws {@link io.rondo.api.IllegalPlan} if the condition does not fit the record. */
    static Condition of(Where where, RowType<?> type) {
        return where.parts(type);
    }

    enum Operator {
        EQUAL,
        NOT_EQUAL,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        IN,
        IS_NULL,
        IS_NOT_NULL
    }

    /** @param values of the field's class; one that stands for null is null */
    record OnField(int field, Operator operator, List<Object> values) implements Condition {}

    /** Without parts, all rows meet it. */
    record AllOf(List<Condition> parts) implements Condition {}

    record AnyOf(List<Condition> parts) implements Condition {}
}
