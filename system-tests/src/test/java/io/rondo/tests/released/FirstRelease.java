package io.rondo.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The API and the examples of release d0439ca, from git's history, and the tools to build programs with them. */
record FirstRelease(Path directory) {
    private static final String COMMIT = "d0439ca";
    private static final String API = "framework/api/src/main/java";
    private static final String EXAMPLES = "examples/jobs/src/main/java";

    /** Skips the test in a copy without history, except in CI. */
    static FirstRelease unpack(Path directory) throws Exception {
        Path zip = directory.resolve("sources.zip");
        String failure;
        try {
            Process git = new ProcessBuilder("git", "-C", "..", "archive", "-o", zip.toString(), COMMIT, API, EXAMPLES)
                    .redirectErrorStream(true)
                    .start();
            String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            failure = git.waitFor() == 0 ? null : said;
        } catch (IOException noGit) {
            failure = noGit.toString();
        }
        String advice = "This test needs git and the commit " + COMMIT + " (git fetch --unshallow): " + failure;
        Assumptions.assumeTrue(failure == null || System.getenv("RONDO_NEEDS_HISTORY") != null, advice);
        assertTrue(failure == null, advice);
        try (var sources = FileSystems.newFileSystem(zip)) {
            for (Path file : files(sources.getPath("/"))) {
                Path copy = directory.resolve(file.toString().substring(1));
                Files.createDirectories(copy.getParent());
                // Today's class path has examples of the same names, which must not stand in for these.
                Files.writeString(copy, Files.readString(file).replace("io.rondo.examples", "first"));
            }
        }
        FirstRelease release = new FirstRelease(directory);
        release.jar("api", "", files(directory.resolve(API)));
        return release;
    }

    Path api() {
        return directory.resolve("api.jar");
    }

    List<Path> examples() throws IOException {
        return files(directory.resolve(EXAMPLES));
    }

    /** Compiles sources into a jar of this name. */
    Path jar(String name, String classPath, List<Path> sources) {
        String classes = directory.resolve(name).toString();
        List<String> words =
                new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-cp", classPath, "-d", classes));
        sources.forEach(source -> words.add(source.toString()));
        run("javac", words.toArray(String[]::new));
        run("jar", "cf", classes + ".jar", "-C", classes, ".");
        return Path.of(classes + ".jar");
    }

    private static void run(String tool, String... words) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(out, out, words), said::toString);
    }

    /** A loader that knows nothing of today's Rondo. */
    URLClassLoader loader(List<Path> jars) throws IOException {
        List<URL> urls = new ArrayList<>(List.of(api().toUri().toURL()));
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** The part files that the release's own LocalJobRunner gives, by name. */
    @SuppressWarnings("unchecked")
    Map<String, byte[]> run(List<Path> jars, String program, int reducers, String... arguments) throws Exception {
        try (URLClassLoader loader = loader(jars)) {
            Constructor<?> constructor = loader.loadClass(program).getDeclaredConstructor();
            constructor.setAccessible(true);
            Object result = loader.loadClass("io.rondo.api.local.LocalJobRunner")
                    .getMethod("run", loader.loadClass("io.rondo.api.Program"), int.class, String[].class)
                    .invoke(null, constructor.newInstance(), reducers, arguments);
            return ((Map<String, Map<String, byte[]>>)
                            result.getClass().getMethod("files").invoke(result))
                    .get("main");
        }
    }

    /** The files below a directory, sorted. */
    static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
