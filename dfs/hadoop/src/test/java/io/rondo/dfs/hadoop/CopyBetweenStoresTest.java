package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileChecksum;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.util.ToolRunner;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Copies with {@code bin/fs -cp} between this store, a real HDFS and local files, and compares the checksum that all
 * three support.
 */
@Tag("full")
class CopyBetweenStoresTest {
    private static final int[] LENGTHS = {0, 1, 511, 512, 513, 300_000};

    @TempDir
    static java.nio.file.Path directory;

    private static Configuration conf;
    private static String hdfs;
    private static String rondo;
    private static String local;

    @BeforeAll
    static void start() throws IOException {
        conf = new Configuration(
                new RondoContract(new Configuration()).getTestFileSystem().getConf());
        // A client that an earlier test has left in Hadoop's cache would ignore the mode of checksums.
        conf.setBoolean("fs.hdfs.impl.disable.cache", true);
        conf.set(CompositeCrc.HDFS_MODE_KEY, CompositeCrc.HDFS_MODE);
        hdfs = SharedHdfs.cluster().getURI() + "/between";
        SharedHdfs.client().mkdirs(new Path(hdfs));
        rondo = "rondo://" + conf.get("rondo.cluster") + "/between";
        local = "file:" + directory.resolve("local");
    }

    private static FileSystem system(String path) throws IOException {
        return new Path(path).getFileSystem(conf);
    }

    private static void write(String path, byte[] content) throws IOException {
        try (FSDataOutputStream out = system(path).create(new Path(path))) {
            out.write(content, 0, content.length / 2);
            out.hflush(); // so that the file has more than one chunk here
            out.write(content, content.length / 2, content.length - content.length / 2);
        }
    }

    private static byte[] content(int length) {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        return content;
    }

    private static int shell(String... words) throws Exception {
        return ToolRunner.run(new Configuration(conf), new StoreShell(), words);
    }

    @Test
    void theChecksumEqualsThatOfHdfsForAnyBlockSize() throws IOException {
        for (int length : LENGTHS) {
            if (length == 0) {
                continue; // HDFS answers with another kind of checksum for a file without blocks
            }
            String name = "/checksum-" + length;
            write(rondo + name, content(length));
            write(hdfs + name, content(length));
            FileChecksum ours = system(rondo).getFileChecksum(new Path(rondo + name));
            FileChecksum theirs = system(hdfs).getFileChecksum(new Path(hdfs + name));
            assertEquals(theirs, ours, name);
            assertEquals(
                    theirs.toString().replaceAll(".*:", ""), ours.toString().replaceAll(".*:", ""));
            long part = Math.max(1, length / 3);
            assertEquals(
                    system(hdfs).getFileChecksum(new Path(hdfs + name), part),
                    system(rondo).getFileChecksum(new Path(rondo + name), part),
                    name);
        }
        assertNotEquals(
                system(rondo).getFileChecksum(new Path(rondo + "/checksum-511")),
                system(rondo).getFileChecksum(new Path(rondo + "/checksum-512")));
    }

    @Test
    void aTreeIsUnchangedAfterCopiesBetweenAllStores() throws Exception {
        for (int length : LENGTHS) {
            write(local + "/tree/d" + length % 2 + "/f" + length, content(length));
        }
        assertEquals(0, shell("-cp", local + "/tree", rondo + "/tree"));
        assertEquals(0, shell("-cp", rondo + "/tree", hdfs + "/tree"));
        assertEquals(0, shell("-cp", "-p", hdfs + "/tree", rondo + "/again"));
        assertEquals(0, shell("-cp", rondo + "/again/d*", local + "/tree/d0"), "into a directory, by a pattern");
        for (int length : LENGTHS) {
            Path copy = new Path(local + "/tree/d0/d" + length % 2 + "/f" + length);
            assertEquals(
                    CompositeCrc.of(system(rondo), new Path(rondo + "/again/d" + length % 2 + "/f" + length)),
                    CompositeCrc.of(system(local), copy));
        }
        assertEquals(1, shell("-cp", rondo + "/again", local + "/tree/d0/d1/f1"), "refused, not verified");
    }

    @Test
    void aDifferentCopyIsReported() throws IOException {
        write(rondo + "/good/f", content(1_000));
        CopyVerifier verifier = CopyVerifier.before(conf, "-cp", "-f", rondo + "/good", hdfs + "/bad");
        byte[] wrong = content(1_000);
        wrong[700] ^= 1;
        write(hdfs + "/bad/f", wrong);
        ByteArrayOutputStream complaints = new ByteArrayOutputStream();
        assertFalse(verifier.passes(new PrintStream(complaints, true, StandardCharsets.UTF_8)));
        assertTrue(complaints.toString(StandardCharsets.UTF_8).contains("/bad/f': differs from"), complaints::toString);
        write(hdfs + "/bad/f", content(1_000));
        assertTrue(verifier.passes(System.err));
    }
}
