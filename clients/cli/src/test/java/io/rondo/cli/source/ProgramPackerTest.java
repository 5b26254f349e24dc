package io.rondo.cli.source;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.base.error.RondoException;
import io.rondo.cli.source.ProgramPacker.Packed;
import io.rondo.engine.planned.job.LoadedProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProgramPackerTest {
    @TempDir
    Path directory;

    @TempDir
    Path cache;

    private final List<ProgramPacker> packers = new ArrayList<>();

    static final class First implements Program {
        @Override
        public void define(Plan plan, Args args) {}
    }

    static final class Second implements Program {
        @Override
        public void define(Plan plan, Args args) {}
    }

    @AfterEach
    void close() {
        packers.forEach(ProgramPacker::close);
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void copy(Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        try (InputStream in = type.getClassLoader().getResourceAsStream(name)) {
            Files.write(write(name, ""), in.readAllBytes());
        }
    }

    private Packed pack(Path program, List<Path> libraries, String... words) {
        ProgramPacker packer = new ProgramPacker(true, cache);
        packers.add(packer);
        return packer.pack(program, List.of(words), libraries);
    }

    private Packed pack(Path program, String... words) {
        return pack(program, List.of(), words);
    }

    private String refusal(String code, Path program, String... words) {
        RondoException e = assertThrows(RondoException.class, () -> pack(program, words));
        assertEquals(code, e.code(), e.getMessage());
        return e.getMessage();
    }

    private static Path jar(Packed packed) {
        return packed.classPath().get(0);
    }

    @Test
    void aFileMayHaveAnyNameAPackageAndAByteOrderMarkAndKeepsLinesAndParameters() throws Exception {
        Path source = write("my job.java", "\uFEFF" + """
                package a.b;
                import io.rondo.api.*;
                public class Size implements Program {
                    public void define(Plan sketch, Args args) { throw new IllegalStateException("süß"); }
                }
                """);
        Packed packed = pack(source, "in", "out");
        assertEquals("a.b.Size", packed.programClass());
        assertEquals(List.of("in", "out"), packed.arguments());
        try (LoadedProgram loaded = LoadedProgram.load(packed.classPath(), packed.programClass())) {
            Exception thrown = assertThrows(
                    IllegalStateException.class, () -> loaded.program().define(null, null));
            assertEquals("süß", thrown.getMessage());
            assertEquals("a.b.Size.define(my job.java:4)", thrown.getStackTrace()[0].toString());
            var define = loaded.program().getClass().getMethod("define", Plan.class, Args.class);
            assertEquals("sketch", define.getParameters()[0].getName());
        }
        close();
        assertFalse(Files.exists(jar(packed).getParent()));
    }

    @Test
    void aDirectoryBringsItsResourcesAndGivesTheSameBytesAnywhere() throws IOException {
        for (String copy : List.of("one/", "two/")) {
            write(copy + "a/Flow.java", """
                    package a;
                    import io.rondo.api.*;
                    import io.rondo.client.*;
                    public class Flow implements Workflow {
                        static class Part extends Base { public void define(Plan plan, Args args) {} }
                        public void run(Jobs jobs, Args args) { io.rondo.formats.Csv.class.getName(); }
                    }
                    """);
            write(copy + "a/Base.java", "package a; abstract class Base implements io.rondo.api.Program {}");
            write(copy + "a/words.txt", "a");
        }
        write("two/module-info.java", "module a {}");
        write("two/a/Stale.class", "left by javac");
        write("two/.git/HEAD", "hidden");
        Packed packed = pack(directory.resolve("two"));
        assertEquals("a.Flow", packed.programClass());
        try (ZipFile jar = new ZipFile(jar(packed).toFile())) {
            assertEquals(
                    List.of("a/Base.class", "a/Flow$Part.class", "a/Flow.class", "a/words.txt"),
                    jar.stream().map(ZipEntry::getName).toList());
        }
        assertArrayEquals(Files.readAllBytes(jar(pack(directory.resolve("one")))), Files.readAllBytes(jar(packed)));
    }

    @Test
    void sourcesSeeLibrariesWhoseProcessorsDoNotRun() throws IOException {
        write("library/Base.java", """
                public class Base implements io.rondo.api.Program {
                    public void define(io.rondo.api.Plan plan, io.rondo.api.Args args) {}
                }
                """);
        write("library/META-INF/services/javax.annotation.processing.Processor", "Missing");
        write("library/META-INF/services/com.sun.source.util.Plugin", "Missing");
        Path library = jar(pack(directory.resolve("library")));
        Packed packed = pack(write("Own.java", "class Own extends Base {}"), List.of(library));
        assertEquals("Own", packed.programClass());
        assertEquals(library, packed.classPath().get(1));
    }

    @Test
    void aChangedSourceOrLibraryIsCompiledAgainAndNothingElse() throws IOException {
        Path limit = write(
                "Limit.java", "class Limit { static final int MOST = 1; public static void main(String[] a) {} }");
        Path source = write("Job.java", "class Job { int most = Limit.MOST; public static void main(String[] a) {} }");
        byte[] first = Files.readAllBytes(jar(pack(source, List.of(jar(pack(limit))))));
        assertArrayEquals(first, Files.readAllBytes(jar(pack(source, List.of(jar(pack(limit)))))));
        assertEquals(2, cache.toFile().list().length);

        Files.writeString(limit, Files.readString(limit).replace('1', '2'));
        assertFalse(Arrays.equals(first, Files.readAllBytes(jar(pack(source, List.of(jar(pack(limit))))))));
        refusal("compile-failed", source);
        refusal("compile-failed", source);
        assertEquals(4, cache.toFile().list().length);
    }

    @Test
    void errorsAreThoseOfJavac() throws IOException {
        Path source = write("Bad.java", "class Bad {\n    int a = \"\";\n}\n");
        assertEquals(source + """
                :2: error: incompatible types: String cannot be converted to int
                    int a = "";
                            ^
                1 error""", refusal("compile-failed", source));
        Files.writeString(source, "class Bad {\n// süß\n}", StandardCharsets.ISO_8859_1);
        assertTrue(refusal("compile-failed", source).startsWith(source + ":2: error: this is not UTF-8."));
    }

    @Test
    void oneOfSeveralProgramsIsNamedOrInTheManifest() throws IOException {
        copy(ProgramPackerTest.class);
        copy(First.class);
        assertEquals(First.class.getName(), pack(directory, "in").programClass());
        copy(Second.class);
        assertTrue(refusal("program-ambiguous", directory, "in")
                .endsWith(":\n  " + First.class.getCanonicalName() + "\n  " + Second.class.getCanonicalName()));
        for (String name : List.of("Second", Second.class.getName(), Second.class.getCanonicalName())) {
            Packed packed = pack(directory, name, "in");
            assertEquals(Second.class.getName(), packed.programClass());
            assertEquals(List.of("in"), packed.arguments());
        }
        write("META-INF/MANIFEST.MF", "Main-Class: " + Second.class.getName() + "\n");
        assertEquals(Second.class.getName(), pack(directory, "in").programClass());
    }

    @Test
    void whatHoldsNoProgramIsRefused() throws IOException {
        refusal("jar-missing", directory.resolve("Missing.java"));
        Path data = write("data.txt", "");
        refusal("jar-missing", directory);
        copy(First.class);
        assertTrue(refusal("program-missing", directory.resolve("io")).contains("at which the packages begin"));
        try (RandomAccessFile sparse = new RandomAccessFile(data.toFile(), "rw")) {
            sparse.setLength(257L << 20);
        }
        assertTrue(refusal("directory-too-large", directory).contains(data.toString()));
    }
}
