package io.rondo.engine.planned.analysis.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The def-use chains of a method. A value is named by the instruction that produces it. */
public final class ValueUses implements Walker.FlowRules<Set<AbstractInsnNode>> {
    public record Use(AbstractInsnNode instruction, int operand) {}

    private final List<AbstractInsnNode> parameters = new ArrayList<>();
    private final Map<AbstractInsnNode, List<Set<AbstractInsnNode>>> operands = new HashMap<>();

    private final InsnList code;
    private final boolean throughVariables;

    /** @param throughVariables false if each load of a reference from a local variable counts as producing it */
    public ValueUses(Callee method, boolean throughVariables) {
        this.code = method.code().instructions;
        this.throughVariables = throughVariables;
        method.parameters().forEach(type -> parameters.add(new LabelNode()));
        Walker.toFixedPoint(method, parameters.stream().map(Set::of).toList(), this);
    }

    /** The receiver, if there is one, counts as the first parameter. */
    public AbstractInsnNode parameter(int index) {
        return parameters.get(index);
    }

    /** Empty if the instruction is never reached. */
    public Set<AbstractInsnNode> operand(AbstractInsnNode instruction, int index) {
        return operands.containsKey(instruction) ? operands.get(instruction).get(index) : Set.of();
    }

    public List<Use> of(AbstractInsnNode value) {
        List<Use> uses = new ArrayList<>();
        operands.forEach((instruction, values) -> {
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i).contains(value)) {
                    uses.add(new Use(instruction, i));
                }
            }
        });
        return uses;
    }

    @Override
    public Set<AbstractInsnNode> other() {
        return Set.of();
    }

    @Override
    public Set<AbstractInsnNode> merge(Set<AbstractInsnNode> one, Set<AbstractInsnNode> other) {
        Set<AbstractInsnNode> both = new HashSet<>(one);
        both.addAll(other);
        return both;
    }

    @Override
    public void before(int at, StackFrame<Set<AbstractInsnNode>> frame) {
        if (!throughVariables && code.get(at).getOpcode() == Opcodes.ALOAD) {
            frame.setLocal(((VarInsnNode) code.get(at)).var, Set.of(code.get(at)));
        }
    }

    @Override
    public Set<AbstractInsnNode> apply(Operation<Set<AbstractInsnNode>> operation) {
        operands.put(operation.instruction(), operation.operands());
        return Set.of(operation.instruction());
    }
}
