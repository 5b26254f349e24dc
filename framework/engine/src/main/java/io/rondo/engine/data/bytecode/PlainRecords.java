package io.rondo.engine.data.bytecode;

import static io.rondo.engine.data.bytecode.RecordMethods.accesses;
import static io.rondo.engine.data.bytecode.RecordMethods.isOf;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Tells which records are nothing but their components. The engine may take a plain record apart and build it again any
 * number of times, or with components missing, and no code of the user runs. Its other methods, {@code equals} among
 * them, may still be its own.
 */
public final class PlainRecords {
    private static final ClassValue<Boolean> PLAIN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                Optional<ClassFile> file = type.isRecord() ? ClassFile.of(type) : Optional.empty();
                return file.isPresent() && isPlain(file.get(), type.getRecordComponents());
            } catch (RuntimeException | LinkageError unreadable) {
                return false;
            }
        }
    };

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
        Optional<ClassFile> file = type.isRecord() ? ClassFile.of(type) : Optional.empty();
        return file.isPresent()
                && Arrays.stream(type.getRecordComponents())
                        .allMatch(component -> onlyReturns(
                                file.get()
                                        .method(component.getName(), Type.getMethodDescriptor(component.getAccessor())),
                                component));
    }

    private static boolean isPlain(ClassFile file, RecordComponent[] components) {
        Type[] types = new Type[components.length];
        List<String> wanted = new ArrayList<>();
        for (int i = 0; i < types.length; i++) {
            types[i] = Type.getType(components[i].getType());
            wanted.add(components[i].getName().concat(Type.getMethodDescriptor(types[i])));
        }
        wanted.add("<init>".concat(Type.getMethodDescriptor(Type.VOID_TYPE, types)));
        MethodNode[] methods = file.methods(wanted);
        for (int i = 0; i < types.length; i++) {
            if (!onlyReturns(methods[i], components[i])) {
                return false;
            }
        }
        return onlyStores(methods[types.length], components, types);
    }

    /** {@code return this.component;} */
    private static boolean onlyReturns(MethodNode accessor, RecordComponent component) {
        AbstractInsnNode[] code = accessor.instructions.toArray();
        return code.length == 3
                && isOf(code[0], Opcodes.ALOAD, 0)
                && accesses(code[1], Opcodes.GETFIELD, component.getName())
                && code[2].getOpcode() == Type.getType(component.getType()).getOpcode(Opcodes.IRETURN);
    }

    /** {@code super();}, and then {@code this.component = component;} for each in its order. */
    private static boolean onlyStores(MethodNode constructor, RecordComponent[] components, Type[] types) {
        AbstractInsnNode[] code = constructor.instructions.toArray();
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
