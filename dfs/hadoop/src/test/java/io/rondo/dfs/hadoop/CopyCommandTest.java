package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsShell;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.util.ToolRunner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hadoop's own shell, which copies one file after the other, is the oracle for messages, exit codes and the trees left. */
@Tag("full")
class CopyCommandTest {
    private static final long PRESERVED = 1_500_000_000_000L;

    private static ThreadCluster cluster;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        cluster = ThreadCluster.start(MiniClusterSettings.small()
                .with(Settings.of(Map.of("rondo.chunk-size", "64k")))
                .with(1, 3, 1));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Configuration configuration() {
        Configuration conf = HadoopDefaults.copy();
        conf.setBoolean("fs.file.impl.disable.cache", true);
        conf.set("fs.defaultFS", "rondo://" + cluster.addresses());
        conf.set("fs.permissions.umask-mode", "027");
        return conf;
    }

    private Path write(String name, int length) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        byte[] bytes = new byte[length];
        new Random(name.hashCode()).nextBytes(bytes);
        return Files.write(file, bytes);
    }

    private void writeTree() throws IOException {
        write("tree/a", 10);
        write("tree/empty", 0);
        write("tree/large", 200_000);
        write("tree/d/one chunk", 65_536);
        write("tree/d/e/f/100%", 5);
        Files.createDirectory(directory.resolve("tree/nothing"));
        Files.createSymbolicLink(directory.resolve("tree/link"), Path.of("a"));
        Files.createSymbolicLink(directory.resolve("tree/dangling"), Path.of("nowhere"));
    }

    /** In the commands, IN is the test's directory. STORE and OUT are empty directories, in the store and local. */
    private String compare(String... commands) throws Exception {
        String expected = transcript("hadoop", FsShell::new, commands);
        assertEquals(expected, transcript("rondo", StoreShell::new, commands));
        return expected;
    }

    private String transcript(String name, Supplier<FsShell> shells, String... commands) throws Exception {
        String store = "/" + directory.getFileName() + "-" + name;
        String out = Files.createDirectory(directory.resolve("out-" + name)).toString();
        FileSystem files = FileSystem.get(configuration());
        files.mkdirs(new org.apache.hadoop.fs.Path(store));
        List<String> lines = new ArrayList<>();
        for (String command : commands) {
            String[] words = command.replace("IN/", "file:" + directory + "/")
                    .replace("STORE", store)
                    .replace("OUT", "file:" + out)
                    .split(" ");
            lines.add("$ " + command + "\n" + run(shells.get(), words));
        }
        describe(files, new org.apache.hadoop.fs.Path(store), lines);
        try (FileSystem local = new RawLocalFileSystem()) {
            local.initialize(local.getUri(), configuration());
            describe(local, new org.apache.hadoop.fs.Path(out), lines);
        }
        return String.join("\n", lines)
                .replace(store, "STORE")
                .replace(out, "OUT")
                .replace("file:///", "file:/")
                .replace("file://OUT", "file:OUT");
    }

    private static String run(FsShell shell, String... words) throws Exception {
        PrintStream err = System.err;
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try {
            System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
            int code = ToolRunner.run(configuration(), shell, words);
            return errors.toString(StandardCharsets.UTF_8) + "= " + code;
        } finally {
            System.setErr(err);
        }
    }

    private static void describe(FileSystem files, org.apache.hadoop.fs.Path above, List<String> lines)
            throws IOException {
        FileStatus[] children = files.listStatus(above);
        Arrays.sort(children);
        for (FileStatus child : children) {
            String line = child.getPath().toUri().getPath() + " " + child.getPermission()
                    + (child.getModificationTime() == PRESERVED ? " preserved" : "");
            if (child.isDirectory()) {
                lines.add(line);
                describe(files, child.getPath(), lines);
            } else {
                try (InputStream in = files.open(child.getPath())) {
                    lines.add(line + " " + child.getLen() + " " + Arrays.hashCode(in.readAllBytes()));
                }
            }
        }
    }

    @Test
    void treesAreCopiedInAllDirections() throws Exception {
        writeTree();
        String transcript = compare(
                "-put IN/tree STORE/t",
                "-put -d IN/tree/d IN/tree/a IN/tree/large STORE",
                "-cp STORE/t STORE/copy",
                "-cp STORE/t/* STORE/t/nothing",
                "-cp IN/tree/d STORE/t/d/e",
                "-get STORE/t/d OUT/got",
                "-get -crc STORE/t/[ael]* OUT",
                "-put -t 2 OUT STORE/back");
        assertTrue(transcript.contains("STORE/copy/d/e/f/100% rw-r----- 5 "), transcript);
    }

    @Test
    void whatIsInTheWayIsReportedInOrderOrReplaced() throws Exception {
        writeTree();
        write("other/tree/a/below", 1);
        write("other/tree/d", 2);
        write("other/tree/empty", 3);
        write("other/tree/new", 4);
        String transcript = compare(
                "-put IN/tree STORE",
                "-put IN/other/tree STORE",
                "-put -f IN/other/tree STORE",
                "-put -f -d IN/other/tree STORE",
                "-put IN/tree/a IN/other/tree/a STORE",
                "-cp STORE/tree STORE/tree/d",
                "-get STORE/tree/d OUT",
                "-get STORE/tree/d OUT",
                "-get -f STORE/tree/d OUT");
        assertTrue(transcript.contains("put: `STORE/tree/empty': File exists"), transcript);
        assertTrue(transcript.contains("put: `STORE/tree/a': Is not a directory"), transcript);
    }

    @Test
    void attributesArePreserved() throws Exception {
        writeTree();
        for (String name : List.of("tree/a", "tree/large", "tree/d/e", "tree")) {
            Files.setPosixFilePermissions(directory.resolve(name), PosixFilePermissions.fromString("rwx---r-x"));
            Files.setLastModifiedTime(directory.resolve(name), FileTime.fromMillis(PRESERVED));
        }
        String transcript = compare(
                "-put -p IN/tree STORE/t",
                "-cp -pt STORE/t STORE/times",
                "-cp -p STORE/t/d STORE/all",
                "-get -p STORE/t/d OUT/t");
        assertTrue(transcript.contains("OUT/t/e rwx---r-x preserved"), transcript);
    }

    @Test
    void filesThatAreNamedLikeUnfinishedCopiesKeepTheirBytes() throws Exception {
        write("one", 1);
        write("two", 2);
        String transcript = compare(
                "-mkdir STORE/t",
                "-put IN/one STORE/t/a",
                "-put IN/two STORE/t/a._COPYING_",
                "-cp STORE/t STORE/copy",
                "-get STORE/t OUT");
        assertTrue(transcript.contains("STORE/copy/a._COPYING_ rw-r----- 2 "), transcript);
    }

    @Test
    void moreEntriesThanABatchHoldsAreCopiedAndNoThreadIsLeft() throws Exception {
        for (int i = 0; i < 300; i++) {
            write("tree/" + i + "/f", i + 1);
        }
        String transcript = transcript("rondo", StoreShell::new, "-put IN/tree STORE/t", "-cp STORE/t STORE/c");
        assertEquals(2, transcript.lines().filter("= 0"::equals).count(), transcript);
        for (int i = 0; i < 300; i++) {
            int hash = Arrays.hashCode(Files.readAllBytes(directory.resolve("tree/" + i + "/f")));
            assertTrue(transcript.contains("STORE/c/" + i + "/f rw-r----- " + (i + 1) + " " + hash), transcript);
        }
        assertTrue(Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("rondo-copy-")));
    }
}
