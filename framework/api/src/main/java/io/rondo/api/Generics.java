package io.rondo.api;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the type arguments that a class gives to a generic supertype.
 *
 * @deprecated the steps of a {@link Dataset} find the types of a mapper or reducer themselves
 */
@Deprecated
public final class Generics {
    private Generics() {}

    /** @throws IllegalPlan if the class does not name all of them */
    public static Class<?>[] arguments(Class<?> type, Class<?> wanted) {
        Map<Type, Class<?>> bound = new HashMap<>();
        bind(type, bound);
        Class<?>[] found =
                Arrays.stream(wanted.getTypeParameters()).map(bound::get).toArray(Class<?>[]::new);
        if (Arrays.asList(found).contains(null)) {
            throw new IllegalPlan("The types of " + type.getName() + " cannot be read from its generics. Write it as a"
                    + " class that names them all, or use the method that takes the types.");
        }
        return found;
    }

    /** Notes the class of each type variable of this type and its supertypes, as far as it is named. */
    private static void bind(Type type, Map<Type, Class<?>> bound) {
        Class<?> raw = erased(type, bound);
        if (type instanceof ParameterizedType generic) {
            TypeVariable<?>[] variables = raw.getTypeParameters();
            for (int i = 0; i < variables.length; i++) {
                bound.putIfAbsent(variables[i], erased(generic.getActualTypeArguments()[i], bound));
            }
        }
        List<Type> parents = new ArrayList<>(List.of(raw.getGenericInterfaces()));
        if (raw.getGenericSuperclass() != null) {
            parents.add(raw.getGenericSuperclass());
        }
        parents.forEach(parent -> bind(parent, bound));
    }

    /** Null if the class is not known. */
    private static Class<?> erased(Type type, Map<Type, Class<?>> bound) {
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        } else if (type instanceof GenericArrayType array) {
            Class<?> element = erased(array.getGenericComponentType(), bound);
            return element == null ? null : element.arrayType();
        }
        return type instanceof Class<?> plain ? plain : bound.get(type);
    }
}
