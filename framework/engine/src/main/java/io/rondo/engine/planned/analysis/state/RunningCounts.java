package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.planned.analysis.LambdaBody;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.Walker;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Recognises the functions whose result depends on the records before, in the ways that programs with streams have:
 *
 * <pre>{@code
 * map(row -> new Numbered(NEXT.incrementAndGet(), row))
 * map(amount -> total[0] += amount)
 * map(row -> tally.next())
 * filter(row -> seen.add(row.id()))
 * }</pre>
 *
 * It marks what is read of a place that is captured or static as a count, and follows the mark to the result or to a
 * branch, also through the program's own methods and lambdas. A branch in a method that prints or logs may only
 * report progress, so it is left to {@link StateUse}, which finds out what the branch decides.
 *
 * <p>Released programs rely on what this class recognises, and that list is closed. A place that is reset before it is
 * read is no memory, nor is a cache. A field counts only if it is computed from itself, since one that is merely
 * assigned is mostly initialised late. Each object interprets one method.
 *
 * <p>{@link StateUse} cannot replace this class, because programs rely on idioms that only this class
 * recognises: a dictionary such as {@code ids.computeIfAbsent(word, w -> ids.size())}, and state that decides only an
 * exception, as in a limit on bad lines or a check of the order.
 */
public final class RunningCounts implements Walker.FlowRules<Mark> {
    private static final Pattern REPORTING = Pattern.compile("print.*|log|trace|debug|info|warn.*|fine.*");
    private static final Pattern VALUE = Pattern.compile("\\w|Ljava/(lang/(String|Long|Integer|Double)|math/\\w+);");

    /** The program's own classes share the first two parts of their packages. What libraries count is their own affair. */
    private static final Pattern BELOW_DOMAIN = Pattern.compile("^((?:[^/]+/){0,2}+).*");

    private static final int MAX_METHODS = 500;

    /** Begins the name of a captured array of one value, which has no other use than to be a lambda's variable. */
    private static final String VARIABLE = "variable ";

    private final Pass pass;
    private final Callee method;
    private final Accesses accesses;
    private boolean inResult;
    private boolean inBranch;
    private boolean reports;
    private String placeReturned;

    /** One reading of a function. */
    private record Pass(
            boolean inBranches,
            String domain,
            List<Object> held,
            Places places,
            Map<List<Object>, RunningCounts> methods) {}

    private RunningCounts(Pass pass, Callee method, Accesses.Site caller) {
        this.pass = pass;
        this.method = method;
        this.accesses = new Accesses(pass.places, method.code().instructions, caller);
    }

    /**
     * @param function one of a step's, or an array of them
     * @param inBranches whether a count that reaches only a branch is enough
     */
    public static boolean occurIn(Object function, boolean inBranches) {
        if (function == null || function instanceof Object[]) {
            return function != null && Arrays.stream((Object[]) function).anyMatch(one -> occurIn(one, inBranches));
        }
        try {
            Class<?> type = function.getClass();
            SerializedLambda lambda = LambdaBody.serialized(function);
            if (lambda == null) {
                for (Method method : type.getMethods()) {
                    if (method.getName().equals("apply") && !method.isBridge()) {
                        return occurIn(
                                new CallGraph().selected(type, "apply", Type.getMethodDescriptor(method)),
                                List.of(function),
                                inBranches);
                    }
                }
                return false;
            }
            List<Object> held = IntStream.range(0, lambda.getCapturedArgCount())
                    .mapToObj(lambda::getCapturedArg)
                    .toList();
            if (KnownClasses.isOfRondo(type)) {
                return held.stream().anyMatch(one -> occurIn(one, inBranches));
            }
            MethodInsnNode call = LambdaBody.callOf(lambda);
            return (Places.isContainer(call.owner) && Places.changes(call.name) && !held.isEmpty())
                    || occurIn(callee(Members.load(type, lambda.getCapturingClass()), call, held), held, inBranches);
        } catch (RuntimeException | LinkageError unreadable) {
            return false; // StateUse reports it
        }
    }

    /** Whether only arrays and the engine's lambdas lie between one of a step's objects and a function of the user. */
    public static boolean leadsTo(Object given, Object function) {
        if (given == null || given == function) {
            return given != null;
        } else if (given instanceof Object[] several) {
            return Arrays.stream(several).anyMatch(one -> leadsTo(one, function));
        }
        SerializedLambda lambda = KnownClasses.isOfRondo(given.getClass()) ? LambdaBody.serialized(given) : null;
        return lambda != null
                && IntStream.range(0, lambda.getCapturedArgCount())
                        .anyMatch(i -> leadsTo(lambda.getCapturedArg(i), function));
    }

    /** All places are suspects at first, and then those that a suspect was carried into, until these stay. */
    private static boolean occurIn(Callee body, List<Object> held, boolean inBranches) {
        if (body == null) {
            return false;
        }
        List<Mark> captured = IntStream.range(0, held.size())
                .mapToObj(i -> Mark.held((isVariable(held.get(i)) ? VARIABLE : Accesses.CAPTURED) + i + ";"))
                .toList();
        for (Optional<Places> places = Optional.of(new Places());
                places.isPresent();
                places = places.get().narrowed()) {
            String name = Type.getInternalName(body.owner());
            Pass pass = new Pass(inBranches, domain(name), held, places.get(), new HashMap<>());
            RunningCounts marks = new RunningCounts(pass, body, null);
            marks.walk(captured);
            if (!marks.givesCount()) {
                return false;
            }
        }
        return true;
    }

    private static boolean isVariable(Object held) {
        return held != null
                && held.getClass().isArray()
                && Array.getLength(held) == 1
                && !Copies.needed(DataType.of(held.getClass().componentType()));
    }

    /** An object that a field holds is taken to be of the class that the call names. */
    private static Callee callee(Class<?> caller, MethodInsnNode call, List<Object> held) {
        Class<?> named = Members.load(caller, call.owner);
        Class<?> receiver = held.stream()
                .filter(named::isInstance)
                .findFirst()
                .<Class<?>>map(Object::getClass)
                .orElse(named);
        return KnownClasses.isOfRondo(named) ? null : new CallGraph().target(caller, call, receiver);
    }

    static String domain(String internalName) {
        return BELOW_DOMAIN.matcher(internalName).replaceFirst("$1");
    }

    private boolean givesCount() {
        return inResult || (inBranch && pass.inBranches && !reports);
    }

    private void walk(List<Mark> arguments) {
        List<Type> types = method.parameters();
        List<Mark> given = new ArrayList<>();
        for (int i = 0; i < Math.min(types.size(), arguments.size()); i++) {
            Mark argument = arguments.get(i);
            given.add(Mark.held(types.get(i).getSort() >= Type.ARRAY ? argument.place() : null)
                    .countedIf(argument.isCount()));
        }
        Walker.toFixedPoint(method, given, this);
    }

    /** Depth first, so that the code after a conditional reset is first seen without that reset. */
    @Override
    public Queue<Integer> worklist() {
        return Collections.asLifoQueue(new ArrayDeque<>());
    }

    @Override
    public Mark other() {
        return Mark.PLAIN;
    }

    @Override
    public Mark merge(Mark one, Mark other) {
        return one.equals(other)
                ? one
                : Mark.held(one.place() == null ? other.place() : one.place())
                        .countedIf(one.isCount() || other.isCount());
    }

    @Override
    public Mark apply(Operation<Mark> operation) {
        boolean takesCount = operation.operands().stream().anyMatch(Mark::isCount);
        Mark result = evaluate(operation, takesCount).countedIf(takesCount);
        return operation.givesReference() ? result : result.primitive();
    }

    private Mark evaluate(Operation<Mark> operation, boolean takesCount) {
        AbstractInsnNode at = operation.instruction();
        int opcode = operation.opcode();
        List<Mark> operands = operation.operands();
        String held = operands.isEmpty() ? null : operands.get(0).place();
        LambdaBody lambda = LambdaBody.madeBy(method.owner(), at); // counts as called where it is made
        if (lambda != null || at instanceof MethodInsnNode) {
            return call(lambda == null ? (MethodInsnNode) at : lambda.call(), at, operands);
        } else if (at instanceof FieldInsnNode field
                && (held != null || opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC)) {
            String place = field.owner + "." + field.name + ";";
            if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD) {
                return VALUE.matcher(field.desc).matches() ? accesses.read(place, at) : Mark.held(place);
            }
            accesses.write(place, at, operands.get(operands.size() - 1));
        } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD && held != null) {
            return accesses.read(placeOfElement(held, operands.get(1)), at);
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            store(at, held, operands.get(1), operands.get(2));
        } else if (opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ICONST_5) {
            return new Mark(null, false, opcode - Opcodes.ICONST_0);
        } else if (Walker.isReturn(at) || opcode == Opcodes.PUTFIELD) {
            inResult |= takesCount;
            placeReturned = held == null ? placeReturned : held;
        } else if (at instanceof JumpInsnNode || opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
            inBranch |= takesCount;
        }
        return opcode == Opcodes.CHECKCAST ? operands.get(0) : Mark.PLAIN;
    }

    private static String placeOfElement(String array, Mark index) {
        return index.index() < 0 ? Places.contentOf(array) : array + "[" + index.index() + "]";
    }

    /** An array that gets anything but counts is a buffer, as far as its elements are not named by constants. */
    private void store(AbstractInsnNode at, String array, Mark index, Mark element) {
        if (array == null) {
            inBranch |= element.isCount(); // as the arguments of a format are
            return;
        }
        accesses.write(placeOfElement(array, index), at, element);
        if (array.startsWith(VARIABLE)) {
            pass.places.markCarrying(placeOfElement(array, index));
        } else if (!element.isCount()) {
            pass.places.markScratch(Places.contentOf(array));
        }
    }

    private Mark call(MethodInsnNode call, AbstractInsnNode at, List<Mark> arguments) {
        boolean takesCount = arguments.stream().anyMatch(Mark::isCount);
        if (call.owner.endsWith("Exception")) {
            return Mark.PLAIN;
        } else if (Places.isContainer(call.owner)
                && call.getOpcode() != Opcodes.INVOKESTATIC
                && !arguments.isEmpty()
                && arguments.get(0).place() != null) {
            return accesses.callContainer(call, at, arguments);
        } else if (call.owner.startsWith("java/")) {
            takesCount |= accesses.handOver(call, at, arguments);
        }
        reports |= REPORTING.matcher(call.name).matches();
        inResult |= takesCount && call.name.equals("<init>");
        RunningCounts called = domain(call.owner).equals(pass.domain) ? follow(call, at, arguments) : null;
        if (called != null && call.desc.endsWith(")V")) {
            inResult |= called.inResult; // as by a setter
        } else if (called != null) {
            return Mark.held(called.placeReturned).countedIf(called.givesCount());
        }
        return Mark.PLAIN.countedIf(takesCount);
    }

    /** Null if the method cannot be read. */
    private RunningCounts follow(MethodInsnNode call, AbstractInsnNode at, List<Mark> arguments) {
        try {
            Callee target = callee(method.owner(), call, pass.held);
            if (target == null || pass.methods.size() > MAX_METHODS) {
                return null;
            }
            RunningCounts called = new RunningCounts(pass, target, new Accesses.Site(accesses, at));
            RunningCounts known = pass.methods.putIfAbsent(List.of(target, arguments), called);
            if (known == null) {
                called.walk(arguments);
            }
            return known == null ? called : known;
        } catch (RuntimeException | LinkageError unreadable) {
            return null;
        }
    }
}
