package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import io.rondo.engine.data.batch.Column;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Writes and reads arrays of primitives, and objects whose fields hold no other objects of the job, without reflection and
 * without Kryo's tables of classes and references. The bytes are exactly Kryo's, since values may be stored.
 * For one thread.
 *
 * <pre>
 * value      NEW field...                          in Kryo's order of fields
 * field      primitive | NULL | NEW leaf | SEEN+n  n numbers the objects of a value, which is itself number 0
 * </pre>
 *
 * The method handles of all fields are joined into one, which the JIT compiler treats like a method of the class.
 */
final class FlatObjects {
    private static final int NEW = Kryo.NOT_NULL;
    private static final int SEEN = 2;

    /** A reference is found by comparing it with all earlier fields. */
    private static final int MAX_FIELDS = 64;

    private static final Set<Class<?>> LEAVES =
            Set.of(String.class, UUID.class, Instant.class, LocalDate.class, LocalTime.class, LocalDateTime.class);
    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();
    private static final MethodType STEP = MethodType.methodType(void.class, Object.class);

    private final Kryo kryo;
    private final Output output;
    private final Input input;

    /** The present value's objects by their numbers. */
    private final Object[] seen = new Object[MAX_FIELDS + 1];

    private int count;

    /** Takes a value. */
    private final MethodHandle writer;

    /** Returns a value. */
    private final MethodHandle reader;

    /** Returns null if only Kryo can take the type apart. */
    static FlatObjects of(Class<?> type, Kryo kryo, Output output, Input input) {
        try {
            return (type.isArray() ? isLeaf(type, kryo) : isFlat(type, kryo))
                    ? new FlatObjects(type, kryo, output, input)
                    : null;
        } catch (ReflectiveOperationException closed) {
            return null;
        }
    }

    private static boolean isFlat(Class<?> type, Kryo kryo) {
        return kryo.getSerializer(type).getClass() == FieldSerializer.class
                && fieldsOf(type, kryo).size() <= MAX_FIELDS
                && fieldsOf(type, kryo).stream()
                        .allMatch(field -> !instructsKryo(field)
                                && field.trySetAccessible()
                                && (field.getType().isPrimitive() || isLeaf(field.getType(), kryo)));
    }

    private static List<Field> fieldsOf(Class<?> type, Kryo kryo) {
        return Stream.of(((FieldSerializer<?>) kryo.getSerializer(type)).getFields())
                .map(FieldSerializer.CachedField::getField)
                .toList();
    }

    private static boolean instructsKryo(Field field) {
        return Stream.of(field.getAnnotations())
                .anyMatch(mark -> mark.annotationType().getName().startsWith(Kryo.class.getPackageName()));
    }

    /** Whether the type tells the class of its objects, and Kryo's own serializer writes them without further objects. */
    private static boolean isLeaf(Class<?> type, Kryo kryo) {
        boolean simple = type.isArray()
                ? type.componentType().isPrimitive()
                : LEAVES.contains(type) || type.isEnum() || Column.holdsNumbers(type);
        return simple
                && kryo.isFinal(type)
                && kryo.getSerializer(type).getClass().getPackageName().equals(FieldSerializer.class.getPackageName());
    }

    private FlatObjects(Class<?> type, Kryo kryo, Output output, Input input) throws ReflectiveOperationException {
        this.kryo = kryo;
        this.output = output;
        this.input = input;
        if (type.isArray()) {
            this.writer = writerOf(type).asType(STEP);
            this.reader = readerOf(type).asType(MethodType.methodType(Object.class));
            return;
        }
        List<MethodHandle> writes = new ArrayList<>(List.of(LOOKUP.bind(this, "beginWriting", STEP)));
        List<MethodHandle> reads = new ArrayList<>(List.of(LOOKUP.bind(this, "beginReading", STEP)));
        for (Field field : fieldsOf(type, kryo)) {
            writes.add(MethodHandles.filterReturnValue(LOOKUP.unreflectGetter(field), writerOf(field.getType()))
                    .asType(STEP));
            reads.add(MethodHandles.collectArguments(LOOKUP.unreflectSetter(field), 1, readerOf(field.getType()))
                    .asType(STEP));
        }
        this.writer = inTurn(writes);
        this.reader = MethodHandles.filterReturnValue(
                creatorOf(type), MethodHandles.foldArguments(MethodHandles.identity(Object.class), inTurn(reads)));
    }

    /** Joins steps as a balanced tree, since the compiler inlines only to a certain depth. */
    private static MethodHandle inTurn(List<MethodHandle> steps) {
        int half = steps.size() / 2;
        return half == 0
                ? steps.get(0)
                : MethodHandles.foldArguments(
                        inTurn(steps.subList(half, steps.size())), inTurn(steps.subList(0, half)));
    }

    private MethodHandle creatorOf(Class<?> type) throws ReflectiveOperationException {
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (constructor.getParameterCount() == 0 && constructor.trySetAccessible()) {
                return LOOKUP.unreflectConstructor(constructor).asType(MethodType.methodType(Object.class));
            }
        }
        return LOOKUP.bind(kryo, "newInstance", MethodType.methodType(Object.class, Class.class))
                .bindTo(type);
    }

    private MethodHandle writerOf(Class<?> type) throws ReflectiveOperationException {
        MethodType takes = MethodType.methodType(void.class, type);
        if (!type.isPrimitive()) {
            return LOOKUP.bind(new Leaf(type), "write", STEP).asType(takes);
        } else if (type == int.class || type == long.class) {
            MethodHandle varying = LOOKUP.bind(
                    output, "writeVar" + nameOf(type), MethodType.methodType(int.class, type, boolean.class));
            return MethodHandles.insertArguments(varying, 1, false).asType(takes);
        }
        return LOOKUP.bind(
                        output,
                        "write" + nameOf(type),
                        type == short.class ? takes.changeParameterType(0, int.class) : takes)
                .asType(takes);
    }

    private MethodHandle readerOf(Class<?> type) throws ReflectiveOperationException {
        MethodType gives = MethodType.methodType(type);
        if (!type.isPrimitive()) {
            return LOOKUP.bind(new Leaf(type), "read", MethodType.methodType(Object.class))
                    .asType(gives);
        } else if (type == int.class || type == long.class) {
            MethodHandle varying =
                    LOOKUP.bind(input, "readVar" + nameOf(type), gives.appendParameterTypes(boolean.class));
            return MethodHandles.insertArguments(varying, 0, false);
        }
        return LOOKUP.bind(input, "read" + nameOf(type), gives);
    }

    private static String nameOf(Class<?> primitive) {
        return Character.toUpperCase(primitive.getName().charAt(0))
                + primitive.getName().substring(1);
    }

    /** Writes an object of exactly this type to the output. */
    void write(Object value) {
        count = 0;
        try {
            writer.invokeExact(value);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new KryoException(e);
        }
    }

    /** Reads such an object from the input. */
    Object read() {
        count = 0;
        try {
            return (Object) reader.invokeExact();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new KryoException(e);
        }
    }

    // Method handles call the following methods by their names.

    void beginWriting(Object value) {
        output.writeByte(NEW);
        count++;
    }

    void beginReading(Object value) {
        input.readByte();
        count++;
    }

    /** Writes and reads the objects of one field. */
    final class Leaf {
        private final Class<?> type;
        private final Serializer<Object> serializer;

        /** Kryo numbers neither boxes nor the constants of enums. */
        private final boolean numbered;

        @SuppressWarnings("unchecked") // the serializer gets only objects of its type
        Leaf(Class<?> type) {
            this.type = type;
            this.serializer = kryo.getSerializer(type);
            this.numbered = kryo.getReferenceResolver().useReferences(type);
        }

        void write(Object value) {
            if (value == null) {
                output.writeByte(Kryo.NULL);
                return;
            }
            if (numbered) {
                for (int number = 1; number < count; number++) {
                    if (seen[number] == value) {
                        output.writeByte(SEEN + number);
                        return;
                    }
                }
                seen[count++] = value;
            }
            output.writeByte(NEW);
            serializer.write(kryo, output, value);
        }

        Object read() {
            int mark = input.readByte();
            if (mark != NEW) {
                return mark == Kryo.NULL ? null : seen[mark - SEEN];
            }
            Object value = serializer.read(kryo, input, type);
            if (numbered) {
                seen[count++] = value;
            }
            return value;
        }
    }
}
