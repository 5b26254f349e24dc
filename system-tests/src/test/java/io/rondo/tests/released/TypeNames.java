package io.rondo.tests.released;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes generic types as Java does.
 *
 * @param ofClass names each class that a type mentions, other than an array
 */
record TypeNames(Function<Class<?>, String> ofClass) {
    /** A class's name with those of the classes around it, but without its package. */
    static String withoutPackage(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return (outer == null ? "" : withoutPackage(outer) + ".") + type.getSimpleName();
    }

    String of(Type type) {
        if (type instanceof Class<?> plain) {
            return plain.isArray() ? of(plain.getComponentType()) + "[]" : ofClass.apply(plain);
        }
        if (type instanceof ParameterizedType generic) {
            return of(generic.getRawType()) + "<" + of(generic.getActualTypeArguments(), ", ") + ">";
        }
        if (type instanceof GenericArrayType array) {
            return of(array.getGenericComponentType()) + "[]";
        }
        if (type instanceof WildcardType wildcard) {
            Type[] lower = wildcard.getLowerBounds();
            return lower.length > 0 ? "? super " + of(lower[0]) : "?" + bounds(wildcard.getUpperBounds());
        }
        return type.getTypeName();
    }

    String of(Type[] types, String separator) {
        return Arrays.stream(types).map(this::of).collect(Collectors.joining(separator));
    }

    String declaring(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Arrays.stream(variables)
                        .map(variable -> variable.getName() + bounds(variable.getBounds()))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private String bounds(Type[] upper) {
        return upper.length == 1 && upper[0] == Object.class ? "" : " extends " + of(upper, " & ");
    }
}
