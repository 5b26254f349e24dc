package io.rondo.engine.planned.analysis;

import io.rondo.api.Args;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.engine.planned.analysis.Effects.Effect;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.recorded.graph.TaskBinding;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Walks from functions to the objects that they hold. It notes those that can change, and the code of all. */
final class CapturedObjects {
    /** Of a table's further elements, only the first of each class is looked at. */
    private static final int MAX_ELEMENTS = 100;

    private static final int MAX_OBJECTS = 10_000;
    private static final int MAX_DEPTH = 64;

    private final ReachableCode code;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Of the sorted collections, which call them in each search. Null stands for the natural order. */
    private final List<Comparator<?>> comparators = new ArrayList<>();

    private int depth;

    CapturedObjects(ReachableCode code) {
        this.code = code;
    }

    void visitAll(Iterable<Object> functions) {
        for (Object function : functions) {
            visit(function, true);
        }
    }

    /** For the second round of {@link ReachableCode}. */
    void visitComparators() {
        for (int i = 0; i < comparators.size(); i++) {
            visit(comparators.get(i), false);
        }
    }

    private static boolean isMapperOrReducer(Class<?> type) {
        return (Mapper.class.isAssignableFrom(type) || Reducer.class.isAssignableFrom(type))
                && KnownClasses.isOfUser(type)
                && !type.isHidden();
    }

    /** @param inEngine whether the engine holds the object, so that no function reaches it if it is a container */
    private void visit(Object object, boolean inEngine) {
        if (object == null || object instanceof TaskBinding || object instanceof Args || object instanceof Stateless) {
            return;
        } else if (inEngine && object instanceof Class<?> named && isMapperOrReducer(named)) {
            code.effects().callsMapperOrReducer(named);
            code.own().add(named);
            code.addConstructed(named); // which the engine makes for this step alone
            return;
        }
        Class<?> type = object.getClass();
        if ((KnownClasses.isOfJdk(type) && KnownClasses.isConstant(type))
                || KnownClasses.isLibraryLogger(type)
                || !seen.add(object)) {
            return;
        } else if (seen.size() > MAX_OBJECTS || depth == MAX_DEPTH) {
            code.effects().unseen("the many objects that it holds");
            return;
        }
        if (inEngine && KnownClasses.isOfUser(type)) {
            code.effects().calls(object);
            code.own().add(type);
            if (isMapperOrReducer(type)) {
                code.effects().callsMapperOrReducer(type);
            }
        }
        if (!inEngine) {
            code.effects().holds(type);
        }
        depth++;
        if (type.isArray() || KnownClasses.isOfJdk(type)) {
            visitOfJdk(object, inEngine);
        } else if (KnownClasses.isOfRondo(type)) {
            visitFields(object, true);
        } else if (type.isHidden()) {
            code.addLambda(object, inEngine);
            visitFields(object, false);
        } else {
            if (inEngine) {
                code.addObjectOf(type);
            } else {
                code.addProduct(type);
            }
            visitFields(object, false);
        }
        depth--;
    }

    private void visitOfJdk(Object object, boolean inEngine) {
        String name = object.getClass().getName();
        if (object.getClass().isHidden()) {
            code.effects().unseen("a function that the JDK has composed");
        } else if (!inEngine && !isUnmodifiable(object)) {
            code.effects().shares("a captured " + object.getClass().getSimpleName());
        }
        if (object instanceof IdentityHashMap || name.equals("java.util.Collections$SetFromMap")) {
            code.effects().add(Effect.COMPARE_REFERENCES);
        }
        if (object instanceof SortedMap<?, ?> sorted) {
            comparators.add(sorted.comparator());
        } else if (object instanceof SortedSet<?> sorted) {
            comparators.add(sorted.comparator());
        }
        if (object instanceof Object[] array) {
            visitSome(Arrays.asList(array), inEngine);
        } else if (object instanceof Collection<?> elements) {
            visitSome(elements, inEngine);
        } else if (object instanceof Map<?, ?> map) {
            visitSome(map.keySet(), inEngine);
            visitSome(map.values(), inEngine);
        } else if (object instanceof Optional<?> one) {
            visit(one.orElse(null), inEngine);
        }
    }

    /** The iterators of the immutable collections are declared beside them, and do change. */
    private static boolean isUnmodifiable(Object object) {
        return object instanceof Optional
                || (object.getClass().getName().startsWith("java.util.ImmutableCollections$")
                        && !(object instanceof Iterator));
    }

    private void visitSome(Collection<?> elements, boolean inEngine) {
        Set<Class<?>> classes = new HashSet<>();
        int index = 0;
        for (Object element : elements) {
            boolean isOfNewClass = element != null && classes.add(element.getClass());
            if (index++ < MAX_ELEMENTS || inEngine || isOfNewClass) {
                visit(element, inEngine);
            }
        }
    }

    private void visitFields(Object object, boolean ofEngine) {
        Class<?> type = object.getClass();
        for (; !KnownClasses.isOfJdk(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                if (!ofEngine && !Modifier.isFinal(field.getModifiers())) {
                    code.effects().shares("the field " + Members.nameOf(field));
                }
                if (!field.getType().isPrimitive()) {
                    visit(Members.valueOf(field, object), ofEngine);
                }
            }
        }
        if (!ofEngine && type != Object.class && type != Record.class && type != Enum.class) {
            code.effects().shares("a captured " + type.getSimpleName());
        }
    }
}
