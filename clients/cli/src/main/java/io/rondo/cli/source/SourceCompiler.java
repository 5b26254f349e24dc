package io.rondo.cli.source;

import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.base.text.ControlCharacters;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Compiles a program's sources with the JDK's compiler, in this process. They may use all of the running Java, but are
 * compiled for an older one if that accepts them, so that they also run on Spark's. For one thread at a time.
 */
final class SourceCompiler {
    /** The oldest Java that Spark's executors may run. */
    static final int RELEASE = 17;

    /** The distance between Java's releases with long-term support. */
    private static final int LTS_INTERVAL = 4;

    private static final int RUNNING = Runtime.version().feature();

    private final boolean keepsJars;

    /** Has Rondo's jars open. Null until a compiler that keeps them has run. */
    private StandardJavaFileManager kept;

    /** @param keepsJars whether Rondo's jars stay open until the process ends. Opening them is most of a warm compiler's work. */
    SourceCompiler(boolean keepsJars) {
        this.keepsJars = keepsJars;
    }

    /**
     * Returns the compiler's warnings, or throws USER {@code compile-failed} with its errors.
     *
     * @param classes the directory for the result
     */
    String compile(List<Path> sources, List<Path> libraries, Path classes, CompilationCache cache) throws IOException {
        List<SourceFile> units = new ArrayList<>();
        for (Path source : sources) {
            units.add(new SourceFile(source));
        }
        List<Path> own = ownClassPath();
        CompilationCache.Compilation javac = directory -> javac(units, libraries, own, directory);
        Optional<String> key = CompilationKey.of(units, libraries, own, options(RELEASE));
        return key.isPresent() ? cache.compile(key.get(), javac, classes) : javac.into(classes);
    }

    private String javac(List<SourceFile> units, List<Path> libraries, List<Path> own, Path classes)
            throws IOException {
        List<Path> classPath = new ArrayList<>(libraries);
        classPath.addAll(own);
        boolean keep = keepsJars && libraries.isEmpty(); // a library may have been built anew
        for (int release = RELEASE; ; release = Math.min(release + LTS_INTERVAL, RUNNING)) {
            StringWriter printed = new StringWriter();
            boolean compiled = compileFor(release, units, classPath, keep, classes, printed);
            String messages = ControlCharacters.escapedLines(printed.toString().stripTrailing());
            if (compiled) {
                return messages;
            } else if (release == RUNNING) {
                throw RondoException.user("compile-failed", messages);
            }
        }
    }

    private boolean compileFor(
            int release, List<SourceFile> units, List<Path> classPath, boolean keep, Path classes, StringWriter printed)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StandardJavaFileManager files = keep && kept != null
                ? kept
                : compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
        try {
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            // Otherwise the compiler looks for sources and plugins in the libraries.
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            files.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
            return compiler.getTask(printed, files, null, options(release), null, units)
                    .call();
        } finally {
            if (keep) {
                kept = files;
            } else {
                files.close();
            }
        }
    }

    /** Stack traces and the descriptions of stages need the lines that {@code -g} keeps. */
    private static List<String> options(int release) {
        List<String> options = new ArrayList<>(List.of("-g", "-parameters", "-proc:none"));
        if (release < RUNNING) {
            options.addAll(List.of("--release", Integer.toString(release)));
        }
        return options;
    }

    /** What the program will see after its libraries, in that order. On Spark, Rondo is in a class loader of its own. */
    private static List<Path> ownClassPath() {
        List<Path> path = new ArrayList<>();
        if (SourceCompiler.class.getClassLoader() instanceof URLClassLoader own) {
            for (URL url : own.getURLs()) {
                path.add(Path.of(URI.create(url.toString())));
            }
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!entry.isEmpty()) {
                path.add(Path.of(entry));
            }
        }
        path.addAll(Integrations.installed().jars());
        return path.stream().filter(Files::exists).toList();
    }
}
