package io.rondo.engine.planned.usage;

import io.rondo.engine.data.bytecode.ClassFile;
import java.lang.reflect.Method;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** A method that a call is certain to run. */
record Callee(Class<?> owner, MethodNode code) {
    /**
     * Resolves and selects a method as the JVM does (sections 5.4.3.3 and 5.4.6 of its specification).
     *
     * @param caller the class in which the call stands
     * @param receiver the exact class of the object that is called; null if it is not known
     * @return null if there is any doubt, or no bytecode
     */
    static Callee of(Class<?> caller, MethodInsnNode call, Class<?> receiver) throws ClassNotFoundException {
        Class<?> named = ReachableCode.load(caller, call.owner);
        Callee resolved = inherited(named, call.name, call.desc);
        if (call.getOpcode() == Opcodes.INVOKESPECIAL) {
            // The JVM looks for super.method() from the direct superclass on, whichever class the call names.
            boolean direct = call.name.equals("<init>")
                    || named.isInterface()
                    || named == caller.getSuperclass()
                    || (resolved != null && resolved.is(Opcodes.ACC_PRIVATE));
            return direct ? withCode(resolved) : null;
        }
        if (resolved != null && resolved.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL)) {
            return withCode(resolved);
        }
        Class<?> exact = receiver == null && (named.getModifiers() & Opcodes.ACC_FINAL) != 0 ? named : receiver;
        if (exact == null || call.getOpcode() == Opcodes.INVOKESTATIC) {
            return null;
        }
        Callee selected = selected(exact, call.name, call.desc);
        boolean confined = resolved != null && !resolved.is(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED);
        return confined && selected != null && !inOnePackage(resolved.owner, selected.owner) ? null : selected;
    }

    /** The instance method of an object of exactly this class. Null if there is any doubt, or no bytecode. */
    static Callee selected(Class<?> type, String name, String descriptor) {
        Callee found = inherited(type, name, descriptor);
        if (found == null) {
            found = defaultMethod(type, name, descriptor);
        }
        return found == null || found.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE) ? null : withCode(found);
    }

    /** The nearest declaration in the class and its superclasses, as far as they can be read. */
    private static Callee inherited(Class<?> type, String name, String descriptor) {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            Optional<ClassFile> file = ClassFile.of(owner);
            if (file.isEmpty()) {
                break;
            }
            MethodNode code = file.get().method(name, descriptor);
            if (code != null) {
                return new Callee(owner, code);
            }
        }
        return null;
    }

    private static Callee defaultMethod(Class<?> type, String name, String descriptor) {
        Method only = null;
        for (Method method : type.getMethods()) { // which leaves out those that are overridden
            if (method.getName().equals(name)
                    && Type.getMethodDescriptor(method).equals(descriptor)) {
                if (only != null || !method.isDefault()) {
                    return null;
                }
                only = method;
            }
        }
        return only == null ? null : inherited(only.getDeclaringClass(), name, descriptor);
    }

    private static Callee withCode(Callee callee) {
        return callee == null || callee.is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE) ? null : callee;
    }

    private static boolean inOnePackage(Class<?> one, Class<?> other) {
        return one.getClassLoader() == other.getClassLoader()
                && one.getPackageName().equals(other.getPackageName());
    }

    /** Whether the method has any of these flags of access. */
    boolean is(int flags) {
        return (code.access & flags) != 0;
    }
}
