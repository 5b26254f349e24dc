package io.rondo.tests.buckets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file system that only a job's jars have. It shows local files as {@code gs://lake/…}. */
@Tag("full")
@Tag("own-jvm")
class OtherFileSystemsTest {
    @TempDir
    static Path directory;

    private static String jar;
    private static String input;

    @BeforeAll
    static void makeJar() throws Exception {
        Path source = Files.writeString(directory.resolve("Lake.java"), """
                import java.io.IOException;
                import java.net.URI;
                import org.apache.hadoop.fs.*;
                public class Lake extends RawLocalFileSystem {
                    public String getScheme() { return "gs"; }
                    public URI getUri() { return URI.create("gs://lake"); }
                    public FileStatus getFileStatus(Path path) throws IOException {
                        FileStatus local = super.getFileStatus(path);
                        return new FileStatus(local.getLen(), local.isDirectory(), 1, 0, local.getModificationTime(), path);
                    }
                }
                """);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
        jar = directory.resolve("lake.jar").toString();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(Path.of(jar)))) {
            out.putNextEntry(new JarEntry("Lake.class"));
            Files.copy(directory.resolve("Lake.class"), out);
            out.putNextEntry(new JarEntry("META-INF/services/org.apache.hadoop.fs.FileSystem"));
            out.write("Lake\n".getBytes(UTF_8));
        }
        Files.writeString(Files.createDirectory(directory.resolve("in")).resolve("a.txt"), "one two two\n");
        input = "gs://lake" + directory.resolve("in");
    }

    @Test
    void itIsReadByTheJobsThatBringIt() throws Exception {
        Path out = directory.resolve("out");
        Printed.by("Submit", "--libjars", jar, "examples", "wordcount", input + "/*.txt", out.toString())
                .is(0);
        assertEquals(
                "one\t1\ntwo\t2\n",
                Printed.by("Fs", "-cat", out.toUri() + "/part-*").is(0));
        Printed.by("Show", "--libjars", jar, input).is(0, "one two two");

        Printed.by("Submit", "examples", "wordcount", input, out + "2").is(2, "gcs-connector", "--libjars");
    }

    @Test
    void anUnknownSchemeGetsGeneralAdvice() throws Exception {
        Printed.by("Show", "nothing://a/b").is(2, "There is no storage for nothing://a/b", "--libjars");
    }

    @Test
    void anOutputThereIsRefused() throws Exception {
        Path out = directory.resolve("refused");
        Printed.by("Submit", "--libjars", jar, "examples", "wordcount", input, "gs://lake" + out)
                .is(2, "gs: is only read");
        assertFalse(Files.exists(out));
    }
}
