package io.rondo.engine.planned.job;

import io.rondo.base.integration.Integrations;
import io.rondo.engine.data.bytecode.LoadedFiles;
import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import java.io.IOException;
import java.net.URL;
import java.sql.Driver;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads a job's classes and resources from its own jars first, on the client and in tasks, so that a job can use other
 * versions of libraries than the engine. The API and the types it uses always come from the engine, and JDK classes
 * from the JDK.
 */
public class JobClassLoader extends UnloadingClassLoader {
    static final List<String> SHARED = List.of(
            "io.rondo.api.",
            "io.rondo.plan.",
            "io.rondo.engine.",
            "io.rondo.client.",
            "io.rondo.formats.",
            "io.rondo.iceberg.",
            "io.rondo.jdbc.",
            "io.rondo.kryo.",
            "com.esotericsoftware.");
    private static final String SERVICES = "META-INF/services/";

    /** Log4j says next to nothing without a configuration. These are for jobs that bring the class and none. */
    private static final Map<String, String> LOG4J_DEFAULTS = Map.of(
            "log4j.properties",
            "org/apache/log4j/PropertyConfigurator.class",
            "log4j2.xml",
            "org/apache/logging/log4j/core/Logger.class");

    private final List<String> shared;
    private final LoadedFiles loadedFiles;

    /** The names of the classes from the job's jars. Any thread that loads one adds to it. */
    private final Set<String> defined = ConcurrentHashMap.newKeySet();

    /** Whether the job has SLF4J without a provider, which would discard all. It gets the engine's then. */
    private final boolean unboundSlf4j;

    static {
        registerAsParallelCapable();
    }

    /** The loader has no name, since that would appear in each line of the stack traces that users read. */
    public JobClassLoader(List<URL> jars, ClassLoader engine) {
        this(jars, engine, SHARED);
    }

    /** @param shared the prefixes of the classes that come from the engine if it has them */
    protected JobClassLoader(List<URL> jars, ClassLoader engine, List<String> shared) {
        super(jars.toArray(URL[]::new), Integrations.installed().extend(engine));
        this.shared = shared;
        loadedFiles = LoadedFiles.watch(this); // before anything opens a jar
        unboundSlf4j = findResource("org/slf4j/LoggerFactory.class") != null
                && findResource(
                                findResource("org/slf4j/spi/SLF4JServiceProvider.class") == null
                                        ? "org/slf4j/impl/StaticLoggerBinder.class"
                                        : SERVICES + "org.slf4j.spi.SLF4JServiceProvider")
                        == null;
        if (findResource("org/apache/logging/log4j/Logger.class") != null) {
            // Log4j 2 would drop all but errors while another task's thread configures it, and without its core.
            System.getProperties().putIfAbsent("org.apache.logging.log4j.level", "INFO");
            System.getProperties().putIfAbsent("org.apache.logging.log4j.simplelog.level", "INFO");
        }
        if (findResource(SERVICES + "java.sql.Driver") != null) {
            registerDrivers(this);
        }
    }

    /** DriverManager looks for drivers only once in a process, so it would not find those of a second job or loader. */
    public static void registerDrivers(ClassLoader loader) {
        try {
            ServiceLoader.load(Driver.class, loader)
                    .forEach(driver -> {}); // a driver registers itself when it is loaded
        } catch (ServiceConfigurationError | LinkageError unusable) {
            // DriverManager passes over such a driver too, and tells who asks for it that there is none.
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith("java.")
                || (unboundSlf4j && name.startsWith("org.slf4j."))
                || shared.stream().anyMatch(name::startsWith)
                || Integrations.installed().isMarked(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null) {
                type = find(name);
            }
            if (resolve) {
                resolveClass(type);
            }
            return type;
        }
    }

    private Class<?> find(String name) throws ClassNotFoundException {
        try {
            return getPlatformClassLoader().loadClass(name);
        } catch (ClassNotFoundException notOfTheJdk) {
            try {
                return findClass(name);
            } catch (ClassNotFoundException notInTheJars) {
                Class<?> supplied = super.loadClass(name, false); // the engine may have it
                if (name.startsWith("org.apache.avro.")) {
                    trustOwnClasses(supplied.getClassLoader());
                }
                return supplied;
            }
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        loadedFiles.beforeLoading(name);
        Class<?> type = super.findClass(name);
        defined.add(name);
        return type;
    }

    /** Names a class of a library that the job's code has used without bringing it. The loader must be open. */
    public Optional<String> usedLibrary() throws IOException {
        return SharedState.usedBy(this, defined, shared);
    }

    /** Lets the Avro of this loader work with the classes of jobs. */
    public static void trustOwnClasses(ClassLoader ofAvro) {
        try {
            Class.forName("io.rondo.formats.avro.TrustedClasses", true, ofAvro);
        } catch (ClassNotFoundException | NoClassDefFoundError anotherAvro) {
            // That of an application or of Spark is theirs to configure.
        }
    }

    @Override
    public URL getResource(String name) {
        URL own = findResource(name);
        if (own == null && LOG4J_DEFAULTS.containsKey(name) && findResource(LOG4J_DEFAULTS.get(name)) != null) {
            return JobClassLoader.class.getResource(name);
        }
        return own == null ? super.getResource(name) : own;
    }

    /**
     * Returns the job's resources first. If the job brings a service's class, only its own providers are returned,
     * since the engine's providers implement the engine's copy of that class.
     */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        Map<String, URL> all = new LinkedHashMap<>(); // by text, since URLs are compared by looking up their hosts
        Collections.list(findResources(name)).forEach(url -> all.put(url.toString(), url));
        boolean ownService = name.startsWith(SERVICES)
                && findResource(name.substring(SERVICES.length()).replace('.', '/') + ".class") != null;
        if (!ownService) {
            Collections.list(super.getResources(name)).forEach(url -> all.putIfAbsent(url.toString(), url));
        }
        return Collections.enumeration(all.values());
    }
}
