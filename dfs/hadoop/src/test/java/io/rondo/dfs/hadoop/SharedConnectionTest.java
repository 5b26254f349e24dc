package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.EnumSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LeaseRecoverable;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SharedConnectionTest {
    private static ThreadCluster cluster;
    private static String address;

    @BeforeAll
    static void start() {
        cluster = ThreadCluster.start(MiniClusterSettings.small());
        address = cluster.addresses().split(",")[0];
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static FileSystem connect(String authority, Configuration conf) throws IOException {
        return FileSystem.newInstance(URI.create("rondo://" + authority + "/"), conf);
    }

    @Test
    void aClosedFileSystemDoesNotCloseAnEqualOne() throws IOException {
        Configuration conf = new Configuration();
        FileSystem one = connect(address, conf);
        FileSystem other = connect(address, conf);
        assertInstanceOf(LeaseRecoverable.class, one);
        one.close();
        one.close();
        assertTrue(other.exists(new Path("/")));
        assertEquals(
                "Filesystem closed",
                assertThrows(IOException.class, () -> one.exists(new Path("/"))).getMessage());
        other.close();
        try (FileSystem again = connect(address, conf)) {
            assertTrue(again.exists(new Path("/")));
        }
    }

    /** A stream must not lose its connection when the file system that opened it is garbage collected. */
    @Test
    void aStreamOutlivesItsFileContext() throws Exception {
        Path path = new Path("rondo://" + address + "/outlives");
        byte[] content = new byte[3 << 20];
        content[content.length - 1] = 7;
        try (OutputStream out = FileContext.getFileContext(path.toUri())
                .create(path, EnumSet.of(CreateFlag.CREATE, CreateFlag.OVERWRITE))) {
            collectGarbage();
            out.write(content);
        }
        try (InputStream in = FileContext.getFileContext(path.toUri()).open(path)) {
            collectGarbage();
            assertArrayEquals(content, in.readAllBytes());
        }
    }

    /** Returns when an object that was unreachable before has been cleaned. */
    private static void collectGarbage() throws InterruptedException {
        var queue = new java.lang.ref.ReferenceQueue<Object>();
        var reference = new java.lang.ref.PhantomReference<>(new Object(), queue);
        do {
            System.gc();
        } while (queue.remove(100) == null);
        assertTrue(reference.refersTo(null));
    }

    @Test
    void severalMastersAsTheDefaultFileSystem() throws IOException {
        Configuration conf = new Configuration();
        conf.set("fs.defaultFS", "rondo://127.0.0.1:1," + address);
        Path file = new Path("/several");
        try (FileSystem store = FileSystem.newInstance(conf)) {
            store.create(file, true).close();
            Path qualified = store.makeQualified(file);
            assertEquals("rondo://127.0.0.1:1/several", qualified.toString());
            assertTrue(store.exists(new Path("rondo://127.0.0.1:1," + address + "/several")));
            try (FileSystem ofPath = FileSystem.newInstance(qualified.toUri(), conf)) {
                assertTrue(ofPath.exists(qualified), "found through the address that is not in the path");
            }
        }
        FileContext context = FileContext.getFileContext(conf);
        assertEquals("rondo://127.0.0.1:1/several", context.makeQualified(file).toString());
        assertTrue(context.util().exists(file));
        assertTrue(context.util().exists(new Path("rondo://127.0.0.1:1," + address + "/several")));
        assertFalse(context.util().exists(new Path("/none")));
    }
}
