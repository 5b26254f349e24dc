package io.rondo.testing.graph;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregated;
import io.rondo.api.Aggregates;
import io.rondo.api.Combiner;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Grouped;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.SortOrder;
import java.util.List;
import java.util.function.Function;

/** Declares the steps of a random program with the API. {@link Drawing} has seen to it that the types fit. */
@SuppressWarnings("unchecked")
final class Declaration {
    private Declaration() {}

    /** @param others null unless the step takes a second dataset */
    static Dataset<?, ?> of(Step step, Dataset<Object, Object> rows, Dataset<Object, Object> others) {
        Code code = step.code;
        boolean byKeys = step.key == null;
        Function1<Object, Object> key = body(step.key);
        Function1<Object, Object> otherKey = body(step.otherKey);
        Function1<Object, Object> order = body(step.order);
        return switch (step.kind) {
            case MAP -> rows.map(Declaration.<Function1<Object, Object>>body(code));
            case MAP_CONCURRENT -> rows.mapConcurrent(step.n, body(code));
            case MAP_WITH_KEY -> rows.mapWithKey(body(code));
            case FILTER -> rows.filter(body(code));
            case FLAT_MAP -> rows.flatMap(body(code));
            case FLAT_MAP_ITERABLE -> rows.flatMap(body(code), (Class<Object>) code.gives());
            case FLAT_MAP_STREAM -> rows.flatMapStream(body(code), (Class<Object>) code.gives());
            case KEY_BY -> rows.keyBy(body(code));
            case MAPPER ->
                code.body() instanceof Class
                        ? rows.map(Declaration.<Class<Mapper<Object, Object, Object, Object>>>body(code))
                        : rows.map(body(code), (Class<Object>) code.key(), (Class<Object>) code.gives());
            case LOOKUP -> rows.mapWithKey((Function2<Object, Object, Object>) withLookup(code, others));
            case UNION -> rows.union(others);
            case DISTINCT -> rows.distinct();
            case SORTED -> inFiles(rows.sorted(), step.reducers);
            case SORTED_BY ->
                inFiles(
                        !step.terms.isEmpty()
                                ? rows.orderBy(sortOrder(step))
                                : step.descending ? rows.sortedByDescending(order) : rows.sortedBy(order),
                        step.reducers);
            case TOP -> step.descending ? rows.top(step.n, order) : rows.bottom(step.n, order);
            case LIMIT -> rows.limit(step.n);
            case NUMBERED -> rows.rowNumber(body(code));
            case SHOW -> {
                rows.map(Declaration.<Function1<Object, Object>>body(Catalogue.DIGEST))
                        .show(step.n);
                yield rows;
            }
            case ONE_FILE -> inFiles(rows, 1);
            case AGGREGATE_OF_ALL -> {
                List<Aggregate<Object, ?>> all = aggregates(step);
                yield all.size() == 1 ? rows.aggregate(all.get(0)) : rows.aggregate(all, of -> summary(all, of));
            }
            case JOIN -> byKeys ? rows.join(others, body(code)) : rows.join(others, key, otherKey, body(code));
            case LEFT_JOIN ->
                byKeys ? rows.leftJoin(others, body(code)) : rows.leftJoin(others, key, otherKey, body(code));
            case FULL_JOIN ->
                byKeys ? rows.fullJoin(others, body(code)) : rows.fullJoin(others, key, otherKey, body(code));
            case SEMI_JOIN -> byKeys ? rows.semiJoin(others) : rows.semiJoin(others, key, otherKey);
            case ANTI_JOIN -> byKeys ? rows.antiJoin(others) : rows.antiJoin(others, key, otherKey);
            case ASOF_JOIN -> rows.asofJoin(others, key, otherKey, body(step.time), body(step.otherTime), body(code));
            case ASOF_LEFT_JOIN ->
                rows.asofLeftJoin(others, key, otherKey, body(step.time), body(step.otherTime), body(code));
            case COGROUP -> rows.cogroup(others, body(code));
            case FOLD ->
                byKeys && step.reducers == 0
                        ? rows.fold(body(code))
                        : groups(step, rows).fold(Declaration.<Combiner<Object>>body(code));
            default -> ofGroups(step, groups(step, rows), others);
        };
    }

    private static Grouped<Object, Object> groups(Step step, Dataset<Object, Object> rows) {
        Function1<Object, Object> key = body(step.key);
        Grouped<Object, Object> groups = key == null ? rows.byKey() : rows.groupBy(key);
        if (!step.terms.isEmpty()) {
            groups = groups.orderBy(sortOrder(step));
        } else if (step.order != null && step.kind != Step.Kind.TOP_OF_GROUP) {
            groups = step.descending ? groups.sortedByDescending(body(step.order)) : groups.sortedBy(body(step.order));
        }
        return step.reducers == 0 ? groups : groups.reducers(step.reducers);
    }

    /** Names the place of nulls only where it is not the usual one. */
    private static SortOrder<Object> sortOrder(Step step) {
        SortOrder<Object> order = null;
        for (Step.Term term : step.terms) {
            Function1<Object, Object> of = body(term.of());
            if (order == null) {
                order = term.descending() ? SortOrder.desc(of) : SortOrder.asc(of);
            } else {
                order = term.descending() ? order.thenDesc(of) : order.thenAsc(of);
            }
            if (term.nullsLast() != term.descending()) {
                order = term.nullsLast() ? order.nullsLast() : order.nullsFirst();
            }
        }
        return order;
    }

    private static Dataset<?, ?> ofGroups(Step step, Grouped<Object, Object> groups, Dataset<Object, Object> others) {
        Code code = step.code;
        return switch (step.kind) {
            case RECORDS -> groups.records();
            case PARTITIONED ->
                groups.partitionBy((key, parts) -> (int) (Values.digest(Values.plain(key)) % parts))
                        .records();
            case COUNT -> groups.count();
            case AGGREGATE -> aggregate(groups, aggregates(step));
            case TOP_OF_GROUP -> groups.top(step.n, body(step.order));
            case MAP_GROUPS -> groups.mapGroups(body(code));
            case REDUCE -> reduce(groups, code, code.body());
            case LOOKUP_IN_REDUCER -> reduce(groups, code, withLookup(code, others));
            case SESSIONS -> groups.splitWhen(body(code)).count();
            case ROW_NUMBER -> groups.rowNumber(body(code));
            case RANK -> groups.rank(body(code));
            case DENSE_RANK -> groups.denseRank(body(code));
            case LAG -> groups.lag(step.n, body(code));
            case RUNNING -> groups.running(aggregates(step).get(0), body(code));
            default -> throw new IllegalArgumentException(step.toString());
        };
    }

    private static Dataset<?, ?> reduce(Grouped<Object, Object> groups, Code code, Object reducer) {
        return reducer instanceof Class
                ? groups.reduce((Class<Reducer<Object, Object, Object, Object>>) reducer)
                : groups.reduce(
                        (Reducer<Object, Object, Object, Object>) reducer, (Class<Object>) code.key(), (Class<Object>)
                                code.gives());
    }

    private static Dataset<?, ?> aggregate(Grouped<Object, Object> groups, List<Aggregate<Object, ?>> all) {
        return switch (all.size()) {
            case 1 -> groups.aggregate(all.get(0));
            case 2 -> groups.aggregate(all.get(0), all.get(1), (a, b) -> Values.summary(a, b));
            case 3 -> groups.aggregate(all.get(0), all.get(1), all.get(2), (a, b, c) -> Values.summary(a, b, c));
            case 4 ->
                groups.aggregate(
                        all.get(0), all.get(1), all.get(2), all.get(3), (a, b, c, d) -> Values.summary(a, b, c, d));
            default -> groups.aggregate(all, (key, of) -> summary(all, of));
        };
    }

    private static List<Aggregate<Object, ?>> aggregates(Step step) {
        return step.measures.stream()
                .<Aggregate<Object, ?>>map(Declaration::aggregate)
                .toList();
    }

    private static Aggregate<Object, ?> aggregate(Step.Measure measure) {
        Aggregate<Object, ?> plain = measure.statistic().declare(body(measure.of()), body(measure.second()));
        Function1<Object, Boolean> test = body(measure.filter());
        Aggregate<Object, ?> filtered = test == null ? plain : plain.filter(test);
        Function1<Object, Long> column = body(Catalogue.COLUMN);
        return measure.pivoted() ? Aggregates.pivot(column, Catalogue.COLUMNS, filtered) : filtered;
    }

    private static String summary(List<Aggregate<Object, ?>> all, Aggregated of) {
        return Values.summary(all.stream().map(one -> (Object) of.get(one)).toArray());
    }

    private static Dataset<Object, Object> inFiles(Dataset<Object, Object> sorted, int files) {
        return files == 0 ? sorted : sorted.reducers(files).records();
    }

    private static Object withLookup(Code code, Dataset<Object, Object> table) {
        return ((Function<Lookup<Object, Object>, Object>) code.body()).apply(table.lookup());
    }

    @SuppressWarnings("TypeParameterUnusedInFormals")
    private static <T> T body(Code code) {
        return code == null ? null : (T) code.body();
    }
}
