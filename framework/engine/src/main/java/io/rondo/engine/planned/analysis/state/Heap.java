package io.rondo.engine.planned.analysis.state;

import io.rondo.api.Program;
import io.rondo.engine.planned.analysis.LambdaBody;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.ControlFlow;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.UnknownCode;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;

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

    /** @param function an object, or the class of which the engine will make one */
    Traced holdFunction(Object function) {
        for (Class<?> outer = function instanceof Class<?> type ? type : function.getClass();
                outer != null;
                outer = outer.getEnclosingClass()) {
            if (Program.class.isAssignableFrom(outer)) {
                initialised.add(outer);
            }
        }
        if (function instanceof Class<?> type) {
            HeapObject unmade = new HeapObject(type.getSimpleName());
            unmade.type = type;
            unmade.isUnmade = true;
            return Traced.of(unmade);
        }
        return hold(function, "the function", List.of());
    }

    private Traced hold(Object instance, String name, List<LambdaBody> wrappers) {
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
        if (KnownClasses.isOfUser(type)) {
            initialised.add(type);
        }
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
                value.objects()
                        .forEach(captured -> captured.holder = captured.holder == null ? object : captured.holder);
                object.captured.add(value);
            }
        }
        return Traced.of(object);
    }

    private static boolean isBox(Object instance) {
        return instance instanceof Boolean
                || (instance instanceof Number && instance.getClass().getName().startsWith("java.lang."));
    }

    /** A static field from which {@code define} has taken this object or one that holds it, as for {@code SEEN::add}. */
    Optional<Field> staticFieldOf(HeapObject object) {
        Set<HeapObject> holders = new LinkedHashSet<>();
        HeapObject next = object;
        while (next != null && holders.add(next)) {
            next = next.holder;
        }
        List<Field> fields = new ArrayList<>();
        try {
            initialised.forEach(type -> fields.addAll(List.of(type.getDeclaredFields())));
            holders.forEach(holder -> holder.bodies.forEach(body -> fields.addAll(boundIn(body.host()))));
            fields.removeIf(field -> !Modifier.isStatic(field.getModifiers()) || !field.trySetAccessible());
            return holders.stream()
                    .flatMap(holder -> fields.stream()
                            .filter(field -> field.getType().isInstance(holder.instance)
                                    && Members.valueOf(field, null) == holder.instance))
                    .findFirst();
        } catch (UnknownCode | LinkageError unreadable) {
            return Optional.empty();
        }
    }

    /** The static fields to which a class binds method references. The compiler copies such a value, to check it for null. */
    private static List<Field> boundIn(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Callee method : new CallGraph().methodsOf(type)) {
            for (AbstractInsnNode at : method.code().instructions) {
                if (at.getOpcode() == Opcodes.GETSTATIC
                        && at instanceof FieldInsnNode access
                        && at.getNext().getOpcode() == Opcodes.DUP) {
                    fields.add(Members.field(Members.load(type, access.owner), access.name));
                }
            }
        }
        return fields;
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
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        String name = (isStatic ? "the static field " : "the field ") + Members.nameOf(field);
        cell = new Cell(owner, owner.isVariable() ? "a captured variable" : name);
        owner.cells.put(field.getName(), cell);
        cell.isBoolean = field.getType() == boolean.class;
        if (owner.lasts()) {
            Class<?> declaring = field.getDeclaringClass();
            boolean isAtHand = (isStatic ? initialised.contains(declaring) : declaring.isInstance(owner.instance))
                    && field.trySetAccessible();
            cell.staticField = isStatic ? field : owner.staticField;
            begin(
                    cell,
                    isAtHand || owner.isUnmade
                            ? Collections.singletonList(isAtHand ? Members.valueOf(field, owner.instance) : null)
                            : List.of(),
                    field.getType().isPrimitive());
            for (HeapObject object : cell.initial.objects()) {
                if (isStatic && object.instance == null && KnownClasses.isOfUser(field.getType())) {
                    object.type = madeByInitialiser(field);
                }
                object.isConsole |= declaring == System.class && field.getType() == PrintStream.class;
                object.isCaptured |= field.isSynthetic(); // by an inner class
            }
        }
        return cell;
    }

    /** The class of the new object with which a static field is initialised; null if that is not known. */
    private static Class<?> madeByInitialiser(Field field) {
        Callee initialiser = new CallGraph().declared(field.getDeclaringClass(), CallGraph.INITIALISER, "()V");
        for (AbstractInsnNode at : initialiser == null ? new InsnList() : initialiser.code().instructions) {
            if (at.getOpcode() == Opcodes.PUTSTATIC
                    && ((FieldInsnNode) at).name.equals(field.getName())
                    && at.getPrevious() instanceof MethodInsnNode call
                    && call.name.equals("<init>")) {
                return Members.load(field.getDeclaringClass(), call.owner);
            }
        }
        return null;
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
            cell.staticField = owner.staticField;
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
        for (HeapObject object : initial.objects()) {
            object.staticField = object.staticField == null ? cell.staticField : object.staticField;
            object.holder = object.holder == null ? cell.owner : object.holder;
        }
        cell.initial = new Traced(initial.objects(), Set.of(), zero ? 0 : null);
    }
}
