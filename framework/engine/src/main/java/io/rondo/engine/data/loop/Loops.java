package io.rondo.engine.data.loop;

import io.rondo.engine.data.bytecode.ByClass;
import io.rondo.engine.data.bytecode.Nestmates;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Copies the class of a loop for each combination of the classes that it calls. All tasks of a process share the
 * copies, so each is compiled once.
 */
final class Loops {
    /** Kept with a class of the job, so that they go away with its class loader. */
    private static final ClassValue<Map<List<Class<?>>, Class<?>>> COPIES =
            new ByClass<>(owner -> new ConcurrentHashMap<>());

    private static final ClassValue<byte[]> CODE = new ByClass<>(template -> {
        try (InputStream in =
                template.getResourceAsStream('/' + template.getName().replace('.', '/') + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    });

    private Loops() {}

    /**
     * An instance of the copy for these objects' classes.
     *
     * @param template a class of this package with no lambda, no nested class and no use of another's private members
     */
    static <T> T copy(Class<T> loop, Class<? extends T> template, Object... callees) {
        List<Class<?>> classes = new ArrayList<>(List.of(template));
        Class<?> owner = template;
        for (Object callee : callees) {
            ClassLoader loader = callee.getClass().getClassLoader();
            classes.add(callee.getClass());
            if (owner == template && loader != null && loader != template.getClassLoader()) {
                owner = callee.getClass();
            }
        }
        return loop.cast(Nestmates.instanceOf(COPIES.get(owner).computeIfAbsent(classes, key -> define(template))));
    }

    private static Class<?> define(Class<?> template) {
        try {
            return MethodHandles.lookup()
                    .defineHiddenClass(CODE.get(template), true)
                    .lookupClass();
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(template + " cannot be copied", e);
        }
    }
}
