package io.rondo.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GivenFilesTest {
    @TempDir
    Path directory;

    @Test
    void aNameIsFoundInEachListAndForm() throws IOException {
        Path jar = Files.createFile(directory.resolve("my job.jar"));
        for (String list :
                new String[] {"spark.jars", "spark.files", "spark.yarn.dist.jars", "spark.yarn.dist.files"}) {
            for (String form : new String[] {
                jar.toString(), jar.toUri().toString(), "local:" + jar.toUri().getRawPath()
            }) {
                try (GivenFiles files = new GivenFiles(Map.of(list, "hdfs:/not-my%20job.jar," + form))) {
                    assertEquals(jar.toString(), files.locate("my job.jar"), list + " " + form);
                }
            }
        }
    }

    @Test
    void pathsAndOtherNamesStayAsTheyAre() {
        try (GivenFiles files = new GivenFiles(Map.of("spark.jars", "hdfs:/lib/job.jar,hdfs:/pom.xml"))) {
            for (String name : new String[] {"lib/job.jar", "other.jar", "pom.xml", ""}) {
                assertEquals(name, files.locate(name));
            }
        }
    }

    @Test
    void aFileThatOnlyTheClientHasIsExplained() {
        try (GivenFiles files = new GivenFiles(Map.of("spark.jars", directory.toUri() + "job.jar"))) {
            RondoException refusal = assertThrows(RondoException.class, () -> files.locate("job.jar"));
            assertTrue(refusal.getMessage().contains("does not copy local files to a driver"), refusal.getMessage());
        }
    }
}
