package io.rondo.mapreduce.classes;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a Hadoop job's classes, with those of its libraries, from the ones that all tasks of a process share. It goes by
 * names too, since an application may have all of them on one class path. Thread-safe.
 */
final class JobClasses {
    /** Shared unless the job's own jars supply the class. */
    private static final Pattern FRAMEWORK = Pattern.compile("(io\\.rondo|org\\.apache\\.commons\\.cli"
            + "|org\\.apache\\.hadoop\\.(classification|conf|constants|crypto|filecache|fs|ha|hdfs|http|io|ipc|log"
            + "|mapred|mapreduce|metrics2|net|record|security|service|shaded|streaming|thirdparty|tracing|typedbytes"
            + "|util|yarn))\\..*");

    /** Parts of the framework that link with the job's Avro. */
    private static final Pattern FOR_AVRO = Pattern.compile("org\\.apache\\.hadoop\\.(io\\.serializer\\.avro\\..*"
            + "|fs\\.AvroFSInput)|io\\.rondo\\.formats\\.avro\\.TrustedClasses");

    /** Parts of the framework that keep the state of a task in static fields. */
    private static final Pattern WITH_STATE =
            Pattern.compile("org\\.apache\\.hadoop\\.mapred(uce)?\\.lib\\.aggregate\\..*");

    /** Thread-safe libraries that belong to a process: those for logging, native codecs and test runners. */
    private static final List<String> OF_PROCESS = List.of(
            "java.",
            "org.slf4j.",
            "org.apache.commons.logging.",
            "org.apache.log4j.",
            "org.apache.logging.",
            "ch.qos.logback.",
            "org.xerial.snappy.",
            "com.github.luben.zstd.",
            "net.jpountz.",
            "org.junit.",
            "org.opentest4j.",
            "org.apache.maven.surefire.",
            "org.jacoco.");

    private final ClassLoader job;
    private final List<ClassLoader> framework;

    JobClasses(ClassLoader job) {
        this.job = job;
        ClassLoader hadoop = find("org.apache.hadoop.mapred.JobConf")
                .map(Class::getClassLoader)
                .orElse(JobClasses.class.getClassLoader());
        this.framework = Stream.iterate(hadoop, loader -> loader != null, ClassLoader::getParent)
                .toList();
    }

    /** Initialises nothing. Empty if the class is missing, or lacks one that it extends. */
    Optional<Class<?>> find(String name) {
        try {
            return Optional.of(Class.forName(name, false, job));
        } catch (ClassNotFoundException | LinkageError unusable) {
            return Optional.empty();
        }
    }

    boolean includes(Class<?> type) {
        String name = type.getName();
        if (type.getClassLoader() == null
                || type.getModule().getLayer() == ModuleLayer.boot()
                || OF_PROCESS.stream().anyMatch(name::startsWith)) {
            return false;
        }
        return !framework.contains(type.getClassLoader())
                || !FRAMEWORK.matcher(name).matches()
                || HadoopClassLoader.isCopied(name)
                || WITH_STATE.matcher(name).matches()
                || FOR_AVRO.matcher(name).matches();
    }

    /** Empty for a class that was generated. */
    static Optional<byte[]> code(Class<?> type) throws IOException {
        try (InputStream in =
                type.getClassLoader().getResourceAsStream(type.getName().replace('.', '/') + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        }
    }
}
