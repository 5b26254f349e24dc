package io.rondo.engine.data.codec;

import io.rondo.api.IllegalPlan;
import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The type of keys or values with its type arguments, such as {@code List<String>}. Primitive types are boxed.
 *
 * @param arguments empty if the class has no type parameters or the program does not name them
 */
public record DataType(Class<?> type, List<DataType> arguments) {
    public DataType {
        type = type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
        arguments = List.copyOf(arguments);
    }

    /** A class whose type arguments Java has not kept, so that each object within has to show its own class. */
    public static DataType open(Class<?> type) {
        return new DataType(type, Collections.nCopies(type.getTypeParameters().length, unknown()));
    }

    static DataType unknown() {
        return of(WildcardType.class);
    }

    /** Whether it is a type argument of an {@linkplain #open open} type. */
    boolean isUnknown() {
        return type == WildcardType.class;
    }

    /** Whether it is, or has among its type arguments, one that is not known. */
    public boolean isOpen() {
        for (DataType argument : arguments) {
            if (argument.isOpen()) {
                return true;
            }
        }
        return isUnknown();
    }

    /** A class without type arguments. */
    public static DataType of(Class<?> type) {
        return new DataType(type, List.of());
    }

    /**
     * @param bound the types that the type variables stand for
     * @throws IllegalPlan if a type variable is not in {@code bound}
     */
    public static DataType of(Type type, Map<TypeVariable<?>, DataType> bound) {
        if (type instanceof Class<?> plain) {
            return of(plain);
        } else if (type instanceof ParameterizedType generic) {
            return new DataType(
                    (Class<?>) generic.getRawType(),
                    Arrays.stream(generic.getActualTypeArguments())
                            .map(argument -> of(argument, bound))
                            .toList());
        } else if (type instanceof WildcardType wildcard) {
            return of(wildcard.getUpperBounds()[0], bound);
        } else if (type instanceof GenericArrayType array) {
            return of(of(array.getGenericComponentType(), bound).type().arrayType());
        }
        DataType known = bound.get(type);
        if (known == null) {
            throw new IllegalPlan("The type " + type + " is not known.");
        }
        return known;
    }

    /** The type arguments by type parameter; Object if the program does not name them. */
    public Map<TypeVariable<?>, DataType> bindings() {
        Map<TypeVariable<?>, DataType> bound = new HashMap<>();
        TypeVariable<?>[] variables = type.getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
            bound.put(variables[i], i < arguments.size() ? arguments.get(i) : of(Object.class));
        }
        return bound;
    }

    /** Whether a class is or extends one that is known only by name, since its library may be absent. */
    static boolean inherits(Class<?> type, String name) {
        return type != null
                && (type.getName().equals(name)
                        || inherits(type.getSuperclass(), name)
                        || Arrays.stream(type.getInterfaces()).anyMatch(above -> inherits(above, name)));
    }

    /** The type as written in source code. */
    @Override
    public String toString() {
        return (isUnknown() ? "?" : type.getTypeName())
                + (arguments.isEmpty()
                        ? ""
                        : arguments.stream().map(DataType::toString).collect(Collectors.joining(", ", "<", ">")));
    }
}
