package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.ValueUses;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Where one method compares references, by {@code ==} or {@code !=}.
 *
 * @param operands the instructions that give their operands
 * @param mayBeOfRebuiltObjects whether one may be of records or boxes, which columns take apart; most are of enums
 */
record Comparisons(Set<AbstractInsnNode> operands, boolean mayBeOfRebuiltObjects) {
    static Comparisons in(Callee method) {
        Set<AbstractInsnNode> operands = new HashSet<>();
        boolean ofRebuilt = false;
        ValueUses uses = null;
        for (AbstractInsnNode at : method.code().instructions) {
            if (at.getOpcode() == Opcodes.IF_ACMPEQ || at.getOpcode() == Opcodes.IF_ACMPNE) {
                uses = uses == null ? new ValueUses(method, false) : uses;
                operands.addAll(uses.operand(at, 0));
                operands.addAll(uses.operand(at, 1));
                ofRebuilt |= mayBeRebuilt(method.owner(), uses.operand(at, 0))
                        && mayBeRebuilt(method.owner(), uses.operand(at, 1));
            }
        }
        return new Comparisons(operands, ofRebuilt);
    }

    private static boolean mayBeRebuilt(Class<?> caller, Set<AbstractInsnNode> operand) {
        for (AbstractInsnNode source : operand) {
            Type type = source instanceof FieldInsnNode field
                    ? Type.getType(field.desc)
                    : source instanceof MethodInsnNode call ? Type.getReturnType(call.desc) : null;
            if (type == null ? !(source instanceof LdcInsnNode) : mayBeRebuilt(caller, type)) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayBeRebuilt(Class<?> caller, Type declared) {
        Class<?> type = Members.load(caller, declared.getInternalName());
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
