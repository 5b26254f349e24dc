package io.rondo.spark.shared;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Enumeration;

/**
 * Loads Rondo and its libraries from this jar, before Spark's class path. Spark has other versions of Kryo, Avro and
 * Parquet. Renaming ours would not do, since programs implement Kryo's interfaces.
 */
final class EngineLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static final String SERVICES = "META-INF/services/";

    static final EngineLoader INSTANCE = new EngineLoader(
            EngineLoader.class.getProtectionDomain().getCodeSource().getLocation());

    private EngineLoader(URL jar) {
        super(new URL[] {jar}, withDrivers(jar, EngineLoader.class.getClassLoader()));
        // Spark fetches the jar after its JVM has started, and the analysis of bytecode would take it for replaced.
        try {
            loadClass("io.rondo.engine.data.bytecode.LoadedFiles")
                    .getMethod("watch", URLClassLoader.class)
                    .invoke(null, this);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Rondo's jar lacks its engine: " + jar, e);
        }
    }

    /** The JDBC drivers in this jar come last, so that they replace none that a user has given to Spark. */
    private static ClassLoader withDrivers(URL jar, ClassLoader spark) {
        try {
            return new URLClassLoader(new URL[] {new URL("jar:" + jar + "!/drivers/")}, spark);
        } catch (MalformedURLException e) {
            throw new IllegalStateException("Rondo's jar has no valid address: " + jar, e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(EngineLoader.class.getPackageName() + ".")
                || findResource(name.replace('.', '/') + ".class") == null) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    /** The providers on Spark's class path implement Spark's copy of a service's class, so they are hidden if this jar has its own. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        boolean ownService = name.startsWith(SERVICES)
                && findResource(name.substring(SERVICES.length()).replace('.', '/') + ".class") != null;
        return ownService ? findResources(name) : super.getResources(name);
    }

    @Override
    public URL getResource(String name) {
        URL own = findResource(name);
        return own == null ? super.getResource(name) : own;
    }
}
