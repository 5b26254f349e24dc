package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.StepTypes;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the type arguments that a class gives to a generic interface, also through supertypes. For the engine. */
public final class Generics {
    private Generics() {}

    /** @throws IllegalPlan if the class does not name all of them */
    public static DataType[] arguments(Class<?> type, Class<?> target) {
        try {
            Map<TypeVariable<?>, DataType> bound = bindings(type, target);
            return Arrays.stream(target.getTypeParameters())
                    .map(variable -> DataType.of(variable, bound))
                    .toArray(DataType[]::new);
        } catch (IllegalPlan unknown) {
            throw new IllegalPlan(
                    "The types of " + type.getName()
                            + " cannot be read from its generics. Write it as a class that names them all, or use the method"
                            + " that takes the types.",
                    unknown);
        }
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

    /** The type arguments on the way from a class up to the target. */
    private static Map<TypeVariable<?>, DataType> bindings(Class<?> type, Class<?> target) {
        Map<TypeVariable<?>, DataType> bound = new HashMap<>();
        for (Class<?> level = type; level != target && target.isAssignableFrom(level); ) {
            Type parent = Stream.concat(
                            Stream.of(level.getGenericInterfaces()), Stream.ofNullable(level.getGenericSuperclass()))
                    .filter(each -> target.isAssignableFrom(raw(each)))
                    .findFirst()
                    .orElseThrow();
            level = raw(parent);
            if (parent instanceof ParameterizedType) {
                bound.putAll(DataType.of(parent, bound).bindings());
            }
        }
        return bound;
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }
}
