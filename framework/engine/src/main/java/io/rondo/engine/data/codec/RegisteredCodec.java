package io.rondo.engine.data.codec;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.ValueCodec;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * A {@link ValueCodec} that a job's jars name as a service.
 *
 * @param stored the type that it converts to
 */
public record RegisteredCodec(Class<?> type, DataType stored, ValueCodec<Object, Object> conversion) {
    /** The loader of the job that this thread plans or runs. */
    public static ClassLoader jobLoader() {
        return Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), RegisteredCodec.class.getClassLoader());
    }

    /** The codec for exactly this class. */
    public static Optional<RegisteredCodec> of(Class<?> type, ClassLoader loader) {
        return all(loader).stream().filter(codec -> codec.type == type).findFirst();
    }

    /** @throws IllegalPlan if one cannot be made, or two are for one class */
    public static List<RegisteredCodec> all(ClassLoader loader) {
        Map<Class<?>, RegisteredCodec> all = new LinkedHashMap<>();
        try {
            for (ValueCodec<?, ?> conversion : ServiceLoader.load(ValueCodec.class, loader)) {
                RegisteredCodec codec = examine(conversion);
                RegisteredCodec other = all.put(codec.type, codec);
                if (other != null) {
                    throw new IllegalPlan(other.name() + " and " + codec.name() + " are both codecs of "
                            + codec.type.getName() + ". Register only one.");
                }
            }
        } catch (ServiceConfigurationError e) {
            throw new IllegalPlan(
                    "A registered codec cannot be made: " + e.getMessage()
                            + ". It must be a public class with a public constructor without parameters.",
                    e);
        }
        return List.copyOf(all.values());
    }

    @SuppressWarnings("unchecked")
    private static RegisteredCodec examine(ValueCodec<?, ?> conversion) {
        List<Method> declared = Arrays.stream(conversion.getClass().getMethods())
                .filter(method -> method.getName().equals("encode")
                        && method.getParameterCount() == 1
                        && !method.isBridge()
                        && method.getParameterTypes()[0] != Object.class)
                .toList();
        if (declared.size() != 1
                || declared.get(0).getReturnType() == declared.get(0).getParameterTypes()[0]) {
            throw new IllegalPlan("The codec " + conversion.getClass().getName()
                    + " needs one method encode, which names the class and returns another type.");
        }
        return new RegisteredCodec(
                declared.get(0).getParameterTypes()[0],
                DataType.of(declared.get(0).getGenericReturnType(), Map.of()),
                (ValueCodec<Object, Object>) conversion);
    }

    private String name() {
        return conversion.getClass().getName();
    }

    public Object encode(Object value) {
        return Objects.requireNonNull(conversion.encode(value), () -> name() + ".encode has returned null");
    }

    public Object decode(Object value) {
        return conversion.decode(value);
    }

    /** @param ofStored the codec of the stored type */
    Codec<Object> around(Codec<Object> ofStored) {
        // An empty text has no bytes, which other codecs take for null.
        return new FunctionCodec<>(
                name() + "(" + ofStored.name() + ")",
                ofStored.ordered(),
                (value, out) -> {
                    out.writeByte(1);
                    ofStored.write(encode(value), out);
                },
                in -> {
                    in.position++;
                    return decode(Copies.detached(ofStored.read(in)));
                });
    }
}
