package io.rondo.testing.graph;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregates;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The steps of random programs. Each is written twice: with the API, and on lists. */
enum RandomStep {
    MAP,
    MAP_WITH_KEY,
    FLAT_MAP,
    FILTER,
    KEY_BY,
    MAPPER,
    UNION,
    DISTINCT,
    SORTED,
    SORTED_BY,
    SORTED_BY_DESCENDING,
    TOP,
    BOTTOM,
    LIMIT_OF_SORT,
    LIMIT_OF_SORTED_KEYS,
    LIMIT_OF_MAPPED_SORT,
    JOIN,
    JOIN_SWAPPED,
    LEFT_JOIN,
    FULL_JOIN,
    JOIN_BY_FUNCTIONS,
    SEMI_JOIN,
    ANTI_JOIN,
    COGROUP,
    LOOKUP,
    LOOKUP_IN_REDUCER,
    FOLD,
    COUNT,
    AGGREGATE,
    MOMENTS,
    LIST_OF_AGGREGATES,
    COUNT_DISTINCT,
    AGGREGATE_OF_ALL,
    TOP_OF_GROUP,
    SECONDARY_SORT,
    SESSIONS,
    ROW_NUMBER,
    RANK,
    DENSE_RANK,
    LAG,
    RUNNING,
    REDUCER,
    PARTITIONER,
    REDUCERS;

    private static final Comparator<Row> BY_RANK =
            Comparator.comparing(Row::value).thenComparing(Row::key);

    private record Rank(long value, String key) {}

    /** Emits half of its records only at its end. */
    private static final class Late implements Mapper<String, Long, String, Long> {
        private final List<Row> kept = new ArrayList<>();

        @Override
        public void map(String key, Long value, Emitter<String, Long> out) {
            if (value % 2 == 0) {
                kept.add(new Row(key, value));
            } else {
                out.emit(key, value);
            }
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            kept.forEach(row -> out.emit(row.key(), row.value()));
        }
    }

    /** Whether the step takes a second dataset. */
    boolean takesTwo() {
        return this == UNION || compareTo(JOIN) >= 0 && compareTo(LOOKUP_IN_REDUCER) <= 0;
    }

    /**
     * @param n the step's parameter, 1 or more
     * @param seen counts the records that MAP gets
     */
    Dataset<String, Long> apply(Dataset<String, Long> rows, Dataset<String, Long> others, int n, Counter seen) {
        return switch (this) {
            case MAP ->
                rows.map(value -> {
                    seen.add(1);
                    return value + n;
                });
            case MAP_WITH_KEY -> rows.mapWithKey((key, value) -> value + key.length());
            case FLAT_MAP -> rows.flatMap(RandomStep::upToTwo);
            case FILTER -> rows.filter(value -> value % n != 1);
            case KEY_BY -> rows.keyBy(value -> keyOf(value, n));
            case MAPPER -> rows.map(Late.class);
            case UNION -> rows.union(others);
            case DISTINCT ->
                rows.mapWithKey(Row::new).distinct().keyBy(Row::key).map(Row::value);
            case SORTED -> rows.sorted();
            case SORTED_BY -> rows.sortedBy(value -> value);
            case TOP -> ranks(rows).top(9 * n, rank -> rank).map(Rank::value);
            case SORTED_BY_DESCENDING -> rows.sortedByDescending(value -> value);
            case BOTTOM -> ranks(rows).bottom(9 * n, rank -> rank).map(Rank::value);
            case LIMIT_OF_SORT ->
                ranks(rows).sortedByDescending(rank -> rank).limit(9 * n).map(Rank::value);
            case LIMIT_OF_SORTED_KEYS ->
                rows.byKey().count().sorted().limit(3 * n).map(count -> count + n);
            case LIMIT_OF_MAPPED_SORT ->
                ranks(rows)
                        .sortedBy(rank -> rank)
                        .map(rank -> rank)
                        .limit(30 * n)
                        .map(Rank::value);
            case JOIN_BY_FUNCTIONS ->
                rows.join(others.distinct(), value -> "k" + (value + n), other -> "k" + other, Row::mix);
            case SEMI_JOIN -> rows.semiJoin(others);
            case ANTI_JOIN -> rows.antiJoin(others);
            case JOIN -> rows.join(few(others), Row::mix);
            case JOIN_SWAPPED -> few(others).join(rows, (other, value) -> Row.mix(value, other));
            case LEFT_JOIN -> rows.leftJoin(few(others), Row::mix);
            case FULL_JOIN -> rows.fullJoin(few(others), Row::mix);
            case COGROUP -> rows.cogroup(others, (left, right) -> Row.mix(Row.sum(left), Row.sum(right)));
            case LOOKUP -> {
                Lookup<String, Long> sums = others.fold(Long::sum).lookup();
                yield rows.mapWithKey((key, value) -> Row.mix(value, sums.get(key)));
            }
            case LOOKUP_IN_REDUCER -> {
                Lookup<String, Long> sums = others.fold(Long::sum).lookup();
                yield rows.byKey()
                        .reduce(
                                (key, values, out) -> out.emit(key, Row.mix(Row.sum(values), sums.get(key))),
                                String.class,
                                Long.class);
            }
            case FOLD -> rows.fold(Long::sum);
            case COUNT -> rows.byKey().count();
            case AGGREGATE ->
                rows.byKey()
                        .aggregate(
                                Aggregates.min(value -> value),
                                Aggregates.max(value -> value),
                                Aggregates.sum(value -> value),
                                Aggregates.approximateDistinct(value -> value % 100),
                                (min, max, sum, distinct) -> Row.chain(List.of(min, max, sum, distinct)));
            case MOMENTS ->
                rows.byKey()
                        .aggregate(
                                Aggregates.mean(value -> value),
                                Aggregates.deviation(value -> value),
                                RandomStep::rounded);
            case LIST_OF_AGGREGATES -> {
                Aggregate<Long, Long> odd = Aggregates.count(value -> value % 2 == 0 ? null : value);
                Aggregate<Long, Long> bits = Aggregates.fold(value -> value, (left, other) -> left ^ other);
                Aggregate<Long, Long> residues = Aggregates.countDistinct(value -> value % 1000);
                Aggregate<Long, Double> median = Aggregates.median(value -> value);
                yield rows.byKey()
                        .aggregate(
                                List.of(odd, bits, residues, median),
                                (key, of) -> Row.chain(
                                        List.of(of.get(odd) + key.length(), of.get(bits), of.get(residues), (long)
                                                (2 * of.get(median)))));
            }
            case COUNT_DISTINCT ->
                rows.byKey().aggregate(Aggregates.countDistinct(value -> value % 3 == 0 ? null : value % 50));
            case AGGREGATE_OF_ALL ->
                rows.aggregate(Aggregates.sum(value -> value))
                        .map(sum -> sum == null ? 0 : sum % 1_000_003)
                        .union(rows.aggregate(Aggregates.countDistinct(value -> value)))
                        .keyBy(value -> keyOf(value, n));
            case TOP_OF_GROUP -> rows.byKey().top(n, value -> -value);
            case SECONDARY_SORT ->
                rows.byKey().sortedByDescending(value -> -value).mapGroups(Row::chain);
            case SESSIONS ->
                rows.byKey()
                        .sortedBy(value -> value)
                        .splitWhen((a, b) -> b - a > 10L * n)
                        .count();
            case ROW_NUMBER -> rows.byKey().sortedBy(value -> value).rowNumber(Row::mix);
            case RANK -> rows.byKey().sortedBy(value -> value / 100).rank(Row::mix);
            case DENSE_RANK ->
                rows.byKey().sortedByDescending(value -> -value / 100).denseRank(Row::mix);
            case LAG -> rows.byKey().sortedBy(value -> value).lag(n, Row::mix);
            case RUNNING -> rows.byKey().sortedBy(value -> value).running(Aggregates.sum(value -> value), Row::mix);
            case REDUCER ->
                rows.byKey()
                        .reduce(
                                (key, values, out) -> out.emit(keyOf(Row.sum(values), n), 1L),
                                String.class,
                                Long.class);
            case PARTITIONER ->
                rows.partitionBy((key, parts) -> key.length() % parts).records();
            case REDUCERS -> rows.reducers(n).records();
        };
    }

    /** The same on lists, in no particular order. */
    List<Row> apply(List<Row> rows, List<Row> others, int n) {
        Map<String, List<Long>> groups = Row.groups(rows);
        Map<String, List<Long>> right = Row.groups(others);
        Function<String, Long> sums = key -> right.containsKey(key) ? Row.sum(right.get(key)) : null;
        Stream<Row> all = rows.stream();
        Stream<Row> result =
                switch (this) {
                    case MAP -> all.map(row -> new Row(row.key(), row.value() + n));
                    case MAP_WITH_KEY ->
                        all.map(row ->
                                new Row(row.key(), row.value() + row.key().length()));
                    case FLAT_MAP ->
                        all.flatMap(row -> Stream.of(upToTwo(row.value())).map(one -> new Row(row.key(), one)));
                    case FILTER -> all.filter(row -> row.value() % n != 1);
                    case KEY_BY -> all.map(row -> new Row(keyOf(row.value(), n), row.value()));
                    case MAPPER, SORTED, SORTED_BY, SORTED_BY_DESCENDING, PARTITIONER, REDUCERS -> all;
                    case UNION -> Stream.concat(all, others.stream());
                    case DISTINCT -> all.distinct();
                    case TOP, LIMIT_OF_SORT -> all.sorted(BY_RANK.reversed()).limit(9L * n);
                    case BOTTOM -> all.sorted(BY_RANK).limit(9L * n);
                    case LIMIT_OF_SORTED_KEYS ->
                        each(groups, values -> values.size() + n).limit(3L * n);
                    case LIMIT_OF_MAPPED_SORT -> all.sorted(BY_RANK).limit(30L * n);
                    case JOIN_BY_FUNCTIONS ->
                        all.filter(row -> others.stream().anyMatch(other -> other.value() == row.value() + n))
                                .map(row -> new Row("k" + (row.value() + n), Row.mix(row.value(), row.value() + n)));
                    case SEMI_JOIN -> all.filter(row -> right.containsKey(row.key()));
                    case ANTI_JOIN -> all.filter(row -> !right.containsKey(row.key()));
                    case JOIN, JOIN_SWAPPED, LEFT_JOIN, FULL_JOIN -> join(groups, right);
                    case COGROUP ->
                        keys(groups, right)
                                .map(key -> new Row(
                                        key,
                                        Row.mix(
                                                Row.sum(groups.getOrDefault(key, List.of())),
                                                Row.sum(right.getOrDefault(key, List.of())))));
                    case LOOKUP -> all.map(row -> new Row(row.key(), Row.mix(row.value(), sums.apply(row.key()))));
                    case LOOKUP_IN_REDUCER ->
                        each(groups, Row::sum)
                                .map(row -> new Row(row.key(), Row.mix(row.value(), sums.apply(row.key()))));
                    case FOLD -> each(groups, Row::sum);
                    case COUNT -> each(groups, List::size);
                    case AGGREGATE ->
                        each(
                                groups,
                                values -> Row.chain(List.of(
                                        values.get(0),
                                        values.get(values.size() - 1),
                                        Row.sum(values),
                                        values.stream()
                                                .map(value -> value % 100)
                                                .distinct()
                                                .count())));
                    case MOMENTS -> each(groups, RandomStep::moments);
                    case LIST_OF_AGGREGATES ->
                        groups.entrySet().stream()
                                .map(group -> new Row(group.getKey(), summary(group.getKey(), group.getValue())));
                    case COUNT_DISTINCT ->
                        each(
                                groups,
                                values -> values.stream()
                                        .filter(value -> value % 3 != 0)
                                        .map(value -> value % 50)
                                        .distinct()
                                        .count());
                    case AGGREGATE_OF_ALL ->
                        Stream.of(
                                        rows.stream().mapToLong(Row::value).sum() % 1_000_003,
                                        all.map(Row::value).distinct().count())
                                .map(value -> new Row(keyOf(value, n), value));
                    case TOP_OF_GROUP ->
                        several(groups, values -> values.stream().limit(n));
                    case SECONDARY_SORT -> each(groups, Row::chain);
                    case SESSIONS -> several(groups, values -> sessions(values, 10L * n));
                    case ROW_NUMBER -> over(groups, upTo -> (long) upTo.size());
                    case RANK -> over(groups, upTo -> 1L + hundreds(upTo).indexOf(upTo.get(upTo.size() - 1) / 100));
                    case DENSE_RANK ->
                        over(groups, upTo -> hundreds(upTo).stream().distinct().count());
                    case LAG -> over(groups, upTo -> upTo.size() > n ? upTo.get(upTo.size() - 1 - n) : null);
                    case RUNNING -> over(groups, Row::sum);
                    case REDUCER -> each(groups, Row::sum).map(row -> new Row(keyOf(row.value(), n), 1));
                };
        return result.toList();
    }

    private static Dataset<String, Rank> ranks(Dataset<String, Long> rows) {
        return rows.mapWithKey((key, value) -> new Rank(value, key));
    }

    /** Two values of each key, so that joins of joins stay small. */
    private static Dataset<String, Long> few(Dataset<String, Long> rows) {
        return rows.byKey().top(2, value -> -value);
    }

    private Stream<Row> join(Map<String, List<Long>> left, Map<String, List<Long>> right) {
        List<Long> missing = Collections.singletonList(null);
        return keys(left, right)
                .flatMap(key -> left.getOrDefault(key, this == FULL_JOIN ? missing : List.of()).stream()
                        .flatMap(value ->
                                right
                                        .getOrDefault(key, this == FULL_JOIN || this == LEFT_JOIN ? missing : List.of())
                                        .stream()
                                        .limit(2)
                                        .map(other -> new Row(key, Row.mix(value, other)))));
    }

    private static Stream<String> keys(Map<String, ?> left, Map<String, ?> right) {
        return Stream.concat(left.keySet().stream(), right.keySet().stream()).distinct();
    }

    private static Stream<Row> each(Map<String, List<Long>> groups, ToLongFunction<List<Long>> result) {
        return several(groups, values -> Stream.of(result.applyAsLong(values)));
    }

    private static Stream<Row> several(Map<String, List<Long>> groups, Function<List<Long>, Stream<Long>> results) {
        return groups.keySet().stream()
                .flatMap(key -> results.apply(groups.get(key)).map(value -> new Row(key, value)));
    }

    /** Mixes each value with what the window makes of its group's values up to it. */
    private static Stream<Row> over(Map<String, List<Long>> groups, Function<List<Long>, Long> window) {
        return several(
                groups,
                values -> IntStream.range(0, values.size())
                        .mapToObj(at -> Row.mix(values.get(at), window.apply(values.subList(0, at + 1)))));
    }

    private static List<Long> hundreds(List<Long> values) {
        return values.stream().map(value -> value / 100).toList();
    }

    private static Stream<Long> sessions(List<Long> values, long gap) {
        List<Long> lengths = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= values.size(); end++) {
            if (end == values.size() || values.get(end) - values.get(end - 1) > gap) {
                lengths.add((long) end - start);
                start = end;
            }
        }
        return lengths.stream();
    }

    private static long summary(String key, List<Long> sorted) {
        return Row.chain(List.of(
                sorted.stream().filter(value -> value % 2 != 0).count() + key.length(),
                sorted.stream().reduce(0L, (left, right) -> left ^ right),
                sorted.stream().map(value -> value % 1000).distinct().count(),
                sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)));
    }

    private static long moments(List<Long> values) {
        double mean = (double) Row.sum(values) / values.size();
        double squares = values.stream()
                .mapToDouble(value -> (value - mean) * (value - mean))
                .sum();
        return rounded(mean, Math.sqrt(squares / (values.size() - 1)));
    }

    /** Rounds at an irrational number, which the last digits of a floating-point sum do not cross. */
    private static long rounded(double mean, double deviation) {
        return Row.mix((long) (mean + Math.PI), (long) (deviation + Math.PI));
    }

    private static Long[] upToTwo(long value) {
        return Arrays.copyOf(new Long[] {value, value / 2}, (int) (value % 3));
    }

    static String keyOf(long value, int n) {
        return "k" + value % (7L * n * n);
    }
}
