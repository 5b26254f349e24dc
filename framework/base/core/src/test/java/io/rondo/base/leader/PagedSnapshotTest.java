package io.rondo.base.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class PagedSnapshotTest {
    private final PagedSnapshot snapshot =
            new PagedSnapshot(pages -> pages.accept("17 0".getBytes(StandardCharsets.UTF_8)), 1);

    private byte[] written() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        snapshot.writeTo(out);
        return out.toByteArray();
    }

    private static long restored(byte[] bytes) throws IOException {
        SumCore core = new SumCore();
        PagedSnapshot.restore(core, new ByteArrayInputStream(bytes));
        return (Long) core.decide(new SumCore.Command.Read(), 0).reply();
    }

    @Test
    void aWrittenSnapshotIsRestored() throws IOException {
        assertEquals(17, restored(written()));
    }

    @Test
    void aSnapshotInTheOldFormatIsRestored() throws IOException {
        assertEquals(4, restored("4".getBytes(StandardCharsets.UTF_8)));
        assertEquals(123_456, restored("123456".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void eachChangedOrMissingByteIsDetected() throws IOException {
        byte[] bytes = written();
        for (int i = 0; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 1;
            assertThrows(Exception.class, () -> snapshot.check(new ByteArrayInputStream(changed)), "byte " + i);
            byte[] cut = Arrays.copyOf(bytes, i);
            assertThrows(IOException.class, () -> snapshot.check(new ByteArrayInputStream(cut)), "cut at " + i);
        }
        snapshot.check(new ByteArrayInputStream(bytes));
    }

    @Test
    void aDifferentSnapshotFailsTheCheck() throws IOException {
        byte[] first = written();
        PagedSnapshot other = new PagedSnapshot(pages -> {}, 1);
        other.writeTo(new ByteArrayOutputStream());
        assertThrows(IOException.class, () -> other.check(new ByteArrayInputStream(first)));
    }

    @Test
    void aSnapshotOfANewerVersionIsRefused() throws IOException {
        ByteArrayOutputStream newer = new ByteArrayOutputStream();
        new PagedSnapshot(pages -> {}, FeatureLevels.SUPPORTED.newest() + 1).writeTo(newer);
        assertEquals(
                "wrong-version",
                assertThrows(RondoException.class, () -> restored(newer.toByteArray()))
                        .code());
    }

    @Test
    void aPageThatIsTooLargeIsNotWritten() {
        PagedSnapshot large = new PagedSnapshot(pages -> pages.accept(new byte[SnapshotPages.MAX_BYTES + 1]), 1);
        assertEquals(
                "page-too-large",
                assertThrows(RondoException.class, () -> large.writeTo(new ByteArrayOutputStream()))
                        .code());
    }
}
