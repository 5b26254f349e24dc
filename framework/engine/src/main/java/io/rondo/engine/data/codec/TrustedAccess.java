package io.rondo.engine.data.codec;

import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Constructor;

/**
 * Reaches the fields that reflection does not, through the factory that {@code jdk.unsupported} offers to serialisers.
 * Its methods throw if this JVM does not allow that.
 */
public final class TrustedAccess {
    private static final int TRUSTED = -1;

    private TrustedAccess() {}

    /** The JDK's own lookup. */
    public static Lookup lookup() throws ReflectiveOperationException {
        return (Lookup)
                constructor(Lookup.class, Lookup.class.getDeclaredConstructor(Class.class, Class.class, int.class))
                        .newInstance(Object.class, null, TRUSTED);
    }

    /** Makes objects of the type, and runs only the given constructor on them, which may be that of a superclass. */
    public static Constructor<?> constructor(Class<?> type, Constructor<?> called) throws ReflectiveOperationException {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, called);
    }
}
