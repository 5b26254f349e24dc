package io.rondo.engine.data.bytecode;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * What Kotlin's compiler has noted in the bytecode about the parameters of a constructor. The sets must not be changed.
 *
 * @param nonNull those that cannot be null
 * @param optional those whose default value can stand for null: it is null itself, or the parameter cannot be
 * @param withDefaults takes the parameters, then bits for those that are left out, 32 in each int, and a null; null if no
 *     parameter has a default value
 */
public record KotlinParameters(BitSet nonNull, BitSet optional, Constructor<?> withDefaults) {
    private static final String NOT_NULL = "Lorg/jetbrains/annotations/NotNull;";

    /** Only primitives are known if the bytecode cannot be read. */
    public static KotlinParameters of(Constructor<?> primary) {
        BitSet nonNull = nonNull(primary);
        BitSet optional = new BitSet();
        Constructor<?> withDefaults = withDefaults(primary);
        MethodNode method = withDefaults == null ? null : code(withDefaults);
        AbstractInsnNode[] code = method == null ? new AbstractInsnNode[0] : method.instructions.toArray();
        int firstBits = Type.getArgumentsAndReturnSizes(Type.getConstructorDescriptor(primary)) >> 2;
        int masks = withDefaults == null ? 0 : withDefaults.getParameterCount() - primary.getParameterCount() - 1;
        // if ((bits & constant) != 0) parameter = value;
        for (int at = 0; at + 5 < code.length; at++) {
            if (code[at] instanceof VarInsnNode bits
                    && bits.getOpcode() == Opcodes.ILOAD
                    && bits.var >= firstBits
                    && bits.var < firstBits + masks
                    && code[at + 2].getOpcode() == Opcodes.IAND) {
                int parameter =
                        Integer.SIZE * (bits.var - firstBits) + Integer.numberOfTrailingZeros(constant(code[at + 1]));
                boolean isNull =
                        code[at + 4].getOpcode() == Opcodes.ACONST_NULL && code[at + 5].getOpcode() == Opcodes.ASTORE;
                optional.set(parameter, isNull || nonNull.get(parameter));
            }
        }
        return new KotlinParameters(nonNull, optional, withDefaults);
    }

    private static BitSet nonNull(Constructor<?> primary) {
        MethodNode method = code(primary);
        BitSet nonNull = new BitSet();
        for (int i = 0; i < primary.getParameterCount(); i++) {
            boolean annotated = method != null
                    && method.invisibleParameterAnnotations != null
                    && saysNotNull(method.invisibleParameterAnnotations[i]);
            nonNull.set(
                    i,
                    annotated
                            || returnsNoNull(primary.getDeclaringClass(), i + 1)
                            || primary.getParameterTypes()[i].isPrimitive());
        }
        return nonNull;
    }

    /** A constructor that takes a value class is private and has no annotations, but the components have theirs. */
    private static boolean returnsNoNull(Class<?> type, int component) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().matches("component" + component + "([$-].*)?"))
                .flatMap(method -> ClassFile.methodOf(method).stream())
                .anyMatch(code -> saysNotNull(code.invisibleAnnotations));
    }

    private static boolean saysNotNull(List<AnnotationNode> annotations) {
        return annotations != null && annotations.stream().anyMatch(each -> each.desc.equals(NOT_NULL));
    }

    private static Constructor<?> withDefaults(Constructor<?> primary) {
        int count = primary.getParameterCount();
        int masks = (count + Integer.SIZE - 1) / Integer.SIZE;
        for (Constructor<?> other : primary.getDeclaringClass().getDeclaredConstructors()) {
            Class<?>[] types = other.getParameterTypes();
            if (other.isSynthetic()
                    && types.length == count + masks + 1
                    && Arrays.equals(types, 0, count, primary.getParameterTypes(), 0, count)
                    && types[count] == int.class) {
                return other;
            }
        }
        return null;
    }

    private static MethodNode code(Constructor<?> constructor) {
        return ClassFile.methodOf(constructor.getDeclaringClass(), "<init>", Type.getConstructorDescriptor(constructor))
                .orElse(null);
    }

    private static int constant(AbstractInsnNode instruction) {
        if (instruction instanceof LdcInsnNode large) {
            return (Integer) large.cst;
        }
        return instruction instanceof IntInsnNode small ? small.operand : instruction.getOpcode() - Opcodes.ICONST_0;
    }
}
