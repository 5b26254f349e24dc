package io.rondo.engine.planned.job;

import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.data.bytecode.ClassFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Tells whether a job's code uses state that would outlast the job in its process, and that no check can compare: that of
 * a library which Rondo supplies, and what the JDK has made of system properties. Such a job needs a process for itself.
 * A false alarm costs only the start of that process.
 */
public final class SharedState {
    /** Bounds the time that a submission takes. The nearest classes come first, and those are the program's own. */
    private static final int MAX_CLASSES = 256;

    /** These count as Rondo. The queries of TPC-H would lead to the library of their generator, which they never call. */
    private static final String EXAMPLES = "io.rondo.examples.";

    /** The libraries of languages are large, and jobs bring their own. */
    private static final List<String> LANGUAGES = List.of("java.", "kotlin.", "scala.");

    /** Besides Rondo, these are facades for logging, through which nothing can be set. */
    private static final List<String> HARMLESS = List.of("io.rondo.", "org.slf4j.", "org.apache.commons.logging.");

    private static final Set<String> HOLDERS_OF_PROPERTIES = Set.of("java.lang.System", "java.security.Security");
    private static final Set<String> SETTERS_OF_PROPERTIES =
            Set.of("setProperty", "clearProperty", "setProperties", "getProperties");

    private SharedState() {}

    /**
     * Names the first such use by a class, or by those in the jars that it leads to. Runs no code of theirs.
     *
     * @param loader has the libraries that tasks will find
     */
    public static Optional<String> reachedFrom(Class<?> start, List<Path> jars, ClassLoader loader) {
        if (start.getName().startsWith(EXAMPLES)) {
            return Optional.empty();
        }
        try (Closer closer = new Closer()) {
            List<ZipFile> open = new ArrayList<>();
            for (Path jar : jars) {
                open.add(closer.add(new ZipFile(jar.toFile())));
            }
            return search(start.getName(), open, loader);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.of("code that cannot be read");
        }
    }

    private static Optional<String> search(String start, List<ZipFile> jars, ClassLoader loader) throws IOException {
        Set<String> seen = new HashSet<>(Set.of(start));
        Deque<String> waiting = new ArrayDeque<>(seen);
        for (int read = 0; read < MAX_CLASSES && !waiting.isEmpty(); ) {
            String name = waiting.remove();
            Optional<ClassFile> own = find(name, jars);
            if (own.isEmpty()) {
                if (isLibrary(name, JobClassLoader.SHARED) && isSupplied(name, loader)) {
                    return Optional.of(name);
                }
                continue;
            }
            read++;
            // A nested class names those around it even if it uses nothing of theirs.
            Set<String> called = new HashSet<>();
            for (ClassFile.Called method : own.get().calledMethods()) {
                if (HOLDERS_OF_PROPERTIES.contains(method.owner()) && SETTERS_OF_PROPERTIES.contains(method.name())) {
                    return Optional.of(method.owner() + "." + method.name());
                }
                called.add(method.owner());
            }
            for (String next : own.get().namedClasses()) {
                boolean used = called.contains(next) || !name.startsWith(next + "$");
                if (used && !begins(next, LANGUAGES) && !begins(next, JobClassLoader.SHARED) && seen.add(next)) {
                    waiting.add(next);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<ClassFile> find(String name, List<ZipFile> jars) throws IOException {
        for (ZipFile jar : jars) {
            ZipEntry entry = jar.getEntry(file(name));
            if (entry != null) {
                try (InputStream in = jar.getInputStream(entry)) {
                    return Optional.of(ClassFile.parse(in.readAllBytes()));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Names a class of a supplied library that code of this loader has used. Rondo's connectors load libraries through a
     * job's loader too, so only those count that the job's own classes name.
     *
     * @param defined the names of the classes that the loader has defined
     * @param shared the prefixes of the classes that count as Rondo's
     */
    static Optional<String> usedBy(JobClassLoader job, Set<String> defined, List<String> shared) throws IOException {
        for (String name : defined) {
            if (!begins(name, LANGUAGES)) {
                try (InputStream in = job.getResourceAsStream(file(name))) {
                    if (in == null) {
                        throw new IOException("the class " + name + " is gone");
                    }
                    for (String used : ClassFile.parse(in.readAllBytes()).namedClasses()) {
                        if (!defined.contains(used)
                                && isLibrary(used, shared)
                                && job.hasUsed(used)
                                && isSupplied(used, job)) {
                            return Optional.of(used);
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isLibrary(String name, List<String> shared) {
        return !begins(name, LANGUAGES) && !begins(name, HARMLESS) && !begins(name, shared);
    }

    /** False for a class of the JDK, and for a missing one, such as a library's optional dependency. */
    private static boolean isSupplied(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader).getModule().getLayer() != ModuleLayer.boot();
        } catch (ClassNotFoundException | LinkageError missing) {
            return false;
        }
    }

    private static boolean begins(String name, Collection<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static String file(String className) {
        return className.replace('.', '/') + ".class";
    }
}
