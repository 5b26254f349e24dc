package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.serializers.MapSerializer;
import io.rondo.engine.data.codec.ImmutableTypes;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * The {@linkplain ExactForm exact form} of a job's subclass of a collection, a date or a number: its own fields, and a
 * {@linkplain JdkFields#slice slice} with the rest. The slice is copied back field by field, so that an overridden
 * {@code put} or {@code removeEldestEntry} does not act a second time.
 *
 * <pre>
 * object     rebuilt [usual bytes] field... [slice]
 * field      OMITTED | VALUE class and object | FIRST_VIEW+kind class and object behind the view
 * </pre>
 *
 * An object is first <em>rebuilt</em> in Kryo's usual way if only its own code can restore what is not written, such as a
 * transient index that {@code add} maintains.
 */
final class SubclassSerializer extends Serializer<Object> {
    private static final int OMITTED = 0;
    private static final int VALUE = 1;
    private static final int FIRST_VIEW = 2;

    private record Part(Field field, String name) {}

    private final Subclass subclass;
    private final Serializer<Object> usual;
    private final Encoding encoding;
    private final boolean declared;
    private final List<Part> parts;

    /** The part that stands for all fields of a collection whose base holds nothing, since they depend on each other. */
    private final String allFields;

    private final boolean itsFields;
    private final boolean hasTransientFields;
    private final boolean hasOwnRebuilding;

    /** Null where Kryo's serializer of the base will do. */
    private final Serializer<?> ofSlice;

    /** @param declared whether a field has this type. Only then may the object pass without some of its fields */
    SubclassSerializer(Subclass subclass, Serializer<Object> usual, Encoding encoding, boolean declared) {
        this.subclass = subclass;
        this.usual = usual;
        this.encoding = encoding;
        this.declared = declared;
        String name = subclass.type().getName();
        this.parts = subclass.fields().stream()
                .filter(field ->
                        !field.isSynthetic() && !Modifier.isTransient(field.getModifiers()) && field.trySetAccessible())
                .map(field -> new Part(field, "The field " + field.getName() + " of " + name))
                .toList();
        this.allFields = "What a " + name + " holds besides its elements";
        this.itsFields = subclass.isItsFields();
        this.hasTransientFields = subclass.hasTransientFields();
        // For a sorted collection, a date or a number, Kryo calls a constructor with parameters.
        boolean needsArguments = usual.getClass() != MapSerializer.class
                && usual.getClass() != CollectionSerializer.class
                && Stream.of(subclass.type().getDeclaredConstructors()).noneMatch(one -> one.getParameterCount() == 0);
        this.hasOwnRebuilding = subclass.overridesAdding() || (declared && needsArguments);
        this.ofSlice = growing(subclass.base());
    }

    /** Kryo sizes a hash table in advance, which gives another order than that of a table that has grown. */
    private static Serializer<?> growing(Class<?> base) {
        if (base == HashMap.class) {
            return new MapSerializer<HashMap<?, ?>>() {
                @Override
                protected HashMap<?, ?> create(Kryo kryo, Input input, Class<? extends HashMap<?, ?>> type, int size) {
                    return new HashMap<>();
                }
            };
        } else if (base == HashSet.class) {
            return new CollectionSerializer<HashSet<?>>() {
                @Override
                protected HashSet<?> create(Kryo kryo, Input input, Class<? extends HashSet<?>> type, int size) {
                    return new HashSet<>();
                }
            };
        }
        return null;
    }

    /** Whether the present value writes the object in this form. If not, it has only its elements. */
    boolean applies(Kryo kryo, Object object) {
        if ((subclass.hasEmptyBase() && !itsFields)
                || (subclass.hasWholeBase() && JdkForms.omitsArgumentOf(subclass.base(), encoding))
                || encoding.omits(allFields)) {
            noteLosses(kryo, object, parts);
            return false;
        }
        return true;
    }

    /** Notes each of these fields that is not the same in an object which the constructor and the elements make. */
    private void noteLosses(Kryo kryo, Object object, List<Part> unwritten) {
        Object rebuilt = unwritten.isEmpty() && !(object instanceof SortedSet) ? null : rebuilt(kryo, object);
        for (Part part : unwritten) {
            if (rebuilt == null || !isAlike(get(part, object), get(part, rebuilt))) {
                encoding.lose(part.name);
            }
        }
        if (object instanceof SortedSet<?> set
                && rebuilt instanceof SortedSet<?> again
                && !isAlike(set.comparator(), again.comparator())) {
            encoding.lose("The comparator of a " + subclass.type().getName());
        }
    }

    /** Null if the class cannot be filled. */
    @SuppressWarnings("unchecked")
    private static Object rebuilt(Kryo kryo, Object object) {
        try {
            Object rebuilt = kryo.newInstance(object.getClass());
            if (object instanceof Map<?, ?> map) {
                map.forEach(((Map<Object, Object>) rebuilt)::put);
            } else if (object instanceof Collection<?> all) {
                all.forEach(((Collection<Object>) rebuilt)::add);
            }
            return rebuilt;
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** Data must be equal. Of a function, a lock or the node of a chain, only the class can be compared. */
    private static boolean isAlike(Object one, Object other) {
        if (one == null || other == null) {
            return one == null;
        }
        boolean isData = ImmutableTypes.isImmutable(one)
                || one instanceof List
                || one instanceof Set
                || one instanceof Map
                || one instanceof Date
                || one instanceof Record
                || (one.getClass().isArray()
                        && one.getClass().getComponentType().isPrimitive());
        return isData ? Objects.deepEquals(one, other) : one.getClass() == other.getClass();
    }

    private void attempt(String part, Runnable write) {
        if (declared) {
            encoding.attempt(part, write);
        } else {
            write.run();
        }
    }

    @Override
    public void write(Kryo kryo, Output output, Object object) {
        boolean rebuilt = !itsFields
                && (!subclass.hasWholeBase()
                        || (hasOwnRebuilding
                                && (hasTransientFields || parts.stream().anyMatch(part -> encoding.omits(part.name)))));
        output.writeBoolean(rebuilt);
        if (rebuilt) {
            usual.write(kryo, output, object);
        }
        for (Part part : parts) {
            if (encoding.omits(part.name)) {
                output.writeByte(OMITTED);
                noteLosses(kryo, object, List.of(part));
            } else {
                attempt(itsFields ? allFields : part.name, () -> writeField(kryo, output, object, get(part, object)));
            }
        }
        if (subclass.hasWholeBase()) {
            kryo.writeObject(output, JdkFields.slice(object, subclass.base()), ofSlice(kryo));
        }
    }

    /** A view of the object or of one of its fields must go on showing their changes, so it is written as a reference to them. */
    @SuppressWarnings("EnumOrdinal")
    private void writeField(Kryo kryo, Output output, Object object, Object value) {
        ReadOnlyView view = ReadOnlyView.of(value);
        boolean isLive = view != null && isOrHolds(object, view.backingOf(value));
        output.writeByte(isLive ? FIRST_VIEW + view.ordinal() : VALUE);
        kryo.writeClassAndObject(output, isLive ? view.backingOf(value) : value);
    }

    private boolean isOrHolds(Object object, Object other) {
        return object == other || parts.stream().anyMatch(part -> get(part, object) == other);
    }

    @Override
    @SuppressWarnings("EnumOrdinal")
    public Object read(Kryo kryo, Input input, Class<?> type) {
        Object object;
        if (input.readBoolean()) {
            object = usual.read(kryo, input, type);
        } else {
            object = kryo.newInstance(type);
            kryo.reference(object);
        }
        for (Part part : parts) {
            int form = input.readByte();
            if (form != OMITTED) {
                Object value = kryo.readClassAndObject(input);
                set(part, object, form == VALUE ? value : ReadOnlyView.values()[form - FIRST_VIEW].over(value));
            }
        }
        if (subclass.hasWholeBase()) {
            JdkFields.copy(subclass.base(), kryo.readObject(input, subclass.base(), ofSlice(kryo)), object);
        }
        return object;
    }

    private Serializer<?> ofSlice(Kryo kryo) {
        return ofSlice == null ? kryo.getSerializer(subclass.base()) : ofSlice;
    }

    private static Object get(Part part, Object object) {
        try {
            return part.field.get(object);
        } catch (IllegalAccessException e) {
            throw new KryoException(e);
        }
    }

    private static void set(Part part, Object object, Object value) {
        try {
            part.field.set(object, value);
        } catch (IllegalAccessException e) {
            throw new KryoException(e);
        }
    }
}
