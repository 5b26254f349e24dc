package io.rondo.tests.tables;

import static io.rondo.tests.tables.RandomCall.ANY_KEYS;
import static io.rondo.tests.tables.RandomCall.NO_KEYS;
import static io.rondo.tests.tables.RandomCall.OWN_KEYS;
import static io.rondo.tests.tables.RandomCall.POSITIONS;

import io.rondo.tests.tables.RandomCall.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Writes one {@link RandomCall}. Its code has the datasets {@code in} and {@code other}, and the counter {@code seen}.
 * No result depends on anything that is not promised, such as the order of a group or the cut of the input into tasks.
 */
final class CallWriter {
    private final Dice dice;
    private final Schema in;
    private final Schema other;
    private final Schema out;
    private final Field key;

    private boolean takesOther;
    private Schema result;
    private String needs = ANY_KEYS;
    private String leaves = ANY_KEYS;
    private Order order = Order.NONE;

    private CallWriter(Dice dice, Schema in, List<Schema> schemas) {
        this.dice = dice;
        this.in = in;
        this.other = dice.oneIn(4) ? in : dice.pick(schemas);
        this.out = dice.pick(schemas);
        this.key = Field.random(dice, type -> !type.isMutable());
        this.result = in;
    }

    static RandomCall random(Dice dice, Schema in, List<Schema> schemas) {
        return new CallWriter(dice, in, schemas).write();
    }

    private RandomCall write() {
        List<Supplier<String>> kinds = List.of(
                this::filter,
                this::filter,
                this::map,
                this::map,
                this::mapWithKey,
                this::flatMap,
                this::keyBy,
                this::mapper,
                this::union,
                this::join,
                this::join,
                this::join,
                this::semiJoin,
                this::cogroup,
                this::lookup,
                this::total,
                this::fold,
                this::aggregate,
                this::aggregate,
                this::groups,
                this::distinct,
                this::sort,
                this::nullsAndScalars);
        String source = dice.pick(kinds).get();
        return new RandomCall(in, takesOther ? other : null, result, needs, leaves, order, source);
    }

    // Pieces

    private Scope value() {
        return new Scope(dice).with("v", in, false);
    }

    /** A new record, which is the call's result. */
    private String made(Scope scope) {
        result = out;
        return scope.record(out);
    }

    /** A lambda's body that may count its calls. */
    private String counted(String expression) {
        return dice.oneIn(3) ? "{ seen.add(1); return " + expression + "; }" : expression;
    }

    /** A function that gives a value of this type: a method reference if it can be one. */
    private String function(Schema schema, Field type) {
        String body = new Scope(dice).with("v", schema, false).value(type);
        return body.matches("v\\.c\\d+\\(\\)") && dice.oneIn(2)
                ? schema.name() + "::" + body.substring(2, body.length() - 2)
                : "(%s v) -> %s".formatted(schema.name(), body);
    }

    private String anyFunction() {
        return function(in, Field.random(dice, type -> !type.isMutable()));
    }

    private String keyed() {
        leaves = key.type().boxed;
        return "in.keyBy(" + function(in, key) + ")";
    }

    private String otherKeyed() {
        takesOther = true;
        return "other.keyBy(" + function(other, key) + ")";
    }

    /** The left side of a join, which may have its keys from an earlier shuffle. */
    private String left() {
        if (dice.oneIn(4)) {
            needs = key.type().boxed;
            return "in";
        }
        return keyed();
    }

    private String grouped() {
        order = Order.OF_KEYS;
        if (dice.oneIn(3)) {
            needs = OWN_KEYS;
            return "in.byKey()";
        }
        if (!in.isMutable() && dice.oneIn(8)) {
            leaves = in.name();
            return "in.groupBy(v -> v)";
        }
        return keyed().replace("in.keyBy", "in.groupBy") + (dice.oneIn(8) ? ".reducers(2)" : "");
    }

    // One record after the other

    private String filter() {
        order = Order.OF_INPUT;
        return "return in.filter(v -> %s);".formatted(counted(value().test()));
    }

    private String map() {
        order = Order.OF_INPUT;
        if (in.has(FieldType.BYTES) && dice.oneIn(2)) {
            return "return in.map(v -> { %s return v; });".formatted(scrambling());
        }
        String body = dice.oneIn(4) ? "%s ? v : %s".formatted(value().test(), value().record(in)) : made(value());
        return "return in.map(v -> %s);".formatted(counted(body));
    }

    private String scrambling() {
        return in.each(i -> in.fields().get(i).type() == FieldType.BYTES ? "scramble(v.c" + i + "());" : "", "");
    }

    private String mapWithKey() {
        return "return in.mapWithKey((k, v) -> %s);".formatted(counted(made(value().with("k"))));
    }

    private String flatMap() {
        String elements = dice.oneIn(2)
                ? (in.isMutable() ? "v, " : "v, v, ") + value().record(in)
                : made(value()) + ", " + made(value());
        return "return in.flatMap(v -> %s ? new %s[] {%s} : new %2$s[0]);"
                .formatted(value().test(), result.name(), elements);
    }

    private String keyBy() {
        return "return " + keyed() + ";";
    }

    private String mapper() {
        leaves = key.type().boxed;
        String emitKey = "out.emit(" + value().value(key) + ", ";
        String members = switch (dice.below(3)) {
            case 0 -> """
                        Counter calls;
                        public void setup(TaskContext context) { calls = context.counter("random", "mapped"); }
                        public void map(Object k, IN v, EMITTER out) { calls.add(1); if (%s) %s%s); }
                        """.formatted(value().test(), emitKey, made(value()));
            case 1 -> """
                        public void map(Object k, IN v, EMITTER out) { %sv); %s if (%s) %1$sv); }
                        """.formatted(emitKey, scrambling(), value().test());
            default -> """
                        final List<IN> kept = new ArrayList<>();
                        public void map(Object k, IN v, EMITTER out) { kept.add(v); if (kept.size() > %d) cleanup(out); }
                        public void cleanup(EMITTER out) { for (IN v : kept) %sv); kept.clear(); }
                        """.formatted(dice.pick(2, 2_000), emitKey);
        };
        String types = leaves + ", " + result.name();
        String given = dice.oneIn(2) ? "M.class" : "new M(), %s.class, %s.class".formatted(leaves, result.name());
        return "class M implements Mapper<Object, %s, %s> {\n%s}\nreturn in.map(%s);"
                .formatted(
                        in.name(),
                        types,
                        members.replaceAll("\\bIN\\b", in.name()).replace("EMITTER", "Emitter<" + types + ">"),
                        given);
    }

    /** Values that are null, or no records, within a stage and through a shuffle. */
    private String nullsAndScalars() {
        String between = dice.pick("", ".byKey().records()", ".filter(x -> hash(x) % 3 > 0)");
        return dice.oneIn(2)
                ? "return %s.map(v -> %s ? v : null)%s.map(v -> %s);"
                        .formatted(keyed(), value().test(), between, made(new Scope(dice).with("v", in, true)))
                : "return %s.map(%s)%s.map(x -> %s);"
                        .formatted(keyed(), anyFunction(), between, made(new Scope(dice).with("x")));
    }

    // Two datasets

    private String union() {
        if (dice.oneIn(3)) {
            return "return in.filter(v -> %s).union(in.map(v -> %s));".formatted(value().test(), value().record(in));
        }
        String converted = other.equals(in)
                ? ""
                : ".map(w -> " + new Scope(dice).with("w", other, false).record(in) + ")";
        if (dice.oneIn(2)) {
            needs = POSITIONS;
            takesOther = true;
            return "return in.union(other%s);".formatted(converted);
        }
        return "return %s.union(%s%s);".formatted(keyed(), otherKeyed(), converted);
    }

    private String join() {
        String verb = dice.pick("join", "join", "leftJoin", "fullJoin");
        Scope both = new Scope(dice).with("v", in, verb.equals("fullJoin")).with("w", other, !verb.equals("join"));
        String body;
        if (!dice.oneIn(3)) {
            body = made(both);
        } else if (dice.oneIn(2)) {
            body = "v != null && %s ? v : %s".formatted(both.test(), both.record(in));
        } else {
            result = other;
            body = "w != null ? w : " + both.record(other);
        }
        return "return %s.%s(%s, (v, w) -> %s);".formatted(left(), verb, otherKeyed(), counted(body));
    }

    private String semiJoin() {
        return "return %s.%s(%s);".formatted(left(), dice.pick("semiJoin", "antiJoin"), otherKeyed());
    }

    private String cogroup() {
        return """
            return %s.cogroup(%s, (vs, ws) -> {
                long n = 0; for (var v : vs) n += %s; for (var w : ws) n += 3 * (%s);
                return %s; });""".formatted(
                        left(),
                        otherKeyed(),
                        value().number(),
                        new Scope(dice).with("w", other, false).number(),
                        made(new Scope(dice).with("n")));
    }

    private String lookup() {
        String table = "var table = %s.fold((a, b) -> larger(a, b)).lookup();\n".formatted(otherKeyed());
        String asking = "v -> { var w = table.get(" + value().value(key) + "); return %s; }";
        Scope both = value().with("w", other, true);
        if (dice.oneIn(4)) {
            String sum = "sum((%s v) -> (long) hash(table.get(%s)))".formatted(in.name(), value().value(key));
            return table
                    + "return %s.aggregate(%s).map(x -> %s);"
                            .formatted(grouped(), sum, made(new Scope(dice).with("x")));
        }
        order = Order.OF_INPUT;
        boolean filters = dice.oneIn(3);
        return table
                + "return in.%s(%s);"
                        .formatted(
                                filters ? "filter" : "map", asking.replace("%s", filters ? both.test() : made(both)));
    }

    /** One number of the other dataset, for each record: from a lookup, or by a join without keys. */
    private String total() {
        takesOther = true;
        String total = "other.aggregate(count(%s))".formatted(function(other, key));
        String result = made(value().with("n"));
        if (dice.oneIn(2)) {
            order = Order.OF_INPUT;
            return "var total = %s.lookup();\nreturn in.map(v -> { var n = total.get(null); return %s; });"
                    .formatted(total, result);
        }
        leaves = NO_KEYS;
        return "return in.keyBy(v -> (Void) null).join(%s, (v, n) -> %s);".formatted(total, result);
    }

    // Groups

    private String fold() {
        if (dice.oneIn(4)) {
            Field number = Field.random(dice, type -> type != FieldType.WORDS);
            Field present = new Field(number.type(), false, number.values());
            order = Order.OF_KEYS;
            return "return %s.map(%s).fold((a, b) -> %s).map(x -> %s);"
                    .formatted(
                            keyed(), function(in, present), present.merged("a", "b"), made(new Scope(dice).with("x")));
        }
        String merged = dice.oneIn(3)
                ? "larger(a, b)"
                : "new %s(%s)"
                        .formatted(in.name(), in.each(i -> in.fields().get(i).merged("a.c" + i, "b.c" + i), ", "));
        return "return %s.fold((a, b) -> %s);".formatted(grouped(), merged);
    }

    private String aggregate() {
        if (dice.oneIn(4)) {
            String step = dice.oneIn(2) ? "count()" : "aggregate(" + statistic() + ")";
            return "return %s.%s.map(x -> %s);".formatted(grouped(), step, made(new Scope(dice).with("x")));
        }
        List<String> names =
                IntStream.rangeClosed(0, dice.below(5)).mapToObj(i -> "a" + i).toList();
        StringBuilder declared = new StringBuilder();
        List<String> results = new ArrayList<>();
        for (String name : names) {
            declared.append("Aggregate<%s, ?> %s = %s;\n".formatted(in.name(), name, statistic()));
            results.add("group.get(" + name + ")");
        }
        String all = "List.of(" + String.join(", ", names) + ")";
        Scope scope = new Scope(dice).with(results.toArray(String[]::new));
        if (dice.oneIn(5)) {
            leaves = NO_KEYS;
            return declared + "return in.aggregate(%s, group -> %s);".formatted(all, made(scope));
        }
        return declared + "return %s.aggregate(%s, (k, group) -> %s);".formatted(grouped(), all, made(scope.with("k")));
    }

    private String statistic() {
        Field number = new Field(dice.pick(FieldType.DOUBLE, FieldType.DECIMAL), dice.oneIn(2), 300);
        Field whole = new Field(dice.pick(FieldType.INT, FieldType.LONG), dice.oneIn(2), 300);
        String small =
                "(%s v) -> %s ((%s) %% 1000)".formatted(in.name(), dice.pick("(int)", "(long)"), value().number());
        return switch (dice.below(9)) {
            case 0 -> "count()";
            case 1, 2 -> dice.pick("min", "max", "count") + "(" + anyFunction() + ")";
            case 3 -> "sum(" + small + ")";
            case 4 -> "sum(" + function(in, number) + ")";
            case 5 -> "mean(" + function(in, dice.pick(number, whole)) + ")";
            case 6 -> dice.pick("countDistinct", "approximateDistinct") + "(" + anyFunction() + ")";
            case 7 -> "median(" + function(in, whole) + ")";
            default -> "fold(" + anyFunction() + ", (a, b) -> larger(a, b))";
        };
    }

    private String groups() {
        return switch (dice.below(5)) {
            case 0 -> "return %s.top(%d, %s);".formatted(grouped(), 1 + dice.below(3), anyFunction());
            case 1 -> "return " + grouped() + ".records();";
            case 2 ->
                "return %s.mapGroups(vs -> { long n = 0; for (var v : vs) n += %s; return %s; });"
                        .formatted(grouped(), value().number(), made(new Scope(dice).with("n")));
            case 3 -> reducer();
            default -> """
                return %s.sortedBy(v -> v.toString())
                    .mapGroups(vs -> { long n = 0; for (var v : vs) n = 31 * n + %s; return %s; });""".formatted(grouped(), value().number(), made(new Scope(dice).with("n")));
        };
    }

    private String reducer() {
        String groups = grouped();
        order = Order.NONE;
        leaves = key.type().boxed;
        return """
            Reducer<Object, %s, %s, %1$s> each = (k, vs, out) -> {
                for (var v : vs) { seen.add(1); if (%s) out.emit(%s, v); } };
            return %s.reduce(each, %2$s.class, %1$s.class);""".formatted(
                        in.name(), leaves, value().test(), value().with("k").value(key), groups);
    }

    // All records

    private String distinct() {
        leaves = NO_KEYS;
        order = Order.OF_VALUES;
        return in.isMutable() || dice.oneIn(3)
                ? "return in.map(%s).distinct().map(x -> %s);".formatted(anyFunction(), made(new Scope(dice).with("x")))
                : "return in.distinct();";
    }

    private String sort() {
        if (dice.oneIn(4)) {
            order = Order.OF_KEYS;
            return "return " + keyed() + ".sorted();";
        }
        order = Order.OF_VALUES;
        int count = dice.pick(1, 10, 1_500);
        if (dice.oneIn(2)) {
            return "return in.%s(%d, %s);".formatted(dice.pick("top", "bottom"), count, anyFunction());
        }
        return "record Rank(%s first, String rest) {}\nreturn in.%s(v -> new Rank(%s, v.toString()))%s;"
                .formatted(
                        key.declared(),
                        dice.pick("sortedBy", "sortedByDescending"),
                        value().value(key),
                        dice.oneIn(3) ? ".limit(" + count + ")" : "");
    }
}
