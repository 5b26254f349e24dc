package io.rondo.engine.data.bytecode;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells whether a jar or class file is still the one from which a loader took a class. The files of a watched loader
 * are compared with what they were before it opened them. Nobody knows when any other loader did, so its files must be
 * older than the JVM. Thread-safe.
 */
public final class LoadedFiles {
    private static final Map<ClassLoader, LoadedFiles> WATCHED = Collections.synchronizedMap(new WeakHashMap<>());

    private final List<Path> directories = new ArrayList<>();
    private final Map<Path, List<?>> versions = new ConcurrentHashMap<>();

    private LoadedFiles() {}

    /** Notes the versions of a loader's jars. They must not have been replaced since it was made. */
    public static LoadedFiles watch(URLClassLoader loader) {
        LoadedFiles files = new LoadedFiles();
        for (URL url : loader.getURLs()) {
            try {
                if (url.getProtocol().equals("file") && url.getPath().endsWith("/")) {
                    files.directories.add(Path.of(url.toURI()));
                } else if (url.getProtocol().equals("file")) {
                    files.note(Path.of(url.toURI()));
                }
            } catch (URISyntaxException | IllegalArgumentException noPath) {
                // ClassFile cannot read it either.
            }
        }
        WATCHED.put(loader, files);
        return files;
    }

    /** Notes the version of a class's file, if it is in a directory. Call it before the loader reads that file. */
    public void beforeLoading(String className) {
        for (Path directory : directories) {
            try {
                note(directory.resolve(ClassFile.pathOf(className)));
            } catch (InvalidPathException noPath) {
                // ClassFile cannot read it either.
            }
        }
    }

    private void note(Path file) {
        try {
            versions.putIfAbsent(file, version(file));
        } catch (IOException missing) {
            // Should it appear, it is younger than the JVM.
        }
    }

    private static List<?> version(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return Arrays.asList(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
    }

    static boolean isAsLoaded(Path file, ClassLoader loader) throws IOException {
        LoadedFiles watched = WATCHED.get(loader);
        List<?> noted = watched == null ? null : watched.versions.get(file);
        return noted == null ? JvmStart.foundAsItIs(file) : noted.equals(version(file));
    }
}
