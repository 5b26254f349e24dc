package io.rondo.mapreduce.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.engine.ReproducibleJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

class LibraryOrderTest {
    private static final String OF_LANG = "org.apache.commons.lang3.time.StopWatch";
    private static final String OF_GUAVA = "com.google.common.base.Objects";

    @TempDir
    Path directory;

    /** With a jar that has one empty class of each library, and says that its Commons Lang has this version. */
    private HadoopClassLoader loader(String order, String version) throws IOException {
        Path contents = directory.resolve("contents");
        for (String name : List.of(OF_LANG, OF_GUAVA)) {
            ClassWriter empty = new ClassWriter(0);
            empty.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name.replace('.', '/'), null, "java/lang/Object", null);
            Path file = contents.resolve(name.replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, empty.toByteArray());
        }
        Path maven = Files.createDirectories(contents.resolve("META-INF/maven/org.apache.commons/commons-lang3"));
        Files.writeString(maven.resolve("pom.properties"), "version=" + version);
        Path jar = directory.resolve("brought.jar");
        ReproducibleJar.write(ReproducibleJar.filesOf(contents), jar);
        HadoopClassLoader loader =
                HadoopClassLoader.of(List.of(), List.of(jar), getClass().getClassLoader());
        loader.setOrder(LibraryOrder.of(order));
        return loader;
    }

    @ParameterizedTest
    @CsvSource({
        ", 3.4, false, true",
        ", 3.100.1, true, true",
        ", unknown, true, true",
        "true, 3.4, true, true",
        "false, 3.100, false, false"
    })
    void theSettingAndTheVersionsDecide(String order, String version, boolean ownLang, boolean ownGuava)
            throws Exception {
        try (HadoopClassLoader loader = loader(order, version)) {
            assertEquals(ownLang, loader.equals(loader.loadClass(OF_LANG).getClassLoader()));
            assertEquals(ownGuava, loader.equals(loader.loadClass(OF_GUAVA).getClassLoader()));
        }
    }

    @Test
    void aMissingMethodIsTracedToItsJar() throws Exception {
        try (HadoopClassLoader loader = loader(null, "3.4")) {
            assertEquals(
                    Optional.of(OF_GUAVA + " is from the job's brought.jar. For Hadoop's version, give -D"
                            + " mapreduce.job.user.classpath.first=false before the jar."),
                    LibraryOrder.advice(new NoSuchMethodError("'java.lang.String " + OF_GUAVA + ".gone()'"), loader));
            String advice = LibraryOrder.advice(new NoSuchMethodError("'long " + OF_LANG + ".gone()'"), loader)
                    .orElseThrow();
            assertTrue(advice.matches(".* is from Hadoop's commons-lang3-.*first=true before the jar."), advice);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "com.google.inject.Guice",
                "org.codehaus.jettison.json.JSONObject",
                "org.apache.hadoop.mapred.YARNRunner"
            })
    void aThinJarFindsWhatHadoopProvides(String name) throws Exception {
        try (HadoopClassLoader loader = loader(null, "3.4")) {
            assertEquals(name, loader.loadClass(name).getName());
        }
    }
}
