package io.rondo.engine.data.bytecode;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Tells what reflection cannot about a record's canonical constructor and its {@code equals}. */
public final class RecordMethods {
    /** Java's compiler leaves a record's {@code equals} to this class. */
    private static final String GENERATOR = "java/lang/runtime/ObjectMethods";

    private RecordMethods() {}

    /** Whether the bytecode shows an {@code equals} that Java's compiler has not made. False if it cannot be read. */
    public static boolean hasWrittenEquals(Class<?> record) {
        return ClassFile.methodOf(record, "equals", "(Ljava/lang/Object;)Z")
                .filter(equals -> Arrays.stream(equals.instructions.toArray())
                        .noneMatch(instruction -> instruction instanceof InvokeDynamicInsnNode call
                                && call.bsm.getOwner().equals(GENERATOR)))
                .isPresent();
    }

    /** That of the canonical constructor. */
    public static String canonicalDescriptor(Class<?> record) {
        StringBuilder descriptor = new StringBuilder("(");
        for (RecordComponent component : record.getRecordComponents()) {
            descriptor.append(Type.getDescriptor(component.getType()));
        }
        return descriptor.append(")V").toString();
    }

    /** The components whose fields are certain to hold the very arguments of the canonical constructor. */
    public static BitSet storedAsGiven(Class<?> record) {
        RecordComponent[] components = record.getRecordComponents();
        String descriptor = canonicalDescriptor(record);
        Type[] types = Type.getArgumentTypes(descriptor);
        Optional<MethodNode> constructor = ClassFile.methodOf(record, "<init>", descriptor);
        BitSet stored = new BitSet();
        for (int i = 0, local = 1; constructor.isPresent() && i < types.length; local += types[i++].getSize()) {
            stored.set(i, storesAsGiven(constructor.get(), components[i].getName(), types[i], local));
        }
        return stored;
    }

    /** The parameter is never assigned, and the field gets nothing else. */
    private static boolean storesAsGiven(MethodNode constructor, String field, Type type, int local) {
        for (AbstractInsnNode instruction : constructor.instructions) {
            boolean assigns = isOf(instruction, type.getOpcode(Opcodes.ISTORE), local)
                    || (instruction instanceof IincInsnNode increment && increment.var == local);
            // Where two branches meet, a label precedes the instruction.
            boolean storesOther = accesses(instruction, Opcodes.PUTFIELD, field)
                    && !isOf(instruction.getPrevious(), type.getOpcode(Opcodes.ILOAD), local);
            if (assigns || storesOther) {
                return false;
            }
        }
        return true;
    }

    static boolean isOf(AbstractInsnNode instruction, int opcode, int local) {
        return instruction.getOpcode() == opcode && ((VarInsnNode) instruction).var == local;
    }

    static boolean accesses(AbstractInsnNode instruction, int opcode, String field) {
        return instruction.getOpcode() == opcode && ((FieldInsnNode) instruction).name.equals(field);
    }
}
