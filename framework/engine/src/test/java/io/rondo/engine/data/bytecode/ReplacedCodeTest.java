package io.rondo.engine.data.bytecode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.planned.job.JobClassLoader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.tree.LdcInsnNode;

/** A deployment or a build replaces code while the JVM runs the old. */
class ReplacedCodeTest {
    static final class Release {
        private Release() {}

        static String name() {
            return "release-1";
        }
    }

    /** Outside the packages that a job always gets from the engine, and as long as the real name. */
    private static final String NAME = Release.class.getName().replace("io.rondo.engine", "io.jobs1.engine");

    private static final String FILE = NAME.replace('.', '/') + ".class";
    private static final String NOTHING = "nothing";

    @TempDir
    Path directory;

    private static byte[] code(int release) throws IOException {
        String name = Release.class.getName().replace('.', '/');
        try (InputStream in = Release.class.getResourceAsStream("/" + name + ".class")) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .replace(name, NAME.replace('.', '/'))
                    .replace("release-1", "release-" + release)
                    .getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    /** As a reproducible build makes it: all releases have the same time. */
    private static Path jar(Path jar, String folder, int release) throws IOException {
        Files.createDirectories(jar.getParent());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(folder + FILE));
            out.write(code(release));
        }
        return Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
    }

    private static Path compile(Path classes, int release) throws IOException {
        Path file = classes.resolve(FILE);
        Files.createDirectories(file.getParent());
        Files.write(file, code(release));
        Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(release)));
        return classes;
    }

    private static String analysed(Class<?> type) {
        return ClassFile.of(type)
                .map(file ->
                        file.method("name", "()Ljava/lang/String;").instructions.getFirst())
                .map(first -> (String) ((LdcInsnNode) first).cst)
                .orElse(NOTHING);
    }

    private JobClassLoader loaderOfJob(Path entry) throws IOException {
        return new JobClassLoader(List.of(entry.toUri().toURL()), getClass().getClassLoader());
    }

    @Test
    void aJobsJarIsReadUntilItIsReplaced() throws Exception {
        Path jar = jar(directory.resolve("job.jar"), "", 1);
        try (var first = loaderOfJob(jar);
                var second = loaderOfJob(jar)) {
            assertEquals("release-1", analysed(first.loadClass(NAME)));
            Files.move(jar(directory.resolve("next.jar"), "", 2), jar, StandardCopyOption.ATOMIC_MOVE);
            assertEquals(NOTHING, analysed(second.loadClass(NAME)));
        }
        try (var later = loaderOfJob(jar)) {
            assertEquals("release-2", analysed(later.loadClass(NAME)));
        }
    }

    @Test
    void aJobsClassFileIsReadUnlessItWasCompiledAfterLoading() throws Exception {
        try (var early = loaderOfJob(compile(directory, 1));
                var late = loaderOfJob(directory)) {
            Class<?> old = early.loadClass(NAME);
            compile(directory, 2);
            assertEquals(NOTHING, analysed(old));
            assertEquals("release-2", analysed(late.loadClass(NAME)));
        }
    }

    @Test
    void aFileThatIsYoungerThanTheJvmSaysNothingOfAnotherLoadersClass() throws Exception {
        try (var loader =
                new URLClassLoader(new URL[] {compile(directory, 1).toUri().toURL()})) {
            Class<?> old = loader.loadClass(NAME);
            compile(directory, 2);
            assertEquals(NOTHING, analysed(old));
        }
    }

    @Test
    @Tag("full")
    void filesFromBeforeTheJvmAreReadUntilTheyOrTheirPathsChange() throws Exception {
        for (String name : List.of("kept", "replaced", "moved/lib", "one")) {
            jar(directory.resolve(name).resolve("app.jar"), "", 1);
        }
        jar(directory.resolve("kept/fat jar.jar"), "BOOT-INF/classes/", 1);
        jar(directory.resolve("replaced/fat.jar"), "BOOT-INF/classes/", 1);
        jar(directory.resolve("next/fat.jar"), "BOOT-INF/classes/", 2);
        for (String name : List.of("next", "two", "staged/lib")) {
            jar(directory.resolve(name).resolve("app.jar"), "", 2);
        }
        compile(directory.resolve("kept/classes"), 1);
        compile(directory.resolve("compiled"), 1);
        Files.createSymbolicLink(directory.resolve("current"), Path.of("one"));
        Files.createSymbolicLink(directory.resolve("stable"), Path.of("kept"));

        Process service = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        directory.resolve("replaced/app.jar")
                                + File.pathSeparator
                                + System.getProperty("java.class.path"),
                        Service.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var lines = service.inputReader(StandardCharsets.UTF_8)) {
            assertEquals(
                    List.of(
                            "class path: nothing",
                            "kept/app.jar: release-1",
                            "kept/classes: release-1",
                            "stable/app.jar: release-1",
                            "kept/fat jar.jar: release-1",
                            "replaced/fat.jar: nothing",
                            "compiled: nothing",
                            "moved/lib/app.jar: nothing",
                            "current/app.jar: nothing"),
                    lines.lines().toList());
        }
        assertEquals(0, service.waitFor());
    }

    /** Loads the class in many ways, deploys the next release, and prints what the analysis sees. */
    static final class Service {
        private Service() {}

        public static void main(String[] args) throws Exception {
            Path root = Path.of(args[0]);
            List<String> names = List.of(
                    "kept/app.jar",
                    "kept/classes",
                    "stable/app.jar",
                    "kept/fat jar.jar",
                    "replaced/fat.jar",
                    "compiled",
                    "moved/lib/app.jar",
                    "current/app.jar");
            Class<?> ofClassPath = Class.forName(NAME);
            List<Class<?>> loaded = new ArrayList<>();
            for (String name : names) {
                URI file = root.resolve(name).toUri();
                URI location = name.contains("fat") ? URI.create("jar:" + file + "!/BOOT-INF/classes/") : file;
                loaded.add(new URLClassLoader(new URL[] {location.toURL()}, null).loadClass(NAME));
            }

            for (String jar : List.of("app.jar", "fat.jar")) {
                Files.move(
                        root.resolve("next").resolve(jar),
                        root.resolve("replaced").resolve(jar),
                        StandardCopyOption.ATOMIC_MOVE);
            }
            compile(root.resolve("compiled"), 2);
            Files.move(root.resolve("moved"), root.resolve("retired"));
            Files.move(root.resolve("staged"), root.resolve("moved"));
            Files.delete(root.resolve("current"));
            Files.createSymbolicLink(root.resolve("current"), Path.of("two"));
            Files.createFile(root.resolve("kept/log"));

            System.out.println("class path: " + analysed(ofClassPath));
            for (int i = 0; i < names.size(); i++) {
                System.out.println(names.get(i) + ": " + analysed(loaded.get(i)));
            }
        }
    }
}
