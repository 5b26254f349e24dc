package io.rondo.engine.planned.usage;

import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.usage.CopiedComponents.Source;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Follows each path through a function for {@link CopiedComponents}. It marks the arguments, their components and the new
 * record. A component that any instruction looks at is read; one that only reaches the record's constructor is not. It
 * throws at loops, switches and handlers, and where an argument or the new record gets to code that it does not follow.
 */
final class CopyTracer extends BasicInterpreter {
    static final BasicValue NULL = new BasicValue(Type.getObjectType("null constant"));
    private static final BasicValue RESULT = new BasicValue(Type.getObjectType("new record"));

    /** The owner of each {@code valueOf} that boxes, and how its descriptor begins. */
    private static final Set<String> BOXING = Set.of(
            "java/lang/Long(J)",
            "java/lang/Integer(I)",
            "java/lang/Short(S)",
            "java/lang/Byte(B)",
            "java/lang/Boolean(Z)",
            "java/lang/Character(C)");

    /** Paths multiply, and calls may recur. Each jump or call takes one. */
    private static final int MAX_RUNS = 200;

    /** What one path gives to the constructor. */
    record Outcome(List<BasicValue> components, int missing) {}

    private static final class Argument extends BasicValue {
        private final int parameter;

        Argument(int parameter) {
            super(Type.getObjectType("argument " + parameter));
            this.parameter = parameter;
        }
    }

    /** A component of an argument, or its box. */
    static final class Part extends BasicValue {
        final Source source;
        private final int size;

        private Part(Source source, int size) {
            super(Type.getObjectType("part " + source.parameter() + " " + source.component())); // which equals compares
            this.source = source;
            this.size = size;
        }

        @Override
        public int getSize() {
            return size;
        }
    }

    /** The rest of a path, after a call. */
    private interface Rest {
        /** @param built the arguments of the record's constructor; null if it has not run */
        void go(BasicValue returned, List<BasicValue> built) throws AnalyzerException, ClassNotFoundException;
    }

    final List<Outcome> outcomes = new ArrayList<>();
    final List<BitSet> read = new ArrayList<>();
    private final List<Class<?>> parameters;
    private final Class<?> result;
    private final String canonical;
    private int missing;
    private int runs;

    CopyTracer(List<Class<?>> parameters, Class<?> result) {
        super(ASM9);
        this.parameters = parameters;
        this.result = result;
        this.canonical = Type.getMethodDescriptor(
                Type.VOID_TYPE,
                Arrays.stream(result.getRecordComponents())
                        .map(component -> Type.getType(component.getType()))
                        .toArray(Type[]::new));
        parameters.forEach(type -> read.add(
                PlainRecords.isPlain(type)
                        ? new BitSet()
                        : FunctionUse.whole(type).read()));
    }

    /** @param absent the parameter that is null, or {@link CopiedComponents#NONE} */
    void trace(Class<?> home, SerializedLambda lambda, int absent) throws AnalyzerException, ClassNotFoundException {
        missing = absent;
        MethodInsnNode call = FunctionUse.callOf(lambda);
        boolean creates = lambda.getImplMethodKind() == MethodHandleInfo.REF_newInvokeSpecial;
        List<BasicValue> arguments = new ArrayList<>();
        if (call.getOpcode() != INVOKESTATIC) {
            arguments.add(creates ? RESULT : BasicValue.REFERENCE_VALUE);
        }
        Arrays.stream(Type.getArgumentTypes(call.desc)).forEach(type -> arguments.add(newValue(type)));
        for (int i = 0; i < parameters.size(); i++) {
            if (PlainRecords.isPlain(parameters.get(i))) {
                arguments.set(arguments.size() - parameters.size() + i, new Argument(i));
            }
        }
        call(home, call, arguments, null, (returned, built) -> {
            require(built != null && (creates || RESULT.equals(returned)));
            outcomes.add(new Outcome(built, absent));
        });
    }

    private void call(
            Class<?> caller, MethodInsnNode call, List<BasicValue> arguments, List<BasicValue> built, Rest rest)
            throws AnalyzerException, ClassNotFoundException {
        BasicValue first = arguments.isEmpty() ? null : arguments.get(0);
        Argument receiver = call.getOpcode() != INVOKESTATIC && first instanceof Argument one ? one : null;
        Type returned = Type.getReturnType(call.desc);
        if (RESULT.equals(first) && call.name.equals("<init>") && call.desc.equals(canonical)) {
            require(built == null && call.owner.equals(Type.getInternalName(result)));
            List<BasicValue> components = List.copyOf(arguments.subList(1, arguments.size()));
            require(components.stream().noneMatch(CopyTracer::isRecord));
            rest.go(null, components);
        } else if (first instanceof Part part && isBoxing(call)) {
            rest.go(new Part(part.source, 1), built);
        } else if (arguments.stream().anyMatch(CopyTracer::isRecord) || returned.equals(Type.getType(result))) {
            require(receiver == null || receiver.parameter != missing);
            Callee callee = Callee.of(caller, call, receiver == null ? null : parameters.get(receiver.parameter));
            require(callee != null && callee.code().tryCatchBlocks.isEmpty());
            Frame<BasicValue> frame = new Frame<>(callee.code().maxLocals, callee.code().maxStack);
            int local = 0;
            for (BasicValue argument : arguments) {
                frame.setLocal(local, argument);
                local += argument.getSize();
            }
            run(callee, callee.code().instructions.getFirst(), frame, built, rest);
        } else {
            arguments.forEach(this::use);
            rest.go(newValue(returned), built);
        }
    }

    private static boolean isBoxing(MethodInsnNode call) {
        return call.name.equals("valueOf") && BOXING.contains(call.owner + call.desc.substring(0, 3));
    }

    /** Runs up to the next jump, call or return, and then each way on. */
    private void run(Callee method, AbstractInsnNode first, Frame<BasicValue> frame, List<BasicValue> built, Rest rest)
            throws AnalyzerException, ClassNotFoundException {
        for (AbstractInsnNode at = first; ; at = at.getNext()) {
            int opcode = at.getOpcode();
            if (opcode >= IRETURN && opcode <= RETURN) {
                rest.go(opcode == RETURN ? null : frame.pop(), built);
                return;
            } else if (opcode == ATHROW) {
                return;
            } else if (at instanceof JumpInsnNode jump) {
                require(++runs < MAX_RUNS
                        && method.code().instructions.indexOf(jump.label)
                                > method.code().instructions.indexOf(at));
                for (AbstractInsnNode next : successors(jump, frame)) {
                    run(method, next, new Frame<>(frame), built, rest);
                }
                return;
            } else if (at instanceof MethodInsnNode call && !readsComponent(call, frame)) {
                require(++runs < MAX_RUNS);
                List<BasicValue> arguments = new ArrayList<>();
                for (int i = Type.getArgumentTypes(call.desc).length; i > (opcode == INVOKESTATIC ? 0 : -1); i--) {
                    arguments.add(0, frame.pop());
                }
                call(method.owner(), call, arguments, built, (returned, then) -> {
                    Frame<BasicValue> after = new Frame<>(frame);
                    if (returned != null) {
                        after.push(returned);
                    }
                    run(method, call.getNext(), after, then, rest);
                });
                return;
            } else if (opcode >= 0 && !(at instanceof MethodInsnNode)) {
                require(opcode != TABLESWITCH && opcode != LOOKUPSWITCH && opcode != RET);
                frame.execute(at, this);
            }
        }
    }

    /** Carries out a call if it is that of an accessor on an argument. */
    private boolean readsComponent(MethodInsnNode call, Frame<BasicValue> frame) throws AnalyzerException {
        Part part = call.getOpcode() == INVOKEVIRTUAL
                        && call.desc.startsWith("()")
                        && frame.getStack(frame.getStackSize() - 1) instanceof Argument of
                ? component(of, call.name)
                : null;
        if (part != null) {
            frame.pop();
            frame.push(part);
        }
        return part != null;
    }

    /** Null if the record has none of this name. */
    private Part component(Argument of, String name) throws AnalyzerException {
        require(of.parameter != missing);
        RecordComponent[] components = parameters.get(of.parameter).getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            if (components[i].getName().equals(name)) {
                return new Part(
                        new Source(of.parameter, i),
                        Type.getType(components[i].getType()).getSize());
            }
        }
        return null;
    }

    private List<AbstractInsnNode> successors(JumpInsnNode jump, Frame<BasicValue> frame) throws AnalyzerException {
        int opcode = jump.getOpcode();
        require(opcode != JSR);
        if (opcode == GOTO) {
            return List.of(jump.label);
        } else if ((opcode == IFNULL || opcode == IFNONNULL)
                && frame.getStack(frame.getStackSize() - 1) instanceof Argument tested) {
            frame.pop();
            return List.of((tested.parameter == missing) == (opcode == IFNULL) ? jump.label : jump.getNext());
        }
        frame.execute(jump, this);
        return List.of(jump.label, jump.getNext());
    }

    private static boolean isRecord(BasicValue value) {
        return value instanceof Argument || RESULT.equals(value);
    }

    /** Notes that the function looks at a value. */
    void use(BasicValue value) {
        if (value instanceof Part part) {
            read.get(part.source.parameter()).set(part.source.component());
        }
    }

    private void lookAt(List<? extends BasicValue> operands) throws AnalyzerException {
        require(operands.stream().noneMatch(CopyTracer::isRecord));
        operands.forEach(this::use);
    }

    private static void require(boolean certain) throws AnalyzerException {
        if (!certain) {
            throw new AnalyzerException(null, "uncertain");
        }
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        if (instruction.getOpcode() == NEW && ((TypeInsnNode) instruction).desc.equals(Type.getInternalName(result))) {
            return RESULT;
        }
        return instruction.getOpcode() == ACONST_NULL ? NULL : super.newOperation(instruction);
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
        if (instruction.getOpcode() == GETFIELD && value instanceof Argument of) {
            Part part = component(of, ((FieldInsnNode) instruction).name);
            require(part != null);
            return part;
        }
        lookAt(List.of(value));
        return super.unaryOperation(instruction, value);
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
            throws AnalyzerException {
        lookAt(List.of(first, second));
        return super.binaryOperation(instruction, first, second);
    }

    @Override
    public BasicValue ternaryOperation(
            AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue element)
            throws AnalyzerException {
        lookAt(List.of(array, index, element));
        return null;
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> operands)
            throws AnalyzerException {
        lookAt(operands);
        return super.naryOperation(instruction, operands);
    }
}
