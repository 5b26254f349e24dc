package io.rondo.worker.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.engine.executed.resources.WorkerMemory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentReceiverTest {
    @Test
    void aRetryTakesTheRoomOfTheTransferThatFailed(@TempDir Path directory) throws IOException {
        try (FetchedSegments store = new FetchedSegments(directory, bytes -> false)) {
            SegmentReceiver receiver =
                    new SegmentReceiver(store, new FetchMemory(new WorkerMemory(2_000, 1).open(), 0));
            for (int tries = 0; tries < 3; tries++) {
                assertThrows(IOException.class, () -> receiver.receive(InputStream.nullInputStream(), 100));
            }
            store.allocate(100).put(0, new byte[100], 0, 100);
            store.allocate(100).put(0, new byte[100], 0, 100);
            assertEquals(200, directory.toFile().listFiles()[0].length());
        }
    }
}
