package io.rondo.engine.planned.analysis.code;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;
import org.objectweb.asm.tree.analysis.Value;

/** The local variables and the operand stack of a method. It knows the size of each value, so that no analysis has to. */
public final class StackFrame<V> {
    /** @param value null in a variable that is not assigned, and in a result that is yet to be given */
    private record Slot<V>(V value, int size) implements Value {
        @Override
        public int getSize() {
            return size;
        }
    }

    final Callee method;
    private final Frame<Slot<V>> slots;

    /** The frame on entry. Parameters beyond the arguments get the value {@code other}. */
    StackFrame(Callee method, List<V> arguments, V other) {
        this.method = method;
        this.slots = new Frame<>(method.code().maxLocals, method.code().maxStack);
        for (int local = 0; local < slots.getLocals(); local++) {
            slots.setLocal(local, new Slot<>(null, 1));
        }
        List<Type> types = method.parameters();
        for (int i = 0, local = 0; i < types.size(); local += types.get(i++).getSize()) {
            slots.setLocal(
                    local,
                    new Slot<>(
                            i < arguments.size() ? arguments.get(i) : other,
                            types.get(i).getSize()));
        }
    }

    StackFrame(StackFrame<V> original) {
        this.method = original.method;
        this.slots = new Frame<>(original.slots);
    }

    /**
     * Pops an instruction's operands, and makes room for the result that {@link #give} supplies. Returns null for an
     * instruction that only moves values, which is then complete.
     */
    Operation<V> take(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        UnknownCode.require(opcode != Opcodes.JSR);
        if (opcode < 0) {
            return null;
        } else if (opcode == Opcodes.GOTO || opcode == Opcodes.RETURN) {
            return new Operation<>(method.owner(), instruction, List.of(), false);
        }
        try {
            Decoder<V> decoder = new Decoder<>(method.owner());
            slots.execute(instruction, decoder);
            return decoder.operation;
        } catch (AnalyzerException malformed) {
            throw new UnknownCode(malformed);
        }
    }

    /** Ignores the result if the instruction has none. */
    void give(AbstractInsnNode instruction, V result) {
        if (instruction instanceof IincInsnNode increment) {
            setLocal(increment.var, result);
        } else if (height() > 0 && top() == null) {
            setTop(result);
        }
    }

    /** The frame in which a handler begins. */
    StackFrame<V> catching(V exception) {
        StackFrame<V> caught = new StackFrame<>(this);
        caught.slots.clearStack();
        caught.slots.push(new Slot<>(exception, 1));
        return caught;
    }

    /** Returns whether this frame has changed. */
    boolean merge(StackFrame<V> other, Walker.FlowRules<V> rules) {
        boolean changed = false;
        for (int i = 0; i < slots.getLocals(); i++) {
            V before = local(i);
            // Verified code reads no variable that a path leaves unassigned, or with another size.
            if (before != null && other.local(i) != null && slots.getLocal(i).size == other.slots.getLocal(i).size) {
                setLocal(i, rules.merge(before, other.local(i)));
                changed |= !before.equals(local(i));
            }
        }
        for (int i = 0; i < height(); i++) {
            Slot<V> before = slots.getStack(i);
            V merged = rules.merge(before.value, other.slots.getStack(i).value);
            slots.setStack(i, new Slot<>(merged, before.size));
            changed |= !before.value.equals(merged);
        }
        return changed;
    }

    int height() {
        return slots.getStackSize();
    }

    /** Null if the variable is not assigned. */
    public V local(int index) {
        return slots.getLocal(index).value;
    }

    public void setLocal(int index, V value) {
        slots.setLocal(index, new Slot<>(value, slots.getLocal(index).size));
    }

    public V top() {
        return slots.getStack(height() - 1).value;
    }

    public void setTop(V value) {
        slots.push(new Slot<>(value, slots.pop().size));
    }

    /** Learns from ASM what one instruction takes and gives. */
    private static final class Decoder<V> extends Interpreter<Slot<V>> {
        private static final BasicInterpreter TYPES = new BasicInterpreter();

        private final Class<?> owner;
        private Operation<V> operation;

        Decoder(Class<?> owner) {
            super(Opcodes.ASM9);
            this.owner = owner;
        }

        private Slot<V> note(AbstractInsnNode at, List<V> operands, BasicValue result) {
            operation = new Operation<>(owner, at, operands, result != null && result.isReference());
            return result == null ? null : new Slot<>(null, result.getSize());
        }

        @Override
        public Slot<V> newValue(Type type) {
            return new Slot<>(null, 1);
        }

        @Override
        public Slot<V> copyOperation(AbstractInsnNode at, Slot<V> slot) {
            return slot;
        }

        @Override
        public Slot<V> newOperation(AbstractInsnNode at) throws AnalyzerException {
            return note(at, List.of(), TYPES.newOperation(at));
        }

        @Override
        public Slot<V> unaryOperation(AbstractInsnNode at, Slot<V> only) throws AnalyzerException {
            return note(at, List.of(only.value), TYPES.unaryOperation(at, null));
        }

        @Override
        public Slot<V> binaryOperation(AbstractInsnNode at, Slot<V> left, Slot<V> right) throws AnalyzerException {
            return note(at, List.of(left.value, right.value), TYPES.binaryOperation(at, null, null));
        }

        @Override
        public Slot<V> ternaryOperation(AbstractInsnNode at, Slot<V> array, Slot<V> index, Slot<V> element) {
            return note(at, List.of(array.value, index.value, element.value), null);
        }

        @Override
        public Slot<V> naryOperation(AbstractInsnNode at, List<? extends Slot<V>> all) throws AnalyzerException {
            List<V> operands = new ArrayList<>();
            for (Slot<V> slot : all) {
                operands.add(slot.value);
            }
            return note(at, operands, TYPES.naryOperation(at, null));
        }

        @Override
        public void returnOperation(AbstractInsnNode at, Slot<V> returned, Slot<V> expected) {}

        @Override
        public Slot<V> merge(Slot<V> one, Slot<V> other) {
            throw new UnsupportedOperationException();
        }
    }
}
