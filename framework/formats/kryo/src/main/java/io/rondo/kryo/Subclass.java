package io.rondo.kryo;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumMap;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * What a class of the job adds to the JDK's classes.
 *
 * @param base the nearest superclass that is the JDK's
 * @param fields the instance fields below the base, in an order that all JVMs share
 * @param overridesAdding whether the class has code in a method through which Kryo fills a collection
 */
record Subclass(Class<?> type, Class<?> base, List<Field> fields, boolean overridesAdding) {
    /** The classes that come back from Kryo with all their state, and whose state does not refer to the object itself. */
    private static final Set<Class<?>> WHOLE = Set.of(
            ArrayList.class,
            LinkedList.class,
            Vector.class,
            Stack.class,
            CopyOnWriteArrayList.class,
            ArrayDeque.class,
            PriorityQueue.class,
            HashSet.class,
            LinkedHashSet.class,
            TreeSet.class,
            ConcurrentSkipListSet.class,
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class,
            EnumMap.class,
            Hashtable.class,
            Properties.class,
            ConcurrentHashMap.class,
            ConcurrentSkipListMap.class,
            BitSet.class,
            BigDecimal.class,
            BigInteger.class,
            Date.class,
            java.sql.Date.class,
            Time.class,
            Timestamp.class,
            GregorianCalendar.class,
            SimpleTimeZone.class);

    private static final Set<String> ADDING = Set.of("add", "addLast", "offer", "put");

    static Subclass of(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        boolean overridesAdding = false;
        Class<?> level = type;
        for (; !isOfJdk(level); level = level.isInterface() ? Object.class : level.getSuperclass()) {
            Stream.of(level.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .sorted(Comparator.comparing(Field::getName))
                    .forEach(fields::add);
            overridesAdding |= isCollection(type)
                    && Stream.of(level.getDeclaredMethods())
                            .map(Method::getName)
                            .anyMatch(ADDING::contains);
        }
        return new Subclass(type, level, List.copyOf(fields), overridesAdding);
    }

    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    private static boolean isCollection(Class<?> type) {
        return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    }

    /** Whether Kryo takes it for a mere collection, date or number, and so ignores its fields. */
    boolean isMistakenForBase() {
        return base != Record.class && (isCollection(type) || hasWholeBase());
    }

    boolean hasWholeBase() {
        return WHOLE.contains(base);
    }

    /** Whether the base holds nothing, as {@code AbstractList} does. */
    boolean hasEmptyBase() {
        return base == Object.class || Modifier.isAbstract(base.getModifiers());
    }

    /** Whether it is an inner class that has captured something. */
    boolean captures() {
        return fields.stream().anyMatch(Field::isSynthetic);
    }

    boolean hasTransientFields() {
        return fields.stream().anyMatch(field -> Modifier.isTransient(field.getModifiers()));
    }

    /** Whether its fields alone make a collection again. A hash table's layout may differ in the next JVM. */
    boolean isItsFields() {
        boolean hashes = (Set.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
                && fields.stream().anyMatch(field -> field.getType().isArray());
        return hasEmptyBase() && !hashes && !captures() && !hasTransientFields() && !mayHaveSentinel();
    }

    /** Whether a static object may mark something in it, such as the end of a chain. A copy would not be taken for that mark. */
    private boolean mayHaveSentinel() {
        List<Class<?>> classes = fields.stream()
                .<Class<?>>flatMap(field -> Stream.of(field.getDeclaringClass(), field.getType()))
                .filter(one -> !isOfJdk(one) && !one.isEnum())
                .toList();
        return classes.stream()
                .flatMap(one -> Stream.of(one.getDeclaredFields()))
                .filter(field -> Modifier.isStatic(field.getModifiers()))
                .map(Field::getType)
                .anyMatch(mark -> mark == Object.class
                        || (classes.contains(mark) && fields.stream().anyMatch(field -> field.getType() == mark)));
    }
}
