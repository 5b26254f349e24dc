package io.rondo.engine.data.codec;

import io.rondo.engine.data.bytecode.ByClass;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Knows classes whose objects never change: common types of the JDK, enums, and records of only such components. User
 * code cannot change such an object after it has passed it on, so the engine need not copy it.
 */
public final class ImmutableTypes {
    private static final Set<Class<?>> KNOWN = Set.of(
            String.class,
            Long.class,
            Integer.class,
            Short.class,
            Byte.class,
            Double.class,
            Float.class,
            Boolean.class,
            Character.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class);

    private static final ClassValue<Boolean> DECIDED = new ByClass<>(type -> decide(type, new HashSet<>()));

    private ImmutableTypes() {}

    /** Whether all values of a declared type are immutable. */
    static boolean isImmutableType(Class<?> type) {
        return type == Void.class || DECIDED.get(type);
    }

    public static boolean isImmutable(Object value) {
        return value instanceof Enum || DECIDED.get(value.getClass());
    }

    /** @param outer records that contain this one, whose other components are decided elsewhere */
    private static boolean decide(Class<?> type, Set<Class<?>> outer) {
        if (type.isPrimitive() || type.isEnum() || KNOWN.contains(type)) {
            return true;
        }
        if (type.getPackageName().equals("java.time")) {
            return !type.isInterface() && !type.getSimpleName().equals("Clock");
        }
        return type.isRecord()
                && (!outer.add(type)
                        || Arrays.stream(type.getRecordComponents())
                                .map(RecordComponent::getType)
                                .allMatch(component -> decide(component, outer)));
    }
}
