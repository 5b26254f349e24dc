package io.rondo.engine.data.bytecode;

import static io.rondo.engine.data.bytecode.RecordMethods.accesses;
import static io.rondo.engine.data.bytecode.RecordMethods.isOf;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Tells which records are nothing but their components. The engine may take a plain record apart and build it again any
 * number of times, or with components missing, and no code of the user runs. Its other methods, {@code equals} among
 * them, may still be its own.
 */
public final class PlainRecords {
    private static final ClassValue<Boolean> PLAIN = new ByClass<>(type -> {
        try {
            return hasPlainAccessors(type) && onlyStores(type);
        } catch (RuntimeException | LinkageError unreadable) {
            return false;
        }
    });

    private static final ClassValue<Boolean> PLAIN_ACCESSORS = new ByClass<>(PlainRecords::accessorsOnlyReturn);

    private PlainRecords() {}

    /**
     * Whether this is a record whose canonical constructor only stores its arguments, and whose accessors only return
     * their fields. False if its bytecode cannot be read.
     */
    public static boolean isPlain(Class<?> type) {
        return PLAIN.get(type);
    }

    /**
     * Whether this is a plain record or a {@linkplain PlainBeans plain bean}. A bean can change and have subclasses, so the
     * caller must know besides where an object comes from, and who else has it.
     */
    public static boolean isPlainRow(Class<?> type) {
        if (type.isRecord()) {
            return isPlain(type);
        }
        return type.getClassLoader() != null && !type.getName().startsWith("io.rondo.api.") && PlainBeans.isPlain(type);
    }

    /** Whether this is a record whose accessors only return their fields, whatever its constructor does. */
    public static boolean hasPlainAccessors(Class<?> type) {
        return PLAIN_ACCESSORS.get(type);
    }

    /** Whether this accessor only returns its field. False if its bytecode cannot be read. */
    public static boolean hasPlainAccessor(RecordComponent component) {
        return ClassFile.methodOf(component.getAccessor())
                .filter(code -> onlyReturns(code, component.getName(), component.getType()))
                .isPresent();
    }

    private static boolean accessorsOnlyReturn(Class<?> type) {
        Optional<ClassFile> file = type.isRecord() ? ClassFile.of(type) : Optional.empty();
        if (file.isEmpty()) {
            return false;
        }
        RecordComponent[] components = type.getRecordComponents();
        MethodNode[] accessors = file.get()
                .methods(Arrays.stream(components)
                        .map(each -> each.getName().concat(Type.getMethodDescriptor(each.getAccessor())))
                        .toList());
        return IntStream.range(0, components.length)
                .allMatch(i -> onlyReturns(accessors[i], components[i].getName(), components[i].getType()));
    }

    /** {@code return this.field;} */
    static boolean onlyReturns(MethodNode getter, String field, Class<?> type) {
        AbstractInsnNode[] code = getter.instructions.toArray();
        return code.length == 3
                && isOf(code[0], Opcodes.ALOAD, 0)
                && accesses(code[1], Opcodes.GETFIELD, field)
                && ((FieldInsnNode) code[1]).desc.equals(Type.getDescriptor(type))
                && code[2].getOpcode() == Type.getType(type).getOpcode(Opcodes.IRETURN);
    }

    /** {@code super();}, and then {@code this.component = component;} for each in its order. */
    private static boolean onlyStores(Class<?> record) {
        RecordComponent[] components = record.getRecordComponents();
        String descriptor = RecordMethods.canonicalDescriptor(record);
        Type[] types = Type.getArgumentTypes(descriptor);
        AbstractInsnNode[] code = ClassFile.methodOf(record, "<init>", descriptor)
                .orElseThrow()
                .instructions
                .toArray();
        boolean plain = code.length == 3 * components.length + 3
                && isOf(code[0], Opcodes.ALOAD, 0)
                && code[1] instanceof MethodInsnNode call
                && call.owner.equals("java/lang/Record")
                && call.name.equals("<init>")
                && code[code.length - 1].getOpcode() == Opcodes.RETURN;
        for (int i = 0, at = 2, local = 1; plain && i < components.length; local += types[i++].getSize(), at += 3) {
            plain = isOf(code[at], Opcodes.ALOAD, 0)
                    && isOf(code[at + 1], types[i].getOpcode(Opcodes.ILOAD), local)
                    && accesses(code[at + 2], Opcodes.PUTFIELD, components[i].getName());
        }
        return plain;
    }
}
