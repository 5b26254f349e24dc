package io.rondo.plan.aggregate;

import io.rondo.api.Aggregate;
import io.rondo.api.IllegalPlan;
import io.rondo.plan.codec.Codec;
import io.rondo.plan.codec.Codecs;
import io.rondo.plan.codec.Copies;
import io.rondo.plan.codec.DataType;
import io.rondo.plan.codec.NullFirstCodec;
import io.rondo.plan.codec.Orders;
import io.rondo.plan.codec.ResultTypes;
import io.rondo.plan.codec.ValueCodec;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * How one {@link Aggregate} is computed. None of its functions is given null.
 *
 * @param start makes the state of a single value, which the aggregate's function has extracted
 * @param states encodes states, and null
 * @param ofNothing the result if all values were null
 * @param type of the result
 */
record Statistic(
        UnaryOperator<Object> start,
        BinaryOperator<Object> merge,
        Codec<Object> states,
        UnaryOperator<Object> finish,
        Object ofNothing,
        DataType type) {
    private static final DataType LONG = DataType.of(Long.class);
    private static final DataType DOUBLE = DataType.of(Double.class);
    private static final UnaryOperator<Object> SAME = UnaryOperator.identity();

    /**
     * Merged as in Chan, Golub and LeVeque (1979), which stays accurate for numbers far from zero.
     *
     * @param squares the sum of squared differences from the mean
     */
    private record Moments(long count, double sum, double squares) {
        double mean() {
            return sum / count;
        }

        double deviation() {
            return Math.sqrt(squares / (count - 1));
        }

        Moments plus(Moments other) {
            double distance = other.mean() - mean();
            long all = count + other.count;
            return new Moments(
                    all, sum + other.sum, squares + other.squares + distance * distance * count * other.count / all);
        }
    }

    static Statistic of(Aggregate<?, ?> aggregate) {
        return switch (aggregate.kind()) {
            case COUNT -> sum(LONG);
            case SUM -> sum(ResultTypes.of(aggregate.of(), "sum"));
            case MIN -> extreme(aggregate, "min", BinaryOperator::minBy);
            case MAX -> extreme(aggregate, "max", BinaryOperator::maxBy);
            case MEAN -> moments(state -> ((Moments) state).mean());
            case DEVIATION -> moments(state -> ((Moments) state).deviation());
            case APPROXIMATE_DISTINCT -> distinct(Codecs.key(ResultTypes.of(aggregate.of(), "approximateDistinct")));
        };
    }

    private static Statistic extreme(
            Aggregate<?, ?> aggregate, String name, Function<Comparator<Object>, BinaryOperator<Object>> choose) {
        DataType type = ResultTypes.of(aggregate.of(), name);
        return new Statistic(
                Copies.of(type), choose.apply(Orders.comparator(type, name)), Codecs.value(type), SAME, null, type);
    }

    /** Ints and floats are added as longs and doubles, so that only the whole sum must fit their type. */
    private static Statistic sum(DataType type) {
        if (type.type() == Integer.class) {
            return new Statistic(
                    one -> ((Integer) one).longValue(),
                    addition(Long.class),
                    Codecs.value(LONG),
                    Statistic::toInt,
                    null,
                    type);
        }
        if (type.type() == Float.class) {
            return new Statistic(
                    one -> ((Float) one).doubleValue(),
                    addition(Double.class),
                    Codecs.value(DOUBLE),
                    sum -> ((Double) sum).floatValue(),
                    null,
                    type);
        }
        return new Statistic(SAME, addition(type.type()), Codecs.value(type), SAME, null, type);
    }

    private static Object toInt(Object state) {
        long sum = (Long) state;
        if (sum != (int) sum) {
            throw new ArithmeticException(
                    "The sum " + sum + " does not fit an int. Let the function of sum return a long.");
        }
        return (int) sum;
    }

    private static BinaryOperator<Object> addition(Class<?> type) {
        if (type == Long.class) {
            return (left, right) -> Math.addExact((Long) left, (Long) right);
        } else if (type == Double.class) {
            return (left, right) -> (Double) left + (Double) right;
        } else if (type == BigInteger.class) {
            return (left, right) -> ((BigInteger) left).add((BigInteger) right);
        } else if (type == BigDecimal.class) {
            return (left, right) -> ((BigDecimal) left).add((BigDecimal) right);
        }
        throw new IllegalPlan(
                "sum cannot add values of " + type.getName() + ". Let its function return a long or a double.");
    }

    private static Statistic moments(UnaryOperator<Object> finish) {
        return new Statistic(
                one -> new Moments(1, ((Number) one).doubleValue(), 0),
                (left, right) -> ((Moments) left).plus((Moments) right),
                Codecs.value(DataType.of(Moments.class)),
                finish,
                null,
                DOUBLE);
    }

    private static Statistic distinct(Codec<Object> values) {
        return new Statistic(
                one -> DistinctCount.of(values.encode(one)),
                (left, right) -> ((DistinctCount) left).merge((DistinctCount) right),
                new NullFirstCodec<>(new ValueCodec<>(
                        "distinct", (state, out) -> ((DistinctCount) state).write(out), DistinctCount::read)),
                state -> ((DistinctCount) state).estimate(),
                0L,
                LONG);
    }
}
