package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The call that a lambda or a method reference stands for, and the class that has made it. */
public record LambdaBody(Class<?> host, MethodInsnNode call) {
    /** Null unless the instruction makes a lambda. */
    public static LambdaBody madeBy(Class<?> host, AbstractInsnNode instruction) {
        if (instruction instanceof InvokeDynamicInsnNode made
                && made.bsm.getOwner().endsWith("/LambdaMetafactory")) {
            Handle body = (Handle) made.bsmArgs[1];
            return new LambdaBody(
                    host, new MethodInsnNode(opcodeOf(body.getTag()), body.getOwner(), body.getName(), body.getDesc()));
        }
        return null;
    }

    /**
     * Only a serializable lambda names its body. Any other may be each that its class makes with the same types, unless
     * it goes straight into its wrapper, as Kotlin's do. Empty if that class cannot be read.
     *
     * @param wrappers the bodies of the lambda that has captured this one
     */
    public static List<LambdaBody> of(Object lambda, List<LambdaBody> wrappers) {
        Class<?> type = lambda.getClass();
        Class<?> host =
                Members.load(type, type.getName().substring(0, type.getName().indexOf("$$Lambda")));
        SerializedLambda serialized = serialized(lambda);
        if (serialized != null) {
            return List.of(new LambdaBody(host, callOf(serialized)));
        }
        String descriptor = Type.getMethodDescriptor(
                Type.getType(type.getInterfaces()[0]),
                Arrays.stream(type.getDeclaredFields())
                        .map(field -> Type.getType(field.getType()))
                        .toArray(Type[]::new));
        List<LambdaBody> all = new ArrayList<>();
        List<LambdaBody> wrapped = new ArrayList<>();
        for (Callee method : new CallGraph().methodsOf(host)) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                LambdaBody body = madeBy(host, instruction);
                if (body != null && ((InvokeDynamicInsnNode) instruction).desc.equals(descriptor)) {
                    all.add(body);
                    if (isCaptured(instruction, wrappers)) {
                        wrapped.add(body);
                    }
                }
            }
        }
        return wrapped.isEmpty() ? all : wrapped;
    }

    /** Whether a wrapper takes the instruction's result, at once or from a local variable. */
    private static boolean isCaptured(AbstractInsnNode made, List<LambdaBody> wrappers) {
        List<AbstractInsnNode> takers = new ArrayList<>(List.of(made.getNext()));
        if (made.getNext() instanceof VarInsnNode store && store.getOpcode() == Opcodes.ASTORE) {
            for (AbstractInsnNode next = store.getNext(); next != null; next = next.getNext()) {
                if (next instanceof VarInsnNode use && use.var == store.var) {
                    if (use.getOpcode() != Opcodes.ALOAD) {
                        break;
                    }
                    takers.add(use.getNext());
                }
            }
        }
        return wrappers.stream().anyMatch(wrapper -> takers.stream().anyMatch(wrapper::isMadeBy));
    }

    private boolean isMadeBy(AbstractInsnNode instruction) {
        LambdaBody other = madeBy(host, instruction);
        return other != null && call.owner.equals(other.call.owner) && call.name.equals(other.call.name);
    }

    /** Null if the function is no serializable lambda or method reference. */
    public static SerializedLambda serialized(Object function) {
        return function.getClass().isHidden() ? ResultTypes.lambda(function).orElse(null) : null;
    }

    /** The instruction by which a lambda's class calls its body, or the method that it refers to. */
    public static MethodInsnNode callOf(SerializedLambda lambda) {
        return new MethodInsnNode(
                opcodeOf(lambda.getImplMethodKind()),
                lambda.getImplClass(),
                lambda.getImplMethodName(),
                lambda.getImplMethodSignature());
    }

    /** The instruction that a method handle of this kind stands for. */
    private static int opcodeOf(int kind) {
        return switch (kind) {
            case MethodHandleInfo.REF_invokeStatic -> Opcodes.INVOKESTATIC;
            case MethodHandleInfo.REF_invokeVirtual -> Opcodes.INVOKEVIRTUAL;
            case MethodHandleInfo.REF_invokeInterface -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKESPECIAL;
        };
    }
}
