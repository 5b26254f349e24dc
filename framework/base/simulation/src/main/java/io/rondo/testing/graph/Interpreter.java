package io.rondo.testing.graph;

import io.rondo.api.Combiner;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.testing.graph.Step.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The oracle: what a program means. It calls the program's code on the program's own objects. A record passes through
 * all adjacent per-record steps before the next one starts, as in a stream, and is copied where it is kept.
 */
@SuppressWarnings("unchecked")
final class Interpreter {
    private static final int MAX_JOINED = 20_000;

    private final IntFunction<List<?>> inputs;
    private final Map<Step, List<Row>> kept = new HashMap<>();

    /** @param place rises along a sorted dataset; records with the same place may come in any order */
    record Row(Object key, Object value, int place) {
        Row(Object key, Object value) {
            this(key, value, 0);
        }

        Row with(Object other) {
            return new Row(key, other, place);
        }
    }

    /** A join has more results than a test should make. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private interface Sink {
        void accept(Row row) throws Exception;
    }

    Interpreter(IntFunction<List<?>> inputs) {
        this.inputs = inputs;
    }

    /** The records of a step, which is run only once. Each caller gets copies. */
    List<Row> rows(Step step) throws Exception {
        if (!kept.containsKey(step)) {
            List<Row> rows = new ArrayList<>();
            run(step, row -> rows.add(row.with(Values.copy(row.value))));
            kept.put(step, rows);
        }
        return kept.get(step).stream()
                .map(row -> row.with(Values.copy(row.value)))
                .toList();
    }

    private void each(Step step, Sink out) throws Exception {
        if (step.consumers == 1 && !step.written) {
            run(step, out);
        } else {
            all(rows(step), out);
        }
    }

    private void run(Step step, Sink out) throws Exception {
        Step in = step.input;
        Code code = step.code;
        switch (step.kind) {
            case READ, LIST -> {
                List<?> values = step.kind == Kind.READ ? inputs.apply(step.n) : Values.items(step.n);
                all(values.stream().map(value -> new Row(null, value)).toList(), out);
            }
            case MAP -> each(in, row -> out.accept(row.with(call(code, row.value))));
            case MAP_CONCURRENT -> each(in, row -> out.accept(row.with(call(code, Values.copy(row.value)))));
            case MAP_WITH_KEY -> each(in, row -> out.accept(row.with(call(code.body(), row.key, row.value))));
            case FILTER -> each(in, row -> all((Boolean) call(code, row.value) ? List.of(row) : List.of(), out));
            case FLAT_MAP ->
                each(
                        in,
                        row -> all(
                                Arrays.stream((Object[]) call(code, row.value))
                                        .map(row::with)
                                        .toList(),
                                out));
            case FLAT_MAP_ITERABLE, FLAT_MAP_STREAM ->
                each(in, row -> {
                    Object elements = call(code, row.value);
                    for (Object element :
                            elements instanceof Stream<?> stream ? stream.toList() : (Iterable<?>) elements) {
                        out.accept(row.with(element));
                    }
                });
            case KEY_BY -> each(in, row -> out.accept(new Row(call(code, row.value), row.value, row.place)));
            case MAPPER -> {
                var mapper = (Mapper<Object, Object, Object, Object>) instance(code);
                each(in, row -> mapper.map(row.key, row.value, emitter(out)));
                mapper.cleanup(emitter(out));
            }
            case LOOKUP -> {
                Object function = withLookup(step);
                each(in, row -> out.accept(row.with(call(function, row.key, row.value))));
            }
            case UNION -> {
                each(in, row -> out.accept(new Row(row.key, row.value)));
                each(step.other, row -> out.accept(new Row(row.key, row.value)));
            }
            case DISTINCT ->
                all(
                        rows(in).stream()
                                .map(row -> new Row(null, Values.plain(row.value)))
                                .distinct()
                                .toList(),
                        out);
            case SORTED -> all(sorted(keyed(in, null), step), out);
            case SORTED_BY -> all(sorted(rows(in), step), out);
            case TOP -> all(first(step.n, sorted(rows(in), step)), out);
            case LIMIT -> all(first(step.n, rows(in)), out);
            case NUMBERED -> {
                int number = 0;
                for (Row row : rows(in)) {
                    number++;
                    out.accept(new Row(row.key, call(code.body(), row.value, (long) number), number));
                }
            }
            case ONE_FILE, SHOW -> all(rows(in), out);
            case ASOF_JOIN, ASOF_LEFT_JOIN -> asofJoin(step, out);
            case AGGREGATE_OF_ALL -> out.accept(new Row(null, aggregate(step, values(rows(in)))));
            case JOIN, LEFT_JOIN, FULL_JOIN, SEMI_JOIN, ANTI_JOIN -> join(step, out);
            case COGROUP -> {
                Map<Object, List<Row>> left = groups(in, null);
                Map<Object, List<Row>> right = groups(step.other, null);
                right.keySet().forEach(key -> left.putIfAbsent(key, List.of()));
                for (Object key : left.keySet()) {
                    List<Row> partners = right.getOrDefault(key, List.of());
                    out.accept(new Row(key, call(code.body(), values(left.get(key)), values(partners))));
                }
            }
            default -> {
                Object body = step.kind == Kind.LOOKUP_IN_REDUCER ? withLookup(step) : instance(code);
                for (var group : groups(in, step.key).entrySet()) {
                    List<Row> rows = step.order == null ? group.getValue() : sorted(group.getValue(), step);
                    group(step, body, group.getKey(), rows, emitter(out));
                }
            }
        }
    }

    private static void group(Step step, Object body, Object key, List<Row> rows, Emitter<Object, Object> out)
            throws Exception {
        List<Object> values = values(rows);
        Consumer<Object> emit = value -> out.emit(key, value);
        switch (step.kind) {
            case RECORDS, PARTITIONED -> values.forEach(emit);
            case COUNT -> emit.accept((long) values.size());
            case FOLD ->
                values.stream().reduce(((Combiner<Object>) body)::combine).ifPresent(emit);
            case AGGREGATE -> emit.accept(aggregate(step, values));
            case TOP_OF_GROUP -> first(step.n, values).forEach(emit);
            case MAP_GROUPS -> emit.accept(call(step.code, values));
            case REDUCE, LOOKUP_IN_REDUCER -> ((Reducer<Object, Object, Object, Object>) body).reduce(key, values, out);
            case SESSIONS -> {
                for (int start = 0, end = 1; end <= values.size(); end++) {
                    if (end == values.size() || (Boolean) call(body, values.get(end - 1), values.get(end))) {
                        emit.accept((long) end - start);
                        start = end;
                    }
                }
            }
            default -> window(step, rows, emit);
        }
    }

    private static void window(Step step, List<Row> rows, Consumer<Object> emit) throws Exception {
        long rank = 0;
        Object sum = null;
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            rank = at == 0 || row.place != rows.get(at - 1).place ? at + 1 : rank;
            Object term = step.kind == Kind.RUNNING ? call(step.measures.get(0).of(), row.value) : null;
            sum = term == null ? sum : sum == null ? term : Statistic.plus(sum, term);
            Object second = switch (step.kind) {
                case ROW_NUMBER -> Long.valueOf(at + 1L);
                case RANK -> Long.valueOf(rank);
                case DENSE_RANK -> Long.valueOf(row.place);
                case LAG -> at < step.n ? null : rows.get(at - step.n).value;
                default -> sum;
            };
            emit.accept(call(step.code.body(), row.value, second));
        }
    }

    private void join(Step step, Sink out) throws Exception {
        Map<Object, List<Row>> left = groups(step.input, step.key);
        Map<Object, List<Row>> right = groups(step.other, step.otherKey);
        boolean outer = step.kind == Kind.LEFT_JOIN || step.kind == Kind.FULL_JOIN;
        List<Object> missing = outer ? Collections.singletonList(null) : List.of();
        long results = 0;
        for (Object key : left.keySet()) {
            boolean matched = key != null && right.containsKey(key);
            if (step.kind == Kind.SEMI_JOIN || step.kind == Kind.ANTI_JOIN) {
                all(matched == (step.kind == Kind.SEMI_JOIN) ? left.get(key) : List.of(), out);
                continue;
            }
            for (Row row : left.get(key)) {
                for (Object partner : matched ? values(right.get(key)) : missing) {
                    if (++results > MAX_JOINED) {
                        throw new TooLarge();
                    }
                    out.accept(row.with(call(step.code.body(), row.value, partner)));
                }
            }
        }
        for (Object key : right.keySet()) {
            if (step.kind == Kind.FULL_JOIN && (key == null || !left.containsKey(key))) {
                for (Row row : right.get(key)) {
                    out.accept(row.with(call(step.code.body(), null, row.value)));
                }
            }
        }
    }

    private void asofJoin(Step step, Sink out) throws Exception {
        Map<Object, NavigableMap<Object, Object>> byTime = new HashMap<>();
        for (Row row : keyed(step.other, step.otherKey)) {
            Object time = call(step.otherTime, row.value);
            if (row.key != null && time != null) {
                byTime.computeIfAbsent(row.key, absent -> new TreeMap<>(Values::compare))
                        .put(time, row.value);
            }
        }
        for (Row row : keyed(step.input, step.key)) {
            Object time = call(step.time, row.value);
            var match = byTime.containsKey(row.key) ? byTime.get(row.key).floorEntry(time) : null;
            if (match != null || step.kind == Kind.ASOF_LEFT_JOIN) {
                out.accept(row.with(call(step.code.body(), row.value, match == null ? null : match.getValue())));
            }
        }
    }

    private Object withLookup(Step step) throws Exception {
        Map<Object, List<Row>> table = groups(step.other, null);
        Lookup<Object, Object> lookup = key -> key == null || !table.containsKey(Values.plain(key))
                ? null
                : table.get(Values.plain(key)).get(0).value;
        return ((Function<Lookup<Object, Object>, Object>) step.code.body()).apply(lookup);
    }

    /** The records under the keys by which they are grouped, joined or sorted. */
    private List<Row> keyed(Step step, Code key) throws Exception {
        List<Row> rows = new ArrayList<>();
        for (Row row : rows(step)) {
            rows.add(new Row(Values.plain(key == null ? row.key : call(key, row.value)), row.value));
        }
        return rows;
    }

    private Map<Object, List<Row>> groups(Step step, Code key) throws Exception {
        Map<Object, List<Row>> groups = new LinkedHashMap<>();
        keyed(step, key)
                .forEach(row -> groups.computeIfAbsent(row.key, absent -> new ArrayList<>())
                        .add(row));
        return groups;
    }

    /** In the step's order, or else in that of the keys, with places from 1. */
    private static List<Row> sorted(List<Row> rows, Step step) throws Exception {
        List<Row> ranked = new ArrayList<>();
        List<Step.Term> terms = step.terms.isEmpty()
                ? List.of(new Step.Term(step.order, step.descending, step.descending))
                : step.terms;
        for (Row row : rows) {
            List<Object> ranks = new ArrayList<>();
            for (Step.Term term : terms) {
                ranks.add(term.of() == null ? row.key : call(term.of(), row.value));
            }
            ranked.add(new Row(ranks, row));
        }
        Comparator<Row> order = IntStream.range(0, terms.size())
                .mapToObj(i ->
                        Comparator.comparing((Row row) -> (Object) ((List<?>) row.key).get(i), order(terms.get(i))))
                .reduce(Comparator::thenComparing)
                .orElseThrow();
        ranked.sort(order);
        List<Row> sorted = new ArrayList<>();
        for (int at = 0, place = 0; at < ranked.size(); at++) {
            place += at == 0 || order.compare(ranked.get(at - 1), ranked.get(at)) != 0 ? 1 : 0;
            Row row = (Row) ranked.get(at).value;
            sorted.add(new Row(row.key, row.value, place));
        }
        return sorted;
    }

    private static Comparator<Object> order(Step.Term term) {
        Comparator<Object> ascending = Values::compare;
        Comparator<Object> order = term.descending() ? ascending.reversed() : ascending;
        return term.nullsLast() ? Comparator.nullsLast(order) : Comparator.nullsFirst(order);
    }

    /** One aggregate as it is, and several as their summary. */
    private static Object aggregate(Step step, List<Object> values) throws Exception {
        List<Object> results = new ArrayList<>();
        for (Step.Measure measure : step.measures) {
            results.add(measure.pivoted() ? pivot(measure, values) : measure(measure, values));
        }
        return results.size() == 1 ? results.get(0) : Values.summary(results.toArray());
    }

    private static Map<Long, Object> pivot(Step.Measure measure, List<Object> values) throws Exception {
        Map<Long, Object> results = new LinkedHashMap<>();
        for (Long column : Catalogue.COLUMNS) {
            List<Object> own = new ArrayList<>();
            for (Object value : values) {
                if (Objects.equals(column, call(Catalogue.COLUMN, value))) {
                    own.add(value);
                }
            }
            results.put(column, measure(measure, own));
        }
        return results;
    }

    private static Object measure(Step.Measure measure, List<Object> values) throws Exception {
        List<Object> firsts = new ArrayList<>();
        List<Object> seconds = new ArrayList<>();
        for (Object value : values) {
            if (measure.filter() == null || (Boolean) call(measure.filter(), value)) {
                firsts.add(call(measure.of(), value));
                if (measure.second() != null) {
                    seconds.add(call(measure.second(), value));
                }
            }
        }
        return measure.statistic().of(firsts, seconds);
    }

    private static Object instance(Code code) throws ReflectiveOperationException {
        Object body = code == null ? null : code.body();
        return body instanceof Class<?> type ? type.getConstructor().newInstance() : body;
    }

    private static Emitter<Object, Object> emitter(Sink out) {
        return (key, value) -> {
            try {
                out.accept(new Row(key, Values.copy(value)));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        };
    }

    private static void all(List<Row> rows, Sink out) throws Exception {
        for (Row row : rows) {
            out.accept(row);
        }
    }

    private static <T> List<T> first(int count, List<T> all) {
        return all.subList(0, Math.min(count, all.size()));
    }

    private static List<Object> values(List<Row> rows) {
        return rows.stream().map(Row::value).toList();
    }

    private static Object call(Code function, Object value) throws Exception {
        return ((Function1<Object, Object>) function.body()).apply(value);
    }

    private static Object call(Object function, Object left, Object right) throws Exception {
        return ((Function2<Object, Object, Object>) function).apply(left, right);
    }
}
