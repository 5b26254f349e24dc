package io.rondo.engine.planned.usage;

import static io.rondo.engine.planned.usage.Mark.counted;
import static io.rondo.engine.planned.usage.Mark.isCount;
import static io.rondo.engine.planned.usage.Mark.placeOf;

import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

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
 */
public final class RunningCounts extends BasicInterpreter {
    private static final Pattern REPORTING = Pattern.compile("print.*|log|trace|debug|info|warn.*|fine.*");
    private static final Pattern VALUE = Pattern.compile("\\w|Ljava/(lang/(String|Long|Integer|Double)|math/\\w+);");

    /** The program's own classes share the first two parts of their packages. What libraries count is their own affair. */
    private static final Pattern BELOW_DOMAIN = Pattern.compile("^((?:[^/]+/){0,2}+).*");

    private static final int MAX_METHODS = 500;

    /** Begins the name of a captured array of one value, which has no other use than to be a lambda's variable. */
    private static final String VARIABLE = "variable ";

    /** Stand for the constants 0 to 5, which name an element. */
    private static final List<BasicValue> INDEXES = IntStream.rangeClosed(0, ICONST_5 - ICONST_0)
            .mapToObj(index -> new BasicValue(Type.getObjectType("index " + index)))
            .toList();

    private final Pass pass;
    private final Class<?> owner;
    private final Accesses accesses;
    private final Iterator<? extends BasicValue> parameters;

    private boolean inResult;
    private boolean inBranch;
    private boolean reports;
    private String placeReturned;

    /** One reading of a function. */
    private record Pass(String domain, List<Object> held, Places places, Map<List<Object>, RunningCounts> methods) {}

    private RunningCounts(Pass pass, Callee method, List<? extends BasicValue> arguments, Accesses.Site caller) {
        super(ASM9);
        this.pass = pass;
        this.owner = method.owner();
        this.accesses = new Accesses(pass.places, method.code().instructions, caller);
        this.parameters = arguments.iterator();
    }

    /** @param function one of a step's, or an array of them */
    public static boolean occurIn(Object function) {
        if (function == null || function instanceof Object[]) {
            return function != null && Arrays.stream((Object[]) function).anyMatch(RunningCounts::occurIn);
        }
        try {
            Class<?> type = function.getClass();
            SerializedLambda lambda = FunctionUse.lambda(function);
            if (lambda == null) {
                for (Method method : type.getMethods()) {
                    if (method.getName().equals("apply") && !method.isBridge()) {
                        return occurIn(
                                Callee.selected(type, "apply", Type.getMethodDescriptor(method)), List.of(function));
                    }
                }
                return false;
            }
            List<Object> held = IntStream.range(0, lambda.getCapturedArgCount())
                    .mapToObj(lambda::getCapturedArg)
                    .toList();
            if (KnownClasses.isOfRondo(type)) {
                return held.stream().anyMatch(RunningCounts::occurIn);
            }
            MethodInsnNode call = FunctionUse.callOf(lambda);
            return (Places.isContainer(call.owner) && Places.changes(call.name) && !held.isEmpty())
                    || occurIn(callee(ReachableCode.load(type, lambda.getCapturingClass()), call, held), held);
        } catch (AnalyzerException | ClassNotFoundException | RuntimeException | LinkageError unreadable) {
            return false;
        }
    }

    /** Whether only arrays and the engine's lambdas lie between one of a step's objects and a function of the user. */
    public static boolean leadsTo(Object given, Object function) {
        if (given == null || given == function) {
            return given != null;
        } else if (given instanceof Object[] several) {
            return Arrays.stream(several).anyMatch(one -> leadsTo(one, function));
        }
        SerializedLambda lambda = KnownClasses.isOfRondo(given.getClass()) ? FunctionUse.lambda(given) : null;
        return lambda != null
                && IntStream.range(0, lambda.getCapturedArgCount())
                        .anyMatch(i -> leadsTo(lambda.getCapturedArg(i), function));
    }

    /** All places are suspects at first, and then those that a suspect was carried into, until these stay. */
    private static boolean occurIn(Callee body, List<Object> held) throws AnalyzerException {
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
            Pass pass = new Pass(domain(name), held, places.get(), new HashMap<>());
            RunningCounts marks = new RunningCounts(pass, body, captured, null);
            new Analyzer<>(marks).analyze(name, body.code());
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
    private static Callee callee(Class<?> caller, MethodInsnNode call, List<Object> held)
            throws ClassNotFoundException {
        Class<?> named = ReachableCode.load(caller, call.owner);
        Class<?> receiver = held.stream()
                .filter(named::isInstance)
                .findFirst()
                .<Class<?>>map(Object::getClass)
                .orElse(named);
        return KnownClasses.isOfRondo(named) ? null : Callee.of(caller, call, receiver);
    }

    static String domain(String internalName) {
        return BELOW_DOMAIN.matcher(internalName).replaceFirst("$1");
    }

    private boolean givesCount() {
        return inResult || (inBranch && !reports);
    }

    /** The result of an instruction that has a count among its operands. */
    private BasicValue derived(AbstractInsnNode instruction, BasicValue plain) {
        int opcode = instruction.getOpcode();
        inBranch |= instruction instanceof JumpInsnNode || opcode == TABLESWITCH || opcode == LOOKUPSWITCH;
        inResult |= (opcode >= IRETURN && opcode <= ARETURN) || opcode == PUTFIELD;
        return counted(plain);
    }

    private static String placeOfField(AbstractInsnNode access) {
        return ((FieldInsnNode) access).owner + "." + ((FieldInsnNode) access).name + ";";
    }

    private static String placeOfElement(BasicValue array, BasicValue index) {
        int constant = INDEXES.indexOf(index);
        return constant < 0 ? Places.contentOf(placeOf(array)) : placeOf(array) + "[" + constant + "]";
    }

    private BasicValue readField(AbstractInsnNode access, BasicValue plain) {
        return VALUE.matcher(((FieldInsnNode) access).desc).matches()
                ? accesses.read(placeOfField(access), access, plain)
                : Mark.held(placeOfField(access));
    }

    @Override
    public BasicValue newParameterValue(boolean ofInstance, int local, Type type) {
        BasicValue given = parameters.hasNext() ? parameters.next() : null;
        return placeOf(given) != null && type.getSort() >= Type.ARRAY
                ? given
                : isCount(given) ? counted(newValue(type)) : newValue(type);
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        int opcode = instruction.getOpcode();
        BasicValue plain = opcode >= ICONST_0 && opcode <= ICONST_5
                ? INDEXES.get(opcode - ICONST_0)
                : super.newOperation(instruction);
        return opcode == GETSTATIC ? readField(instruction, plain) : plain;
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
        if (one.getSize() != other.getSize() || !(one instanceof Mark || other instanceof Mark)) {
            return super.merge(one, other);
        }
        BasicValue held = placeOf(one) == null && placeOf(other) != null ? other : one;
        return isCount(one) || isCount(other) ? counted(held) : held;
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
        BasicValue plain = super.unaryOperation(instruction, value);
        int opcode = instruction.getOpcode();
        if (opcode == PUTSTATIC) {
            accesses.write(placeOfField(instruction), instruction, value);
        } else if (opcode == CHECKCAST && value instanceof Mark) {
            return value;
        } else if (opcode == GETFIELD && placeOf(value) != null) {
            plain = readField(instruction, plain);
        } else if (opcode == ARETURN && placeOf(value) != null) {
            placeReturned = placeOf(value);
        }
        return isCount(value) ? derived(instruction, plain) : plain;
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        BasicValue plain = super.binaryOperation(instruction, first, second);
        int opcode = instruction.getOpcode();
        if (opcode == PUTFIELD && placeOf(first) != null) {
            accesses.write(placeOfField(instruction), instruction, second);
            return null;
        } else if (opcode >= IALOAD && opcode <= SALOAD && placeOf(first) != null) {
            plain = accesses.read(placeOfElement(first, second), instruction, plain);
        }
        return isCount(first) || isCount(second) ? derived(instruction, plain) : plain;
    }

    /** An array that gets anything but counts is a buffer, as far as its elements are not named by constants. */
    @Override
    public BasicValue ternaryOperation(
            AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue element) {
        if (placeOf(array) == null) {
            inBranch |= isCount(element); // as the arguments of a format are
            return null;
        }
        accesses.write(placeOfElement(array, index), instruction, element);
        if (placeOf(array).startsWith(VARIABLE)) {
            pass.places.markCarrying(placeOfElement(array, index));
        } else if (!isCount(element)) {
            pass.places.markScratch(Places.contentOf(placeOf(array)));
        }
        return null;
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> arguments)
            throws AnalyzerException {
        BasicValue plain = super.naryOperation(instruction, arguments);
        MethodInsnNode call = instruction instanceof MethodInsnNode named ? named : null;
        if (instruction instanceof InvokeDynamicInsnNode made
                && made.bsm.getOwner().endsWith("/LambdaMetafactory")) {
            Handle body = (Handle) made.bsmArgs[1]; // counts as called where the lambda is made
            call = new MethodInsnNode(
                    FunctionUse.opcodeOf(body.getTag()), body.getOwner(), body.getName(), body.getDesc());
        }
        BasicValue result =
                call == null || call.owner.endsWith("Exception") ? plain : call(call, instruction, arguments, plain);
        return arguments.stream().anyMatch(Mark::isCount) ? counted(result) : result;
    }

    private BasicValue call(
            MethodInsnNode call, AbstractInsnNode at, List<? extends BasicValue> arguments, BasicValue plain) {
        boolean takesCount = arguments.stream().anyMatch(Mark::isCount);
        if (Places.isContainer(call.owner)
                && call.getOpcode() != INVOKESTATIC
                && !arguments.isEmpty()
                && placeOf(arguments.get(0)) != null) {
            return accesses.callContainer(call, at, arguments, plain);
        } else if (call.owner.startsWith("java/")) {
            takesCount |= accesses.handOver(call, at, arguments);
        }
        reports |= REPORTING.matcher(call.name).matches();
        inResult |= takesCount && call.name.equals("<init>");
        RunningCounts called = domain(call.owner).equals(pass.domain) ? follow(call, at, arguments) : null;
        if (called != null && call.desc.endsWith(")V")) {
            inResult |= called.inResult; // as by a setter
        } else if (called != null) {
            BasicValue result = called.placeReturned == null ? plain : Mark.held(called.placeReturned);
            return called.givesCount() ? counted(result) : result;
        }
        return takesCount ? counted(plain) : plain;
    }

    /** Null if the method cannot be read. */
    private RunningCounts follow(MethodInsnNode call, AbstractInsnNode at, List<? extends BasicValue> arguments) {
        try {
            Callee method = callee(owner, call, pass.held);
            if (method == null || pass.methods.size() > MAX_METHODS) {
                return null;
            }
            RunningCounts called = new RunningCounts(pass, method, arguments, new Accesses.Site(accesses, at));
            RunningCounts known = pass.methods.putIfAbsent(List.of(method, List.copyOf(arguments)), called);
            if (known == null) {
                new Analyzer<>(called).analyze(Type.getInternalName(method.owner()), method.code());
            }
            return known == null ? called : known;
        } catch (AnalyzerException | ClassNotFoundException | LinkageError unreadable) {
            return null;
        }
    }
}
