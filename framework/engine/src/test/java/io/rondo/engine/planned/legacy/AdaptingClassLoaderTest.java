package io.rondo.engine.planned.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.engine.recorded.Plans;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

class AdaptingClassLoaderTest {
    private static final String OLD = "job/Old.class";

    @TempDir
    Path directory;

    /** A class whose {@code static Object use(Plan)} calls {@code plan.name(name)}, of a class or of an interface. */
    private static byte[] naming(String type, String name, boolean old) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, type, null, "java/lang/Object", null);
        writer.newConst(1L << 40); // takes two places in the constant pool
        MethodVisitor code = writer.visitMethod(
                Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "use", "(Lio/rondo/api/Plan;)Ljava/lang/Object;", null, null);
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitLdcInsn(name);
        code.visitMethodInsn(
                old ? Opcodes.INVOKEVIRTUAL : Opcodes.INVOKEINTERFACE,
                "io/rondo/api/Plan",
                "name",
                "(Ljava/lang/String;)Lio/rondo/api/Plan;",
                !old);
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
        return writer.toByteArray();
    }

    private static String nameGivenBy(Class<?> type) {
        Program program = (plan, args) -> {
            type.getMethod("use", Plan.class).invoke(null, plan);
            plan.read(Text.lines("in")).write(Text.values("out"));
        };
        return Plans.define(program, List.of()).name();
    }

    private Path jar(String headers, Map<String, byte[]> more) throws IOException {
        Path jar = Files.createDirectories(directory.resolve("a b+!")).resolve("job.jar");
        Map<String, byte[]> entries = new TreeMap<>(more);
        entries.put(OLD, naming("job/Old", "old", true));
        entries.put("job/New.class", naming("job/New", "new", false));
        byte[] manifest = ("Manifest-Version: 1.0\n" + headers + "\n").getBytes(StandardCharsets.UTF_8);
        try (var out =
                new JarOutputStream(Files.newOutputStream(jar), new Manifest(new ByteArrayInputStream(manifest)))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return jar;
    }

    private static AdaptingClassLoader loader(Path path) throws IOException {
        return new AdaptingClassLoader(new URL[] {path.toUri().toURL()}, Plan.class.getClassLoader());
    }

    /** An adapted class must look like one that the superclass has defined. */
    private static Class<?> assertAlike(ClassLoader loader, String oldName) throws Exception {
        Class<?> adapted = loader.loadClass("job.Old");
        Class<?> untouched = loader.loadClass("job.New");
        assertEquals(oldName, nameGivenBy(adapted));
        assertEquals("new", nameGivenBy(untouched));
        assertSame(untouched.getProtectionDomain(), adapted.getProtectionDomain());
        return adapted;
    }

    @Test
    void anAdaptedClassKeepsItsCodeSourceAndPackage() throws Exception {
        try (var loader = loader(jar("Implementation-Version: 7\nSealed: true", Map.of()))) {
            Package own = assertAlike(loader, "old").getPackage();
            assertEquals("7", own.getImplementationVersion());
            assertTrue(own.isSealed());
        }
    }

    @Test
    void aMultiReleaseJarGivesTheClassForThisJava() throws Exception {
        Map<String, byte[]> versions = Map.of(
                "META-INF/versions/11/" + OLD, naming("job/Old", "for 11", true),
                "META-INF/versions/999/" + OLD, naming("job/Old", "for 999", true));
        try (var loader = loader(jar("Multi-Release: true", versions))) {
            assertAlike(loader, "for 11");
        }
    }

    @Test
    void classesInADirectoryAreAdapted() throws Exception {
        Files.createDirectory(directory.resolve("job"));
        Files.write(directory.resolve(OLD), naming("job/Old", "old", true));
        Files.write(directory.resolve("job/New.class"), naming("job/New", "new", false));
        try (var loader = loader(directory)) {
            assertAlike(loader, "old");
        }
    }

    @Test
    @Tag("full")
    void aSignedJarKeepsItsSignersAndIsVerified() throws Exception {
        Path jar = jar("", Map.of());
        run("keytool -genkeypair -keyalg EC -dname CN=author -alias key -keystore keys -storepass secret");
        run("jarsigner -keystore keys -storepass secret job.jar key");
        try (var loader = loader(jar)) {
            assertEquals(1, assertAlike(loader, "old").getSigners().length);
        }
        try (var entries = FileSystems.newFileSystem(jar)) {
            Files.write(entries.getPath(OLD), naming("job/Old", "changed", true));
        }
        try (var loader = loader(jar)) {
            assertThrows(SecurityException.class, () -> loader.loadClass("job.Old"));
        }
    }

    private void run(String line) throws Exception {
        String[] words = line.split(" ");
        words[0] = Path.of(System.getProperty("java.home"), "bin", words[0]).toString();
        Process tool = new ProcessBuilder(words)
                .directory(directory.resolve("a b+!").toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, tool.waitFor(), said);
    }

    @Test
    void todaysClassesLoadWithoutAsm() throws Exception {
        URL[] rondo = Stream.of(Plan.class, AdaptingClassLoader.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (var engine = new URLClassLoader(rondo, ClassLoader.getPlatformClassLoader())) {
            Constructor<?> constructor = engine.loadClass(AdaptingClassLoader.class.getName())
                    .getDeclaredConstructor(URL[].class, ClassLoader.class);
            constructor.setAccessible(true);
            URL[] jars = {jar("", Map.of()).toUri().toURL()};
            try (var loader = (URLClassLoader) constructor.newInstance(jars, engine)) {
                assertSame(loader, loader.loadClass("job.New").getClassLoader());
                assertThrows(NoClassDefFoundError.class, () -> loader.loadClass("job.Old"));
            }
        }
    }

    @Test
    void noClassOfTodayIsTakenForAnOldOne() throws Exception {
        for (Class<?> type :
                List.of(Plan.class, Text.class, Plans.class, OldCalls.class, PendingSteps.class, EngineCodec.class)) {
            try (InputStream code = type.getResourceAsStream(type.getSimpleName() + ".class")) {
                assertFalse(OldReferences.occurIn(code.readAllBytes()), type::getName);
            }
        }
    }

    @Test
    void aTruncatedClassIsRefusedAsALinkageError() throws Exception {
        byte[] whole = naming("job/Old", "old", true);
        Files.createDirectory(directory.resolve("job"));
        for (int length = 0; length < whole.length; length++) {
            Files.write(directory.resolve(OLD), Arrays.copyOf(whole, length));
            try (var loader = loader(directory)) {
                assertThrows(LinkageError.class, () -> loader.loadClass("job.Old"), "length " + length);
            }
        }
    }
}
