package io.rondo.mapreduce.classes;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.MRJobConfig;

/** Whose copy of a library a Hadoop job gets, if Hadoop provides the library and the job's jars have it too. */
public enum LibraryOrder {
    /**
     * Hadoop's copy of a library that stays compatible, unless the job's is newer; and the job's copy of any other. So a
     * program that an old copy has slipped into runs, as on Hadoop, and so does one that needs its own Guava.
     */
    USUAL(""),
    JOBS_FIRST("true"),
    HADOOPS_FIRST("false");

    public static final String KEY = MRJobConfig.MAPREDUCE_JOB_USER_CLASSPATH_FIRST;

    /** By package, the libraries that remove nothing from it, as Maven's group and artifact. */
    private static final Map<String, String> COMPATIBLE = Map.ofEntries(
            Map.entry("org.apache.commons.codec.", "commons-codec/commons-codec"),
            Map.entry("org.apache.commons.collections4.", "org.apache.commons/commons-collections4"),
            Map.entry("org.apache.commons.compress.", "org.apache.commons/commons-compress"),
            Map.entry("org.apache.commons.configuration2.", "org.apache.commons/commons-configuration2"),
            Map.entry("org.apache.commons.io.", "commons-io/commons-io"),
            Map.entry("org.apache.commons.lang3.", "org.apache.commons/commons-lang3"),
            Map.entry("org.apache.commons.math3.", "org.apache.commons/commons-math3"),
            Map.entry("org.apache.commons.net.", "commons-net/commons-net"),
            Map.entry("org.apache.commons.text.", "org.apache.commons/commons-text"),
            Map.entry("org.codehaus.jettison.", "org.codehaus.jettison/jettison"));

    /** The packages of the other libraries that Hadoop provides. */
    private static final List<String> OTHERS = List.of(
            "com.fasterxml.jackson.",
            "com.google.common.",
            "com.google.gson.",
            "com.google.inject.",
            "io.netty.",
            "org.apache.avro.",
            "org.apache.curator.",
            "org.apache.http.",
            "org.apache.jute.",
            "org.apache.zookeeper.",
            "org.xerial.snappy.");

    private static final Pattern CLASS_NAME = Pattern.compile("([a-z]\\w*[./])+[A-Z][\\w$]*");
    private static final int MAX_CAUSES = 20;

    private final String value;

    LibraryOrder(String value) {
        this.value = value;
    }

    public static LibraryOrder of(Configuration conf) {
        return conf.getBoolean(MRJobConfig.MAPREDUCE_JOB_CLASSLOADER, false) ? JOBS_FIRST : of(conf.getTrimmed(KEY));
    }

    /** @param value of {@link #KEY}; may be null */
    public static LibraryOrder of(String value) {
        return Stream.of(values())
                .filter(order -> order.value.equalsIgnoreCase(value))
                .findAny()
                .orElse(USUAL);
    }

    /** That of {@link #KEY}; empty for the usual order. */
    public String value() {
        return value;
    }

    /** The package by which a class's library is known. Empty if Hadoop does not provide it. */
    static Optional<String> libraryOf(String className) {
        return Stream.concat(COMPATIBLE.keySet().stream(), OTHERS.stream())
                .filter(className::startsWith)
                .findAny();
    }

    /** @param job searches the job's jars alone */
    boolean prefersHadoops(String library, URLClassLoader job) {
        if (this != USUAL || !COMPATIBLE.containsKey(library)) {
            return this == HADOOPS_FIRST;
        }
        String file = "META-INF/maven/" + COMPATIBLE.get(library) + "/pom.properties";
        int[] jobs = version(job.findResource(file));
        return jobs.length > 0 && Arrays.compare(jobs, version(job.getParent().getResource(file))) < 0;
    }

    /** Empty if it is not known. */
    private static int[] version(URL file) {
        Properties maven = new Properties();
        if (file != null) {
            try {
                URLConnection connection = file.openConnection();
                connection.setUseCaches(false); // or the jar would stay open
                try (InputStream in = connection.getInputStream()) {
                    maven.load(in);
                }
            } catch (IOException unreadable) {
                return new int[0];
            }
        }
        return Stream.of(maven.getProperty("version", "").split("\\."))
                .takeWhile(part -> part.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /** For a failure to link with a library that Hadoop provides: which copy was used, and how to get the other. */
    public static Optional<String> advice(Throwable failure, ClassLoader job) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(cause -> cause instanceof IncompatibleClassChangeError || cause instanceof VerifyError)
                .flatMap(cause ->
                        CLASS_NAME.matcher(String.valueOf(cause.getMessage())).results())
                .map(name -> name.group().replace('/', '.'))
                .filter(name -> libraryOf(name).isPresent())
                .flatMap(name -> new JobClasses(job).find(name).stream())
                .flatMap(type -> origin(type).stream())
                .findFirst();
    }

    private static Optional<String> origin(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            return Optional.empty();
        }
        String jar = source.getLocation().getPath().replaceFirst(".*/(?=.)", "");
        Optional<CodeSource> hadoops = new JobClasses(LibraryOrder.class.getClassLoader())
                .find(type.getName())
                .map(same -> same.getProtectionDomain().getCodeSource());
        return Optional.of(
                hadoops.filter(source::equals).isPresent()
                        ? type.getName() + " is from Hadoop's " + jar + ". For another version, put that into the job's"
                                + " jar, and give -D " + KEY + "=true before the jar."
                        : type.getName() + " is from the job's " + jar + ". For Hadoop's version, give -D " + KEY
                                + "=false before the jar.");
    }
}
