package io.rondo.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/new-job}, and the project that it makes. */
class NewJobTest {
    @TempDir
    Path directory;

    private record Ended(int exit, String output) {}

    private Ended bash(Path where, String command) throws IOException, InterruptedException {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", command).directory(where.toFile());
        bash.environment().put("MAVEN_OPTS", "-Dmaven.repo.local=" + directory.resolve("m2"));
        Process process = bash.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ended(process.waitFor(), output);
    }

    private void assertRefused(String arguments, String message) throws IOException, InterruptedException {
        Path here = Path.of("../..").toAbsolutePath().normalize();
        Ended refused = bash(directory, "'" + here + "/bin/new-job' " + arguments);
        assertEquals(2, refused.exit(), refused.output());
        assertTrue(refused.output().contains(message), refused.output());
    }

    /** Nothing is built before the directory is known to be usable. */
    @Test
    void aDirectoryThatCannotTakeAProjectIsRefused() throws Exception {
        Path precious = Files.createDirectories(directory.resolve("there")).resolve("precious");
        Files.writeString(precious, "mine");
        assertRefused("there", "there is not empty, and nothing in it was touched.");
        assertRefused("there/precious", "precious is a file.");
        assertRefused("there/precious/new", "precious is a file, so there can be no");
        assertRefused(".", "is not empty");
        assertRefused("''", "usage: bin/new-job [--json] DIR");
        assertRefused("a b", "usage: bin/new-job [--json] DIR");
        assertRefused("--overwrite there", "Unknown option --overwrite.");
        assertEquals("mine", Files.readString(precious));
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(directory.resolve("there")), left.toList());
        }
    }

    /** The user's local repository without Rondo's artifacts, so that the ones of a test never get there. */
    private void linkLocalRepository() throws IOException {
        Path users =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        Path own = Files.createDirectories(directory.resolve("m2/io")).getParent();
        for (String group : List.of("", "io")) {
            try (Stream<Path> below = Files.list(users.resolve(group))) {
                for (Path path : (Iterable<Path>) below::iterator) {
                    String name = path.getFileName().toString();
                    if (!name.equals("io") && !name.equals("rondo")) {
                        Files.createSymbolicLink(own.resolve(group).resolve(name), path);
                    }
                }
            }
        }
    }

    @AfterEach
    void unlink() throws IOException {
        try (Stream<Path> all = Files.walk(directory, 3)) {
            for (Path link : all.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    private String succeed(Path where, String command) throws IOException, InterruptedException {
        Ended ended = bash(where, command);
        assertEquals(0, ended.exit(), command + "\n" + ended.output());
        return ended.output();
    }

    /**
     * Runs the commands that are printed, in a copy of the sources, as a build must not touch the classes of this test.
     */
    @Test
    @Tag("process")
    void theProjectBuildsRunsAndTests() throws Exception {
        linkLocalRepository();
        Path clone = Files.createDirectories(directory.resolve("a clone"));
        succeed(
                Path.of("../.."),
                "tar --exclude=target --exclude=.rondo --exclude=./.git -cf - . | tar -xf - -C '" + clone + "'");
        String output = succeed(clone, "bin/new-job '../my first-job'");
        List<String> commands = output.lines()
                .filter(line -> line.startsWith("  "))
                .map(String::strip)
                .toList();
        assertEquals(3, commands.size(), output);

        succeed(clone, commands.get(0));
        succeed(clone, commands.get(1));
        Path project = directory.resolve("my first-job");
        assertTrue(Files.readString(project.resolve("out/part-r-00000")).contains("WordCount`,\t"));

        String tests = succeed(clone, commands.get(2) + " -B");
        assertTrue(tests.contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0"), tests);
        String others = tests.replaceAll("\u001b\\[[0-9;]*m", "").replaceAll("(?m)^\\[INFO].*$", "");
        assertEquals("", others.strip(), "the engine logs nothing");

        succeed(project, "mvn -B -q dependency:build-classpath -DincludeScope=compile -Dmdep.outputFile=seen");
        String seen = Files.readString(project.resolve("seen"));
        List<Path> jars = Stream.of(seen.split(":")).sorted().map(Path::of).toList();
        assertEquals(
                List.of("rondo-api", "rondo-client", "rondo-formats", "rondo-iceberg", "rondo-jdbc"),
                jars.stream()
                        .map(jar -> jar.getFileName().toString().replaceFirst("-[0-9].*", ""))
                        .toList());
        try (JarFile jar = new JarFile(jars.get(0).toFile())) {
            assertEquals(
                    0,
                    jar.stream()
                            .filter(entry -> entry.getName().matches("io/rondo/(plan|engine)/.*"))
                            .count());
        }

        for (String[] name : new String[][] {{"42 Wörter", "job42wrter"}, {"new", "jobnew"}, {"日本", "job"}}) {
            succeed(directory, "'a clone/bin/new-job' '" + name[0] + "'");
            Path source = directory.resolve(name[0]).resolve("src/main/java/" + name[1] + "/WordCount.java");
            assertTrue(Files.readString(source).startsWith("package " + name[1] + ";"), name[0]);
        }
    }
}
