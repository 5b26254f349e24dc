package io.rondo.api.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.plan.format.TextTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class EarlierFilesTest {
    private static class WithoutOpen implements OutputFormat<String, String> {
        @Override
        public String name() {
            return "own";
        }
    }

    private static final class Memory extends ByteArrayOutputStream implements OutputFile {}

    @Test
    void aFormatThatImplementsTheEarlierOpenMayPassItsFileOn() throws IOException {
        OutputFormat<String, String> format = new WithoutOpen() {
            @Override
            public RecordWriter<String, String> open(Writable file) throws IOException {
                return new TextTable<String, String>().open(file);
            }
        };
        Memory file = new Memory();
        try (RecordWriter<String, String> writer = format.open(file)) {
            writer.write("a", "b");
        }
        assertEquals("a\tb\n", file.toString(StandardCharsets.UTF_8));
    }

    @Test
    void aFormatThatImplementsNeitherOpenIsToldSo() {
        assertEquals(
                "The format " + WithoutOpen.class.getName() + " must implement open(OutputFile).",
                assertThrows(UnsupportedOperationException.class, () -> new WithoutOpen().open(new Memory()))
                        .getMessage());
    }
}
