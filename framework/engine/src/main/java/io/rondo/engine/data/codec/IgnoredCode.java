package io.rondo.engine.data.codec;

import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.FieldCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Warns of code in records and data classes that their codecs ignore, while the client's thread defines a job. */
public final class IgnoredCode implements AutoCloseable {
    private static final ThreadLocal<IgnoredCode> CURRENT = new ThreadLocal<>();

    private final IgnoredCode outer = CURRENT.get();
    private final Set<String> given = new HashSet<>();

    private IgnoredCode() {}

    /** Examines the types whose codecs this thread finds, until the result is closed. */
    public static IgnoredCode watch() {
        IgnoredCode watch = new IgnoredCode();
        CURRENT.set(watch);
        return watch;
    }

    /** Examines a type that a step sorts by. It has a codec, so it does not contain itself. */
    static void inOrder(DataType type) {
        if (CURRENT.get() == null || ScalarCodecs.of(type.type()) != null) {
            return;
        }
        Optional<Properties> properties = Properties.of(type.type());
        if (properties.isEmpty()) {
            if (StructuredCodecs.isListOrPair(type.type())) {
                type.arguments().forEach(IgnoredCode::inOrder);
            }
            return;
        }
        if (Comparable.class.isAssignableFrom(type.type())) {
            String message =
                    type.type().getName() + " is sorted by its components, and its compareTo is ignored. Sort by what"
                            + " compareTo compares, with orderBy or with a record that is not Comparable.";
            if (FieldCode.ordersOtherwise(type.type())) {
                warn(message);
            } else if (CURRENT.get().given.add(message)) {
                Warnings.notice(message);
            }
        }
        for (Properties.Property property : properties.get().all()) {
            inOrder(DataType.of(property.type(), type.bindings()));
        }
    }

    /** Examines a class that is encoded as its components. */
    static void inEncoding(Properties properties, boolean key) {
        Class<?> type = properties.owner();
        if (CURRENT.get() == null || !Properties.isKotlin(type)) {
            return;
        }
        List<String> names =
                properties.all().stream().map(Properties.Property::name).toList();
        // An equals that compares the contents of byte arrays gives what the encodings give.
        if (key
                && properties.all().stream().noneMatch(one -> one.type() == byte[].class)
                && FieldCode.comparesOtherwise(type, names)) {
            warn("Keys of " + type.getName() + " are compared by all their properties, and its equals is ignored."
                    + " Make the key a data class of what must be equal.");
        }
        for (Field field : type.getDeclaredFields()) {
            if (!names.contains(field.getName())
                    && !Modifier.isTransient(field.getModifiers())
                    && FieldCode.startsEmpty(field)) {
                warn(
                        "What is added to the property " + field.getName() + " of " + type.getName()
                                + " is lost when the"
                                + " object is copied or shuffled. Move the property into the primary constructor, or mark it @Transient.");
            }
        }
    }

    private static void warn(String message) {
        if (CURRENT.get().given.add(message)) {
            Warnings.give(message);
        }
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
