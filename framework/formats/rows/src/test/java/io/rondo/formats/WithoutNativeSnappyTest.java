package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.formats.file.SnappyBlocks;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xerial.snappy.Snappy;

/** Files with Snappy are written and read on a platform for which its library has no build. */
@Tag("full")
class WithoutNativeSnappyTest {
    record Row(long id, String name) {}

    private static final List<Row> ROWS = IntStream.range(0, 20_000)
            .mapToObj(i -> new Row(i, "name " + i * 7919))
            .toList();

    @Test
    void parquetAndAvroWork(@TempDir Path directory) throws Exception {
        Path block = Files.write(directory.resolve("block"), Snappy.compress(ROWS.toString()));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dorg.xerial.snappy.lib.name=absent",
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName(),
                        block.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertEquals(ROWS.toString(), Snappy.uncompressString(Files.readAllBytes(block)));
    }

    /** Writes and reads both formats, and compresses anew a block that the native library has made. */
    public static void main(String[] arguments) throws IOException {
        Format.PARQUET.assertKeeps(Row.class, ROWS);
        Format.AVRO.assertKeeps(Row.class, ROWS);
        assertThrows(LinkageError.class, () -> Snappy.maxCompressedLength(0));
        Path file = Path.of(arguments[0]);
        byte[] block = Files.readAllBytes(file);
        byte[] plain = new byte[(int) SnappyBlocks.plainLength(block, block.length)];
        SnappyBlocks.decompress(block, block.length, plain);
        ByteOutput again = new ByteOutput(1);
        SnappyBlocks.compress(plain, 0, plain.length, again);
        assertTrue(again.position < plain.length);
        Files.write(file, Arrays.copyOf(again.bytes, again.position));
    }
}
