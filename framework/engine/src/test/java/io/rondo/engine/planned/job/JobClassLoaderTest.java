package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.api.Program;
import io.rondo.mine.Service;
import io.rondo.mine.Service.EnginesProvider;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests whether a job's classes and resources come from its jars or from the engine. */
class JobClassLoaderTest {
    private static final String SERVICE = "META-INF/services/" + Service.class.getName();

    @TempDir
    Path directory;

    private static String file(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    private URL jar(String name, String provider, Class<?>... types) throws IOException {
        Path jar = directory.resolve(name);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : types) {
                out.putNextEntry(new JarEntry(file(type)));
                try (InputStream in = type.getClassLoader().getResourceAsStream(file(type))) {
                    in.transferTo(out);
                }
            }
            out.putNextEntry(new JarEntry(SERVICE));
            out.write(provider.getBytes(StandardCharsets.UTF_8));
        }
        return jar.toUri().toURL();
    }

    private static List<String> providers(ClassLoader loader) throws ClassNotFoundException {
        List<String> providers = new ArrayList<>();
        for (Object provider : ServiceLoader.load(loader.loadClass(Service.class.getName()), loader)) {
            providers.add(provider.getClass().getSimpleName());
        }
        return providers;
    }

    @Test
    void aJobUsesItsOwnClassesAndProviders() throws Exception {
        URL engines = jar("engine.jar", EnginesProvider.class.getName());
        URL jobs = jar("job.jar", Service.Provider.class.getName(), Service.class, Service.Provider.class);
        try (JobClassLoader engine =
                        new JobClassLoader(List.of(engines), getClass().getClassLoader());
                JobClassLoader job = new JobClassLoader(List.of(jobs), engine)) {
            assertEquals(List.of("EnginesProvider"), providers(engine));
            assertNotSame(Service.class, job.loadClass(Service.class.getName()));
            assertEquals(List.of("Provider"), providers(job));
        }
    }

    @Test
    void aSharedServiceHasAllProvidersWithTheJobsFirst() throws Exception {
        URL engines = jar("engine.jar", EnginesProvider.class.getName());
        URL jobs = jar("job.jar", Service.Provider.class.getName());
        try (JobClassLoader engine =
                        new JobClassLoader(List.of(engines), getClass().getClassLoader());
                JobClassLoader job = new JobClassLoader(List.of(jobs), engine)) {
            assertSame(Service.class, job.loadClass(Service.class.getName()));
            assertEquals(List.of("Provider", "EnginesProvider"), providers(job));
        }
    }

    /** Libraries that both the engine and programs use, often in versions that do not fit each other. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "com.google.common.collect.ImmutableList",
                "com.google.protobuf.Message",
                "com.fasterxml.jackson.databind.ObjectMapper",
                "io.grpc.Channel",
                "io.netty.buffer.ByteBuf",
                "org.apache.commons.lang3.StringUtils",
                "org.apache.hadoop.conf.Configuration",
                "org.apache.log4j.Logger",
                "org.objectweb.asm.ClassReader",
                "org.slf4j.Logger",
                "kotlin.Unit",
                "scala.Option",
                "javax.inject.Inject",
                "io.rondo.mine.Words",
                "Unnamed"
            })
    void aLibraryInTheJobsJarsIsUsedInItsOwnVersion(String name) throws Exception {
        Path classes = Files.createDirectories(directory.resolve("classes"));
        int dot = name.lastIndexOf('.');
        Path source = directory.resolve(name.substring(dot + 1) + ".java");
        Files.writeString(
                source,
                (dot < 0 ? "" : "package " + name.substring(0, dot) + "; ") + "public class " + name.substring(dot + 1)
                        + " {}");
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", "", "-d", classes.toString(), source.toString()));
        try (JobClassLoader job =
                new JobClassLoader(List.of(classes.toUri().toURL()), getClass().getClassLoader())) {
            assertSame(job, job.loadClass(name).getClassLoader());
            assertEquals(
                    classes.resolve(name.replace('.', '/') + ".class").toUri().toURL(),
                    job.getResource(name.replace('.', '/') + ".class"));
        }
    }

    @Test
    void theApiAndTheJdkAreShared() throws Exception {
        URL jobs = jar("job.jar", "", Program.class);
        try (JobClassLoader job = new JobClassLoader(List.of(jobs), getClass().getClassLoader())) {
            assertSame(Program.class, job.loadClass(Program.class.getName()));
            assertSame(java.sql.Driver.class, job.loadClass("java.sql.Driver"));
            assertSame(javax.xml.parsers.DocumentBuilder.class, job.loadClass("javax.xml.parsers.DocumentBuilder"));
        }
    }

    @Test
    void aJobsOwnSlf4jIsUsedOnlyIfItHasAProvider() throws Exception {
        List<URL> jars = List.of(
                LoggerFactory.class.getProtectionDomain().getCodeSource().getLocation(),
                directory.toUri().toURL());
        try (JobClassLoader job = new JobClassLoader(jars, getClass().getClassLoader())) {
            assertSame(LoggerFactory.class, job.loadClass(LoggerFactory.class.getName()));
        }
        Files.writeString(
                Files.createDirectories(directory.resolve("META-INF/services"))
                        .resolve("org.slf4j.spi.SLF4JServiceProvider"),
                "Own");
        try (JobClassLoader job = new JobClassLoader(jars, getClass().getClassLoader())) {
            assertSame(job, job.loadClass(LoggerFactory.class.getName()).getClassLoader());
        }
    }
}
