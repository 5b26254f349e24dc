package io.rondo.kryo;

import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.util.DefaultClassResolver;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Admits the classes that a value may hold besides the registered ones: the JDK's collections and plain values, and the
 * job's own classes, unless Kryo would lose some of their fields. The answer depends on nothing but the class and the job's feature level.
 */
final class ExpectedClasses extends DefaultClassResolver {
    private static final Set<String> PLAIN_PACKAGES = Set.of("java.time", "java.math");
    private static final Set<Class<?>> PLAIN =
            Set.of(String.class, UUID.class, URI.class, Date.class, Locale.class, Optional.class);

    /** These need {@linkplain Encoding exact} values. */
    private static final Set<Class<?>> WITH_EXACT_VALUES = Set.of(
            java.sql.Date.class,
            Time.class,
            Timestamp.class,
            GregorianCalendar.class,
            SimpleTimeZone.class,
            TimeZone.getTimeZone("UTC").getClass(),
            Properties.class,
            BitSet.class);

    private final ClassLoader job;
    private final Predicate<Class<?>> hasCodec;

    /** @param job the loader of the job's own classes */
    ExpectedClasses(ClassLoader job, Predicate<Class<?>> hasCodec) {
        this.job = job;
        this.hasCodec = hasCodec;
    }

    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    public Registration registerImplicit(Class type) {
        if (!isExpected(type)) {
            throw new IllegalArgumentException(
                    type.isHidden() && Comparator.class.isAssignableFrom(type)
                            ? "it holds a comparator that is a lambda. Write that comparator as a static class or an"
                                    + " enum, or use Comparator.reverseOrder(), or else change the value"
                            : "it holds a " + type.getName());
        }
        Optional<Serializer<?>> own = serializerOf(type);
        return own.isPresent() ? register(new Registration(type, own.get(), NAME)) : super.registerImplicit(type);
    }

    /** Empty if Kryo finds the serializer, as it does for a public class with a registered codec. */
    Optional<Serializer<?>> serializerOf(Class<?> type) {
        return hasCodec.test(type) && Modifier.isPublic(type.getModifiers())
                ? Optional.empty()
                : JdkSerializers.of(type);
    }

    private boolean isExpected(Class<?> type) {
        if (type.isArray()) {
            return type.componentType().isPrimitive() || isExpected(type.componentType());
        } else if (type.isEnum()
                || hasCodec.test(type)
                || PLAIN.contains(type)
                || WITH_EXACT_VALUES.contains(type)
                || PLAIN_PACKAGES.contains(type.getPackageName())) {
            return true;
        } else if (type.getClassLoader() == null) {
            return JdkSerializers.isSupported(type);
        }
        return type.getClassLoader() == job && !type.isHidden() && isWrittenWhole(type);
    }

    /** Kryo leaves out what an inner class has captured, and cannot see into most superclasses of the JDK. */
    private boolean isWrittenWhole(Class<?> type) {
        Subclass subclass = Subclass.of(type);
        return !subclass.captures()
                && (subclass.isMistakenForBase()
                        ? subclass.hasWholeBase() || subclass.isItsFields()
                        : subclass.base() == Object.class || subclass.base() == Record.class);
    }
}
