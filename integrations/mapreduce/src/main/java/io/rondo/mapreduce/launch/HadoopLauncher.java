package io.rondo.mapreduce.launch;

import io.rondo.api.Program;
import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.base.lifecycle.Closer;
import io.rondo.client.Workflow;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.MainLauncher;
import io.rondo.client.engine.MainMethods;
import io.rondo.mapreduce.streaming.StreamMain;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Loads a main class with the class path that {@code hadoop jar} would give it. */
public final class HadoopLauncher implements MainLauncher {
    @Override
    public Optional<Main> load(Path jar, List<Path> libraries, String className) throws IOException {
        Closer parts = new Closer();
        Optional<Main> main = Optional.empty();
        try {
            LocalDirectory directory = parts.add(LocalDirectory.make());
            ClientClassLoader loader =
                    parts.add(ClientClassLoader.of(jar, libraries, directory.path(), System.getenv()));
            main = mainMethod(className.replace('/', '.'), loader)
                    .map(method -> new MainRun(
                            method,
                            loader,
                            absolute(jar),
                            libraries.stream().map(HadoopLauncher::absolute).toList(),
                            directory));
            return main;
        } finally {
            if (main.isEmpty()) {
                parts.close();
            }
        }
    }

    @Override
    public Optional<Main> loadStreaming() throws IOException {
        Optional<Path> jar = Integrations.installed().jars().stream()
                .filter(file -> file.getFileName().toString().contains("hadoop-streaming"))
                .findFirst();
        return jar.isEmpty() ? Optional.empty() : load(jar.get(), List.of(), StreamMain.class.getName());
    }

    private static Path absolute(Path file) {
        return file.toAbsolutePath().normalize();
    }

    private static Optional<Method> mainMethod(String className, ClassLoader loader) {
        Class<?> type;
        try {
            type = Class.forName(className, false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty(); // the caller reports it, as for a program
        }
        try {
            return Program.class.isAssignableFrom(type) || Workflow.class.isAssignableFrom(type)
                    ? Optional.empty()
                    : MainMethods.of(type);
        } catch (LinkageError e) {
            throw RondoException.user(
                    "program-unusable",
                    "The class " + className + " cannot be loaded: " + e
                            + ". Give the libraries that it needs with --libjars.");
        }
    }
}
