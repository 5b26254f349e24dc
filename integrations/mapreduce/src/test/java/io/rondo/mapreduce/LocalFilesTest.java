package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.mapreduce.job.LocalFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.ChecksumException;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faster local file system says and does what Hadoop's does. */
class LocalFilesTest {
    @TempDir
    java.nio.file.Path directory;

    private static FileSystem opened(FileSystem files) throws IOException {
        Configuration conf = new Configuration(false);
        files.setConf(conf);
        files.initialize(URI.create("file:///"), conf);
        return files;
    }

    @Test
    void filesHaveTheSameStatusAndChecksums() throws IOException {
        try (FileSystem ours = opened(new LocalFiles());
                FileSystem hadoops = opened(new LocalFileSystem())) {
            Path folder = new Path(directory.toString(), "a b");
            Path file = new Path(folder, "file");
            try (OutputStream out = ours.create(file)) {
                out.write(new byte[100_000]);
            }
            ours.setPermission(folder, new FsPermission((short) 01750));
            assertEquals(
                    "rwxr-x--T", hadoops.getFileStatus(folder).getPermission().toString());
            Files.createSymbolicLink(directory.resolve("link"), directory.resolve("a b/file"));
            for (Path path : List.of(folder, file, new Path(directory.toString(), "link"))) {
                assertEquals(described(hadoops.getFileStatus(path)), described(ours.getFileStatus(path)));
            }
            assertThrows(FileNotFoundException.class, () -> ours.open(new Path(file, "none")));

            byte[] damaged = new byte[100_000];
            damaged[70_000] = 1;
            Files.write(directory.resolve("a b/file"), damaged);
            try (InputStream in = ours.open(file)) {
                assertThrows(ChecksumException.class, in::readAllBytes);
            }
        }
    }

    @Test
    void anAttemptWritesItsOutputEvenIfItIsInterrupted() throws IOException {
        try (FileSystem ours = opened(new LocalFiles());
                FileSystem hadoops = opened(new LocalFileSystem())) {
            Path file = new Path(directory.toString(), "a b%41/_temporary/attempt_1/part");
            Thread.currentThread().interrupt();
            try (OutputStream out = ours.create(file)) {
                out.write(new byte[100_000]);
            } finally {
                assertTrue(Thread.interrupted());
            }
            assertEquals(
                    "rw-r--r--", hadoops.getFileStatus(file).getPermission().toString());
            try (InputStream in = hadoops.open(file)) {
                assertEquals(100_000, in.readAllBytes().length);
            }
        }
    }

    private static List<Object> described(FileStatus status) {
        return List.of(
                status.getPath(),
                status.getLen(),
                status.isDirectory(),
                status.isSymlink(),
                status.getReplication(),
                status.getBlockSize(),
                status.getModificationTime(),
                status.getPermission(),
                status.getOwner(),
                status.getGroup());
    }
}
