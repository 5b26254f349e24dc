package io.rondo.base.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two integrations: "bucket" has a provider for its scheme, and "table" builds on a class of "bucket". */
class IntegrationsTest {
    private static final ClassLoader ENGINE = IntegrationsTest.class.getClassLoader();

    @TempDir
    static Path directory;

    private static Path lib;

    private final Integrations integrations = Integrations.in(lib, ENGINE);
    private final ClassLoader parentOfJobs = integrations.extend(ENGINE);

    @BeforeAll
    static void install() throws IOException {
        lib = directory.resolve("my lib");
        Path bucket = write("Bucket.java", """
                package bucket;
                public class Bucket implements java.util.concurrent.Callable<ClassLoader>, java.io.Closeable {
                    public ClassLoader call() { return Thread.currentThread().getContextClassLoader(); }
                    public void close() throws java.io.IOException { throw new java.io.IOException("gone"); }
                }
                """);
        Path table = write("Table.java", "package table; public class Table extends bucket.Bucket {}");
        String classes = directory.resolve("classes").toString();
        Path root = write(
                "package-info.java",
                "@" + IntegrationRoot.class.getName() + "(callers = \"task\") package io.rondo.table;");
        String path = System.getProperty("java.class.path");
        run("javac", "-proc:none", "-cp", path, "-d", classes, bucket.toString(), table.toString(), root.toString());
        write("classes/META-INF/services/" + Callable.class.getName(), "bucket.Bucket");
        write(
                "my lib/bucket/integration.properties",
                "schemes = b, bs\npackages = bucket\nservices = " + Callable.class.getName());
        write("my lib/table/integration.properties", "packages = table, io.rondo.table");
        write("my lib/other/other.jar", "in a directory that is no integration");
        run("jar", "cf", lib + "/bucket/bucket.jar", "-C", classes, "bucket", "-C", classes, "META-INF");
        run("jar", "cf", lib + "/table/table.jar", "-C", classes, "table", "-C", classes, "io");
    }

    private static Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static void run(String tool, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }

    @Test
    void nothingIsLoadedForOtherSchemesAndClasses() {
        assertEquals(List.of("b", "bs"), integrations.schemes());
        assertEquals(List.of(lib.resolve("bucket/bucket.jar"), lib.resolve("table/table.jar")), integrations.jars());
        assertEquals(List.of(), integrations.providers(Callable.class, "ftp"));
        assertThrows(ClassNotFoundException.class, () -> parentOfJobs.loadClass("buckets.Bucket"));
        assertNull(parentOfJobs.getResource("bucket/Bucket.class"));
    }

    @Test
    void aSchemeLoadsItsIntegrationAlone() {
        assertEquals(1, integrations.providers(Callable.class, "bs").size());
        assertNotNull(parentOfJobs.getResource("bucket/Bucket.class"));
        assertNull(parentOfJobs.getResource("table/Table.class"));
    }

    @Test
    void onlyAListedServiceLoadsItsIntegration() {
        assertEquals(
                0, ServiceLoader.load(Runnable.class, parentOfJobs).stream().count());
        assertNull(parentOfJobs.getResource("bucket/Bucket.class"));
        assertEquals(
                1, ServiceLoader.load(Callable.class, parentOfJobs).stream().count());
        assertNull(parentOfJobs.getResource("table/Table.class"));
    }

    @Test
    void aClassLoadsItsIntegrationAndThoseThatItNeeds() throws Exception {
        Class<?> table = parentOfJobs.loadClass("table.Table");
        assertSame(parentOfJobs.loadClass("bucket.Bucket"), table.getSuperclass());
    }

    @Test
    void aMarkIsFoundWithoutLoadingOtherIntegrations() {
        for (String other : List.of("Table", "table.Table", "io.rondo.Table", "io.rondo.tables.task.Step")) {
            assertFalse(integrations.isMarked(other) || integrations.isCaller(other), other);
        }
        assertNull(parentOfJobs.getResource("table/Table.class"));

        assertTrue(integrations.isMarked("io.rondo.table.Table"));
        assertTrue(integrations.isCaller("io.rondo.table.task.Step"));
        assertFalse(integrations.isCaller("io.rondo.table.tasks.Step"));
        assertNull(parentOfJobs.getResource("bucket/Bucket.class"));
    }

    @Test
    void aProviderFindsItsClassesThroughTheThread() throws Exception {
        Callable<?> provider = integrations.providers(Callable.class, "b").get(0);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        assertSame(parentOfJobs, provider.call());
        assertSame(before, thread.getContextClassLoader());
        try (URLClassLoader job = new URLClassLoader(new URL[0], parentOfJobs)) {
            thread.setContextClassLoader(job);
            assertSame(job, provider.call());
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void aProviderKeepsItsOtherInterfacesAndItsExceptions() {
        Closeable provider =
                (Closeable) integrations.providers(Callable.class, "b").get(0);
        assertEquals("gone", assertThrows(IOException.class, provider::close).getMessage());
    }

    @Test
    void anApplicationKeepsItsClassLoaders() {
        ClassLoader own = ClassLoader.getPlatformClassLoader();
        assertSame(own, integrations.extend(own));
        assertSame(ENGINE, Integrations.installed().extend(ENGINE));
        assertSame(ENGINE, Integrations.in(directory.resolve("missing"), ENGINE).extend(ENGINE));
    }
}
