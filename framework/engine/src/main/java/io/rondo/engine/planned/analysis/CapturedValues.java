package io.rondo.engine.planned.analysis;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.recorded.ListSource;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.TaskBinding;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.CodeSource;
import java.security.Key;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Hashes the plain values that the functions of one definition hold, into {@link ValueSlot}s: numbers, text, times, enums, UUIDs and
 * keys, and the arrays, collections, records and own objects of the program that hold such. It also hashes the time of a calendar, and
 * {@link PrintedValues}. Of any other object it notes only that it is there.
 *
 * <p>Equal values must give equal hashes on every machine, although sets and maps have other orders there. So nothing depends on what
 * was met before within a collection. Each value gets a share of a budget, which it divides among its parts; that ends cycles too. A
 * collection that exceeds its share is sampled by the hashes of its keys. For one thread.
 */
public final class CapturedValues {
    /** About as many values are hashed for each function or static field. */
    private static final int BUDGET = 1 << 14;

    /** What an element gets at least, for its fields. */
    private static final int LEAST_SHARE = 4;

    private static final int MAX_DEPTH = 12;
    private static final long PRESENT = 1;

    private final Class<?> definer;
    private final OwnCode own = new OwnCode();
    private final Set<CodeSource> ownSources = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<ValueSlot> roots = new ArrayList<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Integer> identities = new HashSet<>();
    private final Set<Integer> shared;
    private int depth;
    private int inCollections;

    /** @param shared the {@link #identities} of an earlier definition; its steps may have changed those objects, which are left out */
    public CapturedValues(Program program, Set<Integer> shared) {
        this.definer = (program instanceof TaskCode.OfLambda holder ? holder.lambda() : program).getClass();
        this.shared = shared;
        addOwn(definer);
    }

    private void addOwn(Class<?> type) {
        own.add(type);
        ownSources.add(type.getProtectionDomain().getCodeSource());
    }

    /** The names of its slots begin with the step's id and a slash, or are that id. */
    public void addStep(JobPlan plan, Step step) {
        ValueSlot root = root(Integer.toString(step.id()));
        if (step.action() instanceof Action.Read read
                && plan.inputs().get(read.input()).origin() instanceof ListSource<?> list) {
            root.holdRows();
            visit(list.values(), root, 0, BUDGET);
        }
        for (Object function : step.functions()) {
            if (isOfUser(function.getClass())) {
                addOwn(function.getClass());
            }
            findFunctions(function, root);
        }
    }

    /** Initialises the field's class. The names of its slots begin with the one given. */
    public void addStatic(String name, Field field) {
        addOwn(field.getDeclaringClass());
        ValueSlot slot = root(name).child(field, null);
        try {
            Object value = Members.valueOf(field, null);
            // No step changes it, so even a collection that is made for that can be compared.
            if (value instanceof Map<?, ?> map && isConcurrent(map.getClass())) {
                visitMap(map, slot, 0, BUDGET);
            } else if (value instanceof Collection<?> elements && isConcurrent(elements.getClass())) {
                visitCollection(elements, slot, 0, BUDGET);
            } else {
                seen.clear(); // a task may leave out the fields before this one
                visit(value, slot, 0, BUDGET);
            }
        } catch (RuntimeException | LinkageError unreadable) {
            slot.excuse();
        }
    }

    private ValueSlot root(String name) {
        ValueSlot root = new ValueSlot(null, name);
        roots.add(root);
        return root;
    }

    /** Those that can be compared, by their names. */
    public Map<String, ValueSlot> slots() {
        Map<String, ValueSlot> byName = new LinkedHashMap<>();
        for (ValueSlot root : roots) {
            root.collect(byName);
        }
        return byName;
    }

    /** The identity hashes of the objects and collections that were looked into. They keep nothing alive. */
    public Set<Integer> identities() {
        return identities;
    }

    /** Searches what Rondo has wrapped around the user's functions. Its own values may differ between the client and a task. */
    private void findFunctions(Object held, ValueSlot root) {
        if (held == null || held instanceof TaskBinding || held instanceof Plan || held instanceof Args) {
            return;
        } else if (isOwn(held.getClass())) {
            visit(held, root, 0, BUDGET);
            return;
        } else if (depth == MAX_DEPTH || isSimple(held) || !seen.add(held)) {
            return;
        }
        depth++;
        try {
            for (Object part : partsOfWrapper(held)) {
                findFunctions(part, root);
            }
        } catch (RuntimeException | LinkageError unreadable) {
            root.excuse();
        }
        depth--;
    }

    private static Collection<?> partsOfWrapper(Object wrapper) {
        if (wrapper instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (wrapper instanceof Optional<?> one) {
            return Collections.singletonList(one.orElse(null));
        } else if (wrapper instanceof List<?> list && KnownClasses.isOfJdk(list.getClass())) {
            return list;
        }
        List<Object> parts = new ArrayList<>();
        if (KnownClasses.isOfRondo(wrapper.getClass())) {
            for (Field field : fieldsOf(wrapper.getClass())) {
                if (Modifier.isFinal(field.getModifiers()) && !field.getType().isPrimitive()) {
                    parts.add(Members.valueOf(field, wrapper));
                }
            }
        }
        return Collections.unmodifiableList(parts);
    }

    /**
     * Adds a value to its slot, and its fields to the slot's children. Returns all that it has added.
     *
     * @param key the hash of the keys under which maps hold it
     */
    private long visit(Object value, ValueSlot slot, long key, int budget) {
        if (value == null) {
            return 0;
        } else if (isSimple(value)) {
            if (value instanceof String text && isInOwnTemporaryDirectory(text)) {
                slot.excuse();
            }
            return add(slot, key, hashOfSimple(value));
        }
        long sum = add(slot, key, PRESENT);
        Class<?> type = value.getClass();
        boolean isContainer = type.isArray() || value instanceof Optional || isPlainCollection(value);
        boolean hasFields = isOwn(type) || (type.isRecord() && isOfUser(type));
        if (budget == 0
                || depth >= MAX_DEPTH
                || !(isContainer || hasFields || value instanceof Calendar || isPrinted(type))
                || (inCollections == 0 && !isContainer && !seen.add(value))) {
            return sum;
        } else if (shared.contains(System.identityHashCode(value))) {
            slot.excuse();
            return sum;
        }
        identities.add(System.identityHashCode(value));
        int around = inCollections;
        inCollections += isContainer ? 1 : 0;
        depth++;
        try {
            if (isContainer) {
                return sum + visitElements(value, slot, key, budget);
            }
            return sum + (hasFields ? visitFields(value, slot, key, budget) : visitWhole(value, slot, key));
        } catch (RuntimeException | LinkageError changedOrUnreadable) {
            slot.excuse();
            return sum;
        } finally {
            depth--;
            inCollections = around;
        }
    }

    private boolean isPrinted(Class<?> type) {
        return !own.has(type) && PrintedValues.printsItsValue(type);
    }

    private static long visitWhole(Object value, ValueSlot slot, long key) {
        slot.mayBeScratch();
        if (value instanceof Calendar calendar) {
            return add(slot, key, ((Calendar) calendar.clone()).getTimeInMillis());
        }
        OptionalLong hash = PrintedValues.hash(value);
        if (hash.isEmpty()) {
            slot.excuse();
        }
        return add(slot, key, hash.orElse(0));
    }

    private long visitFields(Object object, ValueSlot slot, long key, int budget) {
        List<Field> fields = fieldsOf(object.getClass());
        int compound = 0;
        for (Field field : fields) {
            compound += field.getType().isPrimitive() || field.getType() == String.class ? 0 : 1;
        }
        long sum = 0;
        for (Field field : fields) {
            sum += visit(
                    Members.valueOf(field, object), slot.child(field, object), key, budget / Math.max(1, compound));
        }
        return sum;
    }

    private long visitElements(Object container, ValueSlot slot, long key, int budget) {
        if (container instanceof Optional<?> one) {
            return visit(one.orElse(null), slot, key, budget);
        } else if (container instanceof Map<?, ?> map) {
            return visitMap(map, slot, key, budget);
        } else if (container instanceof Collection<?> elements) {
            return visitCollection(elements, slot, key, budget);
        } else if (container instanceof Object[] array) {
            return visitCollection(Arrays.asList(array), slot, key, budget);
        }
        int length = Array.getLength(container);
        long hash = length;
        for (long at = 0; at < length; at += stride(length, budget)) {
            hash = mix(hash, Array.get(container, (int) at).hashCode());
        }
        return add(slot, key, hash);
    }

    private long visitMap(Map<?, ?> map, ValueSlot slot, long key, int budget) {
        int stride = stride(map.size(), budget);
        int share = share(map.size(), stride, budget);
        long sum = add(slot, key, map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Object name = entry.getKey();
            if (stride == 1 || isSampled(name, stride)) {
                // Such a map has all variables or properties of its process, of which the steps use only some.
                if ("PATH".equals(name) || "java.version".equals(name)) {
                    slot.excuse();
                }
                sum += visit(name, slot, key, share / 2);
                sum += visit(
                        entry.getValue(),
                        slot,
                        mix(key, name != null && isSimple(name) ? hashOfSimple(name) : 0),
                        share / 2);
            }
        }
        return sum;
    }

    /** A list may have been made of a set, so its order has a slot of its own. */
    private long visitCollection(Collection<?> elements, ValueSlot slot, long key, int budget) {
        int stride = stride(elements.size(), budget);
        int share = share(elements.size(), stride, budget);
        ValueSlot order = elements instanceof List ? slot.order() : null;
        long sum = add(slot, key, elements.size());
        int position = 0;
        for (Object element : elements) {
            if (stride == 1 || isSampled(element, stride)) {
                long hash = visit(element, slot, key, share);
                sum += hash;
                if (order != null) {
                    order.add(mix(position, hash));
                }
            }
            position++;
        }
        return sum;
    }

    private static int stride(int size, int budget) {
        return 1 + size / Math.max(1, budget / LEAST_SHARE + 1);
    }

    private static int share(int size, int stride, int budget) {
        return budget / Math.max(1, size / stride);
    }

    /** A record goes by its first component. The hashes of other elements depend on the JVM, or on the program's code. */
    private static boolean isSampled(Object element, int stride) {
        if (element instanceof Record && !fieldsOf(element.getClass()).isEmpty()) {
            return isSampled(Members.valueOf(fieldsOf(element.getClass()).get(0), element), stride);
        }
        return element != null && isSimple(element) && ((int) hashOfSimple(element) * 0x9E3779B9 >>> 1) % stride == 0;
    }

    private static long add(ValueSlot slot, long key, long hash) {
        long mixed = mix(key, hash);
        slot.add(mixed);
        return mixed;
    }

    /** The finaliser of SplitMix64. */
    static long mix(long one, long other) {
        long bits = (one + 1) * 0x9E3779B97F4A7C15L + other;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }

    /** A worker gives each task process such a directory. */
    private static boolean isInOwnTemporaryDirectory(String text) {
        String directory = System.getProperty("java.io.tmpdir");
        return text.startsWith(directory) && !directory.equals("/tmp");
    }

    private static boolean isSimple(Object value) {
        return value instanceof String
                || value instanceof Enum
                || (KnownClasses.isOfJdk(value.getClass())
                        && (value instanceof Date || value instanceof Key || ImmutableTypes.isImmutable(value)));
    }

    @SuppressWarnings("JavaUtilDate") // a program may capture one
    private static long hashOfSimple(Object value) {
        if (value instanceof String || value instanceof Number) {
            return value.hashCode();
        } else if (value instanceof Enum<?> constant) {
            return constant.name().hashCode();
        } else if (value instanceof Date date) {
            return date.getTime();
        } else if (value instanceof Key secret) {
            return Arrays.hashCode(secret.getEncoded());
        }
        return (value instanceof ZoneId zone ? zone.normalized() : value)
                .toString()
                .hashCode();
    }

    /** Whether it only holds its elements. A library's collection may fetch them, and a concurrent one is made to be changed by tasks. */
    private static boolean isPlainCollection(Object value) {
        if (!(value instanceof Collection || value instanceof Map) || value instanceof WeakHashMap) {
            return false;
        }
        Class<?> type = value.getClass();
        Class<?> base = type.isAnonymousClass()
                        && !Modifier.isAbstract(type.getSuperclass().getModifiers())
                ? type.getSuperclass()
                : type;
        return (base.getName().startsWith("java.util.") && !isConcurrent(base))
                || (type.getName().startsWith("com.google.common.collect.")
                        && type.getName().contains("Immutable"));
    }

    private static boolean isConcurrent(Class<?> type) {
        return type.getName().startsWith("java.util.concurrent.")
                || type.getName().startsWith("java.util.Collections$Synchronized");
    }

    private boolean isOwn(Class<?> type) {
        return isOfUser(type)
                && own.has(type)
                && ownSources.contains(type.getProtectionDomain().getCodeSource());
    }

    /** A program in Rondo's own packages, such as an example, consists only of its source file's classes. */
    private boolean isOfUser(Class<?> type) {
        return KnownClasses.isOfUser(type) && (!type.getName().startsWith("io.rondo.") || type.isNestmateOf(definer));
    }

    private static List<Field> fieldsOf(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> owner = type; !KnownClasses.isOfJdk(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }
}
