package io.rondo.cli.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.engine.ReproducibleJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilationKeyTest {
    @TempDir
    Path directory;

    private final Set<String> seen = new HashSet<>();

    private boolean isNew(Path source, List<Path> own, String... options) throws IOException {
        return seen.add(CompilationKey.of(List.of(new SourceFile(source)), List.of(), own, List.of(options))
                .orElseThrow());
    }

    @Test
    void followsTextsNamesOptionsAndTheClassPath() throws IOException {
        Path source = Files.writeString(directory.resolve("A.java"), "class A {}");
        Path jar = Files.writeString(directory.resolve("rondo.jar"), "one");
        Path classes = Files.createDirectories(directory.resolve("classes/a")).getParent();
        Path type = Files.writeString(classes.resolve("a/B.class"), "b");
        List<Path> own = List.of(jar, classes);
        assertTrue(isNew(source, own));
        assertFalse(isNew(Files.writeString(source, "class A {}"), own));
        assertTrue(isNew(Files.writeString(source, "class B {}"), own));
        assertTrue(isNew(Files.copy(source, directory.resolve("B.java")), own));
        assertTrue(isNew(source, own, "-g"));
        assertTrue(isNew(source, List.of(classes, jar)));

        Files.writeString(type, "longer");
        assertTrue(isNew(source, own));
        Path upgrade = Files.writeString(directory.resolve("upgrade.jar"), "two");
        Files.setLastModifiedTime(upgrade, Files.getLastModifiedTime(jar));
        Files.move(upgrade, jar, StandardCopyOption.REPLACE_EXISTING);
        assertTrue(isNew(source, own));
    }

    @Test
    void thereIsNoneIfALibraryNamesOtherJars() throws IOException {
        Path library = directory.resolve("library.jar");
        ReproducibleJar.write("META-INF/MANIFEST.MF", "Class-Path: other.jar\n".getBytes(UTF_8), library);
        assertEquals(Optional.empty(), CompilationKey.of(List.of(), List.of(library), List.of(), List.of()));
    }
}
