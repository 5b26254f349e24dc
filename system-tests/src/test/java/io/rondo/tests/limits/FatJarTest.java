package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.cli.SubmitCommand;
import io.rondo.client.Rondo;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.client.engine.StaleSignatures;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A jar into which a signed library was unpacked, with its signature files and under another manifest. */
@Tag("full")
class FatJarTest {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    /** Writes a resource of its jar. */
    public static final class Greeting implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(1, 1)).mapWithKey((n, none) -> text()).write(Text.values(args.get(0)));
        }

        private static String text() {
            try (InputStream in = Greeting.class.getResourceAsStream("/greeting")) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void itRunsFromTheCommandAndFromTheClient() throws Exception {
        Path jar = signedJar();
        assertFalse(StaleSignatures.occurIn(jar));
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            Files.writeString(entries.getPath("META-INF/MANIFEST.MF"), "Manifest-Version: 1.0\nCreated-By: shade\n");
        }

        SmallJvm.run(directory, LIMIT, SubmitCommand.class, "--quiet", "fat.jar", Greeting.class.getName(), "command");
        try (Rondo rondo = Rondo.embedded()) {
            rondo.job(Greeting.class, directory + "/client").jars(jar).submit().await();
        }

        assertEquals("hello\n", Files.readString(directory.resolve("command/part-m-00000")));
        assertEquals("hello\n", Files.readString(directory.resolve("client/part-m-00000")));
    }

    private Path signedJar() throws Exception {
        SortedMap<String, Path> files = new TreeMap<>();
        for (Class<?> type : List.of(FatJarTest.class, Greeting.class)) {
            String name = type.getName().replace('.', '/') + ".class";
            files.put(name, Path.of(type.getResource("/" + name).toURI()));
        }
        files.put("greeting", Files.writeString(directory.resolve("greeting"), "hello"));
        ReproducibleJar.write(files, directory.resolve("fat.jar"));
        tool("keytool -genkeypair -keyalg EC -dname CN=library -alias key -keystore keys -storepass secret");
        tool("jarsigner -keystore keys -storepass secret fat.jar key");
        return directory.resolve("fat.jar");
    }

    private void tool(String line) throws Exception {
        String[] words = line.split(" ", -1);
        words[0] = SmallJvm.tool(words[0]);
        SmallJvm.run(directory, LIMIT, List.of(words));
    }
}
