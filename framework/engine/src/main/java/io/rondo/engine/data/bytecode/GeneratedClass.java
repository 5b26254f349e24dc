package io.rondo.engine.data.bytecode;

import java.util.List;
import java.util.Optional;

/** Loads one class that was written at run time, and keeps its bytecode for the planner. */
public final class GeneratedClass extends ClassLoader {
    private final byte[] bytes;
    private final List<Class<?>> used;
    private final Object description;

    private GeneratedClass(byte[] bytes, List<Class<?>> used, Object description) {
        super(description.getClass().getClassLoader());
        this.bytes = bytes;
        this.used = List.copyOf(used);
        this.description = description;
    }

    /**
     * @param used the other generated classes that it names
     * @param description what it was written from. The class sees all that this object's class sees.
     */
    public static Class<?> define(byte[] bytes, List<Class<?>> used, Object description) {
        return new GeneratedClass(bytes, used, description).defineClass(null, bytes, 0, bytes.length);
    }

    public static Optional<GeneratedClass> of(Class<?> type) {
        return type.getClassLoader() instanceof GeneratedClass loader ? Optional.of(loader) : Optional.empty();
    }

    public Object description() {
        return description;
    }

    byte[] bytes() {
        return bytes;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return used.stream()
                .filter(type -> type.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new ClassNotFoundException(name));
    }
}
