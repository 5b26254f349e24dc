package io.rondo.mapreduce.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.apache.hadoop.conf.Configuration;

/** The files of settings in the jars that are sent with a job. No jar is opened until a property is asked for. */
final class JarredSettings {
    /** A program that copies its properties one by one loses their sources, so these files are always searched. */
    private static final String DEFAULTS = "-default.xml";

    private static final String CLASSES = "classes/";

    private final List<Path> jars;
    private final Map<Search, List<Configuration>> found = new HashMap<>();

    /** @param inLibraries whether to read the jars within the jars, which is slow */
    private record Search(List<String> sources, boolean inLibraries) {}

    JarredSettings(List<Path> jars) {
        this.jars = jars;
    }

    /** Whether one of the jars has the property with the same value. */
    boolean has(Configuration conf, String key) throws IOException {
        String[] named = conf.getPropertySources(key);
        List<String> sources = named == null ? List.of() : List.of(named);
        for (Search search : List.of(new Search(sources, false), new Search(sources, true))) {
            if (!found.containsKey(search)) {
                found.put(search, read(search));
            }
            if (found.get(search).stream().anyMatch(file -> Objects.equals(conf.getRaw(key), valueIn(file, key)))) {
                return true;
            }
        }
        return false;
    }

    private static String valueIn(Configuration file, String key) {
        try {
            return file.getRaw(key);
        } catch (RuntimeException notOfHadoop) {
            return null;
        }
    }

    private List<Configuration> read(Search search) throws IOException {
        Predicate<String> wanted =
                name -> search.sources().contains(name) || (name.endsWith(DEFAULTS) && !name.contains("/"));
        List<Configuration> files = new ArrayList<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    String name = entry.getName();
                    if (wanted.test(name.startsWith(CLASSES) ? name.substring(CLASSES.length()) : name)) {
                        files.add(parsed(zip.getInputStream(entry)));
                    } else if (search.inLibraries() && name.matches("lib/[^/]+\\.jar")) {
                        readLibrary(zip.getInputStream(entry), wanted, files);
                    }
                }
            } catch (ZipException noJar) {
                // A library may be any file.
            }
        }
        return files;
    }

    private static void readLibrary(InputStream jar, Predicate<String> wanted, List<Configuration> files)
            throws IOException {
        try (ZipInputStream zip = new ZipInputStream(jar)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (wanted.test(entry.getName())) {
                    files.add(parsed(zip));
                }
            }
        }
    }

    private static Configuration parsed(InputStream file) throws IOException {
        Configuration conf = new Configuration(false);
        conf.addResource(new ByteArrayInputStream(file.readAllBytes()), "a file in the job's jars", true);
        return conf;
    }
}
