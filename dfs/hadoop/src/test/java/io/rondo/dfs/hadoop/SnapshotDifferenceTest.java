package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.FileNotFoundException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.SnapshotDiffReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Makes the same changes in both stores, and compares the reports. */
@Tag("full")
class SnapshotDifferenceTest {
    private static final Path ROOT = new Path("/compared");

    /** The entries of {@code distcp}'s call, by reflection as it does it. */
    private static Set<String> report(FileSystem store, String from, String to) throws Exception {
        Object report = store.getClass()
                .getMethod("getSnapshotDiffReport", Path.class, String.class, String.class)
                .invoke(store, ROOT, from, to);
        Set<String> entries = new TreeSet<>();
        ((SnapshotDiffReport) report).getDiffList().forEach(entry -> entries.add(entry.toString()));
        return entries;
    }

    private static void write(FileSystem store, String path, String text) throws Exception {
        try (OutputStream out = store.create(new Path(ROOT, path), true)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void rename(FileSystem store, String from, String to) throws Exception {
        assertEquals(true, store.rename(new Path(ROOT, from), new Path(ROOT, to)));
    }

    private static void change(FileSystem store) throws Exception {
        for (String path : new String[] {
            "same/file",
            "mode",
            "appended",
            "moved",
            "deleted",
            "old/inner",
            "old/gone",
            "dropped/rescued",
            "dropped/x",
            "a",
            "b"
        }) {
            write(store, path, path);
        }
        store.createSnapshot(ROOT, "first");
        store.setPermission(new Path(ROOT, "mode"), new FsPermission((short) 0600));
        try (OutputStream out = store.append(new Path(ROOT, "appended"))) {
            out.write(1);
        }
        store.mkdirs(new Path(ROOT, "fresh"));
        rename(store, "moved", "fresh/moved");
        store.delete(new Path(ROOT, "deleted"), false);
        rename(store, "old", "new");
        write(store, "new/added", "added");
        store.delete(new Path(ROOT, "new/gone"), false);
        rename(store, "dropped/rescued", "rescued");
        store.delete(new Path(ROOT, "dropped"), true);
        rename(store, "a", "c");
        rename(store, "b", "a");
        rename(store, "c", "b");
        store.createSnapshot(ROOT, "second");
        write(store, "later", "later");
    }

    @Test
    void theReportIsThatOfHdfs() throws Exception {
        DistributedFileSystem hdfs = (DistributedFileSystem) SharedHdfs.client();
        hdfs.mkdirs(ROOT);
        hdfs.allowSnapshot(ROOT);
        change(hdfs);
        FileSystem rondo = new RondoContract(new Configuration()).connect();
        change(rondo);
        for (String[] states : new String[][] {
            {"first", "second"}, {"second", "first"}, {"first", ""}, {"second", ""}, {"", "second"}, {"first", "first"}
        }) {
            assertEquals(
                    report(hdfs, states[0], states[1]), report(rondo, states[0], states[1]), String.join("-", states));
        }
        assertThrows(
                FileNotFoundException.class,
                () -> ((RondoFileSystem) rondo).getSnapshotDiffReport(ROOT, "first", "third"));
        hdfs.close();
    }
}
