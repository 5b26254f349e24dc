package io.rondo.testing.graph;

import io.rondo.api.Counter;
import io.rondo.testing.graph.AwkwardCode.Accomplices;
import io.rondo.testing.graph.Code.Role;
import io.rondo.testing.graph.Step.Kind;
import io.rondo.testing.graph.Step.Measure;
import io.rondo.testing.graph.Values.Band;
import io.rondo.testing.graph.Values.Item;
import io.rondo.testing.graph.Values.Order;
import io.rondo.testing.graph.Values.Place;
import io.rondo.testing.graph.Values.Sale;
import io.rondo.testing.graph.Values.Size;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws the steps of a program. It adds what makes the types fit, and what leaves only one right result: a step that
 * keeps the first records gets an order in which only equal records tie.
 */
final class Drawing {
    private static final int MAX_DRAWS = 6;
    private static final Set<Class<?>> KEYS = Set.of(
            Long.class,
            Integer.class,
            Double.class,
            String.class,
            BigDecimal.class,
            LocalDate.class,
            Instant.class,
            Size.class,
            Place.class,
            Band.class,
            Item.class,
            Order.class);

    /** The kinds to draw from. Those that real programs are made of come more often. */
    private static final List<Kind> KINDS = Stream.concat(
                    Stream.of(Kind.values())
                            .filter(kind -> kind != Kind.READ && kind != Kind.LIST && kind != Kind.ONE_FILE),
                    Stream.of(Kind.MAP, Kind.FILTER, Kind.MAP, Kind.JOIN, Kind.AGGREGATE, Kind.FOLD)
                            .flatMap(kind -> Stream.of(kind, kind, kind)))
            .toList();

    private static final List<Kind> MOVES = List.of(
            Kind.SORTED_BY, Kind.JOIN, Kind.JOIN, Kind.LEFT_JOIN, Kind.SEMI_JOIN, Kind.RECORDS, Kind.TOP, Kind.FOLD);

    /** The steps after which records still have the order of their input. */
    private static final Set<Kind> IN_TURN = Set.of(
            Kind.READ,
            Kind.LIST,
            Kind.MAP,
            Kind.MAP_CONCURRENT,
            Kind.MAP_WITH_KEY,
            Kind.FILTER,
            Kind.FLAT_MAP,
            Kind.FLAT_MAP_ITERABLE,
            Kind.FLAT_MAP_STREAM,
            Kind.KEY_BY,
            Kind.LOOKUP,
            Kind.NUMBERED,
            Kind.SHOW);

    private static final Set<Kind> SORTS = Set.of(Kind.SORTED, Kind.SORTED_BY, Kind.TOP);

    private final SplittableRandom random;
    private final List<Code> catalogue;
    private final Path effects;
    private final List<Step> steps = new ArrayList<>();

    /** The datasets that later steps may take, and that may be written. */
    private final List<Step> open = new ArrayList<>();

    private Drawing(long seed, Set<Habit> habits, Counter seen, Path effects) {
        this.random = new SplittableRandom(seed);
        this.catalogue = new Catalogue(2 + random.nextInt(4), habits, seen).all();
        this.effects = effects;
    }

    /** The same steps for the same seed, inputs and habits, each after those that it takes. */
    static List<Step> steps(long seed, List<RandomInput> inputs, Set<Habit> habits, Counter seen, Path effects) {
        return new Drawing(seed, habits, seen, effects).draw(inputs, habits);
    }

    private List<Step> draw(List<RandomInput> inputs, Set<Habit> habits) {
        if (oneIn(4)) {
            open.add(list());
        }
        inputs.forEach(input -> open.add(read(input)));
        int draws = 1 + random.nextInt(MAX_DRAWS);
        List<Habit> left = new ArrayList<>(habits);
        while (draws > 0 || !left.isEmpty()) {
            Step rows = oneIn(3) ? pick(open) : open.get(open.size() - 1);
            int choice = random.nextInt(draws + left.size());
            if (choice < left.size()) {
                offer(show(left.remove(choice), rows));
            } else {
                offer(step(pick(KINDS), rows));
                draws--;
            }
        }
        open.forEach(step -> step.written = step.consumers == 0 || oneIn(6));
        return steps;
    }

    private Step offer(Step step) {
        if (!open.contains(step)) {
            open.add(step);
        }
        return step;
    }

    private Step read(RandomInput input) {
        Step read = new Step(Kind.READ, null);
        read.n = input.number();
        read.small = input.small();
        read.valueType = input.format() == RandomInput.Format.LINES ? String.class : Sale.class;
        add(read);
        return switch (input.format()) {
            case LINES -> apply(Catalogue.PARSE, read);
            case CSV, PARQUET -> read;
            case FOREIGN_PARQUET -> oneIn(4) ? union(inRange(read), inRange(read)) : inRange(read);
        };
    }

    private Step list() {
        Step list = giving(Item.class, new Step(Kind.LIST, null));
        list.n = random.nextInt(12);
        list.small = true;
        return add(list);
    }

    private Step inRange(Step rows) {
        Step filtered = apply(pick(Catalogue.rangeFilters(random.nextInt(RandomInput.DAYS))), rows);
        return oneIn(4) ? inRange(filtered) : filtered;
    }

    private Step show(Habit habit, Step rows) {
        return switch (habit) {
            case CONSTANT_RECORD -> together(AwkwardCode.constantRecords(), rows, true);
            case SHUFFLED_CONSTANT -> {
                Accomplices both = accomplices(AwkwardCode.constantRecords(), rows);
                Step made = apply(both.first(), rows);
                Kind move = pick(List.of(Kind.SORTED_BY, Kind.RECORDS, Kind.SEMI_JOIN));
                yield apply(both.second(), move == Kind.SEMI_JOIN ? ofTwo(move, made, pick(open)) : step(move, made));
            }
            case RUNNING_COUNT -> {
                Kind kind = oneIn(2)
                        ? Kind.MAP
                        : pick(List.of(Kind.JOIN, Kind.LEFT_JOIN, Kind.COGROUP, Kind.MAP_GROUPS, Kind.RANK));
                yield keyBy(
                        Catalogue.DIGEST,
                        kind == Kind.MAP
                                ? apply(pick(AwkwardCode.runningCounts()), rows)
                                : calling(
                                        AwkwardCode.runningCount(kind == Kind.MAP_GROUPS),
                                        step(kind, unpartitioned(rows))));
            }
            case SEEN_SET ->
                apply(pick(AwkwardCode.seenSets()), keyBy(Catalogue.DIGEST, apply(Catalogue.DIGEST, rows)));
            case CAPTURED_SCRATCH -> together(AwkwardCode.capturedScratch(), rows, false);
            case STATIC_SCRATCH -> together(AwkwardCode.staticScratch(), rows, false);
            case DERIVING_CONSTRUCTOR -> moved(apply(AwkwardCode.TAXED, rows));
            case OVERRIDDEN_ACCESSOR -> moved(apply(AwkwardCode.CARD, rows));
            case SORTED_COLLECTION -> perRecord(moved(apply(AwkwardCode.HEADERS, rows)));
            case REUSED_OBJECT -> moved(apply(pick(AwkwardCode.reusedObjects()), rows));
            case SORTED_INTO_ONE_FILE -> add(new Step(Kind.ONE_FILE, perRecord(step(Kind.SORTED_BY, rows))));
            case EFFECT_BEFORE_SORT -> {
                Step logged = apply(pick(fitting(AwkwardCode.effects(effects), rows)), rows);
                yield step(oneIn(2) ? Kind.SORTED : Kind.SORTED_BY, logged);
            }
            case OWN_EQUALS -> {
                Step count = giving(Long.class, new Step(Kind.COUNT, rows));
                count.key = AwkwardCode.NAME;
                count.keyType = AwkwardCode.NAME.gives();
                yield keyBy(Catalogue.DIGEST, apply(code(Role.WITH_KEY, count), add(count)));
            }
            case NULLS, ODD_DOUBLES, DECIMAL_SCALES, RANGE_FILTER -> rows; // these are in the inputs and the catalogue
        };
    }

    /** @param shared whether other steps may take the records between the two */
    private Step together(List<Accomplices> choices, Step rows, boolean shared) {
        Accomplices both = accomplices(choices, rows);
        Step between = apply(both.first(), rows);
        if (shared && oneIn(3)) {
            offer(between);
        }
        if (oneIn(3)) {
            between = step(oneIn(2) ? Kind.FILTER : Kind.KEY_BY, between);
        }
        return both.second().role() == Role.MAP && oneIn(4)
                ? keyBy(both.second(), between)
                : apply(both.second(), between);
    }

    private Accomplices accomplices(List<Accomplices> choices, Step rows) {
        return pick(
                choices.stream().filter(one -> fits(one.first().takes(), rows)).toList());
    }

    private Step moved(Step rows) {
        return step(pick(oneIn(3) ? KINDS : MOVES), oneIn(3) ? offer(rows) : rows);
    }

    /** One or two steps that keep the keys and the order. */
    private Step perRecord(Step rows) {
        Step next = step(pick(List.of(Kind.MAP, Kind.MAP, Kind.FILTER, Kind.FLAT_MAP)), rows);
        return oneIn(3) ? step(Kind.MAP, next) : next;
    }

    private Step step(Kind kind, Step from) {
        Step rows = from.nullable && oneIn(2) ? notNull(from) : from;
        return switch (kind) {
            case MAP -> apply(code(Role.MAP, rows), rows);
            case FILTER -> apply(code(Role.FILTER, rows), rows);
            case FLAT_MAP -> apply(code(Role.FLAT_MAP, rows), rows);
            case FLAT_MAP_ITERABLE -> add(calling(code(Role.TO_ITERABLE, rows), new Step(kind, rows)));
            case FLAT_MAP_STREAM -> add(calling(code(Role.TO_STREAM, rows), new Step(kind, rows)));
            case MAP_CONCURRENT -> {
                Code uncounted =
                        prefer(codes(Role.MAP, rows), code -> !code.name().startsWith("counted"));
                yield counting(pick(List.of(1, 3, 20)), calling(uncounted, new Step(kind, rows)));
            }
            case MAPPER -> apply(code(Role.MAPPER, rows), rows);
            case MAP_WITH_KEY -> apply(code(Role.WITH_KEY, rows), keyed(rows));
            case KEY_BY -> keyBy(key(rows), rows);
            case UNION -> union(rows, pick(open));
            case DISTINCT -> distinct(rows);
            case SORTED -> sort(new Step(kind, keyed(rows)), null);
            case SORTED_BY -> sort(new Step(kind, rows), key(rows));
            case TOP -> top(rows);
            case LIMIT -> limit(rows);
            case NUMBERED -> numbered(rows);
            case SHOW -> counting(1, new Step(kind, rows));
            case ASOF_JOIN, ASOF_LEFT_JOIN -> oneIn(2) ? asof(kind, rows, pick(open)) : asof(kind, pick(open), rows);
            case AGGREGATE_OF_ALL -> aggregateOfAll(rows, measures(rows));
            case JOIN, LEFT_JOIN, FULL_JOIN, SEMI_JOIN, ANTI_JOIN, COGROUP, LOOKUP, LOOKUP_IN_REDUCER ->
                oneIn(2) ? ofTwo(kind, rows, pick(open)) : ofTwo(kind, pick(open), rows);
            case FOLD -> fold(rows);
            default -> ofGroups(grouped(kind, rows));
        };
    }

    private Step counting(int count, Step step) {
        step.n = count;
        return add(step);
    }

    private Step numbered(Step rows) {
        boolean inTurn = Stream.iterate(rows, Objects::nonNull, step -> step.input)
                .allMatch(step -> IN_TURN.contains(step.kind));
        Step ordered = rows;
        if (!inTurn || oneIn(3)) {
            ordered = add(ordered(new Step(Kind.SORTED_BY, keyBy(key(rows), rows)), code(Role.TOTAL_ORDER, rows)));
        }
        return add(calling(pair(rows, Long.class, false), new Step(Kind.NUMBERED, ordered)));
    }

    /** Only equal values of the right side have equal times, so that it does not matter which of them matches. */
    private Step asof(Kind kind, Step left, Step right) {
        List<Code> times = new ArrayList<>(codes(Role.MAP, left));
        times.addAll(codes(Role.TOTAL_ORDER, left));
        List<Code> keys = alike(left, right, Drawing::isKey);
        Step step = new Step(kind, left);
        step.other = right;
        step.key = keys.get(0);
        step.otherKey = keys.get(1);
        step.keyType = step.key.gives();
        step.otherTime = prefer(
                codes(Role.TOTAL_ORDER, right), code -> times.stream().anyMatch(time -> time.gives() == code.gives()));
        step.time = prefer(times, code -> code.gives() == step.otherTime.gives());
        return add(calling(pair(left, right.valueType, right.nullable || kind == Kind.ASOF_LEFT_JOIN), step));
    }

    /** In the partitions that a program has chosen, a count is each task's own, for which the oracle has no meaning. */
    private Step unpartitioned(Step rows) {
        boolean partitioned = Stream.iterate(rows, Objects::nonNull, step -> step.input)
                .anyMatch(step -> step.kind == Kind.PARTITIONED);
        return partitioned ? keyBy(Catalogue.DIGEST, rows) : rows;
    }

    private Step apply(Code code, Step rows) {
        Step step = switch (code.role()) {
            case FILTER -> new Step(Kind.FILTER, rows);
            case FLAT_MAP -> new Step(Kind.FLAT_MAP, rows);
            case WITH_KEY -> new Step(Kind.MAP_WITH_KEY, rows);
            case MAPPER -> new Step(Kind.MAPPER, rows);
            case REDUCER -> grouped(Kind.REDUCE, rows);
            default -> new Step(Kind.MAP, rows);
        };
        return add(calling(code, step));
    }

    private static Step calling(Code code, Step step) {
        step.code = code;
        if (code.role() != Role.FILTER) {
            step.keyType = code.key() == null ? step.keyType : code.key();
            step.valueType = code.gives();
            step.nullable = code.mayGiveNull();
        }
        return step;
    }

    private static Step giving(Class<?> type, Step step) {
        step.valueType = type;
        step.nullable = false;
        return step;
    }

    private Step notNull(Step rows) {
        return rows.nullable ? giving(rows.valueType, apply(Catalogue.NOT_NULL, rows)) : rows;
    }

    private Step keyBy(Code key, Step rows) {
        Step step = new Step(Kind.KEY_BY, rows);
        step.code = key;
        step.keyType = key.gives();
        return add(step);
    }

    private Step keyed(Step rows) {
        return rows.hasKey() ? rows : keyBy(key(rows), rows);
    }

    private Step union(Step left, Step right) {
        if (left.valueType != right.valueType) {
            List<Code> both = alike(left, right, code -> true);
            return union(apply(both.get(0), left), apply(both.get(1), right));
        } else if (left.keyType != right.keyType) {
            List<Code> both = alike(left, right, Drawing::isKey);
            return union(keyBy(both.get(0), left), keyBy(both.get(1), right));
        }
        Step union = new Step(Kind.UNION, left);
        union.other = right;
        union.nullable |= right.nullable;
        union.small &= right.small;
        return add(union);
    }

    /** Any one of values with equal decimals may stay, so the step after it takes their scales away. */
    private Step distinct(Step rows) {
        Class<?> type = rows.valueType;
        if (type != Sale.class && !KEYS.contains(type)) {
            return distinct(apply(key(rows), rows));
        }
        Step distinct = new Step(Kind.DISTINCT, type == Sale.class ? notNull(rows) : rows);
        distinct.keyType = Void.class;
        add(distinct);
        return type == Sale.class
                ? apply(Catalogue.PLAIN_SALE, distinct)
                : type == BigDecimal.class || type == Band.class ? apply(Catalogue.SUMMARY, distinct) : distinct;
    }

    private Step sort(Step sort, Code order) {
        sort.reducers = oneIn(4) ? 1 + random.nextInt(3) : 0;
        return add(order == null ? sort : ordered(sort, order));
    }

    /** Further terms come before the order, which thus still breaks the ties. */
    private Step ordered(Step step, Code order) {
        step.order = order;
        step.descending = oneIn(2);
        if (oneIn(3)) {
            step.terms = Stream.concat(
                            Stream.generate(() -> key(step.input)).limit(random.nextInt(3)), Stream.of(order))
                    .map(of -> new Step.Term(of, oneIn(2), oneIn(2)))
                    .toList();
        }
        return step;
    }

    /** Equal values get equal keys, so that it does not matter which of them stay. */
    private Step top(Step rows) {
        Step top = new Step(Kind.TOP, keyBy(key(rows), rows));
        top.order = code(Role.TOTAL_ORDER, rows);
        top.descending = oneIn(2);
        top.n = pick(List.of(1, 4, 30, 1_100));
        top.small |= top.n <= 4;
        return add(top);
    }

    /** Of records that are not sorted any may stay, so these are only counted. */
    private Step limit(Step rows) {
        if (keepsSortsOrder(rows)) { // a limit after two sorts in a row is refused
            return limit(step(Kind.RECORDS, rows));
        }
        boolean sorted = !oneIn(4) || mayLoseOrder(rows);
        Step input =
                sorted ? sort(new Step(Kind.SORTED_BY, keyBy(key(rows), rows)), code(Role.TOTAL_ORDER, rows)) : rows;
        Step limit = new Step(Kind.LIMIT, oneIn(2) ? perRecord(input) : input);
        limit.n = pick(List.of(0, 1, 4, 30, 30, 1_100, 1_100));
        add(limit);
        return sorted ? limit : aggregateOfAll(limit, List.of(new Measure(Statistic.COUNT, Catalogue.DIGEST)));
    }

    private static boolean keepsSortsOrder(Step step) {
        return step.kind == Kind.SORTED
                || step.kind == Kind.SORTED_BY
                || (IN_TURN.contains(step.kind) && step.input != null && keepsSortsOrder(step.input));
    }

    /** A limit is refused if a step has thrown away the order of an earlier sort. */
    private static boolean mayLoseOrder(Step step) {
        if (step == null || SORTS.contains(step.kind)) {
            return false;
        }
        return IN_TURN.contains(step.kind) ? mayLoseOrder(step.input) : followsSort(step);
    }

    private static boolean followsSort(Step step) {
        return step != null && (SORTS.contains(step.kind) || followsSort(step.input) || followsSort(step.other));
    }

    private Step aggregateOfAll(Step rows, List<Measure> measures) {
        Step all = new Step(Kind.AGGREGATE_OF_ALL, rows);
        all.keyType = Void.class;
        all.small = true;
        return aggregate(all, measures);
    }

    private Step aggregate(Step step, List<Measure> measures) {
        step.measures = measures;
        add(giving(measures.size() == 1 ? Object.class : String.class, step));
        return measures.size() == 1 ? apply(Catalogue.SUMMARY, step) : step;
    }

    private List<Measure> measures(Step rows) {
        List<Measure> measures = new ArrayList<>();
        for (int count = pick(List.of(1, 1, 2, 3, 4, 6)); measures.size() < count; ) {
            Statistic statistic = pick(List.of(Statistic.values()));
            Code of = key(rows);
            Code second = switch (statistic) {
                case MIN_BY, MAX_BY -> code(Role.TOTAL_ORDER, rows);
                case CORR -> prefer(codes(Role.MAP, rows), code -> statistic.takes(code.gives()));
                default -> null;
            };
            if (statistic.takes(of.gives())) {
                measures.add(new Measure(statistic, of, second, oneIn(4) ? code(Role.FILTER, rows) : null, oneIn(5)));
            }
        }
        return measures;
    }

    private Step fold(Step from) {
        Step rows = notNull(from);
        if (codes(Role.COMBINER, rows).isEmpty()) {
            return fold(apply(code(Role.MAP, rows), oneIn(2) ? keyed(rows) : rows));
        }
        return add(calling(code(Role.COMBINER, rows), grouped(Kind.FOLD, rows)));
    }

    private Step grouped(Kind kind, Step rows) {
        Step step = new Step(kind, rows);
        if (!rows.hasKey() || oneIn(2)) {
            step.key = key(rows);
            step.keyType = step.key.gives();
        }
        step.reducers = oneIn(4) ? 1 + random.nextInt(3) : 0;
        return step;
    }

    private Step ofGroups(Step step) {
        Step rows = step.input;
        return switch (step.kind) {
            case RECORDS, PARTITIONED -> add(step);
            case COUNT -> add(giving(Long.class, step));
            case AGGREGATE -> aggregate(step, measures(rows));
            case TOP_OF_GROUP -> topOfGroup(step, 1 + random.nextInt(3));
            case REDUCE -> add(calling(code(Role.REDUCER, rows), step));
            case MAP_GROUPS ->
                oneIn(2)
                        ? add(calling(code(Role.GROUP, rows), step))
                        : sortedGroups(step, code(Role.TOTAL_ORDER, rows), code(Role.SORTED_GROUP, rows));
            case SESSIONS -> {
                step.order = Catalogue.DIGEST;
                step.code = Catalogue.GAP;
                yield add(giving(Long.class, step));
            }
            case RANK, DENSE_RANK -> sortedGroups(step, key(rows), pair(rows, Long.class, false));
            case ROW_NUMBER -> sortedGroups(step, code(Role.TOTAL_ORDER, rows), pair(rows, Long.class, false));
            case LAG -> {
                step.n = 1 + random.nextInt(3);
                yield sortedGroups(step, code(Role.TOTAL_ORDER, rows), pair(rows, rows.valueType, true));
            }
            case RUNNING -> {
                Code term = prefer(codes(Role.MAP, rows), code -> code.gives() == Long.class);
                step.measures = List.of(new Measure(Statistic.SUM, term));
                yield sortedGroups(step, code(Role.TOTAL_ORDER, rows), pair(rows, Long.class, true));
            }
            default -> throw new IllegalArgumentException(step.kind.name());
        };
    }

    private Step sortedGroups(Step step, Code order, Code code) {
        return add(calling(code, ordered(step, order)));
    }

    private Step topOfGroup(Step step, int count) {
        step.n = count;
        step.order = code(Role.TOTAL_ORDER, step.input);
        step.descending = true;
        return add(step);
    }

    private Step ofTwo(Kind kind, Step left, Step right) {
        boolean lookup = kind == Kind.LOOKUP || kind == Kind.LOOKUP_IN_REDUCER;
        boolean multiplies = kind == Kind.JOIN || kind == Kind.LEFT_JOIN || kind == Kind.FULL_JOIN;
        List<Code> keys =
                left.hasKey() && left.keyType == right.keyType && !oneIn(4) ? null : alike(left, right, Drawing::isKey);
        Class<?> keyType = keys == null ? left.keyType : keys.get(0).gives();
        boolean manyKeys = keyType == Long.class || keyType == Instant.class;
        boolean thinned = lookup || (multiplies && !left.small && !right.small && !manyKeys);
        Step rows = left;
        Step others = right;
        if (keys != null && (thinned || kind == Kind.COGROUP || oneIn(2))) {
            rows = keyBy(keys.get(0), left);
            others = keyBy(keys.get(1), right);
            keys = null;
        }
        if (thinned && !lookup && oneIn(3)) {
            rows = few(rows, 2);
        } else if (thinned) {
            others = few(others, lookup ? 1 : 2);
        }
        Step step = new Step(kind, rows);
        step.other = others;
        step.keyType = keyType;
        step.small &= others.small;
        if (keys != null) {
            step.key = keys.get(0);
            step.otherKey = keys.get(1);
        }
        return add(
                switch (kind) {
                    case LOOKUP -> calling(code(Role.LOOKUP, rows), step);
                    case LOOKUP_IN_REDUCER -> calling(code(Role.LOOKUP_IN_REDUCER, rows), step);
                    case COGROUP -> calling(code(Role.COGROUP, rows), step);
                    case SEMI_JOIN, ANTI_JOIN -> step;
                    default -> calling(pair(rows, others.valueType, others.nullable || kind != Kind.JOIN), step);
                });
    }

    /** At most so many records of each key, so that joins of joins stay small. */
    private Step few(Step rows, int count) {
        return oneIn(3)
                ? add(giving(Long.class, new Step(Kind.COUNT, rows)))
                : topOfGroup(new Step(Kind.TOP_OF_GROUP, rows), count);
    }

    /** A function for each of two datasets, with results of one type. */
    private List<Code> alike(Step left, Step right, Predicate<Code> wanted) {
        List<Code> rights = codes(Role.MAP, right);
        Code first = prefer(
                codes(Role.MAP, left),
                code -> wanted.test(code) && rights.stream().anyMatch(other -> other.gives() == code.gives()));
        return List.of(first, prefer(rights, code -> code.gives() == first.gives()));
    }

    private Code pair(Step left, Class<?> right, boolean nulls) {
        return prefer(
                catalogue,
                code -> (code.role() == Role.OUTER_PAIR || (code.role() == Role.PAIR && !nulls && !left.nullable))
                        && fits(code.takes(), left.valueType)
                        && fits(code.takesToo(), right));
    }

    private Code key(Step rows) {
        return prefer(codes(Role.MAP, rows), Drawing::isKey);
    }

    private static boolean isKey(Code code) {
        return KEYS.contains(code.gives());
    }

    private Code code(Role role, Step rows) {
        return prefer(codes(role, rows), code -> true);
    }

    private List<Code> codes(Role role, Step rows) {
        return fitting(catalogue, rows).stream()
                .filter(code -> code.role() == role)
                .toList();
    }

    private static List<Code> fitting(List<Code> codes, Step rows) {
        return codes.stream().filter(code -> fits(code.takes(), rows)).toList();
    }

    private static boolean fits(Class<?> parameter, Step rows) {
        return fits(parameter, rows.nullable ? Object.class : rows.valueType);
    }

    private static boolean fits(Class<?> parameter, Class<?> type) {
        return parameter == Object.class || parameter == type;
    }

    /** Mostly code for the very type, of which the engine can learn more than of code for any object. */
    private Code prefer(List<Code> codes, Predicate<Code> wanted) {
        List<Code> all = codes.stream().filter(wanted).toList();
        List<Code> typed =
                all.stream().filter(code -> code.takes() != Object.class).toList();
        return pick(typed.isEmpty() || oneIn(3) ? all : typed);
    }

    private Step add(Step step) {
        step.id = steps.size();
        steps.add(step);
        Stream.of(step.input, step.other).filter(taken -> taken != null).forEach(taken -> taken.consumers++);
        return step;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }
}
