package io.rondo.engine.planned.analysis;

import static io.rondo.engine.data.batch.Ranges.EQUAL;
import static io.rondo.engine.data.batch.Ranges.NOT_NULL;
import static io.rondo.engine.planned.analysis.code.UnknownCode.require;
import static org.objectweb.asm.Opcodes.GOTO;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.IFGE;
import static org.objectweb.asm.Opcodes.IFGT;
import static org.objectweb.asm.Opcodes.IFLE;
import static org.objectweb.asm.Opcodes.IFLT;
import static org.objectweb.asm.Opcodes.IFNE;
import static org.objectweb.asm.Opcodes.IFNONNULL;
import static org.objectweb.asm.Opcodes.IFNULL;
import static org.objectweb.asm.Opcodes.IF_ICMPEQ;
import static org.objectweb.asm.Opcodes.IF_ICMPLE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.Ranges.Limit;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.analysis.Term.Component;
import io.rondo.engine.planned.analysis.Term.Known;
import io.rondo.engine.planned.analysis.Term.Sign;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.Walker;
import io.rondo.engine.planned.analysis.code.Walker.Path;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the {@link Ranges} of the filters that follow a read. It follows each path through their bytecode, and notes the
 * limits that its branches put on the components. A path that returns false is dropped. One that passes all filters,
 * or comes to anything that is not certain to be harmless, is an alternative with the limits that it has by then.
 * So is a path on which the row's constructor or a check may fail.
 */
public final class FilterRanges {
    /** Paths multiply, and calls may recur. Each fork or call takes one. */
    private static final int MAX_RUNS = 1_000;

    private static final int MAX_MEMBERS = 64;
    private static final String COMPARING_BY_EQUALS =
            "java\\.util\\.((Linked)?HashSet|(Arrays\\$)?ArrayList|RegularEnumSet)";

    private final Class<?> record;
    private final Set<List<Limit>> alternatives = new LinkedHashSet<>();

    /** Null for a filter on its own. */
    private final JobPlan plan;

    /** The components in which the constructor may store another value than the file's. */
    private final Set<String> changed = new HashSet<>();

    private Boolean settled;
    private int runs;

    /** Why the widest alternative is one, and the number of its bounds. */
    private String obstacle = "";

    private long obstacleBounds = Long.MAX_VALUE;

    private FilterRanges(Class<?> record, JobPlan plan) {
        this.record = record;
        this.plan = plan;
    }

    /** The ranges of one of a plan's inputs. */
    public static Ranges of(JobPlan plan, int input) {
        return search(plan, input).found();
    }

    /** Why the filters of an input rule out no row, as a clause. Empty if they do, or if it has no filter. */
    public static Optional<String> obstacle(JobPlan plan, int input) {
        FilterRanges search = search(plan, input);
        return Optional.of(search.obstacle)
                .filter(cause -> !cause.isEmpty() && search.found().isAll());
    }

    private static FilterRanges search(JobPlan plan, int input) {
        List<Step> reads = plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Read read && read.input() == input)
                .toList();
        boolean filtered = reads.size() == 1 && leadsToFilter(plan, reads.get(0));
        FilterRanges search = new FilterRanges(filtered ? reads.get(0).types().valueClass() : Object.class, plan);
        if (!filtered) {
            search.alternatives.add(List.of());
        } else if (search.construct()) {
            search.after(reads.get(0), List.of());
        }
        return search;
    }

    private static boolean leadsToFilter(JobPlan plan, Step read) {
        Set<Integer> reached = new HashSet<>(Set.of(read.id()));
        for (Step step : plan.steps()) {
            if (!step.action().movesRecords() && !Collections.disjoint(reached, step.inputs())) {
                if (step.form() instanceof Form.Filter) {
                    return true;
                }
                reached.add(step.id());
            }
        }
        return false;
    }

    /** The ranges of one filter. */
    public static <R> Ranges of(Function1<R, Boolean> test, Class<R> record) {
        FilterRanges search = new FilterRanges(record, null);
        if (search.construct()) {
            search.test("the filter", test, true, List.of(), search.alternatives::add);
        }
        return search.found();
    }

    private Ranges found() {
        return alternatives.contains(List.of()) ? Ranges.ALL : Ranges.anyOf(alternatives);
    }

    /** Notes that the rows of a path must be read. */
    private void keep(List<Limit> path, String cause) {
        alternatives.add(path);
        long bounds =
                path.stream().filter(limit -> limit.outcomes() != NOT_NULL).count();
        if (bounds < obstacleBounds) {
            obstacleBounds = bounds;
            obstacle = cause;
        }
    }

    /** Whether the fields and collections that a filter reads stay as {@code define} has left them. */
    private boolean isSettled() {
        if (settled == null) {
            PlanEffects effects = plan == null ? null : new PlanEffects(plan);
            settled = effects != null
                    && plan.steps().stream().noneMatch(step -> effects.of(step).changesSharedState())
                    && (PlainRecords.isPlainRow(record)
                            || !Effects.ofCall(record, ConstructorUse.callOf(record))
                                    .changesSharedState());
        }
        return settled;
    }

    /** Keeps the rows that the constructor may refuse or change. Returns false if nothing is known of the rows. */
    private boolean construct() {
        if (!ConstructorUse.isKnown(record)) {
            keep(List.of(), record.getSimpleName() + " has code in a constructor or accessor");
            return false;
        } else if (!PlainRecords.isPlainRow(record)) {
            Rules rules = new Rules("the constructor of " + record.getSimpleName(), record, true, limits -> {});
            List<Term> arguments = new ArrayList<>(List.of(Term.ROW));
            rules.terms
                    .components()
                    .forEach(component ->
                            arguments.add(component.type() == char.class ? new Term.Unknown() : component));
            Walker.eachPath(record, ConstructorUse.callOf(record), arguments, List.of(), rules);
        }
        return true;
    }

    private void after(Step step, List<Limit> path) {
        for (Step next : plan.steps()) {
            Form form = next.form();
            if (!next.inputs().contains(step.id()) || form instanceof Form.Rejects) {
                continue;
            } else if (form instanceof Form.Filter filter) {
                test(next.shown(), filter.test(), true, path, passed -> after(next, passed));
            } else if (form instanceof Form.Check check) {
                test(
                        next.shown(),
                        check.test(),
                        false,
                        path,
                        failed -> keep(failed, next.shown() + " may fail for any row"));
            } else if (form instanceof Form.KeyBy key
                    && Accessors.componentOf(key.function(), record).isPresent()
                    && leadsToFilter(plan, next)) {
                after(next, path);
            } else {
                keep(
                        path,
                        step.form() instanceof Form.Filter
                                ? step.shown() + " accepts rows without comparing a column with a fixed bound"
                                : next.shown() + " takes the rows unfiltered");
            }
        }
    }

    /** @param taker takes the limits of each path on which the test has the wanted result */
    private void test(String name, Object test, boolean wanted, List<Limit> path, Consumer<List<Limit>> taker) {
        try {
            SerializedLambda lambda = LambdaBody.serialized(test);
            require(++runs <= MAX_RUNS && lambda != null);
            Class<?> home = Members.load(test.getClass(), lambda.getCapturingClass());
            Rules rules = new Rules(name, home, wanted, taker);
            Walker.eachPath(home, LambdaBody.callOf(lambda), rules.terms.argumentsOf(lambda), path, rules);
        } catch (RuntimeException | LinkageError unknown) {
            keep(path, name + " is no lambda that Rondo can read");
        }
    }

    /** What an instruction does that ends the search, after the name of its function. */
    private static String doubtAbout(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return " calls " + simpleName(call.owner) + "." + call.name
                    + ", whose result or effect Rondo cannot foresee";
        } else if (instruction instanceof FieldInsnNode field) {
            return " uses " + simpleName(field.owner) + "." + field.name + ", which may change while the job runs";
        }
        return " may throw or have an effect for any row";
    }

    private static String simpleName(String internalName) {
        return internalName.substring(Math.max(internalName.lastIndexOf('/'), internalName.lastIndexOf('$')) + 1);
    }

    /** Goes on where a term is not null. The rows in which it is make the code throw. */
    private List<Limit> notNull(Term term, List<Limit> path) {
        if (term instanceof Known known && known.value() == null) {
            throw new UnknownCode();
        } else if (term instanceof Component component && mayBeNull(component, path)) {
            alternatives.add(with(path, component, null, Ranges.NULL));
            return with(path, component, null, NOT_NULL);
        }
        return path;
    }

    private static boolean mayBeNull(Component component, List<Limit> path) {
        return component.nullable()
                && path.stream()
                        .noneMatch(limit ->
                                limit.component() == component.index() && (limit.outcomes() & Ranges.NULL) == 0);
    }

    private static List<Limit> with(List<Limit> path, Component component, Object bound, int outcomes) {
        int possible = outcomes & (mayBeNull(component, path) ? NOT_NULL | Ranges.NULL : NOT_NULL);
        if (possible == (NOT_NULL | Ranges.NULL)) {
            return path;
        }
        List<Limit> longer = new ArrayList<>(path);
        longer.removeIf(implied -> implied.component() == component.index() && implied.outcomes() == NOT_NULL);
        longer.add(new Limit(component.index(), component.shown(), bound, possible));
        return List.copyOf(longer);
    }

    /** The limits on one side of a jump that compares an int with 0. Empty if no row takes that side. */
    private static Optional<List<Limit>> side(Term term, int opcode, boolean taken, List<Limit> path) {
        boolean negative = taken == (opcode == IFNE || opcode == IFLT || opcode == IFLE);
        boolean zero = taken == (opcode == IFEQ || opcode == IFLE || opcode == IFGE);
        boolean positive = taken == (opcode == IFNE || opcode == IFGT || opcode == IFGE);
        Term tested = term instanceof Component ? Sign.ofNumbers(term, new Known(0), 0) : term;
        if (tested instanceof Sign sign) {
            int outcomes =
                    (negative ? sign.negative() : 0) | (zero ? sign.zero() : 0) | (positive ? sign.positive() : 0);
            return Optional.of(with(path, sign.component(), sign.bound(), outcomes));
        }
        boolean possible = !(tested instanceof Known known && known.value() instanceof Integer number)
                || (number < 0 ? negative : number > 0 ? positive : zero);
        return possible ? Optional.of(path) : Optional.empty();
    }

    /** The rules for one function. The facts of a path are its limits. */
    private final class Rules implements Walker.PathRules<Term, List<Limit>> {
        private final String name;
        private final Terms terms;
        private final boolean wanted;
        private final Consumer<List<Limit>> taker;

        /** @param home the class that has made the lambda */
        Rules(String name, Class<?> home, boolean wanted, Consumer<List<Limit>> taker) {
            this.name = name;
            this.terms = new Terms(record, home, FilterRanges.this::isSettled);
            this.wanted = wanted;
            this.taker = taker;
        }

        @Override
        public boolean spend() {
            return ++runs <= MAX_RUNS;
        }

        @Override
        public void returned(Term result, List<Limit> limits) {
            Term truth = result instanceof Known known && known.value() instanceof Boolean flag
                    ? Known.of(flag, "Z")
                    : result;
            side(truth, IFNE, wanted, notNull(truth, limits)).ifPresent(taker);
        }

        @Override
        public void lost(List<Limit> limits) {
            keep(limits, name + " has a switch, a loop or too many branches");
        }

        @Override
        public List<Path<Term, List<Limit>>> apply(Operation<Term> operation, Path<Term, List<Limit>> path) {
            try {
                return follow(operation, path);
            } catch (RuntimeException | LinkageError unknown) {
                keep(path.facts(), name + doubtAbout(operation.instruction()));
                return List.of();
            }
        }

        private List<Path<Term, List<Limit>>> follow(Operation<Term> operation, Path<Term, List<Limit>> path) {
            Term first = operation.operand(0);
            if (operation.instruction() instanceof JumpInsnNode) {
                return jump(operation, path);
            } else if (operation.instruction() instanceof MethodInsnNode call) {
                if (call.owner.equals("java/lang/Record") && call.name.equals("<init>")) {
                    return List.of(path.next(null));
                } else if (call.getOpcode() == Opcodes.INVOKEINTERFACE
                        && first instanceof Known known
                        && known.value().getClass().isHidden()) {
                    return callOfLambda(known.value(), operation, path);
                }
                boolean ofEnum = call.getOpcode() != INVOKESTATIC
                        && isEnum(first)
                        && (call.name + call.desc).equals("equals(Ljava/lang/Object;)Z");
                return call.owner.startsWith("java/") || Terms.readsArguments(call) || ofEnum
                        ? callOfJdk(call, operation.operands(), path)
                        : List.of(path.enter(terms.callee(operation)));
            } else if (operation.instruction() instanceof FieldInsnNode field && first instanceof Term.Row) {
                if (operation.opcode() == Opcodes.PUTFIELD && record.isRecord()) {
                    if (!(operation.operand(1) instanceof Component stored
                            && stored.shown().equals(field.name))) {
                        changed.add(field.name);
                    }
                    return List.of(path.next(null));
                } else if (operation.opcode() == Opcodes.GETFIELD && changed.contains(field.name)) {
                    keep(path.facts(), name + " tests " + field.name + ", which the constructor changes");
                    return List.of();
                }
            }
            return List.of(
                    Walker.isReturn(operation.instruction()) ? path.leave() : path.next(terms.resultOf(operation)));
        }

        /** Follows a captured {@code Predicate} of the row into each body that it may have. */
        private List<Path<Term, List<Limit>>> callOfLambda(
                Object lambda, Operation<Term> operation, Path<Term, List<Limit>> path) {
            require(((MethodInsnNode) operation.instruction()).name.equals("test")
                    && operation.operand(1) instanceof Term.Row
                    && List.of(lambda.getClass().getInterfaces()).equals(List.of(Predicate.class)));
            List<Term> arguments = new ArrayList<>();
            for (int i = 1; i <= lambda.getClass().getDeclaredFields().length; i++) {
                Field captured = Members.field(lambda.getClass(), "arg$" + i);
                arguments.add(Known.of(Members.valueOf(captured, lambda), Type.getDescriptor(captured.getType())));
            }
            arguments.add(Term.ROW);
            List<Path<Term, List<Limit>>> ways = new ArrayList<>();
            for (LambdaBody body : LambdaBody.of(lambda, List.of())) {
                Type[] parameters = Type.getArgumentTypes(body.call().desc);
                String tested = parameters.length == 0
                        ? body.call().owner
                        : parameters[parameters.length - 1].getInternalName();
                if (Members.load(body.host(), tested).isAssignableFrom(record)) {
                    require(body.call().desc.endsWith(")Z"));
                    ways.add(path.enter(
                            terms.callee(new Operation<>(body.host(), body.call(), arguments, false)), arguments));
                }
            }
            require(!ways.isEmpty());
            return ways;
        }

        private List<Path<Term, List<Limit>>> callOfJdk(
                MethodInsnNode call, List<Term> arguments, Path<Term, List<Limit>> path) {
            boolean hasReceiver = call.getOpcode() != INVOKESTATIC;
            List<Limit> limits = path.facts();
            for (int i = 0; i < arguments.size(); i++) {
                limits =
                        (i == 0 && hasReceiver) || Terms.refusesNull(call) ? notNull(arguments.get(i), limits) : limits;
            }
            if (call.name.equals("contains")
                    && hasReceiver
                    && arguments.get(0) instanceof Known known
                    && known.value() instanceof Collection<?> members) {
                return contains(members, (Component) arguments.get(1), path.with(limits));
            } else if (hasReceiver && arguments.get(0) instanceof Component text && text.type() == String.class) {
                if (call.name.equals("isBlank")) { // white space lies outside of the visible characters of ASCII
                    return List.of(
                            path.with(with(limits, text, "!", Ranges.LESS)).next(new Known(1)),
                            path.with(with(limits, text, "~", Ranges.GREATER)).next(new Known(1)),
                            path.with(limits).next(new Known(0)));
                } else if (call.name.equals("startsWith")
                        && arguments.size() == 2
                        && arguments.get(1) instanceof Known known
                        && known.value() instanceof String prefix
                        && prefix.matches("[ -}]+")) {
                    return startsWith(text, prefix, path.with(limits));
                }
            }
            return List.of(path.with(limits).next(terms.call(call, arguments)));
        }

        private List<Path<Term, List<Limit>>> startsWith(Component text, String prefix, Path<Term, List<Limit>> path) {
            int last = prefix.length() - 1;
            String beyond = prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
            List<Limit> limits = path.facts();
            return List.of(
                    path.with(with(with(limits, text, prefix, EQUAL | Ranges.GREATER), text, beyond, Ranges.LESS))
                            .next(new Known(1)),
                    path.with(with(limits, text, prefix, Ranges.LESS)).next(new Known(0)),
                    path.with(with(limits, text, beyond, EQUAL | Ranges.GREATER))
                            .next(new Known(0)));
        }

        /** Many members count as the range from the least to the greatest. */
        private List<Path<Term, List<Limit>>> contains(
                Collection<?> members, Component component, Path<Term, List<Limit>> path) {
            String kind = members.getClass().getName();
            require((kind.startsWith("java.util.ImmutableCollections$")
                            || (kind.matches(COMPARING_BY_EQUALS) && isSettled()))
                    && members.stream().allMatch(member -> Terms.classOf(new Known(member)) == component.type()));
            List<Object> bounds = members.stream()
                    .sorted()
                    .map(member -> ((Sign) Sign.of(component, new Known(member), 0, 0, EQUAL)).bound())
                    .toList();
            List<Path<Term, List<Limit>>> ways = new ArrayList<>();
            if (bounds.size() > MAX_MEMBERS) {
                List<Limit> above = with(path.facts(), component, bounds.get(0), EQUAL | Ranges.GREATER);
                ways.add(path.with(with(above, component, bounds.get(bounds.size() - 1), EQUAL | Ranges.LESS))
                        .next(new Known(1)));
            } else {
                bounds.forEach(bound -> ways.add(
                        path.with(with(path.facts(), component, bound, EQUAL)).next(new Known(1))));
            }
            ways.add(path.next(new Known(0)));
            return ways;
        }

        private static boolean isEnum(Term term) {
            return Terms.classOf(term) != null && Terms.classOf(term).isEnum();
        }

        private List<Path<Term, List<Limit>>> jump(Operation<Term> jump, Path<Term, List<Limit>> path) {
            int opcode = jump.opcode();
            Term first = jump.operand(0);
            boolean testsNull = opcode == IFNULL || opcode == IFNONNULL;
            if (opcode >= IFEQ && opcode <= IFLE) {
                return sides(first, opcode, path);
            } else if (opcode >= IF_ICMPEQ && opcode <= IF_ICMPLE) {
                return sides(Sign.ofNumbers(first, jump.operand(1), 0), opcode - IF_ICMPEQ + IFEQ, path);
            } else if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
                require(isEnum(first) && Terms.classOf(first) == Terms.classOf(jump.operand(1)));
                Term same = Sign.of(first, jump.operand(1), 0, (NOT_NULL | Ranges.NULL) & ~EQUAL, EQUAL);
                return sides(same, opcode == Opcodes.IF_ACMPEQ ? IFNE : IFEQ, path);
            } else if (testsNull && first instanceof Known known) {
                return List.of(path.jump((known.value() == null) == (opcode == IFNULL)));
            } else if (testsNull && first instanceof Component component && Terms.isComparable(component)) {
                List<Path<Term, List<Limit>>> ways = new ArrayList<>();
                if (mayBeNull(component, path.facts())) {
                    ways.add(path.with(with(path.facts(), component, null, Ranges.NULL))
                            .jump(opcode == IFNULL));
                }
                ways.add(
                        path.with(with(path.facts(), component, null, NOT_NULL)).jump(opcode != IFNULL));
                return ways;
            }
            require(opcode == GOTO);
            return List.of(path.jump(true));
        }

        private List<Path<Term, List<Limit>>> sides(Term tested, int opcode, Path<Term, List<Limit>> path) {
            List<Path<Term, List<Limit>>> ways = new ArrayList<>();
            for (boolean taken : List.of(true, false)) {
                side(tested, opcode, taken, path.facts())
                        .ifPresent(limits -> ways.add(path.with(limits).jump(taken)));
            }
            return ways;
        }
    }
}
