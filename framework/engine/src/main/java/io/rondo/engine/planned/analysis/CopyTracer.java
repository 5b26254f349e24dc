package io.rondo.engine.planned.analysis;

import static io.rondo.engine.planned.analysis.code.UnknownCode.require;

import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.analysis.CopiedComponents.Source;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.Walker;
import io.rondo.engine.planned.analysis.code.Walker.Path;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Follows each path through a function for {@link CopiedComponents}. It marks the arguments, their components and the new
 * record. A component that any instruction looks at is read; one that only reaches the record's constructor is not. It
 * throws at loops, switches and handlers, and where an argument or the new record gets to code that it does not follow.
 * The facts of a path are the arguments of the record's constructor, and null until that has run.
 */
final class CopyTracer implements Walker.PathRules<CopyTracer.Symbol, List<CopyTracer.Symbol>> {
    /** The owner of each {@code valueOf} that boxes, and how its descriptor begins. */
    private static final Set<String> BOXING = Set.of(
            "java/lang/Long(J)",
            "java/lang/Integer(I)",
            "java/lang/Short(S)",
            "java/lang/Byte(B)",
            "java/lang/Boolean(Z)",
            "java/lang/Character(C)");

    /** Paths multiply, and calls may recur. Each jump or call takes one. */
    private static final int MAX_RUNS = 1_000;

    /** What one path gives to the constructor. */
    record Outcome(List<Symbol> components, int missing) {}

    sealed interface Symbol {}

    enum Simple implements Symbol {
        NULL,
        RESULT,
        OTHER
    }

    private record Argument(int parameter) implements Symbol {}

    /** A component of an argument, or its box. */
    record Part(Source source) implements Symbol {
        boolean isSame(Symbol other) {
            return other instanceof Part that
                    && source.parameter() == that.source.parameter()
                    && source.component() == that.source.component();
        }
    }

    final List<Outcome> outcomes = new ArrayList<>();
    final List<BitSet> read = new ArrayList<>();
    private final List<Class<?>> parameters;
    private final Class<?> result;
    private final String canonical;
    private final CallGraph calls = new CallGraph();
    /** Whether the function does anything besides taking components and constructing the record. */
    boolean doesMore;

    private boolean creates;
    private int missing;
    private int runs;

    CopyTracer(List<Class<?>> parameters, Class<?> result) {
        this.parameters = parameters;
        this.result = result;
        this.canonical = ConstructorUse.callOf(result).desc;
        parameters.forEach(type -> read.add(
                PlainRecords.isPlain(type)
                        ? new BitSet()
                        : FunctionUse.whole(type).read()));
    }

    /** @param absent the parameter that is null, or {@link CopiedComponents#NONE} */
    void trace(Class<?> home, SerializedLambda lambda, int absent) {
        missing = absent;
        MethodInsnNode call = LambdaBody.callOf(lambda);
        creates = lambda.getImplMethodKind() == MethodHandleInfo.REF_newInvokeSpecial;
        List<Symbol> arguments = new ArrayList<>();
        if (call.getOpcode() != Opcodes.INVOKESTATIC) {
            arguments.add(creates ? Simple.RESULT : Simple.OTHER);
        }
        arguments.addAll(Collections.nCopies(Type.getArgumentTypes(call.desc).length, Simple.OTHER));
        for (int i = 0; i < parameters.size(); i++) {
            if (PlainRecords.isPlain(parameters.get(i))) {
                arguments.set(arguments.size() - parameters.size() + i, new Argument(i));
            }
        }
        Walker.eachPath(home, call, arguments, null, this);
    }

    @Override
    public boolean spend() {
        return ++runs < MAX_RUNS;
    }

    @Override
    public void returned(Symbol returned, List<Symbol> built) {
        require(built != null && (creates || returned == Simple.RESULT));
        outcomes.add(new Outcome(built, missing));
    }

    @Override
    public void lost(List<Symbol> built) {
        throw new UnknownCode();
    }

    @Override
    public List<Path<Symbol, List<Symbol>>> apply(Operation<Symbol> operation, Path<Symbol, List<Symbol>> path) {
        AbstractInsnNode at = operation.instruction();
        int opcode = operation.opcode();
        require(!(at instanceof JumpInsnNode && path.jumpsBack()));
        if (Walker.isReturn(at)) {
            return List.of(path.leave());
        } else if (at instanceof MethodInsnNode call) {
            return List.of(call(call, operation, path));
        } else if (opcode == Opcodes.GETFIELD && operation.operand(0) instanceof Argument of) {
            return List.of(path.next(component(of, ((FieldInsnNode) at).name).orElseThrow()));
        } else if ((opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL)
                && operation.operand(0) instanceof Argument tested) {
            return List.of(path.jump((tested.parameter == missing) == (opcode == Opcodes.IFNULL)));
        } else if (opcode == Opcodes.NEW && ((TypeInsnNode) at).desc.equals(Type.getInternalName(result))) {
            return List.of(path.next(Simple.RESULT));
        }
        require(!hasRecord(operation.operands()));
        doesMore = true;
        operation.operands().forEach(this::use);
        if (at instanceof JumpInsnNode) {
            return opcode == Opcodes.GOTO ? List.of(path.jump(true)) : List.of(path.jump(true), path.jump(false));
        }
        return opcode == Opcodes.ATHROW
                ? List.of()
                : List.of(path.next(opcode == Opcodes.ACONST_NULL ? Simple.NULL : Simple.OTHER));
    }

    private Path<Symbol, List<Symbol>> call(
            MethodInsnNode call, Operation<Symbol> operation, Path<Symbol, List<Symbol>> path) {
        List<Symbol> arguments = operation.operands();
        Symbol first = operation.operand(0);
        Argument receiver = call.getOpcode() != Opcodes.INVOKESTATIC && first instanceof Argument one ? one : null;
        Optional<Part> accessed = receiver == null ? Optional.empty() : component(receiver, call.name);
        if (accessed.isPresent() && call.getOpcode() == Opcodes.INVOKEVIRTUAL && call.desc.startsWith("()")) {
            return path.next(accessed.get());
        } else if (first == Simple.RESULT && call.name.equals("<init>") && call.desc.equals(canonical)) {
            List<Symbol> components = arguments.subList(1, arguments.size());
            require(path.facts() == null && call.owner.equals(Type.getInternalName(result)) && !hasRecord(components));
            return path.with(components).next(null);
        } else if (first instanceof Part
                && call.name.equals("valueOf")
                && BOXING.contains(call.owner + call.desc.substring(0, 3))) {
            return path.next(first);
        } else if (hasRecord(arguments) || Type.getReturnType(call.desc).equals(Type.getType(result))) {
            Callee callee =
                    calls.target(operation.owner(), call, receiver == null ? null : parameters.get(receiver.parameter));
            require(callee != null && callee.code().tryCatchBlocks.isEmpty());
            return path.enter(callee);
        }
        doesMore = true;
        arguments.forEach(this::use);
        return path.next(call.desc.endsWith(")V") ? null : Simple.OTHER);
    }

    /** Empty if the record has none of this name. Throws for the argument that is null. */
    private Optional<Part> component(Argument of, String name) {
        require(of.parameter != missing);
        RecordComponent[] components = parameters.get(of.parameter).getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            if (components[i].getName().equals(name)) {
                return Optional.of(new Part(new Source(of.parameter, i)));
            }
        }
        return Optional.empty();
    }

    private static boolean hasRecord(List<Symbol> values) {
        return values.stream().anyMatch(value -> value instanceof Argument || value == Simple.RESULT);
    }

    /** Notes that the function looks at a value. */
    void use(Symbol value) {
        if (value instanceof Part part) {
            read.get(part.source.parameter()).set(part.source.component());
        }
    }
}
