package io.rondo.engine.planned.analysis.code;

import java.util.List;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * An instruction with the abstract values that it takes from the stack.
 *
 * @param owner the class in which the instruction stands
 * @param operands in the order in which they were pushed, so that a call's receiver is the first
 * @param givesReference whether it has a result that is no primitive
 */
public record Operation<V>(Class<?> owner, AbstractInsnNode instruction, List<V> operands, boolean givesReference) {
    public int opcode() {
        return instruction.getOpcode();
    }

    /** Null if there are not so many. */
    public V operand(int index) {
        return index < operands.size() ? operands.get(index) : null;
    }
}
