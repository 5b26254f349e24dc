package io.rondo.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/new-job} without a build; {@link FreshCloneTest} uses the project that it makes. */
class NewJobTest {
    @TempDir
    Path directory;

    private record Ended(int exit, String output) {}

    private Ended bash(Path where, String command) throws IOException, InterruptedException {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", command).directory(where.toFile());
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

    /** Returns the directory of the only artifact, whose jar has the given content. */
    private Path repository(String kind, String content) throws IOException, InterruptedException {
        Path repository = Files.createTempDirectory(directory, kind);
        Path release = Files.createDirectories(repository.resolve("io/rondo/rondo-api/7.0"));
        Files.writeString(release.resolve("rondo-api-7.0.pom"), """
                <groupId>io.rondo</groupId>
                <version>7.0</version>
                <groupId>org.other</groupId>
                <version>7.0</version>
                """);
        Files.writeString(release.resolve("rondo-api-7.0-authors.jar"), content);
        Files.writeString(release.resolve("rondo-api-7.0-authors.jar.sha1"), "checksum of " + content);
        Ended ended = bash(
                Path.of("../.."),
                "bash bin/lib/repository.sh " + kind + " '" + repository + "' 7.0 2025-01-01T00:00:00Z");
        assertEquals(new Ended(0, ""), ended);
        return release.getParent();
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void onlyTheArchiveServesTheReleaseWhichMavenKeepsForEver() throws Exception {
        assertEquals(List.of("0.7.0-SNAPSHOT", "7.0"), names(repository("archive", "classes")));
        Path ofClone = repository("clone", "classes");
        assertEquals(List.of("0.7.0-SNAPSHOT", "7.0-SNAPSHOT"), names(ofClone));
        assertEquals(
                "<version>7.0-SNAPSHOT</version>\n<version>7.0</version>\n",
                bash(ofClone, "grep version 7.0-SNAPSHOT/*.pom").output());
    }

    @Test
    void aSnapshotChangesItsNameExactlyWhenItsContentChanges() throws Exception {
        List<String> first = names(repository("archive", "classes").resolve("0.7.0-SNAPSHOT"));
        assertEquals(first, names(repository("archive", "classes").resolve("0.7.0-SNAPSHOT")));
        assertNotEquals(first, names(repository("archive", "other classes").resolve("0.7.0-SNAPSHOT")));
    }
}
