package io.rondo.base.integration;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A class path that starts empty, and grows by an integration's jars when one of its classes is asked for. All
 * integrations share it, so that one can build on the classes of another.
 */
final class IntegrationLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static final String SERVICES = "META-INF/services/";

    private final List<Integration> available;
    private final Set<Path> added = new HashSet<>();

    IntegrationLoader(List<Integration> available, ClassLoader engine) {
        super(new URL[0], engine);
        this.available = available;
    }

    synchronized void add(Integration integration) {
        if (!added.contains(integration.directory())) {
            integration.jars().forEach(jar -> addURL(url(jar)));
            added.add(integration.directory());
            for (Integration other : available) {
                if (integration
                        .requires()
                        .contains(other.directory().getFileName().toString())) {
                    add(other);
                }
            }
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("a path that is no URL: " + jar, e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        for (Integration integration : available) {
            if (integration.offers(name)) {
                add(integration);
            }
        }
        return super.findClass(name);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        if (name.startsWith(SERVICES)) {
            for (Integration integration : available) {
                if (integration.services().contains(name.substring(SERVICES.length()))) {
                    add(integration);
                }
            }
        }
        return super.findResources(name);
    }
}
