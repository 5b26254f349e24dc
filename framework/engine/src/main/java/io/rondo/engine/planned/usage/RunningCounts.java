package io.rondo.engine.planned.usage;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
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
 * It marks what is read of a counter that is captured or static, and follows the mark to the result or to a branch, also
 * through the program's own methods. A branch does not count in a method that prints or logs, since that one reports its
 * progress. A cache is no such memory, nor is a variable that is reset before a called method reads it. Each object
 * interprets one method.
 */
public final class RunningCounts extends BasicInterpreter {
    private static final Pattern COUNTING = Pattern.compile("java/util/(concurrent/atomic/Atomic(Long|Integer|Boolean"
            + "|Reference)\\.(getAnd\\w+|\\w+AndGet)|\\w*Set\\.add|[\\w/]*Map\\.(put|merge|compute))");
    private static final Pattern REPORTING = Pattern.compile("print.*|log|trace|debug|info|warn.*|fine.*");

    /** The program's own classes share the first two parts of their packages. What libraries count is their own affair. */
    private static final Pattern BELOW_DOMAIN = Pattern.compile("^((?:[^/]+/){0,2}+).*");

    private static final int MAX_METHODS = 500;

    /** Stands among the fields for the first element of any array. */
    private static final String ELEMENT = "[0]";

    private static final BasicValue HELD = new BasicValue(Type.getObjectType("held"));
    private static final BasicValue FIRST_INDEX = new BasicValue(Type.getObjectType("zero"));
    private static final BasicValue COUNT = new BasicValue(Type.getObjectType("count"));
    private static final BasicValue WIDE_COUNT = new BasicValue(Type.getObjectType("wide")) {
        @Override
        public int getSize() {
            return 2;
        }
    };

    private final Pass pass;
    private final Class<?> owner;
    private final Iterator<? extends BasicValue> parameters;
    private final boolean isCalled;
    private boolean inResult;
    private boolean inBranch;
    private boolean reports;
    private boolean givesHeld;

    /**
     * One reading of a function.
     *
     * @param suspects the fields that are taken for counters
     * @param counters those that were assigned a count
     * @param reset the fields and the classes of collections that were given a new beginning
     */
    private record Pass(
            String domain,
            List<Object> held,
            Predicate<String> suspects,
            Set<String> counters,
            Set<String> reset,
            Map<List<Object>, RunningCounts> methods) {}

    private RunningCounts(Pass pass, Callee method, List<? extends BasicValue> arguments, boolean isCalled) {
        super(ASM9);
        this.pass = pass;
        this.owner = method.owner();
        this.parameters = arguments.iterator();
        this.isCalled = isCalled;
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
            return (counts(call) && !held.isEmpty())
                    || occurIn(callee(ReachableCode.load(type, lambda.getCapturingClass()), call, held), held);
        } catch (AnalyzerException | ClassNotFoundException | RuntimeException | LinkageError unreadable) {
            return false;
        }
    }

    /** All fields are suspects at first, and then those that were assigned something of a suspect, until these stay. */
    private static boolean occurIn(Callee body, List<Object> held) throws AnalyzerException {
        for (Set<String> suspects = null; body != null; ) {
            Pass pass = new Pass(
                    domain(Type.getInternalName(body.owner())),
                    held,
                    suspects == null ? any -> true : suspects::contains,
                    new HashSet<>(),
                    new HashSet<>(),
                    new HashMap<>());
            RunningCounts marks = new RunningCounts(pass, body, Collections.nCopies(held.size(), HELD), false);
            new Analyzer<>(marks).analyze(Type.getInternalName(body.owner()), body.code());
            if (!marks.givesCount() || (suspects != null && pass.counters.containsAll(suspects))) {
                return marks.givesCount();
            }
            suspects = pass.counters.stream().filter(pass.suspects).collect(Collectors.toSet());
        }
        return false;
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

    private static String domain(String internalName) {
        return BELOW_DOMAIN.matcher(internalName).replaceFirst("$1");
    }

    private boolean givesCount() {
        return inResult || (inBranch && !reports);
    }

    private static boolean counts(MethodInsnNode call) {
        return COUNTING.matcher(call.owner + "." + call.name).matches();
    }

    private static boolean isCount(BasicValue value) {
        return COUNT.equals(value) || WIDE_COUNT.equals(value);
    }

    private static BasicValue marked(BasicValue plain) {
        return plain == null ? null : plain.getSize() == 2 ? WIDE_COUNT : COUNT;
    }

    /** The result of an instruction that has a count among its operands. */
    private BasicValue derived(AbstractInsnNode instruction, BasicValue plain) {
        int opcode = instruction.getOpcode();
        inBranch |= instruction instanceof JumpInsnNode || opcode == TABLESWITCH || opcode == LOOKUPSWITCH;
        inResult |= (opcode >= IRETURN && opcode <= ARETURN) || opcode == PUTFIELD;
        return marked(plain);
    }

    private static String nameOf(AbstractInsnNode access) {
        return access instanceof FieldInsnNode field ? field.owner + "." + field.name : ELEMENT;
    }

    private BasicValue read(AbstractInsnNode access, BasicValue plain) {
        boolean counts = pass.suspects.test(nameOf(access)) && !(isCalled && pass.reset.contains(nameOf(access)));
        return plain.isReference() ? HELD : counts ? marked(plain) : plain;
    }

    private BasicValue write(AbstractInsnNode access, BasicValue value) {
        (isCount(value) ? pass.counters : pass.reset).add(nameOf(access));
        return null;
    }

    @Override
    public BasicValue newParameterValue(boolean ofInstance, int local, Type type) {
        BasicValue given = parameters.hasNext() ? parameters.next() : null;
        return isCount(given) || (HELD.equals(given) && type.getSort() >= Type.ARRAY) ? given : newValue(type);
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        BasicValue plain = instruction.getOpcode() == ICONST_0 ? FIRST_INDEX : super.newOperation(instruction);
        return instruction.getOpcode() == GETSTATIC ? read(instruction, plain) : plain;
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
        if (one.getSize() == other.getSize() && (isCount(one) || isCount(other))) {
            return marked(one);
        }
        return super.merge(one, other);
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
        BasicValue plain = super.unaryOperation(instruction, value);
        int opcode = instruction.getOpcode();
        if (opcode == PUTSTATIC) {
            return write(instruction, value);
        } else if (HELD.equals(value)) {
            givesHeld |= opcode == ARETURN;
            return opcode == GETFIELD ? read(instruction, plain) : opcode == CHECKCAST ? HELD : plain;
        }
        return isCount(value) ? derived(instruction, plain) : plain;
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        BasicValue plain = super.binaryOperation(instruction, first, second);
        int opcode = instruction.getOpcode();
        if (opcode == PUTFIELD && HELD.equals(first)) {
            return write(instruction, second);
        } else if (opcode >= IALOAD && opcode <= DALOAD && HELD.equals(first) && FIRST_INDEX.equals(second)) {
            return read(instruction, plain);
        }
        return isCount(first) || isCount(second) ? derived(instruction, plain) : plain;
    }

    @Override
    public BasicValue ternaryOperation(
            AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue element) {
        inBranch |= !HELD.equals(array) && isCount(element); // as the arguments of a format are
        return HELD.equals(array) ? write(instruction, element) : null;
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> arguments)
            throws AnalyzerException {
        BasicValue plain = super.naryOperation(instruction, arguments);
        boolean takesCount = arguments.stream().anyMatch(RunningCounts::isCount);
        if (instruction instanceof MethodInsnNode call && !call.owner.endsWith("Exception")) {
            if (counts(call) && HELD.equals(arguments.get(0))) {
                return isCalled && pass.reset.contains(call.owner) ? plain : marked(plain);
            } else if (call.name.equals("clear")) {
                pass.reset.add(call.owner);
            }
            reports |= REPORTING.matcher(call.name).matches();
            inResult |= takesCount && call.name.equals("<init>");
            RunningCounts called = domain(call.owner).equals(pass.domain) ? follow(call, arguments) : null;
            if (called != null && plain == null) {
                inResult |= called.inResult; // as by a setter
            } else if (called != null && (called.givesCount() || called.givesHeld)) {
                return called.givesCount() ? marked(plain) : HELD;
            }
        }
        return takesCount ? marked(plain) : plain;
    }

    /** Null if the method cannot be read. */
    private RunningCounts follow(MethodInsnNode call, List<? extends BasicValue> arguments) {
        try {
            Callee method = callee(owner, call, pass.held);
            if (method == null || pass.methods.size() > MAX_METHODS) {
                return null;
            }
            RunningCounts called = new RunningCounts(pass, method, arguments, true);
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
