package io.rondo.engine.executed.segment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.executed.resources.WorkerMemory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagedBytesTest {
    private final WorkerMemory memory = new WorkerMemory(4L * PagedBytes.PAGE, 1);
    private final byte[] content = new byte[6 * PagedBytes.PAGE + 5];

    @TempDir
    Path scratch;

    private void readWhileRevoked(Path directory, int length) throws IOException {
        new Random(1).nextBytes(content);
        try (PagedBytes bytes = new PagedBytes(memory.open(), directory)) {
            bytes.append(content, 0, length);
            bytes.seal();
            try (InputStream in = bytes.read(new long[] {3}, new int[] {length - 3});
                    WorkerMemory.Share table = memory.open()) {
                assertEquals(content[3], (byte) in.read());
                table.pin("table", 4L * PagedBytes.PAGE, () -> {});
                assertEquals(!Files.isDirectory(directory), table.isOverdrawn());
                assertArrayEquals(Arrays.copyOfRange(content, 4, length), in.readAllBytes());
            }
        }
    }

    @Test
    void revokedPagesMoveToAFileUnderTheirReader() throws IOException {
        readWhileRevoked(scratch, 2 * PagedBytes.PAGE + 5);
        readWhileRevoked(scratch, content.length);
        assertEquals(0, TestSegments.files(scratch));
    }

    @Test
    void aPageThatIsStillReadDoesNotGoToAnotherBuffer() throws IOException {
        new Random(1).nextBytes(content);
        InputStream in;
        try (PagedBytes bytes = new PagedBytes(memory.open(), scratch)) {
            bytes.append(content, 0, PagedBytes.PAGE);
            bytes.seal();
            in = bytes.read(new long[] {0}, new int[] {PagedBytes.PAGE});
            assertEquals(content[0], (byte) in.read());
        }
        try (in;
                PagedBytes next = new PagedBytes(memory.open(), scratch)) {
            next.append(new byte[PagedBytes.PAGE], 0, PagedBytes.PAGE);
            assertArrayEquals(Arrays.copyOfRange(content, 1, PagedBytes.PAGE), in.readAllBytes());
        }
    }

    @Test
    void pagesThatCannotBeWrittenStayInMemory() throws IOException {
        readWhileRevoked(Files.createFile(scratch.resolve("in-the-way")), 2 * PagedBytes.PAGE);
    }
}
