package io.rondo.engine.planned.analysis;

import io.rondo.api.Function1;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.analysis.code.Members;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.List;
import java.util.OptionalInt;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognises the functions that only return a component of a plain record or bean: {@code Sale::shop} and
 * {@code sale -> sale.shop()}. Their results are that component's column, and they need not be called.
 */
public final class Accessors {
    private Accessors() {}

    /** The position of the component; empty if the function may do anything else. */
    public static OptionalInt componentOf(Function1<?, ?> function, Class<?> record) {
        SerializedLambda lambda = PlainRecords.isPlainRow(record) ? LambdaBody.serialized(function) : null;
        if (lambda == null
                || lambda.getCapturedArgCount() > 0
                || !lambda.getFunctionalInterfaceMethodName().equals("apply")) {
            return OptionalInt.empty();
        }
        List<Component> components = Component.allOf(record);
        MethodNode body =
                lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeStatic ? bodyOf(lambda, function) : null;
        for (int i = 0; i < components.size(); i++) {
            boolean refers = lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeVirtual
                    && isAccessor(
                            lambda.getImplClass(),
                            lambda.getImplMethodName(),
                            lambda.getImplMethodSignature(),
                            components.get(i),
                            record);
            if (refers || (body != null && onlyReturns(body.instructions.toArray(), components.get(i), record))) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    private static MethodNode bodyOf(SerializedLambda lambda, Object function) {
        try {
            Class<?> owner = Members.load(function.getClass(), lambda.getImplClass());
            return ClassFile.methodOf(owner, lambda.getImplMethodName(), lambda.getImplMethodSignature())
                    .orElse(null);
        } catch (RuntimeException | LinkageError unreadable) {
            return null;
        }
    }

    /** {@code return record.component();} or the same with the field, and with a box for a primitive. */
    private static boolean onlyReturns(AbstractInsnNode[] code, Component component, Class<?> record) {
        boolean boxes = component.type().isPrimitive();
        return code.length == (boxes ? 4 : 3)
                && code[0] instanceof VarInsnNode parameter
                && parameter.var == 0
                && reads(code[1], component, record)
                && (!boxes || isBoxing(code[2], component.type()))
                && code[code.length - 1].getOpcode() == Opcodes.ARETURN;
    }

    private static boolean reads(AbstractInsnNode instruction, Component component, Class<?> record) {
        if (instruction instanceof FieldInsnNode field) {
            return field.getOpcode() == Opcodes.GETFIELD
                    && field.name.equals(component.name())
                    && isOwner(field.owner, component.reader().getDeclaringClass(), record);
        }
        return instruction instanceof MethodInsnNode call
                && call.getOpcode() == Opcodes.INVOKEVIRTUAL
                && isAccessor(call.owner, call.name, call.desc, component, record);
    }

    private static boolean isAccessor(
            String owner, String name, String descriptor, Component component, Class<?> record) {
        return component.reader() instanceof Method accessor
                && isOwner(owner, accessor.getDeclaringClass(), record)
                && name.equals(accessor.getName())
                && descriptor.equals(Type.getMethodDescriptor(accessor));
    }

    /** An inherited member may be named by any class from the one that declares it down to the row's. */
    private static boolean isOwner(String named, Class<?> declaring, Class<?> record) {
        for (Class<?> type = record; type != declaring.getSuperclass(); type = type.getSuperclass()) {
            if (named.equals(Type.getInternalName(type))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBoxing(AbstractInsnNode instruction, Class<?> primitive) {
        Class<?> box = MethodType.methodType(primitive).wrap().returnType();
        return instruction instanceof MethodInsnNode call
                && call.owner.equals(Type.getInternalName(box))
                && call.name.equals("valueOf");
    }
}
