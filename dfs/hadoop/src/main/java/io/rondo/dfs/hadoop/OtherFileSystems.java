package io.rondo.dfs.hadoop;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.StorageFinder;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;

/**
 * Hadoop's file systems in a job's jars, as inputs. They are found and kept here, since Hadoop searches only once in a
 * process, and would hand one job's file system to the next.
 */
public final class OtherFileSystems implements StorageFinder {
    private static final Map<String, String> JARS = Map.of(
            "gs", "Google's gcs-connector-VERSION-shaded.jar",
            "abfs", "hadoop-azure.jar and its dependencies",
            "abfss", "hadoop-azure.jar and its dependencies",
            "wasb", "hadoop-azure.jar and its dependencies",
            "wasbs", "hadoop-azure.jar and its dependencies",
            "adl", "hadoop-azure-datalake.jar and its dependencies",
            "oss", "hadoop-aliyun.jar and its dependencies");

    /** By scheme, for as long as the file system's class is loaded. */
    private static final ClassValue<Map<String, Storage>> KNOWN = new ClassValue<>() {
        @Override
        protected Map<String, Storage> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    @Override
    public Optional<Storage> find(String scheme, ClassLoader jars) {
        Configuration site = new Configuration(HadoopStorage.siteConfiguration());
        site.setClassLoader(jars);
        try {
            return configured(scheme, site)
                    .or(() -> declared(scheme, jars))
                    .map(type -> KNOWN.get(type).computeIfAbsent(scheme, same -> storage(scheme, type, site)));
        } catch (LinkageError e) {
            throw incomplete(scheme, e);
        }
    }

    @Override
    public String advice(String scheme) {
        return JARS.containsKey(scheme)
                ? "To read it, give " + JARS.get(scheme) + " with --libjars. It cannot hold an output."
                : "To read another of Hadoop's file systems, give its jars with --libjars.";
    }

    private static Optional<Class<? extends FileSystem>> configured(String scheme, Configuration site) {
        return Optional.ofNullable(site.getTrimmed("fs." + scheme + ".impl"))
                .<Class<?>>map(site::getClassByNameOrNull)
                .filter(FileSystem.class::isAssignableFrom)
                .map(type -> type.asSubclass(FileSystem.class));
    }

    /** Only those that Hadoop itself lacks: its own, such as that for HTTP, invent the lengths of files. */
    private static Optional<Class<? extends FileSystem>> declared(String scheme, ClassLoader jars) {
        try {
            for (Iterator<ServiceLoader.Provider<FileSystem>> all =
                            ServiceLoader.load(FileSystem.class, jars).stream().iterator();
                    all.hasNext(); ) {
                ServiceLoader.Provider<FileSystem> provider = all.next();
                if (!isHadoops(provider.type()) && hasScheme(provider.get(), scheme)) {
                    return Optional.of(provider.type());
                }
            }
            return Optional.empty();
        } catch (ServiceConfigurationError e) {
            throw incomplete(scheme, e.getCause() == null ? e : e.getCause());
        }
    }

    private static boolean isHadoops(Class<?> type) {
        return type.getProtectionDomain().equals(FileSystem.class.getProtectionDomain());
    }

    private static boolean hasScheme(FileSystem system, String scheme) {
        try {
            return system.getScheme().equals(scheme);
        } catch (UnsupportedOperationException nameless) {
            return false;
        }
    }

    private static RondoException incomplete(String scheme, Throwable cause) {
        return new RondoException(
                ErrorKind.USER,
                "unknown-scheme",
                "The file system for " + scheme + ": cannot be loaded (" + cause
                        + "). Give all jars that it needs with --libjars.",
                cause);
    }

    private static Storage storage(String scheme, Class<? extends FileSystem> type, Configuration site) {
        // A later job may have the same class, when the loader of this one is closed.
        site.setClassLoader(type.getClassLoader());
        return new ReadOnly(new HadoopStorage(scheme, site, new Instances(type, site)));
    }

    private static final class Instances implements HadoopStorage.Systems {
        private final Class<? extends FileSystem> type;
        private final Configuration site;
        private final Map<String, FileSystem> byAuthority = new HashMap<>();

        Instances(Class<? extends FileSystem> type, Configuration site) {
            this.type = type;
            this.site = site;
        }

        @Override
        public synchronized FileSystem at(URI uri) throws IOException {
            FileSystem system = byAuthority.get(uri.getAuthority());
            if (system == null) {
                try {
                    system = type.getConstructor().newInstance();
                    system.setConf(site);
                    system.initialize(uri, site);
                } catch (ReflectiveOperationException | LinkageError e) {
                    throw incomplete(uri.getScheme(), e);
                }
                byAuthority.put(uri.getAuthority(), system);
            }
            return system;
        }
    }

    /** An output needs a rename that is one step and never overwrites, which Hadoop's interface does not promise. */
    private record ReadOnly(Storage storage) implements Storage {
        @Override
        public String scheme() {
            return storage.scheme();
        }

        @Override
        public boolean readOnly() {
            return true;
        }

        @Override
        public Optional<Entry> stat(String uri) throws IOException {
            return storage.stat(uri);
        }

        @Override
        public List<Entry> list(String uri) throws IOException {
            return storage.list(uri);
        }

        /** Without hosts: object stores say {@code localhost}. */
        @Override
        public List<FileSlice> blocks(Entry file) {
            return file.length() == 0
                    ? List.of()
                    : List.of(new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), List.of()));
        }

        @Override
        public InputFile open(FileSlice slice) throws IOException {
            return storage.open(slice);
        }
    }
}
