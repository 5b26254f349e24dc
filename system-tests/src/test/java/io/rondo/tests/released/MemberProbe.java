package io.rondo.tests.released;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A class that uses one member as compiled code does, with null and 0 for all arguments. */
final class MemberProbe {
    private MemberProbe() {}

    /** The public members that a class declares or inherits, except those of the JDK. */
    static List<Member> membersOf(Class<?> type) {
        return Stream.<Member[]>of(type.getConstructors(), type.getMethods(), type.getFields())
                .flatMap(Arrays::stream)
                .filter(member -> member.getDeclaringClass().getName().startsWith("io.rondo."))
                .toList();
    }

    /** The class uses the member in its method {@code static void use()}. */
    static byte[] of(String name, Class<?> type, Member member) {
        ClassWriter probe = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        probe.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        MethodVisitor code = probe.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "use", "()V", null, null);
        String owner = Type.getInternalName(type);
        boolean isStatic = Modifier.isStatic(member.getModifiers());
        if (member instanceof Constructor<?>) {
            code.visitTypeInsn(Opcodes.NEW, owner);
        } else if (!isStatic) {
            code.visitInsn(Opcodes.ACONST_NULL);
        }
        if (member instanceof Executable callable) {
            for (Class<?> parameter : callable.getParameterTypes()) {
                code.visitInsn(
                        parameter == long.class
                                ? Opcodes.LCONST_0
                                : parameter.isPrimitive() ? Opcodes.ICONST_0 : Opcodes.ACONST_NULL);
            }
        }
        if (member instanceof Constructor<?> constructor) {
            code.visitMethodInsn(
                    Opcodes.INVOKESPECIAL, owner, "<init>", Type.getConstructorDescriptor(constructor), false);
        } else if (member instanceof Method method) {
            int call = isStatic
                    ? Opcodes.INVOKESTATIC
                    : type.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
            code.visitMethodInsn(call, owner, method.getName(), Type.getMethodDescriptor(method), type.isInterface());
        } else {
            String descriptor = Type.getDescriptor(((Field) member).getType());
            code.visitFieldInsn(isStatic ? Opcodes.GETSTATIC : Opcodes.GETFIELD, owner, member.getName(), descriptor);
        }
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(0, 0);
        return probe.toByteArray();
    }
}
