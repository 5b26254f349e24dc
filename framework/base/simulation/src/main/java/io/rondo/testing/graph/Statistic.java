package io.rondo.testing.graph;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregates;
import io.rondo.api.Function1;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The aggregates of random programs. Each is written twice: with the API, and on a list. */
enum Statistic {
    COUNT,
    COUNT_DISTINCT,
    MIN,
    MAX,
    SUM(Long.class, Double.class, BigDecimal.class),
    MEAN(Long.class, Double.class, Integer.class),
    DEVIATION(Integer.class, Long.class),
    MEDIAN(Long.class, Integer.class),
    /** Exact for as few values as these types have here. */
    APPROXIMATE_DISTINCT(Values.Size.class, Integer.class),
    XOR(Long.class),
    // Those of two functions
    MIN_BY,
    MAX_BY,
    CORR(Integer.class, Long.class);

    /** Empty for all types of keys. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Class<?>> types;

    Statistic(Class<?>... types) {
        this.types = List.of(types);
    }

    boolean takes(Class<?> type) {
        return types.isEmpty() || types.contains(type);
    }

    @SuppressWarnings("unchecked")
    Aggregate<Object, ?> declare(Function1<Object, ?> of, Function1<Object, ?> second) {
        Function1<Object, Long> number = (Function1<Object, Long>) of;
        return switch (this) {
            case COUNT -> Aggregates.count(of);
            case COUNT_DISTINCT -> Aggregates.countDistinct(of);
            case MIN -> Aggregates.min(of);
            case MAX -> Aggregates.max(of);
            case SUM -> Aggregates.sum(number);
            case MEAN -> Aggregates.mean(number);
            case DEVIATION -> Aggregates.deviation(number);
            case MEDIAN -> Aggregates.median(number);
            case APPROXIMATE_DISTINCT -> Aggregates.approximateDistinct(of);
            case XOR -> Aggregates.fold(number, (left, right) -> left ^ right);
            case MIN_BY -> Aggregates.minBy(of, second);
            case MAX_BY -> Aggregates.maxBy(of, second);
            case CORR -> Aggregates.corr(number, (Function1<Object, Long>) second);
        };
    }

    /** @param seconds the results of the second function for the same values; empty if there is none */
    Object of(List<Object> firsts, List<Object> seconds) {
        Comparator<Integer> bySecond = Comparator.comparing(seconds::get, Values::compare);
        Stream<Integer> rows = IntStream.range(0, seconds.size()).boxed().filter(row -> seconds.get(row) != null);
        return switch (this) {
            case MIN_BY -> rows.min(bySecond).map(firsts::get).orElse(null);
            case MAX_BY -> rows.max(bySecond).map(firsts::get).orElse(null);
            case CORR -> {
                List<Integer> both = rows.filter(row -> firsts.get(row) != null).toList();
                yield correlation(
                        both.stream().map(firsts::get).toList(),
                        both.stream().map(seconds::get).toList());
            }
            default -> of(firsts);
        };
    }

    private static Double correlation(List<Object> xs, List<Object> ys) {
        if (Set.copyOf(xs).size() < 2 || Set.copyOf(ys).size() < 2) {
            return null;
        }
        double meanX = mean(xs);
        double meanY = mean(ys);
        double products = IntStream.range(0, xs.size())
                .mapToDouble(i ->
                        (((Number) xs.get(i)).doubleValue() - meanX) * (((Number) ys.get(i)).doubleValue() - meanY))
                .sum();
        return products / (xs.size() - 1) / deviation(xs, meanX) / deviation(ys, meanY);
    }

    private Object of(List<Object> withNulls) {
        List<Object> all = withNulls.stream()
                .filter(Objects::nonNull)
                .sorted(Values::compare)
                .toList();
        int size = all.size();
        if (size == 0) {
            return this == COUNT || this == COUNT_DISTINCT || this == APPROXIMATE_DISTINCT ? Long.valueOf(0) : null;
        }
        return switch (this) {
            case COUNT -> Long.valueOf(size);
            case COUNT_DISTINCT, APPROXIMATE_DISTINCT ->
                all.stream().map(Values::plain).distinct().count();
            case MIN -> all.get(0);
            case MAX -> all.get(size - 1);
            case SUM -> all.stream().reduce(Statistic::plus).orElseThrow();
            case MEAN -> mean(all);
            case DEVIATION -> size == 1 ? null : deviation(all, mean(all));
            case MEDIAN -> mean(List.of(all.get(size / 2), all.get((size - 1) / 2)));
            case XOR -> all.stream().reduce((a, b) -> (Long) a ^ (Long) b).orElseThrow();
            case MIN_BY, MAX_BY, CORR -> throw new IllegalStateException(this + " takes two functions");
        };
    }

    static Object plus(Object left, Object right) {
        if (left instanceof BigDecimal decimal) {
            return decimal.add((BigDecimal) right);
        } else if (left instanceof Double number) {
            return number + (Double) right;
        }
        return (Long) left + (Long) right;
    }

    private static double mean(List<Object> all) {
        return all.stream().mapToDouble(one -> ((Number) one).doubleValue()).sum() / all.size();
    }

    private static Double deviation(List<Object> all, double mean) {
        return Math.sqrt(all.stream()
                        .mapToDouble(one -> Math.pow(((Number) one).doubleValue() - mean, 2))
                        .sum()
                / (all.size() - 1));
    }
}
