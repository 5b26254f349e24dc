package io.rondo.engine.planned.usage;

import io.rondo.engine.data.bytecode.ClassFile;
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
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The call that a lambda or a method reference stands for, and the class that has made it. */
record LambdaBody(Class<?> host, MethodInsnNode call) {
    /** Null unless the instruction makes a lambda. */
    static LambdaBody madeBy(Class<?> host, AbstractInsnNode instruction) {
        if (instruction instanceof InvokeDynamicInsnNode made
                && made.bsm.getOwner().endsWith("/LambdaMetafactory")) {
            Handle body = (Handle) made.bsmArgs[1];
            return new LambdaBody(
                    host,
                    new MethodInsnNode(
                            FunctionUse.opcodeOf(body.getTag()), body.getOwner(), body.getName(), body.getDesc()));
        }
        return null;
    }

    /**
     * Only a serializable lambda names its body. Any other may be each that its class makes with the same types, unless
     * it goes straight into its wrapper, as Kotlin's do.
     *
     * @param wrappers the bodies of the lambda that has captured this one
     */
    static List<LambdaBody> of(Object lambda, List<LambdaBody> wrappers) throws ClassNotFoundException {
        Class<?> type = lambda.getClass();
        Class<?> host = ReachableCode.load(
                type, type.getName().substring(0, type.getName().indexOf("$$Lambda")));
        SerializedLambda serialized = FunctionUse.lambda(lambda);
        if (serialized != null) {
            return List.of(new LambdaBody(host, FunctionUse.callOf(serialized)));
        } else if (ClassFile.of(host).isEmpty()) {
            return List.of();
        }
        String descriptor = Type.getMethodDescriptor(
                Type.getType(type.getInterfaces()[0]),
                Arrays.stream(type.getDeclaredFields())
                        .map(field -> Type.getType(field.getType()))
                        .toArray(Type[]::new));
        List<LambdaBody> all = new ArrayList<>();
        List<LambdaBody> wrapped = new ArrayList<>();
        for (MethodNode method : ReachableCode.methodsOf(host)) {
            for (AbstractInsnNode instruction : method.instructions) {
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
}
