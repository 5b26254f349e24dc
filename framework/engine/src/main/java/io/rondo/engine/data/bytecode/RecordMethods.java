package io.rondo.engine.data.bytecode;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Tells what reflection cannot about a record's canonical constructor and its {@code equals}. */
public final class RecordMethods {
    /** Java's compiler leaves a record's {@code equals} to this class. */
    private static final String GENERATOR = "java/lang/runtime/ObjectMethods";

    /** How the names of methods that change an object begin. */
    private static final List<String> CHANGES = List.of(
            ("add append clear compute delete fill increment insert merge offer poll pop push put remove replace retain"
                            + " reverse rotate set shuffle sort swap")
                    .split(" "));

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

    /** Whether the canonical constructor, or a method of the record that it calls, changes some object in place. */
    public static boolean mayChangeArguments(Class<?> record) {
        for (AbstractInsnNode instruction :
                FieldCode.reached(record, "<init>", canonicalDescriptor(record), new HashSet<>())) {
            int opcode = instruction.getOpcode();
            if ((opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)
                    || (opcode == Opcodes.PUTFIELD
                            && !((FieldInsnNode) instruction).owner.equals(Type.getInternalName(record)))
                    || (instruction instanceof MethodInsnNode call && mayChange(call))) {
                return true;
            }
        }
        return false;
    }

    /** A method of the program that returns nothing has some effect. One of the JDK shows it by its name. */
    private static boolean mayChange(MethodInsnNode call) {
        if (!call.owner.startsWith("java/")) {
            return CHANGES.stream().anyMatch(call.name::startsWith)
                    || (call.desc.endsWith("V") && !call.name.matches("<init>|(check|require|validate|verify).*"));
        }
        return (call.owner.startsWith("java/util/") || call.owner.startsWith("java/lang/StringBu"))
                && CHANGES.stream().anyMatch(call.name::startsWith);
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
