package io.rondo.engine.data.bytecode;

import static io.rondo.engine.data.bytecode.RecordMethods.accesses;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Tells what a class's own code does with its fields. Each answer is false if the code cannot be read. */
public final class FieldCode {
    /** What an {@code equals} calls that only compares, as that of Kotlin's compiler or of an IDE does. */
    private static final Set<String> COMPARISONS = Set.of(
            "areEqual",
            "equals",
            "deepEquals",
            "compare",
            "equals-impl0",
            "canEqual",
            "getClass",
            "checkNotNull",
            "doubleToLongBits",
            "floatToIntBits");

    /** The usual names of methods after which a connection, a pool or a table is of no more use. */
    private static final Set<String> RELEASES = Set.of("close", "shutdown", "shutdownNow", "clear");

    private FieldCode() {}

    /** Whether a getter reads the field, branches, and assigns it, as one fills a cache. An empty collection is none. */
    public static boolean isCache(Field field) {
        for (Method method : field.getDeclaringClass().getDeclaredMethods()) {
            if (method.getReturnType() == void.class || method.getParameterCount() > 0) {
                continue;
            }
            boolean read = false;
            boolean tested = false;
            for (AbstractInsnNode instruction :
                    code(field.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method))) {
                read |= accesses(instruction, Opcodes.GETFIELD, field.getName());
                tested |= read && instruction instanceof JumpInsnNode;
                if (tested && accesses(instruction, Opcodes.PUTFIELD, field.getName())) {
                    return !followsEmptyCollection(instruction);
                }
            }
        }
        return false;
    }

    /** Whether a constructor gives the field a new, empty collection or map of the JDK, and does not fill it. */
    public static boolean startsEmpty(Field field) {
        if (!Collection.class.isAssignableFrom(field.getType()) && !Map.class.isAssignableFrom(field.getType())) {
            return false;
        }
        for (Constructor<?> constructor : field.getDeclaringClass().getDeclaredConstructors()) {
            boolean empty = false;
            for (AbstractInsnNode instruction :
                    code(field.getDeclaringClass(), "<init>", Type.getConstructorDescriptor(constructor))) {
                if (accesses(instruction, Opcodes.PUTFIELD, field.getName()) && followsEmptyCollection(instruction)) {
                    empty = true;
                }
                empty &= !accesses(instruction, Opcodes.GETFIELD, field.getName());
            }
            if (empty) {
                return true;
            }
        }
        return false;
    }

    /** Whether the {@code equals} of a record or a data class does anything but compare all of these fields. */
    public static boolean comparesOtherwise(Class<?> type, List<String> fields) {
        AbstractInsnNode[] equals = code(type, "equals", "(Ljava/lang/Object;)Z");
        Set<String> read = new HashSet<>();
        for (AbstractInsnNode instruction : equals) {
            if (instruction instanceof FieldInsnNode field) {
                read.add(field.name);
            } else if (instruction instanceof MethodInsnNode call && isOwn(type, call) && fields.contains(call.name)) {
                read.add(call.name);
            } else if (instruction instanceof MethodInsnNode call && !COMPARISONS.contains(call.name)) {
                return true;
            }
        }
        return equals.length > 0 && !read.containsAll(fields);
    }

    /** Whether an instance method uses its object only to read other fields than this one. */
    public static boolean ignores(Method method, Field field) {
        AbstractInsnNode[] code = code(method.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method));
        for (AbstractInsnNode instruction : code) {
            if (instruction instanceof VarInsnNode load
                    && load.var == 0
                    && (load.getNext().getOpcode() != Opcodes.GETFIELD
                            || accesses(load.getNext(), Opcodes.GETFIELD, field.getName()))) {
                return false;
            }
        }
        return code.length > 0;
    }

    /** Whether {@code compareTo} may read a field, itself or through a comparator that the class keeps. True if the code cannot be read. */
    public static boolean mayCompare(Class<?> type, String field) {
        Set<String> seen = new HashSet<>();
        List<AbstractInsnNode> code = reached(type, "compareTo", "(Ljava/lang/Object;)I", seen);
        if (code.isEmpty()) {
            return true;
        } else if (code.stream().anyMatch(instruction -> instruction.getOpcode() == Opcodes.GETSTATIC)) {
            code.addAll(reached(type, "<clinit>", "()V", seen));
        }
        return code.stream().anyMatch(instruction -> accesses(instruction, Opcodes.GETFIELD, field));
    }

    /** The texts and whole numbers that {@code compareTo} names, and so may treat in a way of their own. */
    public static Set<Object> constantsOfOrder(Class<?> type) {
        Set<Object> constants = new LinkedHashSet<>();
        for (AbstractInsnNode instruction : reached(type, "compareTo", "(Ljava/lang/Object;)I", new HashSet<>())) {
            if (instruction instanceof LdcInsnNode load) {
                constants.add(load.cst);
            } else if (instruction instanceof IntInsnNode push) {
                constants.add(push.operand);
            } else if (instruction.getOpcode() == Opcodes.ICONST_M1) {
                constants.add(-1);
            }
        }
        return constants;
    }

    /** The instructions of a method, and of the methods and lambdas of its class that it reaches. */
    static List<AbstractInsnNode> reached(Class<?> type, String name, String descriptor, Set<String> seen) {
        List<AbstractInsnNode> all = new ArrayList<>();
        String own = Type.getInternalName(type);
        if (seen.add(name + descriptor)) {
            for (AbstractInsnNode instruction : code(type, name, descriptor)) {
                all.add(instruction);
                if (instruction instanceof MethodInsnNode call && call.owner.equals(own)) {
                    all.addAll(reached(type, call.name, call.desc, seen));
                } else if (instruction instanceof InvokeDynamicInsnNode made) {
                    for (Object argument : made.bsmArgs) {
                        if (argument instanceof Handle body && body.getOwner().equals(own)) {
                            all.addAll(reached(type, body.getName(), body.getDesc(), seen));
                        }
                    }
                }
            }
        }
        return all;
    }

    /** Whether the {@code cleanup} of a mapper or reducer calls its {@code close}, perhaps through its other methods. */
    public static boolean closesInCleanup(Class<?> type) {
        return callsFrom(type, "cleanup", "(Lio/rondo/api/Emitter;)V", new HashSet<>()).stream()
                .anyMatch(call -> isOwn(type, call) && call.name.equals("close") && call.desc.equals("()V"));
    }

    /** The name of a static field whose object {@code close} releases, perhaps through the other methods of its class. */
    public static Optional<String> staticFieldClosedBy(Class<?> type) {
        return callsFrom(type, "close", "()V", new HashSet<>()).stream()
                .filter(call -> RELEASES.contains(call.name)
                        && call.desc.startsWith("()")
                        && call.getOpcode() != Opcodes.INVOKESTATIC
                        && operationBefore(call).getOpcode() == Opcodes.GETSTATIC)
                .map(call -> ((FieldInsnNode) operationBefore(call)).name)
                .findFirst();
    }

    /** The calls in a method, and in the methods of its class and its superclasses that it reaches. */
    private static List<MethodInsnNode> callsFrom(Class<?> type, String name, String descriptor, Set<String> seen) {
        List<MethodInsnNode> calls = new ArrayList<>();
        if (seen.add(name + descriptor)) {
            AbstractInsnNode[] code = {};
            for (Class<?> level = type; code.length == 0 && level != Object.class; level = level.getSuperclass()) {
                code = code(level, name, descriptor);
            }
            for (AbstractInsnNode instruction : code) {
                if (instruction instanceof MethodInsnNode call) {
                    calls.add(call);
                    if (isOwn(type, call)) {
                        calls.addAll(callsFrom(type, call.name, call.desc, seen));
                    }
                }
            }
        }
        return calls;
    }

    private static boolean isOwn(Class<?> type, MethodInsnNode call) {
        return type != Object.class
                && (call.owner.equals(Type.getInternalName(type)) || isOwn(type.getSuperclass(), call));
    }

    /** Passes over labels, line numbers and casts. */
    private static AbstractInsnNode operationBefore(AbstractInsnNode instruction) {
        AbstractInsnNode before = instruction.getPrevious();
        while (before.getOpcode() <= Opcodes.NOP || before.getOpcode() == Opcodes.CHECKCAST) {
            before = before.getPrevious();
        }
        return before;
    }

    private static boolean followsEmptyCollection(AbstractInsnNode assignment) {
        return operationBefore(assignment) instanceof MethodInsnNode call
                && call.owner.startsWith("java/util/")
                && call.name.equals("<init>")
                && call.desc.equals("()V");
    }

    private static AbstractInsnNode[] code(Class<?> type, String name, String descriptor) {
        return ClassFile.methodOf(type, name, descriptor)
                .map(method -> method.instructions.toArray())
                .orElse(new AbstractInsnNode[0]);
    }
}
