package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.planned.analysis.LambdaBody;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.ControlFlow;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import java.io.PrintStream;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The objects that the functions of a plan reach. It looks into those that exist, and runs none of their code. */
final class Heap {
    private static final int MAX_DEPTH = 4;

    /** A container's further elements are taken to be of the classes of its first ones. */
    private static final int MAX_ELEMENTS = 100;

    private final Map<Object, HeapObject> held = new IdentityHashMap<>();
    private final Map<Class<?>, HeapObject> statics = new HashMap<>();
    private final Map<Callee, ControlFlow> graphs = new HashMap<>();

    /** Only the static fields of these are read, since reading would initialise any other class. */
    private final Set<Class<?>> initialised = new HashSet<>();

    private int version;

    /** Grows whenever a cell may hold something new. */
    int version() {
        return version;
    }

    void store(Cell cell, Traced value) {
        Traced merged = cell.content.or(value);
        if (!merged.equals(cell.content)) {
            cell.content = merged;
            version++;
        }
    }

    ControlFlow graphOf(Callee method) {
        return graphs.computeIfAbsent(method, ControlFlow::new);
    }

    Traced hold(Object instance, String name, List<LambdaBody> wrappers) {
        if (instance == null || instance instanceof String || isBox(instance)) {
            return Traced.NOTHING;
        } else if (held.containsKey(instance)) {
            return Traced.of(held.get(instance));
        }
        Class<?> type = instance.getClass();
        HeapObject object = new HeapObject(name);
        held.put(instance, object);
        object.instance = instance;
        object.type = type;
        object.isConsole = instance == System.out || instance == System.err;
        if (type.isHidden() && KnownClasses.isOfUser(type)) {
            object.bodies = LambdaBody.of(instance, wrappers);
            object.bodies.forEach(body -> initialised.add(body.host()));
            object.captured = new ArrayList<>();
            for (Field field : type.getDeclaredFields()) {
                Traced value = hold(
                        Members.valueOf(field, instance),
                        "a captured " + field.getType().getSimpleName(),
                        object.bodies);
                value.objects().forEach(captured -> captured.isCaptured = true);
                object.captured.add(value);
            }
        }
        return Traced.of(object);
    }

    private static boolean isBox(Object instance) {
        return instance instanceof Boolean
                || (instance instanceof Number && instance.getClass().getName().startsWith("java.lang."));
    }

    /** The object whose cells are a class's static fields. */
    HeapObject staticsOf(Class<?> type) {
        return statics.computeIfAbsent(type, absent -> new HeapObject(type.getSimpleName()));
    }

    Cell field(HeapObject owner, Field field) {
        Cell cell = owner.cells.get(field.getName());
        if (cell != null) {
            return cell;
        }
        cell = new Cell(owner, owner.isVariable() ? "a captured variable" : "the field " + Members.nameOf(field));
        owner.cells.put(field.getName(), cell);
        cell.isBoolean = field.getType() == boolean.class;
        if (owner.lasts()) {
            boolean isStatic = Modifier.isStatic(field.getModifiers());
            Class<?> declaring = field.getDeclaringClass();
            boolean isAtHand = (isStatic ? initialised.contains(declaring) : declaring.isInstance(owner.instance))
                    && field.trySetAccessible();
            begin(
                    cell,
                    isAtHand ? Collections.singletonList(Members.valueOf(field, owner.instance)) : List.of(),
                    field.getType().isPrimitive());
            for (HeapObject object : cell.initial.objects()) {
                object.isStatic |= isStatic;
                object.isConsole |= declaring == System.class && field.getType() == PrintStream.class;
                object.isCaptured |= field.isSynthetic(); // by an inner class
            }
        }
        return cell;
    }

    /** @param index {@link Cell#CONTENT}, or a name for one element */
    Cell element(HeapObject owner, String index) {
        Cell cell = owner.cells.get(index);
        if (cell != null) {
            return cell;
        }
        cell = new Cell(owner, owner.name);
        owner.cells.put(index, cell);
        if (owner.lasts()) {
            cell.isBoolean = owner.type == boolean[].class && owner.isVariable();
            begin(
                    cell,
                    elementsOf(owner.instance),
                    owner.type != null
                            && owner.type.isArray()
                            && owner.type.componentType().isPrimitive());
            cell.initial.objects().forEach(object -> object.isCaptured |= owner.isCaptured);
        }
        return cell;
    }

    private static List<?> elementsOf(Object container) {
        if (container != null && container.getClass().isArray()) {
            return IntStream.range(0, Math.min(MAX_ELEMENTS, Array.getLength(container)))
                    .mapToObj(i -> Array.get(container, i))
                    .toList();
        } else if (container == null || !KnownClasses.isOfJdk(container.getClass())) {
            return List.of();
        }
        Object elements = container instanceof Map<?, ?> map ? map.values() : container;
        return elements instanceof Collection<?> all
                ? all.stream().limit(MAX_ELEMENTS).toList()
                : List.of();
    }

    private void begin(Cell cell, List<?> values, boolean isPrimitive) {
        Traced initial = Traced.NOTHING;
        Set<Class<?>> classes = new HashSet<>();
        boolean zero = !values.isEmpty();
        for (Object value : values) {
            zero &= value == null || (isBox(value) && value.toString().matches("false|0|0\\.0"));
            if (value != null && !isPrimitive && classes.add(value.getClass())) {
                initial = initial.or(hold(value, cell.name, List.of()));
            }
        }
        if (initial.objects().isEmpty() && !isPrimitive && cell.owner.depth < MAX_DEPTH) {
            HeapObject unknown = new HeapObject(cell.name);
            unknown.depth = cell.owner.depth + 1;
            initial = Traced.of(unknown);
        }
        cell.initial = new Traced(initial.objects(), Set.of(), zero ? 0 : null);
    }
}
