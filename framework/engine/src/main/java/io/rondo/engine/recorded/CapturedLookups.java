package io.rondo.engine.recorded;

import io.rondo.api.Args;
import io.rondo.api.Lookup;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.recorded.graph.TaskBinding;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds out which lookups a function may ask, so that its stage waits for no others. */
final class CapturedLookups {
    /** The search runs in each attempt, so it stops after this many objects and assumes that the lookup is used. */
    private static final int MAX_OBJECTS = 1_000;

    private final Lookup<?, ?> lookup;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private CapturedLookups(Lookup<?, ?> lookup) {
        this.lookup = lookup;
    }

    /** Whether the lookup can be reached from the function's fields. True if some cannot be read. */
    static boolean mayAsk(Object function, Lookup<?, ?> lookup) {
        return new CapturedLookups(lookup).reaches(function);
    }

    private boolean reaches(Object object) {
        if (object == lookup || seen.size() > MAX_OBJECTS) {
            return true;
        }
        if (object == null || isPlain(object) || !seen.add(object)) {
            return false;
        }
        if (object instanceof Object[] array) {
            return reachesAny(Arrays.asList(array));
        }
        if (object.getClass().getClassLoader() == null) {
            if (object instanceof Collection<?> elements) {
                return reachesAny(elements);
            } else if (object instanceof Map<?, ?> map) {
                return reachesAny(map.keySet()) || reachesAny(map.values());
            }
        }
        return fieldsReach(object);
    }

    private static boolean isPlain(Object object) {
        return ImmutableTypes.isImmutable(object)
                || object instanceof Pattern
                || object instanceof Args
                || object instanceof Stateless
                || object instanceof TaskBinding;
    }

    private boolean reachesAny(Collection<?> objects) {
        for (Object object : objects) {
            if (reaches(object)) {
                return true;
            }
        }
        return false;
    }

    private boolean fieldsReach(Object object) {
        try {
            for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    boolean holds = !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive();
                    if (holds && (!field.trySetAccessible() || reaches(field.get(object)))) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IllegalAccessException | LinkageError unreadable) {
            return true;
        }
    }
}
