package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Class paths for processes that start often, and so from an archive of classes. */
public final class ClassPaths {
    private ClassPaths() {}

    /** That of this process with its directories packed, since the JVM archives no classes from those. */
    public static String ofJars(Path directory) {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
                String jar = directory.resolve(jars.size() + ".jar").toString();
                assertEquals(
                        0,
                        ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, "c0Mf", jar, "-C", entry, "."));
                jars.add(jar);
            } else if (entry.endsWith(".jar")) {
                jars.add(entry);
            }
        }
        return String.join(File.pathSeparator, jars);
    }
}
