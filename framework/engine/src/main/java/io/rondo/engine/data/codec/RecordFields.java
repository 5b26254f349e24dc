package io.rondo.engine.data.codec;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.ByClass;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Fills a record's fields past its constructor. Reflection does not allow that, so this needs {@link TrustedAccess}. It
 * is first used when a constructor has changed a value that it made itself, so other programs do not depend on it.
 *
 * @param blank calls no constructor but that of Object
 * @param setters by component; each takes two Objects
 */
record RecordFields(Constructor<?> blank, List<MethodHandle> setters) {
    private static final ClassValue<RecordFields> KNOWN = new ByClass<>(type -> {
        try {
            Lookup lookup = TrustedAccess.lookup();
            List<MethodHandle> setters = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                setters.add(lookup.findSetter(type, component.getName(), component.getType())
                        .asType(MethodType.methodType(void.class, Object.class, Object.class)));
            }
            return new RecordFields(TrustedAccess.constructor(type, Object.class.getConstructor()), setters);
        } catch (ReflectiveOperationException | RuntimeException denied) {
            throw new IllegalPlan(
                    "The constructor of " + type.getName()
                            + " changes or refuses a component whenever the record is copied or moved, and this JVM keeps Rondo from undoing that."
                            + " Compute the value in a static factory method, and let the constructor store it."
                            + " Or add the module jdk.unsupported, if this JVM lacks it.",
                    denied);
        }
    });

    /** Throws IllegalPlan if this JVM does not allow it. */
    static RecordFields of(Class<?> record) {
        return KNOWN.get(record);
    }

    /** @param record one that nobody else has seen yet; null for a new one */
    Object fill(Object record, Object[] components, IntPredicate which) {
        try {
            Object filled = record == null ? blank.newInstance() : record;
            for (int i = 0; i < components.length; i++) {
                if (which.test(i)) {
                    setters.get(i).invokeExact(filled, components[i]);
                }
            }
            return filled;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
