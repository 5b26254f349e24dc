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
import io.rondo.engine.recorded.graph.JobPlan;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Follows each path through the functions that a row meets, and notes the limits that its branches put on the row's
 * components. A path ends in a result, or in a doubt where it comes to anything that is not certain to be harmless. All functions
 * share one budget. For one thread.
 */
final class FunctionPaths {
    /** Paths multiply, and calls may recur. Each fork or call takes one. */
    private static final int MAX_RUNS = 1_000;

    private static final int MAX_MEMBERS = 64;
    private static final String COMPARING_BY_EQUALS =
            "java\\.util\\.((Linked)?HashSet|(Arrays\\$)?ArrayList|RegularEnumSet)";

    private final Class<?> record;

    /** Null for a function on its own. */
    private final JobPlan plan;

    private final Moment moment;
    private final Predicate<Term.Foreign> isNeverNull;
    private final Doubts doubts;

    /** The components in which the constructor may store another value than the file's. */
    private final Set<String> changed = new HashSet<>();

    private Boolean settled;
    private int runs;

    /** Whether that is why the present instruction ends its path. */
    private boolean meetsForeignNull;

    /** Takes the limits of the rows for which a function may do more than return. */
    interface Doubts {
        /** It meets a null there. */
        void mayThrow(List<Limit> path);

        void unknown(List<Limit> path, String cause);
    }

    /** @param record the class of {@link Term#ROW} */
    FunctionPaths(Class<?> record, JobPlan plan, Moment moment, Predicate<Term.Foreign> isNeverNull, Doubts doubts) {
        this.record = record;
        this.plan = plan;
        this.moment = moment;
        this.isNeverNull = isNeverNull;
        this.doubts = doubts;
    }

    /**
     * Whether the fields and collections that a function reads stay as they are now. A task has made its mappers and reducers by
     * now, and the submitter has not, although that may fill such a collection.
     */
    private boolean isSettled() {
        if (settled == null) {
            PlanEffects effects = plan == null ? null : new PlanEffects(plan);
            settled = effects != null
                    && (moment == Moment.IN_TASK
                            || plan.steps().stream()
                                    .flatMap(step -> step.functions().stream())
                                    .noneMatch(Class.class::isInstance))
                    && plan.steps().stream().noneMatch(step -> effects.of(step).changesSharedState())
                    && (PlainRecords.isPlainRow(record)
                            || !ConstructorUse.isKnown(record)
                            || !Effects.ofCall(record, ConstructorUse.callOf(record))
                                    .changesSharedState());
        }
        return settled;
    }

    /** Doubts the rows that the constructor may refuse or change. Returns false if nothing is known of the rows. */
    boolean construct() {
        if (!ConstructorUse.isKnown(record)) {
            doubts.unknown(List.of(), record.getSimpleName() + " has code in a constructor or accessor");
            return false;
        } else if (!PlainRecords.isPlainRow(record)) {
            Rules rules = new Rules("the constructor of " + record.getSimpleName(), record, (none, limits) -> {});
            List<Term> arguments = new ArrayList<>(List.of(Term.ROW));
            rules.terms
                    .components()
                    .forEach(component ->
                            arguments.add(component.type() == char.class ? new Term.Unknown() : component));
            Walker.eachPath(record, ConstructorUse.callOf(record), arguments, List.of(), rules);
        }
        return true;
    }

    /** @param taker takes the limits of each path on which the test has the wanted result */
    void test(String name, Object test, Term value, boolean wanted, List<Limit> path, Consumer<List<Limit>> taker) {
        call(name, test, List.of(value), path, (result, limits) -> {
            Term truth = result instanceof Known known && known.value() instanceof Boolean flag
                    ? Known.of(flag, "Z")
                    : result;
            side(truth, IFNE, wanted, notNull(truth, limits)).ifPresent(taker);
        });
    }

    /** @param taker takes the result and the limits of each path on which the function returns */
    void call(String name, Object function, List<Term> values, List<Limit> path, BiConsumer<Term, List<Limit>> taker) {
        try {
            SerializedLambda lambda = LambdaBody.serialized(function);
            require(++runs <= MAX_RUNS && lambda != null);
            Class<?> home = Members.load(function.getClass(), lambda.getCapturingClass());
            Rules rules = new Rules(name, home, taker);
            MethodInsnNode body = LambdaBody.callOf(lambda);
            // A reference to a method unboxes arguments without an instruction.
            Type[] parameters = Type.getArgumentTypes(body.desc);
            List<Limit> limits = path;
            for (int last = 1; last <= Math.min(values.size(), parameters.length); last++) {
                if (parameters[parameters.length - last].getSort() < Type.ARRAY) {
                    limits = notNull(values.get(values.size() - last), limits);
                }
            }
            Walker.eachPath(home, body, rules.terms.argumentsOf(lambda, values), limits, rules);
        } catch (RuntimeException | LinkageError unknown) {
            doubts.unknown(path, name + " is no lambda that Rondo can read");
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
        } else if (term instanceof Term.Foreign foreign && foreign.nullable()) {
            meetsForeignNull = !isNeverNull.test(foreign);
            require(!meetsForeignNull);
        } else if (term instanceof Component component && mayBeNull(component, path)) {
            doubts.mayThrow(with(path, component, null, Ranges.NULL));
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
        private final BiConsumer<Term, List<Limit>> taker;

        /** @param home the class that has made the lambda */
        Rules(String name, Class<?> home, BiConsumer<Term, List<Limit>> taker) {
            this.name = name;
            this.terms = new Terms(record, home, FunctionPaths.this::isSettled, moment == Moment.IN_TASK);
            this.taker = taker;
        }

        @Override
        public boolean spend() {
            return ++runs <= MAX_RUNS;
        }

        @Override
        public void returned(Term result, List<Limit> limits) {
            taker.accept(result, limits);
        }

        @Override
        public void lost(List<Limit> limits) {
            doubts.unknown(limits, name + " has a switch, a loop or too many branches");
        }

        @Override
        public List<Path<Term, List<Limit>>> apply(Operation<Term> operation, Path<Term, List<Limit>> path) {
            try {
                meetsForeignNull = false;
                return follow(operation, path);
            } catch (RuntimeException | LinkageError unknown) {
                doubts.unknown(
                        path.facts(),
                        name
                                + (meetsForeignNull
                                        ? " uses a value that may be null, as one from the other side of a join"
                                        : doubtAbout(operation.instruction())));
                return List.of();
            }
        }

        private List<Path<Term, List<Limit>>> follow(Operation<Term> operation, Path<Term, List<Limit>> path) {
            Term first = operation.operand(0);
            if (path.mayCatch()) {
                doubts.unknown(path.facts(), name + " has a try block");
                return List.of();
            } else if (operation.instruction() instanceof JumpInsnNode) {
                return jump(operation, path);
            } else if (operation.instruction() instanceof MethodInsnNode call) {
                if (call.owner.equals("java/lang/Record") && call.name.equals("<init>")) {
                    return List.of(path.next(null));
                } else if (call.name.equals("<init>")
                        && first instanceof Term.Unknown
                        && !call.owner.startsWith("java/")) {
                    return List.of(path.next(terms.built(operation)));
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
                        : List.of(ofReceiver(operation, path).enter(terms.callee(operation)));
            } else if (operation.opcode() == Opcodes.GETFIELD && first instanceof Term.Foreign) {
                return List.of(ofReceiver(operation, path).next(terms.resultOf(operation)));
            } else if (operation.instruction() instanceof FieldInsnNode field && first instanceof Term.Row) {
                if (operation.opcode() == Opcodes.PUTFIELD && record.isRecord()) {
                    if (!(operation.operand(1) instanceof Component stored
                            && stored.shown().equals(field.name))) {
                        changed.add(field.name);
                    }
                    return List.of(path.next(null));
                } else if (operation.opcode() == Opcodes.GETFIELD && changed.contains(field.name)) {
                    doubts.unknown(path.facts(), name + " tests " + field.name + ", which the constructor changes");
                    return List.of();
                }
            }
            return List.of(
                    Walker.isReturn(operation.instruction()) ? path.leave() : path.next(terms.resultOf(operation)));
        }

        private Path<Term, List<Limit>> ofReceiver(Operation<Term> operation, Path<Term, List<Limit>> path) {
            return operation.opcode() == INVOKESTATIC ? path : path.with(notNull(operation.operand(0), path.facts()));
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
                return contains(members, arguments.get(1), path.with(limits));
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
                } else if (call.name.matches("contains|endsWith")
                        && arguments.get(1) instanceof Known known
                        && known.value() instanceof String part) {
                    var match = new Ranges.Match(part, call.name.equals("endsWith"));
                    return List.of(path.with(limits).next(new Sign(text, match, 0, Ranges.GREATER, EQUAL)));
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
                Collection<?> members, Term sought, Path<Term, List<Limit>> path) {
            String kind = members.getClass().getName();
            require((kind.startsWith("java.util.ImmutableCollections$")
                            || (kind.matches(COMPARING_BY_EQUALS) && isSettled()))
                    && members.stream().allMatch(member -> Terms.classOf(new Known(member)) == Terms.classOf(sought))
                    && Terms.classOf(sought) != null);
            if (!(sought instanceof Component component)) {
                return List.of(path.next(new Term.Unknown()));
            }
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
            } else if (testsNull && first instanceof Term.Foreign foreign && foreign.nullable()) {
                return List.of(path.jump(true), path.jump(false));
            } else if (testsNull && Terms.isRecordOrForeign(first)) {
                return List.of(path.jump(opcode != IFNULL));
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
