package io.rondo.mapreduce.classes;

import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import io.rondo.engine.planned.job.JobClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.URL;
import java.sql.DriverManager;
import java.util.Enumeration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Defines a Hadoop job's {@link JobClasses classes} once more, so that the task which uses this loader has their static
 * fields to itself. Which class or resource a name stands for is left to the job's loader.
 */
public final class SlotClassLoader extends UnloadingClassLoader {
    /** Hadoop's static maps whose keys are classes, by the class that has them. They would keep this loader for ever. */
    private static final Map<String, String> CACHES = Map.of(
            "org.apache.hadoop.util.ReflectionUtils", "CONSTRUCTOR_CACHE",
            "org.apache.hadoop.io.WritableComparator", "comparators",
            "org.apache.hadoop.io.WritableFactories", "CLASS_TO_FACTORY");

    static {
        registerAsParallelCapable();
    }

    private final JobClasses classes;
    private final AtomicBoolean hasDrivers = new AtomicBoolean();
    private final AtomicBoolean hasAvro = new AtomicBoolean();

    public SlotClassLoader(ClassLoader job) {
        super(new URL[0], job);
        this.classes = new JobClasses(job);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> type;
        synchronized (getClassLoadingLock(name)) {
            type = findLoadedClass(name);
            if (type == null) {
                Class<?> original = getParent().loadClass(name);
                // This way the job's loader knows of a shared class that its code has used.
                type = classes.includes(original) ? copyOf(original) : Class.forName(name, false, getParent());
            }
        }
        if (name.equals(DriverManager.class.getName()) && hasDrivers.compareAndSet(false, true)) {
            JobClassLoader.registerDrivers(this); // a caller gets only the drivers of its own loader
        } else if (name.equals("org.apache.avro.util.ClassSecurityValidator") && hasAvro.compareAndSet(false, true)) {
            JobClassLoader.trustOwnClasses(this);
        }
        return type;
    }

    private Class<?> copyOf(Class<?> original) throws ClassNotFoundException {
        Optional<byte[]> code;
        try {
            code = JobClasses.code(original);
        } catch (IOException e) {
            throw new ClassNotFoundException(original.getName(), e);
        }
        if (code.isEmpty()) {
            return original;
        }
        copy(original.getPackage());
        return defineClass(original.getName(), code.get(), 0, code.get().length, original.getProtectionDomain());
    }

    /** Libraries read their versions from it. */
    private synchronized void copy(Package original) {
        if (!original.getName().isEmpty() && getDefinedPackage(original.getName()) == null) {
            definePackage(
                    original.getName(),
                    original.getSpecificationTitle(),
                    original.getSpecificationVersion(),
                    original.getSpecificationVendor(),
                    original.getImplementationTitle(),
                    original.getImplementationVersion(),
                    original.getImplementationVendor(),
                    null);
        }
    }

    /** The superclass would close the jar with this loader, although other loaders read from it too. */
    @Override
    public InputStream getResourceAsStream(String name) {
        return getParent().getResourceAsStream(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return getParent().getResources(name);
    }

    @Override
    public void close() throws IOException {
        CACHES.forEach(this::leave);
        super.close();
    }

    private void leave(String owner, String cache) {
        try {
            Field field = getParent().loadClass(owner).getDeclaredField(cache);
            field.setAccessible(true);
            ((Map<?, ?>) field.get(null))
                    .keySet()
                    .removeIf(key -> key instanceof Class<?> type && type.getClassLoader() == this);
        } catch (ReflectiveOperationException anotherHadoop) {
            // The classes stay, which is no reason to fail a job that has ended.
        }
    }
}
