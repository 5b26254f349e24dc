package io.rondo.engine.data.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.disk.DiskOperations;
import io.rondo.testing.disk.DiskCall;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalOutputFileTest {
    /** No divisor of any buffer. */
    private static final byte[] PIECE = new byte[1_000_003];

    private static final int LARGE = LocalOutputFile.CACHED_BYTES + (13 << 20) + 5;

    static {
        new Random(1).nextBytes(PIECE);
    }

    private static LocalOutputFile create(Path path, DiskOperations cached, DiskOperations uncached)
            throws IOException {
        return new LocalOutputFile(
                uncached, path, cached.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    private static void writeAndClose(LocalOutputFile file, int length) throws IOException {
        try (file) {
            for (int left = length; left > 0; left -= PIECE.length) {
                file.write(PIECE, 0, Math.min(left, PIECE.length));
            }
        }
    }

    private static void assertWhole(Path path, int length) throws IOException {
        assertEquals(length, Files.size(path));
        try (InputStream in = Files.newInputStream(path)) {
            for (int at = 0; at < length; at += PIECE.length) {
                byte[] read = in.readNBytes(PIECE.length);
                assertEquals(-1, Arrays.mismatch(read, 0, read.length, PIECE, 0, read.length));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {LocalOutputFile.CACHED_BYTES + 1, LocalOutputFile.CACHED_BYTES + (4 << 20), LARGE})
    void aFileThatOutgrowsTheCacheIsWhole(int length, @TempDir Path directory) throws IOException {
        Path path = directory.resolve("part");
        writeAndClose(create(path, DiskOperations.REAL, DiskOperations.REAL), length);
        assertWhole(path, length);
    }

    @ParameterizedTest
    @EnumSource(names = {"OPEN", "WRITE"})
    void theCacheIsUsedIfTheFileSystemInsistsOnIt(DiskCall.Kind refused, @TempDir Path directory) throws IOException {
        Path path = directory.resolve("part");
        DiskFaults faults = new DiskFaults();
        faults.fail(call -> call.kind() == refused, "Invalid argument");
        writeAndClose(create(path, DiskOperations.REAL, new FaultyDisk(DiskOperations.REAL, faults)), LARGE);
        assertWhole(path, LARGE);
    }

    @Test
    void aWriteThatFailsInTheBackgroundFailsTheFile(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("part");
        DiskFaults faults = new DiskFaults();
        DiskOperations disk = new FaultyDisk(DiskOperations.REAL, faults);
        LocalOutputFile file = create(path, disk, disk);
        file.write(new byte[LocalOutputFile.CACHED_BYTES], 0, LocalOutputFile.CACHED_BYTES);
        faults.fail(call -> call.kind() == DiskCall.Kind.WRITE, DiskFaults.BROKEN);

        assertEquals(
                path + ": " + DiskFaults.BROKEN,
                assertThrows(IOException.class, () -> writeAndClose(file, 4 << 20))
                        .getMessage());
    }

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
