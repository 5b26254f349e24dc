package io.rondo.hadoopclient;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import io.rondo.testing.Java17;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link HadoopProgram} in processes of its own, with the finished jar and nothing else of Rondo's. */
@Tag("full")
class ClientJarTest {
    private static final Path JAR = Path.of(System.getProperty("client.jar"));
    /** Loads the classes that Java before 17 would. */
    private static final String AS_OLD_JAVA = "-Djdk.util.jar.enableMultiRelease=false";

    private static ThreadCluster cluster;

    @TempDir
    Path directory;

    /** Class paths of Hadoop. */
    private enum Hadoop {
        /** With all its libraries, among them Netty and protobuf in Hadoop's versions. */
        CURRENT {
            @Override
            String classPath() {
                return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry ->
                                entry.endsWith(".jar") && !entry.contains("rondo-") && !entry.contains("grpc-"))
                        .collect(Collectors.joining(File.pathSeparator));
            }
        },
        /** Without the interfaces for leases, safe mode and bulk deletes. */
        OLDEST {
            @Override
            String classPath() {
                return System.getProperty("oldest.hadoop") + File.separator + "*";
            }
        };

        abstract String classPath();
    }

    @BeforeAll
    static void start() {
        cluster = ThreadCluster.start(MiniClusterSettings.small());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private record Result(int exitCode, String out, String err) {}

    private Result run(Hadoop hadoop, String task, String root, String... javaOptions)
            throws IOException, InterruptedException {
        String testClasses = HadoopProgram.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        List<String> command = new ArrayList<>(List.of(
                hadoop == Hadoop.CURRENT
                        ? Path.of(System.getProperty("java.home"), "bin", "java")
                                .toString()
                        : Java17.command(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        command.addAll(List.of(javaOptions));
        command.addAll(List.of(
                "-cp",
                String.join(File.pathSeparator, testClasses, JAR.toString(), hadoop.classPath()),
                HadoopProgram.class.getName(),
                task,
                root));
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            return new Result(process.waitFor(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
        }
    }

    private static String store(String path) {
        return "rondo://" + cluster.addresses() + path;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("smoke")
    void aProgramWorksWithoutASetting(Hadoop hadoop) throws Exception {
        Result result = run(hadoop, "files", store("/files-" + hadoop));
        assertEquals("renamed 5\nhello\ntrue\n", result.out(), result.err());
        assertTrue(!result.err().contains("Epoll"), result.err());
    }

    @ParameterizedTest
    @EnumSource
    void fileContextsThatNobodyClosesLeaveNoThread(Hadoop hadoop) throws Exception {
        Result result = run(hadoop, "contexts", store("/contexts-" + hadoop));
        assertEquals("few threads at once\nno thread is left\n", result.out(), result.err());
    }

    @ParameterizedTest
    @EnumSource
    void olderJavaRefusesOnlyThisScheme(Hadoop hadoop) throws Exception {
        Result local = run(hadoop, "files", directory.resolve("local").toUri().toString(), AS_OLD_JAVA);
        assertEquals("renamed 5\nhello\ntrue\n", local.out(), local.err());
        Result refused = run(hadoop, "files", store("/refused"), AS_OLD_JAVA);
        assertEquals(1, refused.exitCode());
        assertTrue(
                refused.err().contains("java.io.IOException: The jar with Rondo's client was packed anew"),
                refused.err());
    }

    @Test
    void theJarHasNoClassThatOthersMayHaveInAnotherVersion() throws IOException {
        try (JarFile jar = new JarFile(JAR.toFile())) {
            List<String> foreign = jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .filter(name -> !name.matches("(META-INF/versions/17/)?io/rondo/.*"))
                    .toList();
            assertEquals(List.of(), foreign);
            for (String name : List.of("RondoFileSystem", "RondoFs")) {
                byte[] forOldJava = jar.getInputStream(jar.getEntry("io/rondo/dfs/hadoop/" + name + ".class"))
                        .readAllBytes();
                assertEquals(52, forOldJava[7], "the class file's version, of Java 8");
            }
            assertEquals(
                    new TreeSet<>(List.of("META-INF/LICENSE", "META-INF/NOTICE")),
                    jar.stream()
                            .map(JarEntry::getName)
                            .filter(name -> name.matches("META-INF/(LICENSE|NOTICE)"))
                            .collect(Collectors.toCollection(TreeSet::new)));
        }
    }
}
