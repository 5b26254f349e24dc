package io.rondo.engine.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.disk.DiskOperations;
import io.rondo.testing.disk.DiskCall;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalOutputFileTest {
    @Test
    void aForceThatFailsInTheBackgroundFailsTheCloseThoughTheNextWouldSucceed(@TempDir Path directory)
            throws IOException {
        Path path = directory.resolve("part");
        DiskFaults faults = new DiskFaults();
        AtomicInteger forces = new AtomicInteger();
        faults.fail(call -> call.kind() == DiskCall.Kind.FORCE && forces.getAndIncrement() == 0, DiskFaults.BROKEN);
        FileChannel channel = new FaultyDisk(DiskOperations.REAL, faults)
                .open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        LocalOutputFile file = new LocalOutputFile(path, channel);

        file.write(new byte[9 << 20], 0, 9 << 20);

        assertEquals(
                path + ": " + DiskFaults.BROKEN,
                assertThrows(IOException.class, file::close).getMessage());
        assertFalse(channel.isOpen());
    }
}
