package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.StepTypes;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Finds the type arguments that a class gives to a generic interface, also through supertypes. For the engine. */
public final class Generics {
    private Generics() {}

    /** @throws IllegalPlan if the class does not name all of them */
    public static DataType[] arguments(Class<?> type, Class<?> target) {
        try {
            Map<TypeVariable<?>, DataType> bound = new HashMap<>();
            if (bind(type, target, bound)) {
                TypeVariable<?>[] variables = target.getTypeParameters();
                DataType[] arguments = new DataType[variables.length];
                for (int i = 0; i < arguments.length; i++) {
                    arguments[i] = DataType.of(variables[i], bound);
                }
                return arguments;
            }
        } catch (IllegalPlan unknown) {
            throw unnamed(type, unknown);
        }
        throw unnamed(type, null);
    }

    /**
     * The types that an instance of a mapper or reducer emits. They are looked for only if a later step needs them.
     *
     * @param callWithTypes shows the user how to name them
     */
    static StepTypes emittedBy(Object instance, Class<?> target, String role, String callWithTypes) {
        Supplier<DataType[]> types = () -> {
            try {
                return arguments(instance.getClass(), target);
            } catch (IllegalPlan e) {
                throw new IllegalPlan(
                        "A later step needs the types that a " + role + " emits, and Java does not keep those of a"
                                + " lambda. Name them: " + callWithTypes + ".",
                        e);
            }
        };
        return new StepTypes(() -> types.get()[2], () -> types.get()[3], false);
    }

    private static IllegalPlan unnamed(Class<?> type, Exception cause) {
        return new IllegalPlan(
                "The types of " + type.getName()
                        + " cannot be read from its generics. Write it as a class that names them all, or use the method"
                        + " that takes the types.",
                cause);
    }

    /**
     * Collects the type arguments on the way from the type up to the target. False if the type does not extend it.
     */
    private static boolean bind(Type type, Class<?> target, Map<TypeVariable<?>, DataType> bound) {
        Class<?> raw = type instanceof ParameterizedType generic ? (Class<?>) generic.getRawType() : (Class<?>) type;
        if (!target.isAssignableFrom(raw)) {
            return false;
        }
        if (type instanceof ParameterizedType generic) {
            TypeVariable<?>[] variables = raw.getTypeParameters();
            for (int i = 0; i < variables.length; i++) {
                bound.put(variables[i], DataType.of(generic.getActualTypeArguments()[i], bound));
            }
        }
        if (raw == target) {
            return true;
        }
        for (Type parent : raw.getGenericInterfaces()) {
            if (bind(parent, target, bound)) {
                return true;
            }
        }
        return raw.getGenericSuperclass() != null && bind(raw.getGenericSuperclass(), target, bound);
    }
}
