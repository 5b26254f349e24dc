package io.rondo.client.engine;

import io.rondo.base.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs a main class that submits the jobs of another framework, and gives those to an engine. Once in a process. */
public interface MainLauncher {
    /**
     * Loads a class without running any of its code. Empty if the jars have no such class, or it has no main method.
     *
     * @param libraries that the jar needs, on the client and in tasks
     */
    Optional<Main> load(Path jar, List<Path> libraries, String className) throws IOException;

    /** Loads the class that runs commands as mapper and reducer. Empty if its jar is not installed. */
    Optional<Main> loadStreaming() throws IOException;

    /** A loaded class. */
    interface Main extends AutoCloseable {
        /**
         * Runs the main method, waits for its threads and returns whether it has succeeded, unless it ends the process.
         * Throws {@code RondoException} if it cannot be started, or if one of its jobs is refused.
         */
        boolean run(Launch launch) throws IOException, InterruptedException;

        /** Removes its files. Those of a class that has run stay until the process ends, for its shutdown hooks. */
        @Override
        void close();
    }

    /**
     * @param files for the tasks of each job
     * @param properties of the other framework
     * @param engine starts the one that runs the jobs; empty to connect to the cluster of the settings
     * @param takeOver makes the end of the process the launcher's affair, and returns what removes the jars and files
     */
    record Launch(
            List<String> arguments,
            List<Path> files,
            Map<String, String> properties,
            Settings settings,
            Optional<Supplier<Engine>> engine,
            boolean onCluster,
            boolean quiet,
            Supplier<Runnable> takeOver) {}
}
