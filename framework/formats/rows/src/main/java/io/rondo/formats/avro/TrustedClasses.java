package io.rondo.formats.avro;

import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.util.ClassSecurityValidator;

/**
 * Lets jobs use the engine's Avro with their own classes. Avro refuses each class that it was not told to trust, and
 * a job should not have to tell it. The loader of a job initialises this class before it hands out one of Avro's.
 */
final class TrustedClasses {
    static {
        ClassSecurityValidator.setGlobal(
                ClassSecurityValidator.composite(ClassSecurityValidator.getGlobal(), TrustedClasses::holdsData));
    }

    private TrustedClasses() {}

    private static boolean holdsData(Class<?> type) {
        if (type.isArray()) {
            return true; // Avro asks again about the elements
        }
        if (type.getClassLoader() instanceof UnloadingClassLoader) {
            return GenericContainer.class.isAssignableFrom(type) || type.isEnum() || !isMadeOfText(type);
        }
        return type.getPackageName().startsWith("java.util")
                && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
    }

    /** A file's schema could have such a constructor called with a text of its choice. */
    private static boolean isMadeOfText(Class<?> type) {
        return Stream.of(type.getDeclaredConstructors())
                .anyMatch(made -> made.getParameterCount() == 1 && made.getParameterTypes()[0] == String.class);
    }
}
