package io.rondo.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.security.Secrets;
import io.rondo.dfs.hadoop.RondoFileSystem;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.Networks;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options.HandleOpt;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathHandle;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outputs with a directory for each value, as Hadoop's file systems show them. */
@Tag("full")
@Tag("own-jvm")
class DirectoriesInHadoopTest {
    @TempDir
    File directory;

    public static final class TwoDirectories implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(2, 1))
                    .map((n, none, out) -> out.emit(n, n), Long.class, Long.class)
                    .write(Text.values(args.get(0)), n -> "../at=1:0" + n);
        }
    }

    private static String text(InputStream file) throws IOException {
        try (file) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void namesThatHdfsForbidsAreEscaped() throws IOException {
        try (MiniDFSCluster hdfs = new MiniDFSCluster.Builder(new Configuration(), directory).build();
                MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            cluster.run(TestJob.of(TwoDirectories.class, hdfs.getURI() + "/out"));
            assertEquals("1\n", text(hdfs.getFileSystem().open(new Path("/out/%2E./at=1%3A01/part-m-00000"))));
        }
    }

    @Test
    void aHandleFindsAFileBelowASealedDirectoryAfterARename() throws IOException {
        try (MiniCluster cluster =
                        MiniCluster.start(MiniClusterSettings.small(), Networks.tcp("127.0.0.1", Secrets.ofUser()));
                FileSystem store = new RondoFileSystem()) {
            store.initialize(URI.create("rondo://" + cluster.master().orElseThrow()), new Configuration());
            cluster.run(TestJob.of(TwoDirectories.class, "rondo:/out"));
            PathHandle handle =
                    store.getPathHandle(store.globStatus(new Path("/out/*/*/part-*"))[1], HandleOpt.reference());
            assertTrue(store.rename(new Path("/out"), new Path("/moved")));
            assertEquals("1\n", text(store.open(handle)));
        }
    }
}
