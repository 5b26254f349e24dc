package io.rondo.engine.planned.usage;

import io.rondo.engine.data.batch.Column;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Where one method compares references, by {@code ==} or {@code !=}.
 *
 * @param operands the instructions that give their operands
 * @param mayBeOfRebuiltObjects whether one may be of records or boxes, which columns take apart; most are of enums
 */
record Comparisons(Set<AbstractInsnNode> operands, boolean mayBeOfRebuiltObjects) {
    static Comparisons in(Callee method) throws ClassNotFoundException {
        AbstractInsnNode[] code = method.code().instructions.toArray();
        Set<AbstractInsnNode> operands = new HashSet<>();
        boolean ofRebuilt = false;
        Frame<SourceValue>[] frames = null;
        for (int at = 0; at < code.length; at++) {
            if (code[at].getOpcode() != Opcodes.IF_ACMPEQ && code[at].getOpcode() != Opcodes.IF_ACMPNE) {
                continue;
            }
            frames = frames == null ? frames(method) : frames;
            Frame<SourceValue> frame = frames[at];
            if (frame != null) { // else the instruction is never reached
                SourceValue left = frame.getStack(frame.getStackSize() - 2);
                SourceValue right = frame.getStack(frame.getStackSize() - 1);
                operands.addAll(left.insns);
                operands.addAll(right.insns);
                ofRebuilt |= mayBeRebuilt(method.owner(), left) && mayBeRebuilt(method.owner(), right);
            }
        }
        return new Comparisons(operands, ofRebuilt);
    }

    private static Frame<SourceValue>[] frames(Callee method) {
        try {
            return new Analyzer<>(new SourceInterpreter()).analyze(Type.getInternalName(method.owner()), method.code());
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static boolean mayBeRebuilt(Class<?> caller, SourceValue operand) throws ClassNotFoundException {
        for (AbstractInsnNode source : operand.insns) {
            Type type = source instanceof FieldInsnNode field
                    ? Type.getType(field.desc)
                    : source instanceof MethodInsnNode call ? Type.getReturnType(call.desc) : null;
            if (type == null ? !(source instanceof LdcInsnNode) : mayBeRebuilt(caller, type)) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayBeRebuilt(Class<?> caller, Type declared) throws ClassNotFoundException {
        Class<?> type = ReachableCode.load(caller, declared.getInternalName());
        return type.isRecord()
                || type.isInterface()
                || type.isAssignableFrom(Record.class)
                || type == Number.class
                || Column.holdsNumbers(type);
    }

    boolean takes(AbstractInsnNode instruction) {
        return operands.contains(instruction);
    }
}
