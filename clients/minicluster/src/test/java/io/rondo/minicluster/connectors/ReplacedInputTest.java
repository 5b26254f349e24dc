package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.client.Rondo;
import io.rondo.client.engine.Engine;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.WritableStorage;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.connectors.IncrementalTest.Copy;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job that replaces a directory which it reads, while another job appends to it. */
@MiniClusterTest(shared = true)
class ReplacedInputTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"file:", "rondo:"})
    void anAppendAfterTheListingIsNotLost(String scheme, MiniCluster cluster) throws Exception {
        String in = "file:" + Files.writeString(directory.resolve("in"), "row\n");
        String table = scheme + (scheme.equals("file:") ? directory : "") + "/" + UUID.randomUUID();
        Engine engine = cluster.engine();
        try (Rondo rondo = Rondo.on(engine);
                LoadedProgram program = LoadedProgram.load(List.of(), Copy.class.getName())) {
            rondo.run(Copy.class, in, table);
            JobRequest compaction = JobRequest.of(
                    program, List.of(table, table), List.of(), Map.of(), Settings.of(Map.of()), SaveMode.OVERWRITE);
            Engine.PreparedJob late = engine.prepare(compaction);
            rondo.mode(SaveMode.APPEND).run(Copy.class, in, table);

            JobStatus refused = engine.await(late.start().get());
            assertEquals(JobState.FAILED, refused.state());
            assertEquals("input-changed", refused.failure().code());

            JobStatus again = engine.await(engine.prepare(compaction).start().get());
            assertEquals(JobState.SUCCEEDED, again.state());
            assertEquals(2, again.counters().get("rondo.output-records"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file:", "rondo:"})
    void aFileThatIsPutThereByHandIsNotLost(String scheme, MiniCluster cluster) throws Exception {
        String in = "file:" + Files.writeString(directory.resolve("in"), "row\n");
        String table = directory.resolve("table").toString();
        Engine engine = cluster.engine();
        try (Rondo rondo = Rondo.on(engine);
                LoadedProgram program = LoadedProgram.load(List.of(), Copy.class.getName())) {
            rondo.run(Copy.class, in, scheme + table);
            Engine.PreparedJob late = engine.prepare(JobRequest.of(
                    program,
                    List.of(scheme + table, scheme + table),
                    List.of(),
                    Map.of(),
                    Settings.of(Map.of()),
                    SaveMode.OVERWRITE));
            String arrived = scheme + table + "/part-r-00009";
            Storage storage = engine.storage(arrived);
            try (var file = storage instanceof OutputStorage disk
                    ? disk.create(arrived)
                    : ((WritableStorage) storage).create(arrived)) {
                file.write(new byte[] {'x', '\n'}, 0, 2);
            }
            assertEquals(
                    "input-changed", engine.await(late.start().get()).failure().code());
            assertEquals(2, storage.stat(arrived).orElseThrow().length());
        }
    }
}
