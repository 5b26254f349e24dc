package io.rondo.kryo;

import com.esotericsoftware.kryo.KryoException;
import io.rondo.engine.data.codec.TrustedAccess;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads and copies the fields of a class of the JDK, past the methods that a subclass may override. Immutable. */
final class JdkFields {
    private static final ClassValue<JdkFields> KNOWN = new ClassValue<>() {
        @Override
        protected JdkFields computeValue(Class<?> type) {
            try {
                return new JdkFields(type);
            } catch (ReflectiveOperationException denied) {
                throw new IllegalArgumentException(
                        "this JVM hides the fields of " + type.getName() + ". It needs the module jdk.unsupported",
                        denied);
            }
        }
    };

    private record Access(MethodHandle getter, MethodHandle setter) {}

    private final Constructor<?> blank;
    private final List<Access> all = new ArrayList<>();
    private final Map<String, Access> byName = new HashMap<>();

    private JdkFields(Class<?> type) throws ReflectiveOperationException {
        blank = TrustedAccess.constructor(type, Object.class.getConstructor());
        Lookup lookup = TrustedAccess.lookup();
        for (Class<?> level = type; level != null; level = level.getSuperclass()) {
            for (Field field : level.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    Access access = new Access(
                            lookup.findGetter(level, field.getName(), field.getType())
                                    .asType(MethodType.genericMethodType(1)),
                            lookup.findSetter(level, field.getName(), field.getType())
                                    .asType(MethodType.genericMethodType(2).changeReturnType(void.class)));
                    all.add(access);
                    byName.putIfAbsent(field.getName(), access);
                }
            }
        }
    }

    /** @param name one that the class's serialized form documents, so that all JDKs have it */
    static Object get(Object object, String name) {
        MethodHandle getter = KNOWN.get(object.getClass()).byName.get(name).getter;
        try {
            return (Object) getter.invokeExact(object);
        } catch (Throwable e) {
            throw new KryoException(e);
        }
    }

    /** Returns an object of exactly the superclass, which shares its state with the given one and must not be changed. */
    static Object slice(Object object, Class<?> superclass) {
        try {
            Object slice = KNOWN.get(superclass).blank.newInstance();
            copy(superclass, object, slice);
            return slice;
        } catch (ReflectiveOperationException e) {
            throw new KryoException(e);
        }
    }

    /** Copies the fields of a class that both objects have. */
    static void copy(Class<?> type, Object from, Object to) {
        List<Access> fields = KNOWN.get(type).all;
        try {
            for (Access field : fields) {
                field.setter.invokeExact(to, (Object) field.getter.invokeExact(from));
            }
        } catch (Throwable e) {
            throw new KryoException(e);
        }
    }
}
