package io.rondo.engine.planned.usage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** The def-use chains of a method. A value is named by the instruction that produces it. */
final class ValueUses extends SourceInterpreter {
    record Use(AbstractInsnNode instruction, int operand) {}

    private final List<AbstractInsnNode> parameters = new ArrayList<>();
    private final Map<AbstractInsnNode, List<? extends SourceValue>> operands = new HashMap<>();

    ValueUses(Callee method) throws AnalyzerException {
        super(ASM9);
        new Analyzer<>(this).analyze(Type.getInternalName(method.owner()), method.code());
    }

    /** The receiver, if there is one, counts as the first parameter. */
    AbstractInsnNode parameter(int index) {
        return parameters.get(index);
    }

    Set<AbstractInsnNode> firstOperand(AbstractInsnNode instruction) {
        return operands.containsKey(instruction) ? operands.get(instruction).get(0).insns : Set.of();
    }

    List<Use> of(AbstractInsnNode value) {
        List<Use> uses = new ArrayList<>();
        operands.forEach((instruction, values) -> {
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i).insns.contains(value)) {
                    uses.add(new Use(instruction, i));
                }
            }
        });
        return uses;
    }

    @Override
    public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
        LabelNode parameter = new LabelNode();
        parameters.add(parameter);
        return new SourceValue(type.getSize(), parameter);
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
        return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode instruction, SourceValue value) {
        operands.put(instruction, List.of(value));
        return super.unaryOperation(instruction, value);
    }

    @Override
    public SourceValue binaryOperation(AbstractInsnNode instruction, SourceValue left, SourceValue right) {
        operands.put(instruction, List.of(left, right));
        return super.binaryOperation(instruction, left, right);
    }

    @Override
    public SourceValue ternaryOperation(
            AbstractInsnNode instruction, SourceValue array, SourceValue index, SourceValue value) {
        operands.put(instruction, List.of(array, index, value));
        return super.ternaryOperation(instruction, array, index, value);
    }

    @Override
    public SourceValue naryOperation(AbstractInsnNode instruction, List<? extends SourceValue> values) {
        operands.put(instruction, values);
        return super.naryOperation(instruction, values);
    }
}
