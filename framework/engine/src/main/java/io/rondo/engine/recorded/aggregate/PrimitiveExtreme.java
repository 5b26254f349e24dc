package io.rondo.engine.recorded.aggregate;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Orders;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Comparator;
import java.util.Set;

/**
 * An {@link Extreme} whose rank is a number or a time, and whose result is a number. It lies in columns of primitives.
 *
 * @param rank has the order of the ranks, together with the nanoseconds of a time
 * @param result as a {@link Column} holds it
 */
record PrimitiveExtreme(long rank, int nanos, long result, boolean isNull) {
    private static final Set<Class<?>> RANKS =
            Set.of(Long.class, Integer.class, Double.class, LocalDate.class, LocalDateTime.class, Instant.class);

    static boolean canHold(Class<?> rank, Class<?> result) {
        return RANKS.contains(rank) && Column.holdsNumbers(result);
    }

    static Statistic statistic(DataType results, boolean largest) {
        Class<?> box = results.type();
        Comparator<Object> ties = Orders.byBytes(Codecs.value(results));
        int sign = largest ? -1 : 1;
        return Statistic.immutable(
                PrimitiveExtreme.class,
                one -> of((Extreme) one),
                (left, right) -> {
                    int order =
                            left.rank != right.rank ? Long.compare(right.rank, left.rank) : right.nanos - left.nanos;
                    boolean replaces =
                            (order == 0 ? ties.compare(right.boxed(box), left.boxed(box)) : sign * order) < 0;
                    return new PrimitiveExtreme(
                            replaces ? right.rank : left.rank,
                            replaces ? right.nanos : left.nanos,
                            replaces ? right.result : left.result,
                            replaces ? right.isNull : left.isNull);
                },
                state -> state.boxed(box),
                box);
    }

    private static PrimitiveExtreme of(Extreme one) {
        long rank;
        int nanos = 0;
        if (one.rank() instanceof Double number) {
            long bits = Double.doubleToLongBits(number);
            rank = bits < 0 ? bits ^ Long.MAX_VALUE : bits;
        } else if (one.rank() instanceof LocalDateTime time) {
            rank = time.toEpochSecond(ZoneOffset.UTC);
            nanos = time.get(ChronoField.NANO_OF_SECOND);
        } else if (one.rank() instanceof Instant time) {
            rank = time.getEpochSecond();
            nanos = time.getNano();
        } else {
            rank = one.rank() instanceof LocalDate day ? day.toEpochDay() : ((Number) one.rank()).longValue();
        }
        return new PrimitiveExtreme(
                rank, nanos, one.result() == null ? 0 : Column.number(one.result()), one.result() == null);
    }

    private Object boxed(Class<?> box) {
        return isNull ? null : Column.box(result, box);
    }
}
