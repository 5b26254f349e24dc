package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import io.rondo.base.config.Settings;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import io.rondo.testing.Conditions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.protocol.HdfsConstants;
import org.apache.hadoop.io.SequenceFile;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.util.ToolRunner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Hadoop's shell like {@code bin/fs}, on a cluster with three storage nodes and small chunks. */
@Tag("full")
class FsShellTest {
    @TempDir
    static Path directory;

    private static ThreadCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ThreadCluster.start(MiniClusterSettings.small()
                .with(Settings.of(Map.of("rondo.chunk-size", "64k", "rondo.trash-interval", "500ms")))
                .with(1, 3, 1));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private record Result(int code, String out, String err) {}

    private static Result shell(ThreadCluster target, String... words) throws Exception {
        Configuration configuration = HadoopDefaults.copy();
        configuration.setBoolean(
                "fs.rondo.impl.disable.cache", true); // like bin/fs, which is a new process for each command
        configuration.setBoolean("fs.file.impl.disable.cache", true);
        configuration.set("fs.defaultFS", "rondo://" + target.addresses());
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try {
            System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
            System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
            int code = ToolRunner.run(configuration, new StoreShell(), words);
            return new Result(code, output.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    private static Result run(String... words) throws Exception {
        Result result = shell(cluster, words);
        assertEquals(0, result.code(), result::err);
        return result;
    }

    @Test
    void textReadsZstd() throws Exception {
        Path file = directory.resolve("part-r-00000.zst");
        Files.write(file, Zstd.compress("a\t1\nb\t2\n".getBytes(StandardCharsets.US_ASCII)));
        run("-put", file.toString(), "/part-r-00000.zst");
        assertEquals("a\t1\nb\t2\n", run("-text", "/part-*").out());
    }

    @Test
    void theListOfAJobIsNoRowUnlessItIsNamed() throws Exception {
        String list = "{\n  \"job\": \"j1-1\",\n  \"submission\": \"s\",\n  \"files\": [\n  ]\n}\n";
        Path output = Files.createDirectory(directory.resolve("listed"));
        Files.writeString(output.resolve("_SUCCESS"), list);
        Files.writeString(output.resolve("part-r-00000"), "row\n");
        run("-put", output.toString(), "/listed");
        Path merged = directory.resolve("merged list");
        for (String source : List.of("/listed", "/listed/*", "/list*d")) {
            run("-getmerge", source, merged.toString());
            assertEquals("row\n", Files.readString(merged));
        }
        run("-touchz", "/listed/part-r-00001");
        run("-getmerge", "-nl", "/listed", merged.toString());
        assertEquals("row\n\n\n", Files.readString(merged));
        run("-getmerge", "-nl", "-skip-empty-file", "/listed", merged.toString());
        assertEquals("row\n\n", Files.readString(merged));
        for (String command : List.of("-cat", "-text")) {
            assertEquals("row\n", run(command, "/listed/*").out());
            assertEquals(list, run(command, "/list*d/_SUCCESS").out());
            assertTrue(run("-usage", command.substring(1)).out().contains(command + " [-ignoreCrc]"));
        }
        run("-cp", "-f", "/listed/part-r-00000", "/listed/_SUCCESS");
        assertEquals("row\nrow\n", run("-cat", "/listed/*").out(), "another program's marker is read, as in Hadoop");
    }

    @ParameterizedTest
    @CsvSource({
        "-setrep 1 /refused, one replication for all files",
        "-rm -r -skipTrash /, root of the store",
        "-mv /refused/a /refused/b/c, /refused/b",
        "-mv /refused/a /refused/a/c, itself",
        "-mv /refused /refused/below, itself",
        "-mv /refused/a /refused/b, exists"
    })
    void aRefusalNamesItsCause(String command, String cause) throws Exception {
        run("-mkdir", "-p", "/refused");
        run("-touchz", "/refused/a", "/refused/b");
        Result result = shell(cluster, command.split(" "));
        assertEquals(1, result.code(), result::err);
        assertTrue(result.err().contains(cause), result::err);
    }

    @Test
    void textRefusesZstdThatIsCutShort() throws Exception {
        byte[] frame = Zstd.compress("a\t1\nb\t2\n".getBytes(StandardCharsets.US_ASCII));
        byte[] cut = Arrays.copyOf(frame, 2 * frame.length - 1);
        System.arraycopy(frame, 0, cut, frame.length, frame.length - 1);
        Path file = Files.write(directory.resolve("cut.zst"), cut);
        run("-put", file.toString(), "/cut.zst");
        Result result = shell(cluster, "-text", "/cut.zst");
        assertEquals(1, result.code());
        assertTrue(result.err().contains("Truncated source"), result.err());
    }

    @Test
    void aFileIsStoredMovedAndReadBackUnchanged() throws Exception {
        byte[] content = new byte[300_000]; // five chunks
        new Random(1).nextBytes(content);
        Path source = Files.write(directory.resolve("a näme"), content);
        run("-mkdir", "-p", "/some where/ü");
        run("-put", source.toString(), "/some where/ü/file");
        assertTrue(run("-ls", "/some where/ü").out().contains("300000"));
        assertTrue(run("-du", "-s", "/some where").out().startsWith("300000"));
        run("-mv", "/some where/ü/file", "/some where/moved");
        Path back = directory.resolve("back");
        run("-get", "/some where/moved", back.toString());
        assertArrayEquals(content, Files.readAllBytes(back));
        assertTrue(run("-ls", "/some where/ü").out().isEmpty());
        run("-rm", "-r", "-skipTrash", "/some where");
        assertFalse(run("-ls", "/").out().contains("some where"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"my file", "100%", "100%25", "é", "a+b", "#1", "a?b", "[x]", "{y}", "a:b", "a,b", "-", "a\\b"})
    void localNamesAreTakenLiterally(String name) throws Exception {
        Path local = Files.createDirectories(directory.resolve("local"));
        Path source = Files.writeString(local.resolve("in " + name), "one\n");
        String target = "/names-" + Integer.toHexString(name.hashCode());
        run("-mkdir", target);
        run("-put", source.toString(), target + "/f");
        run("-appendToFile", source.toString(), target + "/f");
        Path got = local.resolve("got " + name);
        run("-get", target + "/f", got.toString());
        assertEquals("one\none\n", Files.readString(got));
        Path merged = local.resolve("merged " + name);
        run("-getmerge", target, merged.toString());
        assertEquals("one\none\n", Files.readString(merged));
        run("-copyToLocal", "-f", target + "/f", got.toString());
        run("-put", "-f", "-t", "2", source.toString(), got.toString(), target);
    }

    @Test
    void textIsPrintedAndOnlyReplacedWithForce() throws Exception {
        Path source = Files.writeString(directory.resolve("text"), "one\ntwo ü\n");
        run("-put", source.toString(), "/text");
        assertEquals("one\ntwo ü\n", run("-cat", "/text").out());
        Result refused = shell(cluster, "-put", source.toString(), "/text");
        assertEquals(1, refused.code());
        assertTrue(refused.err().contains("File exists"), refused.err());
        run("-put", "-f", source.toString(), "/text");
    }

    @Test
    void rondoSettingsAreGivenLikeHadoops() throws Exception {
        Path source = Files.write(directory.resolve("in chunks"), new byte[10_000]);
        run("-D", "rondo.chunk-size=4k", "-put", source.toString(), "/chunks-of-4k");
        assertEquals("4096\n", run("-stat", "%o", "/chunks-of-4k").out());
        Result bad = shell(cluster, "-D", "rondo.write-quorum=0", "-put", source.toString(), "/never");
        assertEquals(2, bad.code());
        assertTrue(bad.err().contains("rondo.write-quorum must be a whole number from 1 to 512, not 0."), bad.err());
        Result unknown = shell(cluster, "-D", "rondo.chunksize=4k", "-ls", "/");
        assertEquals(2, unknown.code());
        assertTrue(unknown.err().contains("Did you mean rondo.chunk-size?"), unknown.err());
        assertEquals(1, shell(cluster, "-test", "-e", "/never").code());
    }

    @Test
    void whatIsNotThereIsSaid() throws Exception {
        for (String command : new String[] {"-ls", "-cat", "-rm"}) {
            Result result = shell(cluster, command, "/nowhere");
            assertEquals(1, result.code());
            assertTrue(result.err().contains("`/nowhere': No such file or directory"), result.err());
        }
    }

    @Test
    void aFullStoreIsReportedInOneLineAndNothingIsLeft() throws Exception {
        Path source = Files.writeString(directory.resolve("small"), "x");
        Settings full = Settings.of(Map.of("rondo.disk-reserve", "9000t"));
        try (ThreadCluster small =
                ThreadCluster.start(MiniClusterSettings.small().with(full))) {
            Result result = shell(small, "-put", source.toString(), "/x");
            assertEquals(1, result.code());
            assertTrue(result.err().contains("rondo.disk-reserve"), result.err());
            assertEquals(1, result.err().lines().count(), result.err());
            assertEquals("", shell(small, "-ls", "/").out());
        }
    }

    /** The storage nodes configure the trash and empty it. */
    @Test
    void removedFilesGoToTheTrashWhichIsEmptiedLater() throws Exception {
        Path source = Files.writeString(directory.resolve("trashed"), "x");
        run("-put", source.toString(), "/trashed");
        run("-rm", "/trashed");
        String home = "/user/" + System.getProperty("user.name");
        assertEquals(0, shell(cluster, "-test", "-d", home + "/.Trash").code());
        Conditions.until(
                "the trash is emptied", () -> run("-ls", home + "/.Trash").out().isEmpty());
    }

    @Test
    void aDirectoryWithASnapshotIsNotMovedToTheTrash() throws Exception {
        // The shared cluster renames its trash twice a second, which Hadoop's shell would sometimes report instead.
        try (ThreadCluster own = ThreadCluster.start(
                MiniClusterSettings.small().with(Settings.of(Map.of("rondo.trash-interval", "1h"))))) {
            assertEquals(0, shell(own, "-mkdir", "-p", "/saved/below").code());
            assertEquals(0, shell(own, "-createSnapshot", "/saved/below", "s").code());
            Result refused = shell(own, "-rm", "-r", "/saved");
            assertEquals(1, refused.code());
            assertTrue(refused.err().contains("there are snapshots of /saved/below"), refused.err());
        }
    }

    @Test
    void aTruncatedFileIsUnchangedInASnapshot() throws Exception {
        byte[] content = new byte[300_000]; // five chunks
        new Random(2).nextBytes(content);
        Path source = Files.write(directory.resolve("long"), content);
        run("-mkdir", "/cut");
        run("-put", source.toString(), "/cut/file");
        run("-createSnapshot", "/cut", "whole");
        for (int length : new int[] {299_999, 3 << 16, 70_000, 1, 0
        }) { // within a chunk, at a chunk's end, by several chunks, to one byte, to nothing
            run("-truncate", Integer.toString(length), "/cut/file");
            Path back = directory.resolve("cut-" + length);
            run("-get", "/cut/file", back.toString());
            assertArrayEquals(Arrays.copyOf(content, length), Files.readAllBytes(back));
        }
        run("-appendToFile", source.toString(), "/cut/file");
        Path again = directory.resolve("cut-again");
        run("-get", "/cut/file", again.toString());
        assertArrayEquals(content, Files.readAllBytes(again));
        Path whole = directory.resolve("cut-whole");
        run("-get", "/cut/.snapshot/whole/file", whole.toString());
        assertArrayEquals(content, Files.readAllBytes(whole));
        Result refused = shell(cluster, "-truncate", "300001", "/cut/file");
        assertNotEquals(0, refused.code());
        assertTrue(refused.err().contains("300000"), refused.err());
    }

    @Test
    void quotasAreShownAndEnforced() throws Exception {
        Path source = Files.writeString(directory.resolve("bounded"), "12345");
        run("-mkdir", "/bounded");
        run("-put", source.toString(), "/bounded/a");
        FileSystem files = new org.apache.hadoop.fs.Path("rondo://" + cluster.addresses() + "/")
                .getFileSystem(new Configuration());
        files.setQuota(new org.apache.hadoop.fs.Path("/bounded"), 2, 100);
        // quota, remaining quota, space quota, remaining space quota with three replicas, directories, files, bytes
        String counted = run("-count", "-q", "/bounded").out();
        assertEquals(
                List.of("2", "0", "100", "85", "1", "1", "5", "/bounded"),
                List.of(counted.strip().split(" +")));
        Result refused = shell(cluster, "-put", source.toString(), "/bounded/b");
        assertEquals(1, refused.code());
        assertTrue(refused.err().contains("may hold 2 names and holds 2"), refused.err());
        files.setQuota(
                new org.apache.hadoop.fs.Path("/bounded"), HdfsConstants.QUOTA_RESET, HdfsConstants.QUOTA_DONT_SET);
        run("-put", source.toString(), "/bounded/b");
    }

    @Test
    void aSnapshotKeepsTheOldContentUntilItIsDeleted() throws Exception {
        Path source = Files.writeString(directory.resolve("shown"), "before");
        run("-mkdir", "/shown");
        run("-put", source.toString(), "/shown/file");
        assertTrue(run("-createSnapshot", "/shown", "one").out().contains("/shown/.snapshot/one"));
        run("-put", "-f", Files.writeString(source, "after").toString(), "/shown/file");
        run("-renameSnapshot", "/shown", "one", "first");
        assertEquals("before", run("-cat", "/shown/.snapshot/first/file").out());
        assertEquals("after", run("-cat", "/shown/file").out());
        assertTrue(run("-ls", "/shown/.snapshot").out().contains("/shown/.snapshot/first"));
        Result refused = shell(cluster, "-rm", "-r", "-skipTrash", "/shown");
        assertTrue(refused.err().contains("Delete them first"), refused.err());
        run("-deleteSnapshot", "/shown", "first");
        run("-rm", "-r", "-skipTrash", "/shown");
    }

    @Test
    void wrongUseAndAMissingClusterHaveTheirOwnExitCodes() throws Exception {
        assertEquals(2, shell(cluster, "-bogus").code());
        assertEquals(2, shell(cluster, "-ls", "-bogus").code());
        assertEquals(3, shell(cluster, "-test", "-e", "rondo://127.0.0.1:1/").code());
    }

    @Test
    void textReadsWhatJobsReadAndSequenceFiles() throws Exception {
        byte[] frame = HexFormat.of().parseHex("04224d1860408202000080610a00000000");
        for (String name : new String[] {"frame.lz4", "frame.LZ4", "frame"}) {
            assertEquals(
                    "a\n",
                    run("-text", "file:" + Files.write(directory.resolve(name), frame))
                            .out());
        }
        assertEquals(
                "b\n",
                run("-text", "file:" + Files.writeString(directory.resolve("plain"), "b\n"))
                        .out());
        try (SequenceFile.Writer writer = SequenceFile.createWriter(
                new Configuration(),
                SequenceFile.Writer.file(new org.apache.hadoop.fs.Path("file:" + directory + "/seq[1]")),
                SequenceFile.Writer.keyClass(Text.class),
                SequenceFile.Writer.valueClass(Text.class))) {
            writer.append(new Text("k"), new Text("v"));
        }
        assertEquals("k\tv\n", run("-text", "file:" + directory + "/seq*").out());
    }

    @Test
    void namesWithAColonAreMatchedAndCopied() throws Exception {
        Path local = Files.createDirectory(directory.resolve("colons"));
        Files.writeString(local.resolve("a:b"), "x");
        run("-put", local.toString(), "/colons");
        assertTrue(run("-ls", "/colons/*").out().contains("/colons/a:b"));
        assertEquals(1, shell(cluster, "-ls", "/colons/a:c").code());
        run("-cp", "/colons", "/colons:2");
        run("-get", "/colons:2/a:b", local + "/c:d");
        assertEquals("xx", run("-cat", "file:" + local + "/{a,c}*").out());
    }

    @Test
    void theLongestNameIsCopiedBothWays() throws Exception {
        String name = "n".repeat(255);
        Path file = Files.writeString(directory.resolve(name), "x");
        run("-put", file.toString(), "/");
        Files.delete(file);
        run("-get", "/" + name, file.toString());
        assertEquals("x", Files.readString(file));
    }

    @Test
    void aLinkThatLeadsBackIsReportedAndNotFollowed() throws Exception {
        Path local = Files.createDirectory(directory.resolve("loop"));
        Files.writeString(local.resolve("f"), "x");
        Files.createSymbolicLink(local.resolve("l"), Path.of("."));
        Result result = shell(cluster, "-put", local.toString(), "/loop");
        assertEquals(1, result.code());
        assertTrue(result.err().contains("leads back"), result.err());
        assertEquals("/loop/f\n", run("-find", "/loop", "-name", "f").out());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNameThatIsNotUtf8IsReported() throws Exception {
        Path local = Files.createDirectory(directory.resolve("latin"));
        Files.createFile(Path.of(java.net.URI.create(local.toUri() + "caf%E9")));
        for (String command : new String[] {"-put", "-cp"}) {
            Result result = shell(cluster, command, "file:" + local, "/latin" + command);
            assertEquals(1, result.code());
            assertTrue(result.err().contains("caf%E9 is not UTF-8"), result.err());
        }
    }
}
