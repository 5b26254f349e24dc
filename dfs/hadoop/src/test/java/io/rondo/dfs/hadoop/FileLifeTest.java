package io.rondo.dfs.hadoop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.TaskStreams;
import io.rondo.base.log.Warnings;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.engine.data.storage.Storage;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.protocol.DSQuotaExceededException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** However a stream ends, its bytes are in the file and the file is free, or somebody is told. */
@Tag("slow")
class FileLifeTest {
    private final Path directory = new Path("/life-" + UUID.randomUUID());
    private final Path file = new Path(directory, "file");
    private final TaskStreams job = TaskStreams.ofNewJob();
    private RondoFileSystem writer;
    private RondoFileSystem other;

    @BeforeEach
    void connect() throws IOException {
        FileSystem shared = new RondoContract(new Configuration()).getTestFileSystem();
        writer = (RondoFileSystem) FileSystem.newInstance(shared.getUri(), shared.getConf());
        other = (RondoFileSystem) FileSystem.newInstance(shared.getUri(), shared.getConf());
    }

    @AfterEach
    void disconnect() throws IOException {
        writer.close();
        other.close();
    }

    private FSDataOutputStream begin(String text) throws IOException {
        FSDataOutputStream out = writer.create(file);
        out.writeBytes(text);
        return out;
    }

    private void assertClosedWith(String text) throws IOException {
        assertTrue(other.isFileClosed(file));
        assertEquals(text, new String(other.store().readAll(file.toString()), UTF_8));
    }

    @Test
    void aFileSystemClosesItsOwnStreamsOnly() throws IOException {
        Path foreign = new Path(directory, "foreign");
        other.create(foreign).writeBytes("x");
        FSDataOutputStream out = begin("total 42");
        writer.close();
        assertClosedWith("total 42");
        assertFalse(other.isFileClosed(foreign));
        out.close();
        out.flush();
    }

    @Test
    void aStreamThatTasksShareIsCompleteAfterEachOfThem() throws IOException {
        FSDataOutputStream out;
        try (TaskStreams first = job.beginTask()) {
            out = begin("first ");
            first.releaseAll();
        }
        assertClosedWith("first ");
        try (TaskStreams second = job.beginTask()) {
            out.writeBytes("second");
            second.releaseAll();
        }
        assertClosedWith("first second");

        other.append(file).close();
        assertThrows(IOException.class, () -> out.writeBytes("third"));
    }

    @Test
    void aTaskCompletesWhatItWritesToAStreamThatItHasNotOpened() throws IOException {
        FSDataOutputStream out = begin("driver ");
        try (TaskStreams task = job.beginTask()) {
            out.writeBytes("task");
            task.releaseAll();
        }
        assertClosedWith("driver task");
    }

    @Test
    void aTaskCompletesTheStreamsOfAPoolThatAnEarlierTaskHasStarted() throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            for (String text : List.of("first", "second")) {
                try (TaskStreams task = job.beginTask()) {
                    pool.submit(() -> begin(text)).get();
                    task.releaseAll();
                }
                assertClosedWith(text);
            }
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void aTaskCompletesTheStreamsOfTheCommonPool() throws Exception {
        FutureTask<FSDataOutputStream> opening = new FutureTask<>(() -> begin("common"));
        try (TaskStreams task = job.beginTask()) {
            ForkJoinPool.commonPool().execute(opening);
            opening.get();
            task.releaseAll();
        }
        assertClosedWith("common");
    }

    @Test
    void closeFailsIfAnotherClientHasReplacedTheFile() throws IOException {
        FSDataOutputStream out = begin("lost");
        out.hsync();
        other.create(file).close();
        writer.delete(file, false); // which removes the other client's file, and not its own
        assertTrue(assertThrows(FileNotFoundException.class, out::close)
                .getMessage()
                .contains(file.toString()));
    }

    @Test
    void aLostStreamThatIsLeftOpenIsNamed() throws IOException {
        begin("lost");
        other.delete(file, false);
        try (Warnings.Watch warnings = Warnings.watch()) {
            writer.close();
            assertTrue(warnings.given().toString().contains(file + " was left open"), warnings.given()::toString);
        }
    }

    @Test
    void aClientMayMoveAndRemoveItsOwnOpenFile() throws IOException {
        FSDataOutputStream out = begin("unwanted");
        Path moved = directory.suffix("-moved");
        assertTrue(writer.rename(directory, moved));
        assertTrue(writer.delete(moved, true));
        out.close();
        assertFalse(other.exists(moved));
    }

    @Test
    void aClientThatReplacesItsOwnOpenFileIsToldOfUnsyncedBytes() throws IOException {
        FSDataOutputStream synced = begin("replaced");
        synced.hflush();
        FSDataOutputStream unsynced = begin("lost");
        begin("last").close();
        synced.close();
        assertThrows(FileNotFoundException.class, unsynced::close);
        assertClosedWith("last");
    }

    @Test
    void eachTaskLearnsOfTheLossOfAStreamThatMayBeItsOwn() throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try (TaskStreams starter = job.beginTask()) {
            pool.submit(starter::releaseAll).get();
        }
        pool.submit(() -> begin("too much")).get();
        pool.shutdown();
        writer.setQuota(directory, -1, 1);
        for (int attempt = 0; attempt < 2; attempt++) {
            try (TaskStreams task = job.beginTask()) {
                assertThrows(RondoException.class, task::releaseAll);
            }
        }
    }

    @Test
    void aLostStreamKeepsNoOtherOpen() throws IOException {
        try (TaskStreams task = job.beginTask()) {
            Path full = directory.suffix("-full");
            writer.create(new Path(full, "lost")).writeBytes("too much");
            writer.setQuota(full, -1, 1);
            begin("kept");
            assertThrows(RondoException.class, task::releaseAll);
        }
        assertClosedWith("kept");
    }

    @Test
    void aMissingFileIsCreatedIfTheFlagsAllowBothCreatingAndAppending() throws IOException {
        writer.mkdirs(directory);
        for (String text : List.of("a", "b")) {
            try (FSDataOutputStream out = writer.createNonRecursive(
                    file, null, EnumSet.of(CreateFlag.CREATE, CreateFlag.APPEND), 4096, (short) 1, 1 << 20, null)) {
                out.writeBytes(text);
            }
        }
        assertClosedWith("ab");
    }

    @Test
    void aFencedWriterFailsOnlyIfItLosesBytes() throws IOException {
        FSDataOutputStream synced = begin("kept");
        synced.hflush();
        FSDataOutputStream unsynced = other.append(file);
        synced.close();
        assertFalse(other.isFileClosed(file));
        unsynced.writeBytes(" and lost");
        writer.recoverLease(file);
        assertThrows(IOException.class, unsynced::close);
        assertClosedWith("kept");
    }

    @Test
    void aRefusedWriterFreesItsFile() throws IOException {
        begin("kept").close();
        writer.setQuota(directory, -1, 100);
        FSDataOutputStream out = writer.append(file);
        out.write(new byte[1_000]);
        assertThrows(DSQuotaExceededException.class, out::close);
        assertClosedWith("kept");
    }

    @Test
    void anOpenFileIsNeitherTargetNorSourceOfAConcatenation() throws IOException {
        Path closed = new Path(directory, "closed");
        other.create(closed).close();
        try (FSDataOutputStream out = begin("a")) {
            assertThrows(IOException.class, () -> other.concat(file, new Path[] {closed}));
            assertThrows(IOException.class, () -> other.concat(closed, new Path[] {file}));
            out.writeBytes("b");
        }
        assertClosedWith("ab");
    }

    @Test
    void aListingOfAHalfWrittenFileIsNoInputEvenIfItsWriterHasEndedSince() throws IOException {
        Storage storage = new RondoStorage(other.store());
        FSDataOutputStream out = begin("bra");
        out.hflush();
        Storage.Entry half = storage.list("rondo:" + directory).get(0);
        assertTrue(storage.isBeingWritten(half));
        out.writeBytes("vo");
        out.close();
        assertTrue(storage.isBeingWritten(half));
        assertFalse(storage.isBeingWritten(storage.list("rondo:" + directory).get(0)));
    }
}
