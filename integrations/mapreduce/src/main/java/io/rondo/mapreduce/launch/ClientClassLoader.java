package io.rondo.mapreduce.launch;

import io.rondo.base.error.RondoException;
import io.rondo.mapreduce.classes.HadoopClassLoader;
import io.rondo.mapreduce.classes.HadoopJars;
import io.rondo.mapreduce.client.RondoProvider;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.hadoop.mapreduce.protocol.ClientProtocolProvider;

/**
 * The class path of a main class: the site's configuration, the jar with its {@code classes} and {@code lib}, the
 * libraries, and {@code HADOOP_CLASSPATH}. Rondo is the only framework that it offers to Hadoop's client.
 */
final class ClientClassLoader extends HadoopClassLoader {
    private static final String FRAMEWORKS = "META-INF/services/" + ClientProtocolProvider.class.getName();
    private static final String CONF_DIR = "HADOOP_CONF_DIR";
    private static final List<String> SITE_FILES =
            List.of("core-site.xml", "hdfs-site.xml", "mapred-site.xml", "yarn-site.xml");

    static {
        registerAsParallelCapable();
    }

    private final Path generated;
    private final List<Path> site;

    private ClientClassLoader(List<URL> classPath, Path generated, List<Path> site) {
        super(classPath, ClientClassLoader.class.getClassLoader(), () -> {});
        this.generated = generated;
        this.site = site;
    }

    /** @param scratch an empty directory, which the caller removes */
    static ClientClassLoader of(Path jar, List<Path> libraries, Path scratch, Map<String, String> environment)
            throws IOException {
        Path generated = scratch.resolve("generated");
        Files.createDirectories(generated.resolve(FRAMEWORKS).getParent());
        Files.writeString(generated.resolve(FRAMEWORKS), RondoProvider.class.getName() + "\n");
        List<Path> conf = confDirectory(environment.getOrDefault(CONF_DIR, ""));
        List<Path> more = expanded(environment.getOrDefault("HADOOP_CLASSPATH", ""));

        Path unpacked = Files.createDirectory(scratch.resolve("jar"));
        List<Path> inside = HadoopJars.unpack(jar, unpacked, true);
        List<URL> urls = new ArrayList<>();
        List<Path> last = List.of(emptySite(scratch.resolve("site")));
        for (List<Path> entries :
                List.of(List.of(generated), conf, List.of(unpacked, jar), inside, libraries, more, last)) {
            for (Path entry : entries) {
                urls.add(url(entry));
            }
        }
        return new ClientClassLoader(
                urls, generated, Stream.concat(conf.stream(), more.stream()).toList());
    }

    /** Every installation of Hadoop has these files, and programs such as Pig do not start without them. */
    private static Path emptySite(Path directory) throws IOException {
        Files.createDirectory(directory);
        for (String name : SITE_FILES) {
            if (ClientClassLoader.class.getClassLoader().getResource(name) == null) {
                Files.writeString(directory.resolve(name), "<configuration/>\n");
            }
        }
        return directory;
    }

    private static URL url(Path entry) throws IOException {
        return entry.toAbsolutePath().normalize().toFile().toURI().toURL();
    }

    private static List<Path> confDirectory(String name) {
        if (name.isEmpty()) {
            return List.of();
        }
        if (!Files.isDirectory(Path.of(name))) { // the job would read and write another file system than was meant
            throw RondoException.user(
                    "settings-unreadable",
                    CONF_DIR + " is " + name + ", but this user finds no such directory. Correct it, or unset it.");
        }
        return List.of(Path.of(name));
    }

    /** As the JVM reads a class path: {@code dir/*} stands for the jars in it, and what is missing is left out. */
    private static List<Path> expanded(String classPath) throws IOException {
        List<Path> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            boolean all = entry.equals("*") || entry.endsWith("/*");
            Path path = Path.of(all ? entry.substring(0, entry.length() - 1) : entry);
            if (all && Files.isDirectory(path) && Files.isReadable(path)) {
                try (Stream<Path> files = Files.list(path)) {
                    files.filter(file ->
                                    file.toString().toLowerCase(Locale.ROOT).endsWith(".jar"))
                            .sorted()
                            .forEach(entries::add);
                }
            } else if (!all && !entry.isEmpty() && Files.exists(path)) {
                entries.add(path);
            }
        }
        return entries;
    }

    /** A directory at the front of the class path. */
    Path generated() {
        return generated;
    }

    /** The entries that come from the environment. */
    List<Path> site() {
        return site;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Class<?> type = super.findClass(name);
        ClientLog.loaded(name);
        return type;
    }

    /** The site's settings for Log4j name the files and classes of its installation. */
    @Override
    public URL getResource(String name) {
        URL found = super.getResource(name);
        boolean ofSite = found != null
                && name.equals(LOG4J_SETTINGS)
                && !System.getenv().getOrDefault(CONF_DIR, "").isEmpty()
                && Files.exists(site.get(0).resolve(name));
        return ofSite ? defaultLog4jSettings() : found;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return name.equals(FRAMEWORKS)
                ? Collections.enumeration(List.of(url(generated.resolve(FRAMEWORKS))))
                : super.getResources(name);
    }
}
