package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.engine.data.storage.Storage;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Directories with many small files: the number of calls that they need, and files that change after they were listed.
 */
@Tag("slow")
class ManyFilesTest {
    private static CountingNetwork rpc;
    private static MiniCluster cluster;

    @BeforeAll
    static void start() {
        rpc = new CountingNetwork(new InProcessNetwork());
        InProcessBulkNetwork bulk = new InProcessBulkNetwork();
        Networks networks = new Networks(role -> rpc, role -> bulk, new Address(Address.IN_PROCESS, 0));
        cluster = MiniCluster.start(MiniClusterSettings.small(), networks);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Counts lines. */
    static final class Lines implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Line.class).fold(Long::sum).write(Text.table(args.get(1)));
        }
    }

    static final class Line implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            out.emit(line, 1L);
        }
    }

    private static void put(String path, String content) throws IOException {
        byte[] bytes = content.getBytes(StandardCharsets.US_ASCII);
        try (FileStore.StoreOutput out = cluster.store().create(path, true)) {
            out.write(bytes, 0, bytes.length);
        }
    }

    private static void fill(String directory, int files) throws IOException {
        for (int i = 0; i < files; i++) {
            put(directory + "/file-" + i, i % 10 == 0 ? "" : "a line\n");
        }
    }

    private static int calls() {
        return rpc.calls().getOrDefault("keeper/call", 0);
    }

    /** Number of calls to the namespace leader for a job that counts the lines of a directory. */
    private static int callsToCount(String input, String output) {
        int before = calls();
        assertEquals(
                JobState.SUCCEEDED,
                cluster.run(Lines.class, 1, "rondo:" + input, "rondo:" + output).state());
        return calls() - before;
    }

    private static String result(String output) {
        return new String(cluster.store().readAll(output + "/part-r-00000"), StandardCharsets.US_ASCII);
    }

    @Test
    void theNumberOfCallsDoesNotGrowWithTheNumberOfFiles() throws IOException {
        fill("/few", 10);
        fill("/many", 400);
        callsToCount("/few", "/of-first"); // creates the files and directories that are needed once
        int few = callsToCount("/few", "/of-few");
        int many = callsToCount("/many", "/of-many");
        assertEquals("a line\t360\n", result("/of-many"));
        assertTrue(many <= few, "400 files cost " + many + " calls, 10 cost " + few);
    }

    @Test
    void theOutputOfAJobNeedsAsFewCalls() throws IOException {
        fill("/before", 10);
        assertEquals(
                JobState.SUCCEEDED,
                cluster.run(Lines.class, 60, "rondo:/before", "rondo:/sealed").state());
        int before = calls();
        List<Storage.Entry> parts = storage().list("rondo:/sealed");
        assertEquals(61, parts.size(), "sixty parts and _SUCCESS");
        for (Storage.Entry part : parts) {
            for (FileSlice slice : storage().blocks(part)) {
                storage().open(slice).close();
            }
        }
        assertEquals(1, calls() - before);
    }

    private static Storage storage() {
        return cluster.storages().of("rondo:/");
    }

    @Test
    @Tag("full")
    void aDirectoryThatNeedsSeveralRepliesIsListedCompletely() throws IOException {
        List<String> names =
                IntStream.range(0, 2_500).mapToObj(i -> "/wide/" + (10_000 + i)).toList();
        names.forEach(cluster.store()::mkdirs);
        assertEquals(
                names,
                cluster.store().list("/wide").stream().map(PathStatus::path).toList());
        assertEquals(names.size(), storage().list("rondo:/wide").size());
    }

    private static byte[] read(FileSlice slice) throws IOException {
        try (InputFile file = storage().open(slice)) {
            byte[] bytes = new byte[(int) file.length()];
            file.read(0, bytes, 0, bytes.length);
            return bytes;
        }
    }

    @Test
    void aFileThatWasReplacedAfterTheListingIsNeverReadAsTheNewOne() throws IOException {
        put("/changing/file", "before\n");
        Storage.Entry listed = storage().list("rondo:/changing").get(0);
        FileSlice slice = storage().blocks(listed).get(0);
        put("/changing/file", "after!\n");
        try {
            assertEquals("before\n", new String(read(slice), StandardCharsets.US_ASCII));
        } catch (RondoException e) {
            assertEquals("file-changed", e.code()); // the old chunk is already deleted
        }
        Storage.Entry again = storage().list("rondo:/changing").get(0);
        assertEquals("after!\n", new String(read(storage().blocks(again).get(0)), StandardCharsets.US_ASCII));
    }
}
