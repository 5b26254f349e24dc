package io.rondo.client;

import io.rondo.base.error.RondoException;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.client.engine.StaleSignatures;
import io.rondo.engine.planned.job.JobPlanner;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/** Finds the jars that go with a job, and makes those that do not exist as files. Thread-safe. */
final class JobJars implements AutoCloseable {
    private final boolean embedded;
    private LocalDirectory directory;
    private boolean closed;

    JobJars(boolean embedded) {
        this.embedded = embedded;
    }

    /**
     * The given jars and class directories, after that of the program unless it is among them or tasks see it anyway.
     */
    List<Path> of(Class<?> program, List<Path> given) throws IOException {
        if (embedded && given.isEmpty() && isOnClassPath(program)) {
            return List.of();
        }
        List<Path> classPath = new ArrayList<>(given);
        given.forEach(jar -> JobPlanner.requireReadable("libjars", jar));
        Optional<Path> own = location(program);
        if (own.isPresent() && !contains(given, own.get())) {
            classPath.add(0, own.get());
        }
        if (classPath.isEmpty()) {
            throw RondoException.user(
                    "jar-missing",
                    "The class " + program.getName()
                            + " comes from no jar or directory of this machine. Name a jar that has it with jars(…).");
        }
        List<Path> jars = new ArrayList<>();
        for (Path entry : classPath) {
            jars.add(Files.isDirectory(entry) ? packed(entry) : loadable(entry));
        }
        return jars;
    }

    /** The jar, or a copy without {@link StaleSignatures}, which is made again only if the jar has changed. */
    private synchronized Path loadable(Path jar) throws IOException {
        if (!StaleSignatures.occurIn(jar)) {
            return jar;
        }
        String state = List.of(jar.toAbsolutePath(), Files.size(jar), Files.getLastModifiedTime(jar))
                .toString();
        Path copy = file("unsigned-" + UUID.nameUUIDFromBytes(state.getBytes(StandardCharsets.UTF_8)))
                .resolve(jar.getFileName());
        if (!Files.exists(copy)) {
            StaleSignatures.copyWithout(jar, copy);
        }
        return copy;
    }

    /** The same for each of several jars and directories. */
    List<Path> loadable(List<Path> classPath) throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path entry : classPath) {
            all.add(loadable(entry));
        }
        return all;
    }

    private static boolean contains(List<Path> paths, Path wanted) throws IOException {
        for (Path path : paths) {
            if (Files.isSameFile(path, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOnClassPath(Class<?> type) {
        try {
            return Class.forName(type.getName(), false, JobJars.class.getClassLoader()) == type;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static Optional<Path> location(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL url = source == null ? null : source.getLocation();
        if (url == null || !url.getProtocol().equals("file")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Path.of(url.toURI())).filter(Files::exists);
        } catch (URISyntaxException e) { // some loaders do not escape spaces
            return Optional.of(Path.of(url.getPath())).filter(Files::exists);
        }
    }

    /** A directory is packed again only if a file in it has changed. */
    private synchronized Path packed(Path classes) throws IOException {
        SortedMap<String, Path> files = ReproducibleJar.filesOf(classes);
        StringBuilder state = new StringBuilder();
        for (Path file : files.values()) {
            state.append(List.of(file, Files.size(file), Files.getLastModifiedTime(file)));
        }
        Path jar =
                file("classes-" + UUID.nameUUIDFromBytes(state.toString().getBytes(StandardCharsets.UTF_8)) + ".jar");
        if (!Files.exists(jar)) {
            Path partial = file("partial");
            ReproducibleJar.write(files, partial);
            Files.move(partial, jar);
        }
        return jar;
    }

    /** Makes a jar of one resource, which the caller {@linkplain #remove removes}. */
    Path withResource(String name, byte[] content) throws IOException {
        Path jar = file(UUID.randomUUID() + ".jar");
        ReproducibleJar.write(name, content, jar);
        return jar;
    }

    synchronized void remove(Path jar) {
        directory.remove(jar.getFileName().toString());
    }

    private synchronized Path file(String name) throws IOException {
        if (closed) {
            throw new IOException("the client is closed");
        }
        if (directory == null) {
            directory = LocalDirectory.make();
        } else if (!Files.isDirectory(directory.path())) { // systems remove temporary files after some idle days
            directory.close();
            directory = LocalDirectory.make();
        }
        return directory.path().resolve(name);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (directory != null) {
            directory.close();
        }
    }
}
