package io.rondo.engine.planned.analysis;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.RegisteredCodec;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells the types that any thread may encode and decode, since their codecs call no code of the user that shares state. */
public final class PlainData {
    /** A generic type may contain ever new types. */
    private static final int MAX_TYPES = 200;

    private final Set<DataType> seen = new HashSet<>();

    private PlainData() {}

    /** False if the type is not known. */
    public static boolean is(Supplier<DataType> type) {
        try {
            return new PlainData().holds(type.get())
                    && Effects.ofRows(type.get()).shared().isEmpty();
        } catch (RuntimeException | LinkageError unknown) {
            return false;
        }
    }

    private boolean holds(DataType declared) {
        Class<?> type = declared.type();
        if (!seen.add(declared) || type.isEnum() || type == ByteView.class) {
            return true;
        } else if (seen.size() > MAX_TYPES || declared.isOpen()) {
            return false;
        } else if (type.isArray()) {
            return holds(DataType.of(type.componentType()));
        } else if (KnownClasses.isOfJdk(type)) {
            return KnownClasses.isConstant(type)
                    ? !hasRegisteredCodec(declared)
                    : type == Date.class || holdsElements(declared);
        } else if (type.isInterface()) {
            return type.isSealed() && Stream.of(type.getPermittedSubclasses()).allMatch(one -> holds(DataType.of(one)));
        }
        return (type.isRecord() ? PlainRecords.hasPlainAccessors(type) : isWrittenByFields(declared))
                && holdsFields(declared);
    }

    private boolean holdsElements(DataType container) {
        return !container.arguments().isEmpty()
                && container.arguments().stream().allMatch(this::holds);
    }

    /** An interface of a library, such as Hadoop's {@code Writable}, may let a class write itself. */
    private static boolean isWrittenByFields(DataType declared) {
        Class<?> type = declared.type();
        return type.getSuperclass() == Object.class
                && Set.of(Serializable.class, Comparable.class, Cloneable.class)
                        .containsAll(List.of(type.getInterfaces()))
                && !hasRegisteredCodec(declared);
    }

    private static boolean hasRegisteredCodec(DataType type) {
        return Copies.needed(type)
                && RegisteredCodec.of(type.type(), RegisteredCodec.jobLoader()).isPresent();
    }

    private boolean holdsFields(DataType owner) {
        for (Field field : owner.type().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())
                    && !holds(DataType.of(field.getGenericType(), owner.bindings()))) {
                return false;
            }
        }
        return true;
    }
}
