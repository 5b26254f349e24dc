package io.rondo.client.engine;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import java.util.ServiceLoader;

/** An engine in another artifact, which names its provider in {@code META-INF/services}. */
public interface EngineProvider {
    /** The name of the engine in this process. */
    String EMBEDDED = "embedded";

    String name();

    /** Starts an engine, which the caller closes. */
    Engine start(Settings settings);

    /**
     * Finds a provider on the class path. Throws USER {@code engine-missing} if there is none.
     *
     * @param artifact the one that has the engine, for the message
     */
    static EngineProvider named(String name, String artifact) {
        for (EngineProvider provider :
                ServiceLoader.load(EngineProvider.class, EngineProvider.class.getClassLoader())) {
            if (provider.name().equals(name)) {
                return provider;
            }
        }
        throw RondoException.user(
                "engine-missing",
                "The " + name + " engine is not on the class path. Add io.rondo:" + artifact
                        + " to the dependencies, or connect to a cluster.");
    }

    /** The provider of the engine in this process. */
    static EngineProvider embedded() {
        return named(EMBEDDED, "rondo-minicluster");
    }
}
