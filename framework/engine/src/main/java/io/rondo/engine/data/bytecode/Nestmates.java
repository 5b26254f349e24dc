package io.rondo.engine.data.bytecode;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Optional;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Defines classes that may use the private constructor and fields of a user's record. */
public final class Nestmates {
    private static final String LOOKUP = "()Ljava/lang/invoke/MethodHandles$Lookup;";

    private Nestmates() {}

    /** Empty if the record is in a module that is not open, or if its class loader does not see the engine. */
    public static Optional<Lookup> of(Class<?> record) {
        try {
            if (Class.forName(Nestmates.class.getName(), false, record.getClassLoader()) != Nestmates.class) {
                return Optional.empty();
            }
            Lookup lookup = MethodHandles.privateLookupIn(record, MethodHandles.lookup());
            return Optional.of(
                    lookup.hasFullPrivilegeAccess() ? lookup : MethodHandles.privateLookupIn(record, within(lookup)));
        } catch (ReflectiveOperationException | SecurityException closed) {
            return Optional.empty();
        }
    }

    /** Defines a hidden class with the rights of the lookup's class. */
    public static Class<?> define(Lookup host, byte[] code) {
        try {
            return host.defineHiddenClass(code, true, Lookup.ClassOption.NESTMATE)
                    .lookupClass();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("no class can be defined beside " + host.lookupClass(), e);
        }
    }

    /** An object of a class that the engine has defined. */
    public static Object instanceOf(Class<?> type) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type + " has no instances", e);
        }
    }

    /**
     * Only code of the same module may define a nestmate, and each class loader has a module of its own. Code of
     * another may define an ordinary class in the package, though, and that class can hand out its own lookup.
     */
    private static Lookup within(Lookup outside) throws ReflectiveOperationException {
        String name = outside.lookupClass().getName() + "$$Lookup";
        Class<?> inside;
        try {
            inside = outside.defineClass(classWithLookup(name.replace('.', '/')));
        } catch (LinkageError definedByAnotherThread) {
            inside = outside.findClass(name);
        }
        Method lookup = inside.getDeclaredMethod("lookup");
        lookup.setAccessible(true);
        return (Lookup) lookup.invoke(null);
    }

    private static byte[] classWithLookup(String name) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC, name, null, "java/lang/Object", null);
        MethodVisitor code = type.visitMethod(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC, "lookup", LOOKUP, null, null);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/invoke/MethodHandles", "lookup", LOOKUP, false);
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
        return type.toByteArray();
    }
}
