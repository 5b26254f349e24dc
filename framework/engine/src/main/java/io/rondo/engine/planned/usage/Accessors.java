package io.rondo.engine.planned.usage;

import io.rondo.api.Function1;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.data.bytecode.PlainRecords;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.RecordComponent;
import java.util.OptionalInt;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognises the functions that only return a component of a plain record: {@code Sale::shop} and
 * {@code sale -> sale.shop()}. Their results are that component's column, and they need not be called.
 */
public final class Accessors {
    private Accessors() {}

    /** The position of the component; empty if the function may do anything else. */
    public static OptionalInt componentOf(Function1<?, ?> function, Class<?> record) {
        SerializedLambda lambda = PlainRecords.isPlain(record) ? FunctionUse.lambda(function) : null;
        if (lambda == null
                || lambda.getCapturedArgCount() > 0
                || !lambda.getFunctionalInterfaceMethodName().equals("apply")) {
            return OptionalInt.empty();
        }
        RecordComponent[] components = record.getRecordComponents();
        MethodNode body =
                lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeStatic ? bodyOf(lambda, function) : null;
        for (int i = 0; i < components.length; i++) {
            boolean refers = lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeVirtual
                    && isAccessor(
                            lambda.getImplClass(),
                            lambda.getImplMethodName(),
                            lambda.getImplMethodSignature(),
                            components[i]);
            if (refers || (body != null && onlyReturns(body.instructions.toArray(), components[i]))) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    private static MethodNode bodyOf(SerializedLambda lambda, Object function) {
        try {
            Class<?> owner = ReachableCode.load(function.getClass(), lambda.getImplClass());
            return ClassFile.of(owner)
                    .map(file -> file.method(lambda.getImplMethodName(), lambda.getImplMethodSignature()))
                    .orElse(null);
        } catch (ClassNotFoundException | RuntimeException | LinkageError unreadable) {
            return null;
        }
    }

    /** {@code return record.component();} or the same with the field, and with a box for a primitive. */
    private static boolean onlyReturns(AbstractInsnNode[] code, RecordComponent component) {
        boolean boxes = component.getType().isPrimitive();
        return code.length == (boxes ? 4 : 3)
                && code[0] instanceof VarInsnNode parameter
                && parameter.var == 0
                && reads(code[1], component)
                && (!boxes || isBoxing(code[2], component.getType()))
                && code[code.length - 1].getOpcode() == Opcodes.ARETURN;
    }

    private static boolean reads(AbstractInsnNode instruction, RecordComponent component) {
        if (instruction instanceof FieldInsnNode field) {
            return field.getOpcode() == Opcodes.GETFIELD && isNamed(field.owner, field.name, component);
        }
        return instruction instanceof MethodInsnNode call && isAccessor(call.owner, call.name, call.desc, component);
    }

    private static boolean isAccessor(String owner, String name, String descriptor, RecordComponent component) {
        return isNamed(owner, name, component) && descriptor.equals(Type.getMethodDescriptor(component.getAccessor()));
    }

    private static boolean isNamed(String owner, String name, RecordComponent component) {
        return name.equals(component.getName()) && owner.equals(Type.getInternalName(component.getDeclaringRecord()));
    }

    private static boolean isBoxing(AbstractInsnNode instruction, Class<?> primitive) {
        Class<?> box = MethodType.methodType(primitive).wrap().returnType();
        return instruction instanceof MethodInsnNode call
                && call.owner.equals(Type.getInternalName(box))
                && call.name.equals("valueOf");
    }
}
