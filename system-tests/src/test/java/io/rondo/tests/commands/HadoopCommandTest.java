package io.rondo.tests.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.base.config.UserHome;
import io.rondo.dfs.hadoop.HdfsPaths;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What scripts and mrjob ask of {@code bin/hadoop} without a cluster. */
@Tag("own-jvm")
class HadoopCommandTest {
    private static String output(String line) throws Exception {
        return Commands.run(0, "hadoop " + line).path("output").asText();
    }

    @Test
    void itTellsHadoopsVersionAndClassPath() throws Exception {
        assertTrue(output("version").matches("(?s)Hadoop 3\\.\\d+\\.\\d+\\n.*"));
        assertTrue(output("classpath --glob")
                .contains(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0]));
        assertTrue(Commands.run(2, "hadoop distcp a b")
                .at("/failure/message")
                .asText()
                .contains("bin/hadoop jar"));
    }

    @Test
    void pathsAreLocalAndThoseOfHdfsLieInTheUsersDirectory(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "text");
        String own = "hdfs:///" + directory.getFileName();
        assertEquals("text", output("fs -cat " + file));
        output("fs -mkdir -p " + own);
        try {
            output("dfs -put " + file + " " + own);
            assertEquals(own + "/file\n", output("fs -find " + own + " -name file"));
            assertEquals(
                    "text",
                    Files.readString(UserHome.directory()
                            .resolve("hdfs")
                            .resolve(directory.getFileName())
                            .resolve("file")));
        } finally {
            output("fs -rm -r " + own);
        }
    }

    @Test
    void aFileOfSettingsChoosesTheFileSystem(@TempDir Path directory) throws Exception {
        Path local = Files.writeString(directory.resolve("file"), "text");
        Path settings = Files.writeString(
                directory.resolve("other.xml"),
                "<configuration><property><name>fs.defaultFS</name><value>other:///</value></property></configuration>");
        JsonNode failed = Commands.run(1, "hadoop fs -conf " + settings + " -rm " + local);
        assertTrue(failed.toString().contains("No FileSystem for scheme"), failed::toString);
        assertTrue(Files.exists(local));
    }

    @Test
    void onlyPathsWithoutAHostAreMoved() {
        assertEquals(
                List.of("R/a#a,R/b", "-Dk=R/", "hdfs://host/a", "webhdfs:///a"),
                HdfsPaths.moved(List.of("hdfs:///a#a,hdfs:/b", "-Dk=hdfs:///", "hdfs://host/a", "webhdfs:///a"), "R"));
        List<String> withOwnDefault = List.of("-D", "fs.defaultFS=hdfs://host", "hdfs:///a");
        assertEquals(withOwnDefault, HdfsPaths.moved(withOwnDefault, "R"));
    }
}
