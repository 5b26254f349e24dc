package io.rondo.engine.data.codec;

import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.FieldCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashSet;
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

    /** Examines a type that a step sorts by. */
    static void inOrder(DataType type) {
        for (Class<?> ignored : withIgnoredOrder(type)) {
            String message = ignored.getName() + " is sorted by " + orderOf(ignored)
                    + ", and its compareTo is ignored. Sort by what"
                    + " compareTo compares, with orderBy or with a record that is not Comparable.";
            if (Properties.of(ignored).isPresent() && FieldCode.ordersOtherwise(ignored)) {
                warn(message);
            } else {
                notice(message);
            }
        }
    }

    /** Examines the keys of a step that can see their order, but may not depend on it. */
    public static void inGroups(DataType type) {
        for (Class<?> ignored : withIgnoredOrder(type)) {
            notice("Keys of " + ignored.getName() + " are grouped and ordered by " + orderOf(ignored)
                    + ", and its compareTo is ignored. If their order matters, use a record that is not Comparable,"
                    + " with its components in the order of comparison, and @Descending on those to reverse.");
        }
    }

    private static String orderOf(Class<?> type) {
        return Properties.of(type).isPresent() ? "its components" : "its encoding";
    }

    /** The Comparable classes within a type of keys that are not Java's own. Empty unless a job is being defined. */
    private static Set<Class<?>> withIgnoredOrder(DataType type) {
        Set<Class<?>> found = new LinkedHashSet<>();
        if (CURRENT.get() != null) {
            collect(type, found);
        }
        return found;
    }

    /** The type has a codec, so it does not contain itself. */
    private static void collect(DataType type, Set<Class<?>> found) {
        Class<?> raw = type.type();
        if (ScalarCodecs.of(raw) != null || raw.isEnum()) {
            return;
        }
        if (raw.isSealed()) {
            for (Class<?> permitted : raw.getPermittedSubclasses()) {
                collect(DataType.of(permitted), found);
            }
            return;
        }
        if (Comparable.class.isAssignableFrom(raw) && !raw.getName().startsWith("java.")) {
            found.add(raw);
        }
        Optional<Properties> properties = Properties.of(raw);
        if (properties.isPresent()) {
            for (Properties.Property property : properties.get().all()) {
                collect(DataType.of(property.type(), type.bindings()), found);
            }
        } else if (StructuredCodecs.isListOrPair(raw)) {
            type.arguments().forEach(argument -> collect(argument, found));
        }
    }

    /** Examines a class that is encoded as its components. */
    static void inEncoding(Properties properties, boolean key) {
        Class<?> type = properties.owner();
        if (CURRENT.get() == null) {
            return;
        }
        if (key && properties.hasArray() && properties.all().size() > 1 && Properties.declaresEquals(type)) {
            notice("Keys of " + type.getName()
                    + " are compared by all their components, and arrays by their contents. Its equals is ignored.");
        }
        if (!Properties.isKotlin(type)) {
            return;
        }
        List<String> names =
                properties.all().stream().map(Properties.Property::name).toList();
        // An equals that compares the contents of arrays gives what the encodings give.
        if (key && !properties.hasArray() && FieldCode.comparesOtherwise(type, names)) {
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

    private static void notice(String message) {
        if (CURRENT.get().given.add(message)) {
            Warnings.notice(message);
        }
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
