package io.rondo.mapreduce.classes;

import io.rondo.engine.planned.job.JobClassLoader;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Loads a Hadoop job. Its own libraries come first, as far as the {@link LibraryOrder} lets them, but Hadoop is always
 * Rondo's, which runs its tasks.
 * The job's jars supply only the classes in Hadoop's packages that Rondo lacks, such as those of HBase.
 */
public class HadoopClassLoader extends JobClassLoader {
    protected static final String LOG4J_SETTINGS = "log4j.properties";

    /** Hadoop and Rondo, and the libraries whose types are in Hadoop's API. */
    private static final List<String> SHARED =
            List.of("org.apache.hadoop.", "io.rondo.", "org.slf4j.", "org.apache.commons.cli.");

    /**
     * The parts of Hadoop that look for a job's JDBC drivers, Writables and Serializables with their own loader. Each
     * job gets a copy of them, except for the interface that its records implement.
     */
    private static final Pattern COPIED =
            Pattern.compile("org\\.apache\\.hadoop\\.(mapred(uce)?\\.lib\\.db\\.(?!DBWritable$)"
                    + "|(mapred|mapreduce\\.lib)\\.join\\.|io\\.serializer\\.JavaSerialization).*");

    private static final Pattern HADOOPS_RESOURCE = Pattern.compile(
            "(core|hdfs|mapred|yarn)-default\\.xml|\\w+-version-info\\.properties|org/apache/hadoop/.*");

    private static final Pattern HADOOPS_PROVIDER =
            Pattern.compile("\\s*org\\.apache\\.hadoop\\.(crypto|fs|hdfs|io|mapred|mapreduce|security|yarn)\\..*");

    private static final String HADOOPS_SERVICES = "META-INF/services/org.apache.hadoop.";

    static {
        registerAsParallelCapable();
    }

    private final Closeable files;

    /** By library, whether Hadoop's copy is used. All classes of one must come from the same. */
    private final Map<String, Boolean> ofHadoop = new ConcurrentHashMap<>();

    private volatile LibraryOrder order = LibraryOrder.USUAL;

    protected HadoopClassLoader(List<URL> classPath, ClassLoader engine, Closeable files) {
        super(classPath, engine, SHARED);
        this.files = files;
    }

    /** @param jobJars those whose {@code lib} and {@code classes} are on the class path too */
    public static HadoopClassLoader of(List<Path> jobJars, List<Path> libraries, ClassLoader engine)
            throws IOException {
        HadoopJars jars = HadoopJars.open(jobJars, libraries);
        return new HadoopClassLoader(jars.urls(), engine, jars);
    }

    /** Holds for the libraries of which no class has been loaded yet. */
    public void setOrder(LibraryOrder chosen) {
        order = chosen;
    }

    /** Whether each loader of a job's classes needs its own copy of this class of Hadoop. */
    public static boolean isCopied(String name) {
        return COPIED.matcher(name).matches();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (prefersHadoops(name)) {
            try {
                return getParent().loadClass(name);
            } catch (ClassNotFoundException onlyInTheJob) {
                return super.loadClass(name, resolve);
            }
        } else if (!isCopied(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = super.loadClass(name, resolve);
            return type.getClassLoader() == this ? type : copyOf(type);
        }
    }

    private boolean prefersHadoops(String className) {
        return LibraryOrder.libraryOf(className)
                .map(library -> ofHadoop.computeIfAbsent(library, same -> order.prefersHadoops(library, this)))
                .orElse(false);
    }

    private Class<?> copyOf(Class<?> type) throws ClassNotFoundException {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            byte[] code = in.readAllBytes();
            return defineClass(type.getName(), code, 0, code.length, type.getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(type.getName(), e);
        }
    }

    /** Another Hadoop's defaults would name classes that are gone, and lack those that are needed. */
    @Override
    public URL getResource(String name) {
        URL hadoops = HADOOPS_RESOURCE.matcher(name).matches() ? getParent().getResource(name) : null;
        URL found = hadoops == null ? super.getResource(name) : hadoops;
        boolean lacksSettings = name.equals(LOG4J_SETTINGS)
                && findResource(name) == null
                && getParent().getResource(name) == null;
        return lacksSettings ? defaultLog4jSettings() : found;
    }

    /** Hadoop's jobs expect Log4j without bringing it, and it complains if it has no settings. */
    protected static URL defaultLog4jSettings() {
        return HadoopClassLoader.class.getResource(LOG4J_SETTINGS);
    }

    /** The providers of a Hadoop in the job's jars would not link with Rondo's, and fail every search for the service. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (!name.startsWith(HADOOPS_SERVICES) || !isRondos(name) || !bringsHadoop()) {
            return super.getResources(name);
        }
        List<URL> lists = new ArrayList<>(Collections.list(getParent().getResources(name)));
        for (URL own : Collections.list(findResources(name))) {
            lists.add(withoutHadoops(own));
        }
        return Collections.enumeration(lists);
    }

    private boolean isRondos(String service) {
        String type = service.substring(service.lastIndexOf('/') + 1);
        return getParent().getResource(type.replace('.', '/') + ".class") != null;
    }

    private boolean bringsHadoop() {
        return Set.of("conf/Configuration", "hdfs/DistributedFileSystem", "mapred/YARNRunner", "mapred/JobConf")
                .stream()
                .anyMatch(type -> findResource("org/apache/hadoop/" + type + ".class") != null);
    }

    private static URL withoutHadoops(URL providers) throws IOException {
        URLConnection connection = providers.openConnection();
        connection.setUseCaches(false); // or the jar would stay open
        byte[] others;
        try (InputStream in = connection.getInputStream()) {
            others = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !HADOOPS_PROVIDER.matcher(line).matches())
                    .collect(Collectors.joining("\n"))
                    .getBytes(StandardCharsets.UTF_8);
        }
        return new URL(null, "filtered:" + providers, new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL filtered) {
                return new URLConnection(filtered) {
                    @Override
                    public void connect() {
                        // the bytes are in memory
                    }

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(others);
                    }
                };
            }
        });
    }

    @Override
    public void close() throws IOException {
        try (files) {
            super.close();
        }
    }
}
