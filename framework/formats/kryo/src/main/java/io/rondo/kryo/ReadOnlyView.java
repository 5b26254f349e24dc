package io.rondo.kryo;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The kinds of unmodifiable view that {@link Collections} makes. Their ordinals are stored. */
enum ReadOnlyView {
    COLLECTION,
    LIST,
    SET,
    MAP;

    private static final Map<Class<?>, ReadOnlyView> BY_CLASS = Map.of(
            COLLECTION.over(new ArrayDeque<>()).getClass(), COLLECTION,
            LIST.over(new ArrayList<>()).getClass(), LIST,
            LIST.over(new ArrayList<>()).getClass().getSuperclass(), LIST, // without random access
            SET.over(new HashSet<>()).getClass(), SET,
            MAP.over(new HashMap<>()).getClass(), MAP);

    /** Null if the object is no such view. */
    static ReadOnlyView of(Object object) {
        return object == null ? null : BY_CLASS.get(object.getClass());
    }

    Object backingOf(Object view) {
        return JdkFields.get(view, this == MAP ? "m" : "c");
    }

    Object over(Object backing) {
        return switch (this) {
            case COLLECTION -> Collections.unmodifiableCollection((Collection<?>) backing);
            case LIST -> Collections.unmodifiableList((List<?>) backing);
            case SET -> Collections.unmodifiableSet((Set<?>) backing);
            case MAP -> Collections.unmodifiableMap((Map<?, ?>) backing);
        };
    }
}
