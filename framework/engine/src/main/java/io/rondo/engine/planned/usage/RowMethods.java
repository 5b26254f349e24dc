package io.rondo.engine.planned.usage;

import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.planned.usage.code.KnownClasses;
import io.rondo.engine.planned.usage.code.Members;
import io.rondo.engine.recorded.graph.StepTypes;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Looks at the methods of a row that the JDK calls unseen, as {@code "sale " + sale} calls {@code toString}. They belong
 * to any step that gets such rows.
 */
public final class RowMethods {
    private static final Set<String> CALLED_BY_JDK = Set.of("toString", "equals", "hashCode", "compareTo");

    /** A generic type may contain ever new types. */
    private static final int MAX_TYPES = 200;

    private RowMethods() {}

    /** Says, as a clause, which static field the methods of these rows or of their parts may change. */
    public static Optional<String> sharedStateOf(StepTypes types) {
        try {
            Set<DataType> parts = new LinkedHashSet<>();
            StepTypes.known(types.keys()).ifPresent(keys -> addParts(keys, parts));
            StepTypes.known(types.values()).ifPresent(values -> addParts(values, parts));
            List<Class<?>> classes = parts.stream()
                    .<Class<?>>map(DataType::type)
                    .filter(KnownClasses::isOfUser)
                    .toList();
            return classes.stream()
                    .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                    .filter(method ->
                            CALLED_BY_JDK.contains(method.getName()) && !Modifier.isStatic(method.getModifiers()))
                    .flatMap(method -> changedBy(method, classes))
                    .min(Comparator.naturalOrder());
        } catch (RuntimeException | LinkageError onlyInTasks) {
            return Optional.empty();
        }
    }

    private static void addParts(DataType declared, Set<DataType> parts) {
        Class<?> type = declared.type();
        if (parts.size() >= MAX_TYPES || !parts.add(declared)) {
            return;
        }
        declared.arguments().forEach(argument -> addParts(argument, parts));
        if (type.isArray()) {
            addParts(DataType.of(type.componentType()), parts);
        } else if (KnownClasses.isOfUser(type)) {
            if (type.getSuperclass() != null) {
                addParts(DataType.of(type.getSuperclass()), parts);
            }
            if (type.isSealed()) {
                Stream.of(type.getPermittedSubclasses()).forEach(kind -> addParts(DataType.of(kind), parts));
            }
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    addParts(DataType.of(field.getGenericType(), declared.bindings()), parts);
                }
            }
        }
    }

    private static Stream<String> changedBy(Method method, List<Class<?>> rows) {
        Class<?> owner = method.getDeclaringClass();
        MethodInsnNode call = new MethodInsnNode(
                Opcodes.INVOKESPECIAL, Type.getInternalName(owner), method.getName(), Type.getMethodDescriptor(method));
        Effects effects = Effects.ofCall(owner, call, rows);
        return effects.staticFieldsThatMayChange().stream()
                .filter(field -> effects.isCertain() && effects.changes())
                .map(field -> owner.getSimpleName() + "." + method.getName() + " uses the static field "
                        + Members.nameOf(field));
    }
}
