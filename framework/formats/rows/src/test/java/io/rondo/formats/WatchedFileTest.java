package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.formats.file.WatchedFile;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchedFileTest {
    private final WatchedFile file = new WatchedFile("CSV", null, new FileSlice("row", "", 0, 1, 1, List.of()));

    @Test
    void aProblemGetsTheFilesNameEvenIfItsWordsContainThatName() {
        String message = file.unreadable(new RecordLimit(9).exceededBy("the row"), "line 2")
                .getMessage();

        assertTrue(message.startsWith("The file row cannot be read as CSV at line 2: the row is longer"), message);
    }

    @Test
    void aFileIsNamedOnlyOnce() {
        UnreadableInput named = file.unreadable(UnreadableInput.ofUnnamedFile("it is odd"), null);

        assertEquals("The file row cannot be read as CSV: it is odd.", named.getMessage());
        assertSame(named, file.unreadable(new UncheckedIOException(named), "line 2"));
    }
}
