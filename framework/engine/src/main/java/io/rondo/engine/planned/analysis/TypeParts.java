package io.rondo.engine.planned.analysis;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * The classes that objects of some declared types consist of. A part is <em>open</em> if its object may be of a class that the
 * declaration does not name, as with an interface or a class that is not final.
 */
final class TypeParts {
    /** A generic type may contain ever new types. */
    private static final int MAX_TYPES = 1_000;

    /** A comparator, and the key functions from which the JDK composes one. */
    private static final List<Class<?>> ORDERINGS = List.of(
            Comparator.class, Function.class, ToIntFunction.class, ToLongFunction.class, ToDoubleFunction.class);

    private final Set<DataType> seen = new HashSet<>();
    private final Set<Class<?>> ofUser = new LinkedHashSet<>();
    private final Set<Class<?>> open = new LinkedHashSet<>();

    void add(DataType declared) {
        Class<?> type = declared.type() == WildcardType.class ? Object.class : declared.type();
        if (!seen.add(declared)) {
            return;
        }
        UnknownCode.require(seen.size() <= MAX_TYPES);
        if (type.isArray()) {
            add(DataType.of(type.componentType()));
        } else if (KnownClasses.isOfUser(type)) {
            addOfUser(declared);
        } else if (!KnownClasses.isConstant(type)) {
            declared.bindings().values().forEach(this::add);
            if (KnownClasses.isOfJdk(type) ? !Modifier.isFinal(type.getModifiers()) : type.isInterface()) {
                open.add(type);
            }
        }
    }

    /** Adds what an object of this type holds, without the object itself. */
    void addContents(DataType declared) {
        if (declared.type().isArray()) {
            add(declared);
        } else if (KnownClasses.isOfUser(declared.type())) {
            addMembers(declared);
        } else if (!KnownClasses.isConstant(declared.type())) {
            declared.bindings().values().forEach(this::add);
        }
    }

    private void addOfUser(DataType declared) {
        Class<?> type = declared.type();
        if (KnownClasses.isLibraryLogger(type)) {
            return;
        }
        ofUser.add(type);
        if (type.isSealed()) {
            List.of(type.getPermittedSubclasses()).forEach(kind -> add(DataType.of(kind)));
        } else if (!Modifier.isFinal(type.getModifiers())) {
            open.add(type);
        }
        addMembers(declared);
    }

    /** The type arguments of a supertype are the elements of a collection's subclass. */
    private void addMembers(DataType declared) {
        Class<?> type = declared.type();
        Map<TypeVariable<?>, DataType> bindings = declared.bindings();
        if (!KnownClasses.isOfUser(type)) {
            declared.arguments().forEach(this::add);
            return;
        }
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                add(resolved(field.getGenericType(), bindings));
            }
        }
        if (type.getGenericSuperclass() != null) {
            addMembers(resolved(type.getGenericSuperclass(), bindings));
        }
    }

    /** An inner class may use the type variables of the class around it. */
    static DataType resolved(Type type, Map<TypeVariable<?>, DataType> bindings) {
        try {
            return DataType.of(type, bindings);
        } catch (IllegalPlan unbound) {
            return DataType.of(Object.class);
        }
    }

    /** The classes and interfaces of the program and of its libraries. */
    List<Class<?>> ofUser() {
        return List.copyOf(ofUser);
    }

    /** Whether an object of this class may be in an open part. A sorted collection also holds a comparator. */
    boolean admits(Class<?> type) {
        boolean mayOrder = ORDERINGS.stream().anyMatch(ordering -> ordering.isAssignableFrom(type));
        return open.stream().anyMatch(part -> part.isAssignableFrom(type) || (mayOrder && KnownClasses.isOfJdk(part)));
    }

    /** The subclasses of an enum do not count, since its initialiser makes them all. */
    boolean hasOpenPart() {
        return open.stream().anyMatch(part -> !part.isEnum());
    }

    /**
     * An open part that is meant for classes of a program. The JDK's other types, such as {@code List} and {@code Date}, are taken
     * to hold the JDK's own classes, unless the program is seen to make a subclass.
     */
    Optional<Class<?>> openToAnyCode() {
        return open.stream()
                .filter(part -> KnownClasses.isOfUser(part)
                        ? !part.isEnum()
                        : Set.of(
                                                Object.class,
                                                Comparable.class,
                                                Serializable.class,
                                                Record.class,
                                                Iterable.class,
                                                CharSequence.class)
                                        .contains(part)
                                || part.isAnnotationPresent(FunctionalInterface.class))
                .findFirst();
    }
}
