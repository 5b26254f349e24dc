package io.rondo.engine.planned.job;

import io.rondo.api.Program;
import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** A user's program with its class loader. Close it when the job is over. */
public record LoadedProgram(Program program, URLClassLoader loader) implements AutoCloseable {
    /**
     * Loads {@code className} from the jars. Throws USER errors: {@code jar-missing}, {@code jar-corrupt},
     * {@code program-missing}, {@code program-unusable}.
     */
    public static LoadedProgram load(List<Path> jars, String className) {
        URLClassLoader loader = classLoader(jars, Thread.currentThread().getContextClassLoader());
        try {
            return new LoadedProgram(instantiate(asProgram(find(className, jars, loader)), jars), loader);
        } catch (RuntimeException e) {
            closeQuietly(loader, e);
            throw e;
        }
    }

    /** Checks the jars, and loads from them as a task does. */
    public static URLClassLoader classLoader(List<Path> jars, ClassLoader parent) {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            checkJar(jar);
            urls.add(url(jar));
        }
        return new JobClassLoader(urls, parent);
    }

    /**
     * The loader for a program that is loaded already: it keeps its classes, and gets from the jars what it lacks, such as a JDBC driver.
     */
    public static URLClassLoader beside(Class<?> program, List<Path> jars) {
        ClassLoader own = program.getClassLoader();
        List<String> known = own instanceof URLClassLoader urls
                ? Stream.of(urls.getURLs()).map(URL::toString).toList()
                : List.of();
        return new UnloadingClassLoader(
                jars.stream()
                        .map(LoadedProgram::url)
                        .filter(url -> !known.contains(url.toString()))
                        .toArray(URL[]::new),
                Integrations.installed().extend(own));
    }

    /** The class named by the jar's manifest as {@code Main-Class}, or null. */
    public static String mainClass(Path jar) {
        checkJar(jar);
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            return manifest == null ? null : manifest.getMainAttributes().getValue("Main-Class");
        } catch (IOException e) {
            throw corrupt(jar, e);
        }
    }

    private static void checkJar(Path jar) {
        if (!Files.isRegularFile(jar)) {
            String advice = Files.isDirectory(jar) || jar.toString().contains("*")
                    ? "Name each jar itself, and separate libraries with commas."
                    : "Check the path.";
            throw RondoException.user("jar-missing", "There is no jar at " + jar + ". " + advice);
        }
        if (!Files.isReadable(jar)) {
            throw RondoException.user("jar-unreadable", "The jar " + jar + " is not readable for this user.");
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            if (file.size() == 0) {
                throw RondoException.user("jar-corrupt", "The jar " + jar + " is empty. Build it again.");
            }
        } catch (IOException e) {
            throw corrupt(jar, e);
        }
    }

    private static RondoException corrupt(Path jar, IOException e) {
        return RondoException.user(
                "jar-corrupt",
                "The file " + jar + " is not a readable jar (" + e.getMessage() + "). Build it again.",
                e);
    }

    private static URL url(Path jar) {
        try {
            return jar.toAbsolutePath().toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("a path that is no URL: " + jar, e);
        }
    }

    /** Loads and initialises a class. {@code jars} are named in errors. */
    public static Class<?> find(String className, List<Path> jars, ClassLoader loader) {
        return explained(className, jars, loader, () -> Class.forName(className, true, loader));
    }

    /** Throws USER {@code program-unusable} if the class is no program. */
    public static Class<? extends Program> asProgram(Class<?> type) {
        if (!Program.class.isAssignableFrom(type)) {
            throw RondoException.user(
                    "program-unusable",
                    "The class " + type.getName() + " does not implement io.rondo.api.Program. Name the class whose"
                            + " define method describes the job, or the class with the main method of a Hadoop job.");
        }
        return type.asSubclass(Program.class);
    }

    /** Calls the constructor without parameters. {@code jars} are named in errors. */
    public static <T> T instantiate(Class<T> type, List<Path> jars) {
        return explained(type.getName(), jars, type.getClassLoader(), () -> {
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        });
    }

    private interface Reflection<T> {
        T get() throws ReflectiveOperationException;
    }

    private static <T> T explained(String className, List<Path> jars, ClassLoader loader, Reflection<T> reflection) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return reflection.get();
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            refuseOtherVersion(className, e);
            String missing = e.getMessage() == null ? className : e.getMessage().replace('/', '.');
            throw RondoException.user(
                    "program-missing",
                    "There is no class " + missing + " in " + jars + ". Give the full name of the program's class, and"
                            + " libraries it needs with --libjars.");
        } catch (LinkageError e) {
            refuseOtherVersion(className, e);
            throw RondoException.user("program-unusable", "The class " + className + " cannot be loaded: " + e);
        } catch (NoSuchMethodException e) {
            throw RondoException.user(
                    "program-unusable", "The class " + className + " has no constructor without parameters. Add one.");
        } catch (InvocationTargetException e) {
            refuseOtherVersion(className, e);
            throw RondoException.user(
                    "program-unusable", "The constructor of " + className + " failed: " + e.getCause());
        } catch (ReflectiveOperationException e) {
            throw RondoException.user("program-unusable", "The class " + className + " cannot be instantiated: " + e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Throws USER {@code program-unusable} if a class has failed because it does not link with Rondo's. */
    public static void refuseOtherVersion(String className, Throwable failure) {
        MissingClass.ofOtherVersion(failure).ifPresent(advice -> {
            throw RondoException.user("program-unusable", "The class " + className + " cannot be loaded. " + advice);
        });
    }

    private static void closeQuietly(URLClassLoader loader, RuntimeException reason) {
        try {
            loader.close();
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    @Override
    public void close() {
        try {
            loader.close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
