package io.rondo.worker.shuffle;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.security.PrivateFiles;
import io.rondo.base.transfer.BulkClient;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentCheck;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Copies map outputs from workers that are being drained, so that reduces can read them after those workers have
 * stopped.
 */
public final class OutputMigrator {
    private static final int MAX_ANSWER = 64 << 20;

    private final BulkNetwork network;
    private final MapOutputService outputs;
    private final Path scratch;

    /** @param outputs of this worker; copies are added to them */
    public OutputMigrator(BulkNetwork network, MapOutputService outputs, Path scratch) {
        this.network = network;
        this.outputs = outputs;
        this.scratch = scratch;
    }

    /**
     * Copies an output, verifies the copy, and adds it to this worker's outputs. Does nothing if this worker holds it
     * already. Blocking. If it fails, with an IOException or a RondoException, it deletes the copy.
     */
    public void take(MapLocation from) throws IOException {
        AttemptId map = from.attempt();
        if (outputs.find(map).isPresent()) {
            return;
        }
        BulkClient client = network.workerClient(Address.parse(from.bulk()));
        ShuffleRequest.SegmentList parts =
                ShuffleRequest.SEGMENT_LIST.decode(ask(client, new ShuffleRequest.Describe(map)));
        Path directory = scratch.resolve(map.job());
        PrivateFiles.makeDirectories(directory);
        Path file = directory.resolve("taken-" + map.name());
        try {
            try (InputStream in = client.read(ShuffleRequest.WIRE.encode(new ShuffleRequest.ReadOutput(map)))) {
                Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--")); // for the job's user
            MapOutput copy = new MapOutput(file, parts.segments());
            for (int i = 0; i < copy.segments().size(); i++) {
                SegmentCheck.check(copy.source(i));
            }
            outputs.add(map, copy);
        } catch (IOException | RondoException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static byte[] ask(BulkClient client, ShuffleRequest request) throws IOException {
        try (InputStream in = client.read(ShuffleRequest.WIRE.encode(request))) {
            byte[] answer = in.readNBytes(MAX_ANSWER);
            if (in.read() >= 0) {
                throw new IOException("the worker's description of its output is too long");
            }
            return answer;
        }
    }
}
