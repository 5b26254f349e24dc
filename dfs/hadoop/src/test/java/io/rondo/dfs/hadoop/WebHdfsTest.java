package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.config.Settings;
import io.rondo.base.rpc.Address;
import io.rondo.dfs.client.FileStore;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.web.WebServer;
import io.rondo.web.pages.ClusterClients;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RemoteIterator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the store with Hadoop's own client for {@code webhdfs:}. */
@Tag("full")
class WebHdfsTest {
    private static final int CHUNK = 1 << 20;

    private static MiniCluster cluster;
    private static WebServer server;
    private static FileSystem web;

    @BeforeAll
    static void start() throws Exception {
        cluster = MiniCluster.start(MiniClusterSettings.small().with(Settings.of(Map.of("rondo.chunk-size", "1m"))));
        server = WebServer.start(
                new Address("127.0.0.1", 0),
                "localhost",
                "",
                new ClusterClients(
                        cluster.store(),
                        cluster.protocols().jobs(),
                        cluster.protocols().namespace()),
                () -> true);
        web = FileSystem.newInstance(URI.create("webhdfs://" + server.address()), new Configuration());
    }

    @AfterAll
    static void stop() throws Exception {
        web.close();
        server.close();
        cluster.close();
    }

    private static byte[] write(String path, int length) throws Exception {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        try (FileStore.StoreOutput out = cluster.store().create(path, true)) {
            out.write(content, 0, length);
        }
        return content;
    }

    /** So {@code -checksum} and DistCp can compare a file here with one on HDFS. */
    @Test
    void checksumsAreThoseOfHdfs() throws Exception {
        try (FileSystem hdfs = SharedHdfs.client()) {
            for (int length : new int[] {0, 1, 511, 512, 700_001, CHUNK, CHUNK + 1, 3 * CHUNK, 3 * CHUNK + 777}) {
                Path path = new Path("/sum-" + length);
                byte[] content = write(path.toString(), length);
                try (OutputStream out = hdfs.create(path)) {
                    out.write(content);
                }
                assertEquals(hdfs.getFileChecksum(path), web.getFileChecksum(path), () -> length + " bytes");
            }
        }
    }

    @Test
    void blocksAreLocated() throws Exception {
        Path path = new Path("/located");
        byte[] content = write("/located", 2 * CHUNK + 5);
        BlockLocation[] blocks = web.getFileBlockLocations(web.getFileStatus(path), 0, Long.MAX_VALUE);
        assertArrayEquals(
                new long[] {0, CHUNK, 2 * CHUNK},
                Arrays.stream(blocks).mapToLong(BlockLocation::getOffset).toArray());
        assertEquals(1, blocks[0].getHosts().length);
        assertEquals(1, web.getFileBlockLocations(path, CHUNK, 10).length);
        try (InputStream in = web.open(path)) {
            assertArrayEquals(content, in.readAllBytes());
        }
    }

    @Test
    void largeDirectoriesAreListedInParts() throws Exception {
        TreeSet<String> names = new TreeSet<>();
        for (int i = 0; i < 2_001; i++) {
            names.add("n" + i);
            cluster.store().mkdirs("/large/n" + i);
        }
        TreeSet<String> listed = new TreeSet<>();
        RemoteIterator<?> children = web.listStatusIterator(new Path("/large"));
        while (children.hasNext()) {
            listed.add(((org.apache.hadoop.fs.FileStatus) children.next())
                    .getPath()
                    .getName());
        }
        assertEquals(names, listed);
    }
}
