package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code hdfs:} on a real HDFS with one name node and one data node. */
@Tag("full")
class HadoopStorageTest extends StorageContract {
    private static MiniDFSCluster hdfs;

    @BeforeAll
    static void start() throws IOException {
        hdfs = SharedHdfs.cluster();
    }

    @Override
    OutputStorage storage() {
        return new HadoopStorage(new Configuration());
    }

    @Override
    String root() {
        return hdfs.getURI().toString();
    }

    @Test
    void aFileHasASliceForEachBlockWithItsHosts() throws IOException {
        FileSystem system = SharedHdfs.client();
        system.create(new Path("/blocks")).close();
        try (var out = system.append(new Path("/blocks"))) {
            out.write(new byte[(2 << 20) + 1]);
        }
        Entry file = storage().stat(root() + "/blocks").orElseThrow();
        List<FileSlice> slices = storage().blocks(file);
        assertEquals(
                List.of(1L << 20, 1L << 20, 1L),
                slices.stream().map(FileSlice::length).toList());
        slices.forEach(slice -> assertEquals(1, slice.hosts().size()));
    }

    @Test
    void aNewFileFollowsTheClientsSettings(@TempDir File site) throws IOException {
        Configuration settings = new Configuration(false);
        settings.set("dfs.replication", "2");
        settings.set("dfs.blocksize", "3m");
        settings.set("dfs.checksum.type", "CRC32");
        settings.set("dfs.bytes-per-checksum", "1024");
        try (OutputStream out = new FileOutputStream(new File(site, "hdfs-site.xml"))) {
            settings.writeXml(out);
        }
        assertEquals(
                List.of(2L, 3L << 20, "CRC32:1024"),
                layoutOfNewFile(new HadoopStorage(SiteConfiguration.of(site)), "/as-the-client-says"));
    }

    @Test
    void withoutThemItFollowsTheNameNodes() throws IOException {
        assertEquals(List.of(1L, 1L << 20, "CRC32C:512"), layoutOfNewFile(storage(), "/as-the-server-says"));
    }

    private List<Object> layoutOfNewFile(OutputStorage storage, String path) throws IOException {
        try (var file = storage.create(root() + path)) {
            file.write(new byte[1], 0, 1);
        }
        var status = SharedHdfs.client().getFileStatus(new Path(path));
        var checksum = SharedHdfs.client().getFileChecksum(new Path(path)).getChecksumOpt();
        return List.of((long) status.getReplication(), status.getBlockSize(), checksum.toString());
    }

    /** Copying tools preserve modification times, so time and length alone do not identify a file. */
    @Test
    void aFileReplacedByOneOfItsLengthAndTimeIsNoticed() throws IOException {
        FileSystem system = SharedHdfs.client();
        Path path = new Path("/replaced");
        for (int i = 0; i < 2; i++) {
            try (var out = system.create(new Path("/new-" + i))) {
                out.write(new byte[] {(byte) i});
            }
            system.setTimes(new Path("/new-" + i), 1_000_000, -1);
        }
        system.rename(new Path("/new-0"), path);
        Entry before = storage().stat(root() + path).orElseThrow();
        system.delete(path, false);
        system.rename(new Path("/new-1"), path);
        FileSlice slice = new FileSlice(before.uri(), before.identity(), 0, 1, 1, List.of());
        assertThrows(IOException.class, () -> storage().open(slice));
    }

    @Test
    void aPathWithoutAHostIsWrittenOnTheDefaultFileSystem() throws IOException {
        Configuration configuration = new Configuration();
        FileSystem.setDefaultUri(configuration, hdfs.getURI());
        OutputStorage storage = new HadoopStorage(configuration);

        storage.create("hdfs:/without-host").close();
        storage.move("hdfs:/without-host", "hdfs:/moved-without-host");

        assertTrue(storage().stat(root() + "/moved-without-host").isPresent());
    }

    @Test
    void aNameserviceOfTheSiteIsReached(@TempDir File site) throws IOException {
        Configuration service = new Configuration(false);
        service.set("dfs.nameservices", "ns1");
        service.set("dfs.ha.namenodes.ns1", "a,b");
        service.set("dfs.namenode.rpc-address.ns1.a", hdfs.getURI().getAuthority());
        service.set("dfs.namenode.rpc-address.ns1.b", hdfs.getURI().getAuthority());
        service.set("dfs.client.failover.proxy.provider.ns1", ConfiguredFailoverProxyProvider.class.getName());
        try (OutputStream out = new FileOutputStream(new File(site, "hdfs-site.xml"))) {
            service.writeXml(out);
        }
        OutputStorage storage = new HadoopStorage(SiteConfiguration.of(site));

        storage.create("hdfs://ns1/by-nameservice").close();
        storage.move("hdfs://ns1/by-nameservice", "hdfs://ns1/moved-by-nameservice");

        assertTrue(storage.stat("hdfs://ns1/moved-by-nameservice").isPresent());
        assertTrue(storage().stat(root() + "/moved-by-nameservice").isPresent());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 1 << 20, (1 << 20) + 10})
    void anOpenFileIsReadAsItWasListedAlsoAfterItHasGrownOrIsClosed(int length) throws IOException {
        String uri = root() + "/open-" + length;
        Entry last;
        try (var out = SharedHdfs.client().create(new Path(uri))) {
            for (int piece : new int[] {length - 5, 5}) {
                out.write(new byte[piece]);
                out.hflush();
            }
            Entry listed = storage().stat(uri).orElseThrow();
            out.write(1);
            out.hflush();
            assertEquals(
                    length,
                    storage().blocks(listed).stream()
                            .mapToLong(FileSlice::length)
                            .sum());
            assertEquals(length, storage().readStart(listed, Integer.MAX_VALUE).length);
            last = storage().stat(uri).orElseThrow();
        }
        assertEquals(1, storage().readStart(last, Integer.MAX_VALUE)[length]);
    }
}
