package io.rondo.client;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Properties;
import io.rondo.plan.bytes.ByteInput;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decodes what {@link CaptureWriter} has encoded. The bytes name classes, so they are trusted as much as the job's
 * jars: they come from the same user, and are read only where that user's code runs.
 */
final class CaptureReader {
    private static final List<CaptureKind> KINDS = List.of(CaptureKind.values());

    private final DataInputStream in;
    private final ClassLoader loader;
    private final List<Class<?>> classes = new ArrayList<>();
    private final Map<Class<?>, Codec<Object>> codecs = new HashMap<>();

    private CaptureReader(byte[] bytes, ClassLoader loader) {
        this.in = new DataInputStream(new ByteArrayInputStream(bytes));
        this.loader = loader;
    }

    /** @throws IllegalPlan if a class is missing, or a value does not fit its variable */
    static Object decode(byte[] bytes, ClassLoader loader) throws IOException {
        try {
            return new CaptureReader(bytes, loader).read();
        } catch (TypeNotPresentException e) {
            throw new IllegalPlan(
                    "The class " + e.typeName() + " is not in the job's jars. Add its jar with --libjars or jars(…).",
                    e);
        } catch (ReflectiveOperationException | IllegalArgumentException | ArrayStoreException | ClassCastException e) {
            throw new IllegalPlan(
                    "What the lambda captures cannot be copied: " + (e.getCause() == null ? e : e.getCause())
                            + ". Declare collections as List, Set or Map.",
                    e);
        }
    }

    private Object read() throws IOException, ReflectiveOperationException {
        return switch (KINDS.get(in.readByte())) {
            case NULL -> null;
            case CODEC -> readWithCodec();
            case LAMBDA -> readLambda();
            case RECORD -> Properties.of(readClass()).orElseThrow().build(readAll(Object.class));
            case ARRAY -> readAll(readClass());
            case COLLECTION -> readCollection();
            case MAP -> readMap();
            case OPTIONAL -> Optional.ofNullable(read());
            case STORED -> new StoredFiles<>((StoredFiles.Description) read(), null);
            case CLASS -> readClass();
            case PATH -> Path.of((String) read());
            case PATTERN -> Pattern.compile((String) read(), in.readInt());
        };
    }

    private Object readWithCodec() throws IOException {
        Codec<Object> codec = codecs.computeIfAbsent(readClass(), type -> Codecs.value(DataType.of(type)));
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return codec.read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    /** The compiler gives each class with serializable lambdas a method that makes them from their description. */
    private Object readLambda() throws IOException, ReflectiveOperationException {
        Class<?> owner = readClass();
        SerializedLambda lambda = new SerializedLambda(
                owner,
                in.readUTF(),
                in.readUTF(),
                in.readUTF(),
                in.readInt(),
                in.readUTF(),
                in.readUTF(),
                in.readUTF(),
                in.readUTF(),
                readAll(Object.class));
        Method factory = owner.getDeclaredMethod("$deserializeLambda$", SerializedLambda.class);
        factory.setAccessible(true);
        return factory.invoke(null, lambda);
    }

    @SuppressWarnings("unchecked")
    private Object readCollection() throws IOException, ReflectiveOperationException {
        Collection<Object> collection = (Collection<Object>) readContainer();
        collection.addAll(Arrays.asList(readAll(Object.class)));
        return collection;
    }

    @SuppressWarnings("unchecked")
    private Object readMap() throws IOException, ReflectiveOperationException {
        Map<Object, Object> map = (Map<Object, Object>) readContainer();
        for (int entries = in.readInt() / 2; entries > 0; entries--) {
            map.put(read(), read());
        }
        return map;
    }

    private Object readContainer() throws IOException, ReflectiveOperationException {
        Class<?> type = readClass();
        Object order = read();
        return order == null
                ? type.getConstructor().newInstance()
                : type.getConstructor(Comparator.class).newInstance(order);
    }

    private Object[] readAll(Class<?> element) throws IOException, ReflectiveOperationException {
        Object[] values = (Object[]) Array.newInstance(element, in.readInt());
        for (int i = 0; i < values.length; i++) {
            values[i] = read();
        }
        return values;
    }

    /** {@link Class#forName} would not find primitive types. */
    private Class<?> readClass() throws IOException {
        int number = in.readUnsignedShort();
        if (number == classes.size()) {
            classes.add(MethodType.fromMethodDescriptorString("()" + in.readUTF(), loader)
                    .returnType());
        }
        return classes.get(number);
    }
}
