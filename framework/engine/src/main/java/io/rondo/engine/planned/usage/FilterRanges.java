package io.rondo.engine.planned.usage;

import static io.rondo.engine.data.batch.Ranges.EQUAL;
import static io.rondo.engine.data.batch.Ranges.NOT_NULL;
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
import static org.objectweb.asm.Opcodes.INVOKEDYNAMIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.MULTIANEWARRAY;
import static org.objectweb.asm.Opcodes.RET;
import static org.objectweb.asm.Opcodes.RETURN;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.Ranges.Limit;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.usage.Term.Component;
import io.rondo.engine.planned.usage.Term.Known;
import io.rondo.engine.planned.usage.Term.Sign;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Finds the {@link Ranges} of the filters that follow a read. It follows each path through their bytecode, and notes the
 * limits that its branches put on the components. A path that returns false is dropped. One that passes all filters,
 * or comes to anything that is not certain to be harmless, is an alternative with the limits that it has by then.
 */
public final class FilterRanges {
    /** Paths multiply, and calls may recur. Each fork or call takes one. */
    private static final int MAX_RUNS = 400;

    private static final int MAX_MEMBERS = 64;

    /** The rest of a path. */
    private interface Rest {
        void go(Term result, List<Limit> path) throws AnalyzerException, ClassNotFoundException;
    }

    private final Class<?> record;
    private final Set<List<Limit>> alternatives = new LinkedHashSet<>();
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
        search.filter(test, List.of(), (result, path) -> search.alternatives.add(path));
        return search.found();
    }

    private Ranges found() {
        return alternatives.contains(List.of()) ? Ranges.ALL : new Ranges(List.copyOf(alternatives));
    }

    private void after(JobPlan plan, Step step, List<Limit> path) {
        for (Step next : plan.steps()) {
            Form form = next.action() instanceof Action.Each each ? each.form() : Form.OPAQUE;
            if (!next.inputs().contains(step.id()) || form instanceof Form.Rejects) {
                continue;
            } else if (form instanceof Form.Filter filter) {
                filter(filter.test(), path, (result, passed) -> after(plan, next, passed));
            } else {
                alternatives.add(path);
            }
        }
    }

    private void attempt(Term result, List<Limit> path, Rest rest) {
        try {
            if (++runs > MAX_RUNS) {
                alternatives.add(path);
            } else {
                rest.go(result, path);
            }
        } catch (AnalyzerException | ClassNotFoundException | RuntimeException | LinkageError uncertain) {
            alternatives.add(path);
        }
    }

    private void filter(Object test, List<Limit> start, Rest passed) {
        attempt(null, start, (nothing, path) -> {
            SerializedLambda lambda = FunctionUse.lambda(test);
            ClassLoader loader = test.getClass().getClassLoader();
            if (lambda == null
                    || !lambda.getFunctionalInterfaceMethodName().equals("apply")
                    || !MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), loader)
                            .parameterType(0)
                            .isAssignableFrom(record)) {
                throw Terms.uncertain(null);
            }
            MethodInsnNode body = FunctionUse.callOf(lambda);
            Type[] parameters = Type.getArgumentTypes(body.desc);
            List<Term> arguments = new ArrayList<>();
            for (int i = 0, at = body.getOpcode() == INVOKESTATIC ? 0 : -1;
                    i < lambda.getCapturedArgCount();
                    i++, at++) {
                arguments.add(Known.of(lambda.getCapturedArg(i), at < 0 ? "" : parameters[at].getDescriptor()));
            }
            arguments.add(Term.ROW);
            Class<?> home = Class.forName(lambda.getCapturingClass().replace('/', '.'), false, loader);
            new Code(home).call(home, body, arguments, path, (result, returned) -> {
                Term truth = result instanceof Known known && known.value() instanceof Boolean flag
                        ? Known.of(flag, "Z")
                        : result;
                branch(truth, IFNE, notNull(truth, returned), passed, (rejected, dropped) -> {});
            });
        });
    }

    /** Goes on where a term is not null. The rows in which it is make the code throw. */
    private List<Limit> notNull(Term term, List<Limit> path) throws AnalyzerException {
        if (term instanceof Known known && known.value() == null) {
            throw Terms.uncertain(null);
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

    /** Follows the sides of a jump that compares an int with 0. */
    private void branch(Term term, int opcode, List<Limit> path, Rest taken, Rest other) {
        boolean negative = opcode == IFNE || opcode == IFLT || opcode == IFLE;
        boolean zero = opcode == IFEQ || opcode == IFLE || opcode == IFGE;
        boolean positive = opcode == IFNE || opcode == IFGT || opcode == IFGE;
        Term tested = term instanceof Component ? Sign.ofNumbers(term, new Known(0, 1), 0) : term;
        side(tested, negative, zero, positive, path, taken);
        side(tested, !negative, !zero, !positive, path, other);
    }

    private void side(Term term, boolean negative, boolean zero, boolean positive, List<Limit> path, Rest rest) {
        if (term instanceof Sign sign) {
            int outcomes =
                    (negative ? sign.negative() : 0) | (zero ? sign.zero() : 0) | (positive ? sign.positive() : 0);
            attempt(term, with(path, sign.component(), sign.bound(), outcomes), rest);
        } else if (!(term instanceof Known known && known.value() instanceof Integer number)
                || (number < 0 ? negative : number > 0 ? positive : zero)) {
            attempt(term, path, rest);
        }
    }

    /** The code that one lambda runs. */
    private final class Code {
        /** The class that has made the lambda. */
        private final Class<?> home;

        Code(Class<?> home) {
            this.home = home;
        }

        void call(Class<?> caller, MethodInsnNode call, List<Term> arguments, List<Limit> start, Rest rest)
                throws AnalyzerException, ClassNotFoundException {
            Terms terms = new Terms(record, caller, home);
            List<Limit> path = start;
            Term receiver = call.getOpcode() == INVOKESTATIC ? null : arguments.get(0);
            if (call.owner.startsWith("java/")) {
                for (int i = 0; i < arguments.size(); i++) {
                    path = (i == 0 && receiver != null) || Terms.refusesNull(call)
                            ? notNull(arguments.get(i), path)
                            : path;
                }
                if (call.name.equals("contains")
                        && receiver instanceof Known known
                        && known.value() instanceof Collection<?> members) {
                    contains(members, (Component) arguments.get(1), path, rest);
                } else {
                    attempt(null, path, (nothing, checked) -> rest.go(terms.naryOperation(call, arguments), checked));
                }
                return;
            }
            Class<?> exact =
                    receiver instanceof Known known ? known.value().getClass() : receiver == null ? null : record;
            Callee callee = Callee.of(caller, call, exact);
            if (callee == null
                    || call.name.equals("<init>")
                    || (receiver == null && !terms.mayInitialize(callee.owner()))) {
                throw Terms.uncertain(call);
            }
            Frame<Term> frame = new Frame<>(callee.code().maxLocals, callee.code().maxStack);
            int local = 0;
            for (Term argument : arguments) {
                frame.setLocal(local, argument);
                local += argument.getSize();
            }
            attempt(null, path, from(callee, callee.code().instructions.getFirst(), frame, rest));
        }

        /** Only the collections of {@code Set.of} and {@code List.of} cannot change. */
        private void contains(Collection<?> members, Component component, List<Limit> path, Rest rest)
                throws AnalyzerException {
            if (!members.getClass().getName().startsWith("java.util.ImmutableCollections$")
                    || members.size() > MAX_MEMBERS
                    || members.stream().anyMatch(member -> Terms.classOf(new Known(member, 1)) != component.type())) {
                throw Terms.uncertain(null);
            }
            for (Object member : members.stream().sorted().toList()) {
                Sign sign = (Sign) Sign.of(component, new Known(member, 1), 0, 0, EQUAL);
                attempt(new Known(1, 1), with(path, component, sign.bound(), EQUAL), rest);
            }
            attempt(new Known(0, 1), path, rest);
        }

        private Rest from(Callee method, AbstractInsnNode first, Frame<Term> frame, Rest rest) {
            return (ignored, path) -> run(method, first, new Frame<>(frame), path, rest);
        }

        /** Runs up to the next jump, call or return. */
        private void run(Callee method, AbstractInsnNode first, Frame<Term> frame, List<Limit> path, Rest rest)
                throws AnalyzerException, ClassNotFoundException {
            Terms terms = new Terms(record, method.owner(), home);
            for (AbstractInsnNode at = first; ; at = at.getNext()) {
                int opcode = at.getOpcode();
                if (opcode >= IRETURN && opcode <= ARETURN) {
                    rest.go(frame.pop(), path);
                    return;
                } else if (at instanceof JumpInsnNode jump) {
                    jump(
                            opcode,
                            frame,
                            path,
                            from(method, jump.label, frame, rest),
                            from(method, at.getNext(), frame, rest));
                    return;
                } else if (at instanceof MethodInsnNode call) {
                    List<Term> arguments = new ArrayList<>();
                    for (int i = Type.getArgumentTypes(call.desc).length; i > (opcode == INVOKESTATIC ? 0 : -1); i--) {
                        arguments.add(0, frame.pop());
                    }
                    call(method.owner(), call, arguments, path, (result, returned) -> {
                        Frame<Term> after = new Frame<>(frame);
                        if (call.name.equals("<init>")) {
                            after.pop(); // the same object before its constructor
                        }
                        after.push(result);
                        run(method, call.getNext(), after, returned, rest);
                    });
                    return;
                } else if (opcode == RETURN || opcode == INVOKEDYNAMIC || opcode == MULTIANEWARRAY || opcode == RET) {
                    throw Terms.uncertain(at);
                } else if (opcode >= 0) {
                    frame.execute(at, terms);
                }
            }
        }

        private void jump(int opcode, Frame<Term> frame, List<Limit> path, Rest taken, Rest other)
                throws AnalyzerException {
            Term top = opcode == GOTO ? null : frame.pop();
            Rest ifNull = opcode == IFNULL ? taken : other;
            Rest unlessNull = opcode == IFNULL ? other : taken;
            boolean testsNull = opcode == IFNULL || opcode == IFNONNULL;
            if (opcode == GOTO) {
                attempt(null, path, taken);
            } else if (opcode >= IFEQ && opcode <= IFLE) {
                branch(top, opcode, path, taken, other);
            } else if (opcode >= IF_ICMPEQ && opcode <= IF_ICMPLE) {
                branch(Sign.ofNumbers(frame.pop(), top, 0), opcode - IF_ICMPEQ + IFEQ, path, taken, other);
            } else if (testsNull && top instanceof Known known) {
                attempt(null, path, known.value() == null ? ifNull : unlessNull);
            } else if (testsNull && top instanceof Component component) {
                if (mayBeNull(component, path)) {
                    attempt(null, with(path, component, null, Ranges.NULL), ifNull);
                }
                attempt(null, with(path, component, null, NOT_NULL), unlessNull);
            } else {
                throw Terms.uncertain(null);
            }
        }
    }
}
