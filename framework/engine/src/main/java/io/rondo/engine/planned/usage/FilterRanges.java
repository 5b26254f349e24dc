package io.rondo.engine.planned.usage;

import static io.rondo.engine.data.batch.Ranges.EQUAL;
import static io.rondo.engine.data.batch.Ranges.NOT_NULL;
import static io.rondo.engine.planned.usage.code.UnknownCode.require;
import static org.objectweb.asm.Opcodes.ARETURN;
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
import static org.objectweb.asm.Opcodes.IRETURN;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.Ranges.Limit;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.usage.Term.Component;
import io.rondo.engine.planned.usage.Term.Known;
import io.rondo.engine.planned.usage.Term.Sign;
import io.rondo.engine.planned.usage.code.CallGraph;
import io.rondo.engine.planned.usage.code.Callee;
import io.rondo.engine.planned.usage.code.Members;
import io.rondo.engine.planned.usage.code.Operation;
import io.rondo.engine.planned.usage.code.UnknownCode;
import io.rondo.engine.planned.usage.code.Walker;
import io.rondo.engine.planned.usage.code.Walker.Path;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the {@link Ranges} of the filters that follow a read. It follows each path through their bytecode, and notes the
 * limits that its branches put on the components. A path that returns false is dropped. One that passes all filters,
 * or comes to anything that is not certain to be harmless, is an alternative with the limits that it has by then.
 */
public final class FilterRanges {
    /** Paths multiply, and calls may recur. Each fork or call takes one. */
    private static final int MAX_RUNS = 400;

    private static final int MAX_MEMBERS = 64;

    private final Class<?> record;
    private final Set<List<Limit>> alternatives = new LinkedHashSet<>();
    private final CallGraph calls = new CallGraph();
    private int runs;

    private FilterRanges(Class<?> record) {
        this.record = record;
    }

    /** The ranges of one of a plan's inputs. */
    public static Ranges of(JobPlan plan, int input) {
        List<Step> reads = plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Read read && read.input() == input)
                .toList();
        if (reads.size() != 1 || !PlainRecords.isPlainRow(reads.get(0).types().valueClass())) {
            return Ranges.ALL;
        }
        FilterRanges search = new FilterRanges(reads.get(0).types().valueClass());
        search.after(plan, reads.get(0), List.of());
        return search.found();
    }

    /** The ranges of one filter. */
    public static <R> Ranges of(Function1<R, Boolean> test, Class<R> record) {
        if (!PlainRecords.isPlainRow(record)) {
            return Ranges.ALL;
        }
        FilterRanges search = new FilterRanges(record);
        search.filter(test, List.of(), search.alternatives::add);
        return search.found();
    }

    private Ranges found() {
        return alternatives.contains(List.of()) ? Ranges.ALL : new Ranges(List.copyOf(alternatives));
    }

    private void after(JobPlan plan, Step step, List<Limit> path) {
        for (Step next : plan.steps()) {
            Form form = next.form();
            if (!next.inputs().contains(step.id()) || form instanceof Form.Rejects) {
                continue;
            } else if (form instanceof Form.Filter filter) {
                filter(filter.test(), path, passed -> after(plan, next, passed));
            } else {
                alternatives.add(path);
            }
        }
    }

    /** @param passed takes the limits of each path on which the test returns true */
    private void filter(Object test, List<Limit> path, Consumer<List<Limit>> passed) {
        try {
            SerializedLambda lambda = LambdaBody.serialized(test);
            require(++runs <= MAX_RUNS
                    && lambda != null
                    && lambda.getFunctionalInterfaceMethodName().equals("apply"));
            Type parameter = Type.getArgumentTypes(lambda.getInstantiatedMethodType())[0];
            require(Members.load(test.getClass(), parameter.getInternalName()).isAssignableFrom(record));
            MethodInsnNode body = LambdaBody.callOf(lambda);
            Type[] parameters = Type.getArgumentTypes(body.desc);
            List<Term> arguments = new ArrayList<>();
            for (int i = 0, at = body.getOpcode() == INVOKESTATIC ? 0 : -1;
                    i < lambda.getCapturedArgCount();
                    i++, at++) {
                arguments.add(Known.of(lambda.getCapturedArg(i), at < 0 ? "" : parameters[at].getDescriptor()));
            }
            arguments.add(Term.ROW);
            Class<?> home = Members.load(test.getClass(), lambda.getCapturingClass());
            Walker.eachPath(home, body, arguments, path, new Rules(home, passed));
        } catch (RuntimeException | LinkageError unknown) {
            alternatives.add(path);
        }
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

    /** The rules for one filter. The facts of a path are its limits. */
    private final class Rules implements Walker.PathRules<Term, List<Limit>> {
        /** The class that has made the lambda. */
        private final Class<?> home;

        private final Consumer<List<Limit>> passed;

        Rules(Class<?> home, Consumer<List<Limit>> passed) {
            this.home = home;
            this.passed = passed;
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
            side(truth, IFNE, true, notNull(truth, limits)).ifPresent(passed);
        }

        @Override
        public void lost(List<Limit> limits) {
            alternatives.add(limits);
        }

        @Override
        public List<Path<Term, List<Limit>>> apply(Operation<Term> operation, Path<Term, List<Limit>> path) {
            Terms terms = new Terms(record, operation.owner(), home);
            if (operation.instruction() instanceof JumpInsnNode) {
                return jump(operation, path);
            } else if (operation.instruction() instanceof MethodInsnNode call) {
                if (call.owner.startsWith("java/")) {
                    return callOfJdk(call, operation.operands(), terms, path);
                }
                Term receiver = call.getOpcode() == INVOKESTATIC ? null : operation.operand(0);
                Class<?> exact =
                        receiver instanceof Known known ? known.value().getClass() : receiver == null ? null : record;
                Callee callee = calls.target(operation.owner(), call, exact);
                require(callee != null
                        && !call.name.equals("<init>")
                        && (receiver != null || terms.mayInitialize(callee.owner())));
                return List.of(path.enter(callee));
            }
            boolean returnsValue = operation.opcode() >= IRETURN && operation.opcode() <= ARETURN;
            return List.of(returnsValue ? path.leave() : path.next(terms.resultOf(operation)));
        }

        private List<Path<Term, List<Limit>>> callOfJdk(
                MethodInsnNode call, List<Term> arguments, Terms terms, Path<Term, List<Limit>> path) {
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
            }
            try {
                return List.of(path.with(limits).next(terms.call(call, arguments)));
            } catch (UnknownCode unknown) {
                lost(limits);
                return List.of();
            }
        }

        /** Only the collections of {@code Set.of} and {@code List.of} cannot change. */
        private List<Path<Term, List<Limit>>> contains(
                Collection<?> members, Component component, Path<Term, List<Limit>> path) {
            require(members.getClass().getName().startsWith("java.util.ImmutableCollections$")
                    && members.size() <= MAX_MEMBERS
                    && members.stream().allMatch(member -> Terms.classOf(new Known(member)) == component.type()));
            List<Path<Term, List<Limit>>> ways = new ArrayList<>();
            for (Object member : members.stream().sorted().toList()) {
                Sign sign = (Sign) Sign.of(component, new Known(member), 0, 0, EQUAL);
                ways.add(path.with(with(path.facts(), component, sign.bound(), EQUAL))
                        .next(new Known(1)));
            }
            ways.add(path.next(new Known(0)));
            return ways;
        }

        private List<Path<Term, List<Limit>>> jump(Operation<Term> jump, Path<Term, List<Limit>> path) {
            int opcode = jump.opcode();
            Term first = jump.operand(0);
            boolean testsNull = opcode == IFNULL || opcode == IFNONNULL;
            List<Path<Term, List<Limit>>> ways = new ArrayList<>();
            if (opcode >= IFEQ && opcode <= IF_ICMPLE) {
                Term tested = opcode <= IFLE ? first : Sign.ofNumbers(first, jump.operand(1), 0);
                for (boolean taken : List.of(true, false)) {
                    side(tested, opcode <= IFLE ? opcode : opcode - IF_ICMPEQ + IFEQ, taken, path.facts())
                            .ifPresent(limits -> ways.add(path.with(limits).jump(taken)));
                }
            } else if (testsNull && first instanceof Known known) {
                ways.add(path.jump((known.value() == null) == (opcode == IFNULL)));
            } else if (testsNull && first instanceof Component component) {
                if (mayBeNull(component, path.facts())) {
                    ways.add(path.with(with(path.facts(), component, null, Ranges.NULL))
                            .jump(opcode == IFNULL));
                }
                ways.add(
                        path.with(with(path.facts(), component, null, NOT_NULL)).jump(opcode != IFNULL));
            } else {
                require(opcode == GOTO);
                ways.add(path.jump(true));
            }
            return ways;
        }
    }
}
