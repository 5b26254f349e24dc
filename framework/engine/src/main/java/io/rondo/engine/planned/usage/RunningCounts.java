package io.rondo.engine.planned.usage;

import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/**
 * Recognises the lambdas whose result depends on the records before, in the ways that programs with streams have:
 *
 * <pre>{@code
 * map(row -> new Numbered(next.incrementAndGet(), row))
 * map(amount -> total[0] += amount)
 * map(row -> ++tally.rows)
 * filter(row -> seen.add(row.id()))
 * }</pre>
 *
 * It marks what is read of the captured counter, and follows the mark to the result or to a branch. A branch does not
 * count in a lambda that prints or logs, since that one reports its progress. A cache is no such memory.
 */
public final class RunningCounts extends BasicInterpreter {
    private static final Pattern COUNTING = Pattern.compile("java/util/(concurrent/atomic/Atomic(Long|Integer|Boolean"
            + "|Reference)\\.(getAnd\\w+|\\w+AndGet)|\\w*Set\\.add|[\\w/]*Map\\.(put|merge|compute))");

    private static final Pattern REPORTING = Pattern.compile("print.*|log|trace|debug|info|warn.*|fine.*");

    private static final BasicValue CAPTURED = new BasicValue(Type.getObjectType("captured"));
    private static final BasicValue FIRST_INDEX = new BasicValue(Type.getObjectType("zero"));
    private static final BasicValue COUNT = new BasicValue(Type.getObjectType("count"));
    private static final BasicValue WIDE_COUNT = new BasicValue(Type.getObjectType("wide")) {
        @Override
        public int getSize() {
            return 2;
        }
    };

    private final int capturedLocals;
    private final Set<String> assignedFields = new HashSet<>();
    private boolean callsCounter;
    private boolean storesCount;
    private boolean inResult;
    private boolean inBranch;
    private boolean reports;

    private RunningCounts(int capturedLocals, InsnList code) {
        super(ASM9);
        this.capturedLocals = capturedLocals;
        for (AbstractInsnNode instruction : code) {
            if (instruction instanceof FieldInsnNode field && field.getOpcode() == PUTFIELD) {
                assignedFields.add(field.owner + "." + field.name);
            }
        }
    }

    public static boolean occurIn(Object function) {
        SerializedLambda lambda = function == null ? null : FunctionUse.lambda(function);
        if (lambda == null || lambda.getCapturedArgCount() == 0) {
            return false;
        } else if (counts(FunctionUse.callOf(lambda))) {
            return true;
        }
        try {
            Class<?> caller = ReachableCode.load(function.getClass(), lambda.getCapturingClass());
            Callee body = Callee.of(caller, FunctionUse.callOf(lambda), null);
            if (body == null) {
                return false;
            }
            int receivers = lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeStatic ? 0 : 1;
            int locals = receivers;
            Type[] parameters = Type.getArgumentTypes(body.code().desc);
            for (int i = 0; i < lambda.getCapturedArgCount() - receivers; i++) {
                locals += parameters[i].getSize();
            }
            RunningCounts marks = new RunningCounts(locals, body.code().instructions);
            new Analyzer<>(marks).analyze(Type.getInternalName(body.owner()), body.code());
            return (marks.callsCounter || marks.storesCount) && (marks.inResult || (marks.inBranch && !marks.reports));
        } catch (AnalyzerException | ClassNotFoundException | RuntimeException | LinkageError unreadable) {
            return false;
        }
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
        inBranch |= instruction instanceof JumpInsnNode;
        inResult |= instruction.getOpcode() >= IRETURN && instruction.getOpcode() <= ARETURN;
        return marked(plain);
    }

    @Override
    public BasicValue newParameterValue(boolean ofInstance, int local, Type type) {
        return local < capturedLocals && type.getSort() >= Type.ARRAY ? CAPTURED : newValue(type);
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        return instruction.getOpcode() == ICONST_0 ? FIRST_INDEX : super.newOperation(instruction);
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
        if (CAPTURED.equals(value) && instruction instanceof FieldInsnNode field && field.getOpcode() == GETFIELD) {
            if (plain.isReference()) {
                return CAPTURED;
            }
            return assignedFields.contains(field.owner + "." + field.name) ? marked(plain) : plain;
        }
        return isCount(value) ? derived(instruction, plain) : plain;
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        BasicValue plain = super.binaryOperation(instruction, first, second);
        int opcode = instruction.getOpcode();
        storesCount |= opcode == PUTFIELD && CAPTURED.equals(first) && isCount(second);
        if (opcode >= IALOAD && opcode <= DALOAD && CAPTURED.equals(first) && FIRST_INDEX.equals(second)) {
            return marked(plain);
        }
        return isCount(first) || isCount(second) ? derived(instruction, plain) : plain;
    }

    @Override
    public BasicValue ternaryOperation(
            AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue element) {
        storesCount |= CAPTURED.equals(array) && isCount(element);
        inBranch |= !CAPTURED.equals(array) && isCount(element); // as the arguments of a format are
        return null;
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> arguments)
            throws AnalyzerException {
        BasicValue plain = super.naryOperation(instruction, arguments);
        boolean takesCount = arguments.stream().anyMatch(RunningCounts::isCount);
        if (instruction instanceof MethodInsnNode call) {
            if (counts(call) && CAPTURED.equals(arguments.get(0))) {
                callsCounter = true;
                return marked(plain);
            }
            reports |= REPORTING.matcher(call.name).matches();
            inResult |= takesCount && call.name.equals("<init>") && !call.owner.endsWith("Exception");
        }
        return takesCount ? marked(plain) : plain;
    }
}
