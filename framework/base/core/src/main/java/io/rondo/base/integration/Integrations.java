package io.rondo.base.integration;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The integrations of an installation or a clone: the directories beside {@code engine} that have a file
 * {@code integration.properties}. It lists the {@code schemes}, {@code packages} and {@code services} for which their
 * jars are loaded, and no jar is opened before one of those is asked for. Thread-safe.
 *
 * <p>Each process finds the directories from the place of this class's jar, so none has to be told. An application
 * that has Rondo's jars elsewhere has no such directories, and puts what it needs on its class path.
 *
 * <p>All integrations share one class loader, so that one can build on another. The JDBC connector stays with the
 * engine, because it brings no library.
 */
public final class Integrations {
    private static final Integrations INSTALLED = besideThisClass();

    private static final String RONDO = "io.rondo.";

    private final List<Integration> all;
    private final IntegrationLoader loader;
    private final Map<String, Optional<IntegrationRoot>> marks = new ConcurrentHashMap<>();

    private Integrations(List<Integration> all, ClassLoader engine) {
        this.all = all;
        this.loader = new IntegrationLoader(all, engine);
    }

    public static Integrations installed() {
        return INSTALLED;
    }

    /** Those in the subdirectories of {@code lib}, on top of the classes of {@code engine}. */
    public static Integrations in(Path lib, ClassLoader engine) {
        File[] entries = lib.toFile().listFiles();
        return new Integrations(
                Stream.of(entries == null ? new File[0] : entries)
                        .map(File::toPath)
                        .filter(directory -> Files.isReadable(directory.resolve(Integration.DESCRIPTOR)))
                        .sorted()
                        .map(Integration::read)
                        .toList(),
                engine);
    }

    private static Integrations besideThisClass() {
        ClassLoader engine = Integrations.class.getClassLoader();
        CodeSource source = Integrations.class.getProtectionDomain().getCodeSource();
        if (source != null
                && source.getLocation() != null
                && source.getLocation().getProtocol().equals("file")) {
            try {
                Path jars = Path.of(source.getLocation().toURI()).toRealPath().getParent();
                if (jars != null && jars.endsWith("engine")) {
                    return in(jars.getParent(), engine);
                }
            } catch (IOException | URISyntaxException | IllegalArgumentException notOurs) {
                // An application's own loader may name its jars in any way.
            }
        }
        return new Integrations(List.of(), engine);
    }

    /**
     * The parent for a job's class loader: one that has the integrations too if {@code parent} is the engine's loader,
     * and otherwise {@code parent}.
     */
    public ClassLoader extend(ClassLoader parent) {
        return !all.isEmpty() && Objects.equals(loader.getParent(), parent) ? loader : parent;
    }

    /**
     * Loads the integration that lists the scheme, and returns the providers of the service in all that are loaded.
     * Returns none if no integration lists it.
     *
     * @param service an interface
     */
    public <T> List<T> providers(Class<T> service, String scheme) {
        List<Integration> listing =
                all.stream().filter(one -> one.schemes().contains(scheme)).toList();
        if (listing.isEmpty()) {
            return List.of();
        }
        listing.forEach(loader::add);
        return ServiceLoader.load(service, loader).stream()
                .filter(provider -> loader.equals(provider.type().getClassLoader()))
                .map(provider -> ContextLoaderCalls.around(service, provider.get()))
                .toList();
    }

    /** The first provider on the engine's class path, or else in an integration that lists the service, which it loads. */
    public <T> Optional<T> provider(Class<T> service) {
        return ServiceLoader.load(service, extend(service.getClassLoader())).findFirst();
    }

    /** Whether the class is in or below an {@link IntegrationRoot}. Loads no integration but the class's own. */
    public boolean isMarked(String className) {
        return mark(rootOf(className)).isPresent();
    }

    /** Whether the class is one of an integration's {@link IntegrationRoot#callers}. */
    public boolean isCaller(String className) {
        String root = rootOf(className);
        return mark(root).stream()
                .flatMap(mark -> Stream.of(mark.callers()))
                .anyMatch(caller -> className.startsWith(root + caller + "."));
    }

    /** With its last dot. Empty for a class that is in no package below Rondo's. */
    private static String rootOf(String className) {
        return className.startsWith(RONDO) ? className.substring(0, className.indexOf('.', RONDO.length()) + 1) : "";
    }

    private Optional<IntegrationRoot> mark(String root) {
        if (root.isEmpty()) {
            return Optional.empty();
        }
        if (!marks.containsKey(root)) { // not computeIfAbsent, which would hold a lock while classes are loaded
            try {
                Class<?> info = loader.loadClass(root + "package-info");
                marks.put(root, Optional.ofNullable(info.getAnnotation(IntegrationRoot.class)));
            } catch (ClassNotFoundException unmarked) {
                marks.put(root, Optional.empty());
            }
        }
        return marks.get(root);
    }

    /** The schemes of all integrations, loaded or not. */
    public List<String> schemes() {
        return all.stream().flatMap(one -> one.schemes().stream()).toList();
    }

    /** The jars of all integrations, loaded or not. */
    public List<Path> jars() {
        return all.stream().flatMap(one -> one.jars().stream()).toList();
    }
}
