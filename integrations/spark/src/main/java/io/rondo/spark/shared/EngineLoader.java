package io.rondo.spark.shared;

import java.net.URL;
import java.net.URLClassLoader;

/**
 * Loads Rondo and its libraries from this jar, before Spark's class path. Spark has other versions of Kryo, Avro and
 * Parquet. Renaming ours would not do, since programs implement Kryo's interfaces.
 */
final class EngineLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    static final EngineLoader INSTANCE = new EngineLoader();

    private EngineLoader() {
        super(
                new URL[] {
                    EngineLoader.class.getProtectionDomain().getCodeSource().getLocation()
                },
                EngineLoader.class.getClassLoader());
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

    @Override
    public URL getResource(String name) {
        URL own = findResource(name);
        return own == null ? super.getResource(name) : own;
    }
}
