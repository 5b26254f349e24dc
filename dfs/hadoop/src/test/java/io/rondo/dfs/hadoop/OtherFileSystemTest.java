package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.OutputFile;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.DelegateToFileSystem;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link HadoopStorage} on a file system of this test, which keeps local files. */
class OtherFileSystemTest {
    private static final String ROOT = "watched://bucket";
    private static final List<WeakReference<Watched>> MADE = new ArrayList<>();

    @TempDir
    Path directory;

    public static final class Bucket extends RawLocalFileSystem {
        /** HDFS reports an unknown host in the same way. */
        @Override
        public void initialize(URI uri, Configuration configuration) throws IOException {
            if (!uri.getHost().equals("bucket")) {
                throw new IllegalArgumentException(new UnknownHostException(uri.getHost()));
            }
            super.initialize(uri, configuration);
        }

        @Override
        public URI getUri() {
            return URI.create(ROOT);
        }
    }

    /** What a FileContext makes. That of S3A closes its streams' client when it is collected. */
    public static final class Watched extends DelegateToFileSystem {
        public Watched(URI uri, Configuration configuration) throws IOException, URISyntaxException {
            super(uri, new Bucket(), configuration, "watched", false);
            MADE.add(new WeakReference<>(this));
        }
    }

    @BeforeEach
    void forget() {
        MADE.clear();
    }

    private static HadoopStorage storage() {
        Configuration configuration = new Configuration(false);
        configuration.setClass("fs.watched.impl", Bucket.class, FileSystem.class);
        configuration.set("fs.AbstractFileSystem.watched.impl", Watched.class.getName());
        return new HadoopStorage("watched", configuration);
    }

    private String uri(String name) {
        return ROOT + directory.resolve(name);
    }

    @Test
    void anOpenFileKeepsItsFileSystemEvenIfTheStorageIsDropped() throws IOException {
        try (OutputFile file = storage().create(uri("a"))) {
            System.gc();
            assertNotNull(MADE.get(0).get());
            file.write(new byte[] {'x'}, 0, 1);
        }
        assertEquals("x", Files.readString(directory.resolve("a")));
    }

    @Test
    void allFilesOfABucketShareOneFileSystem() throws IOException {
        HadoopStorage storage = storage();
        storage.create(uri("a")).close();
        storage.create(uri("b")).close();
        storage.move(uri("b"), uri("c"));
        assertEquals(1, MADE.size());
    }

    @Test
    void anUnknownHostIsNoMissingFile() {
        String message = assertThrows(IOException.class, () -> storage().stat("watched://ns1/in"))
                .getMessage();
        assertTrue(message.startsWith("ns1 is neither") && message.contains("HADOOP_CONF_DIR"), message);
    }
}
