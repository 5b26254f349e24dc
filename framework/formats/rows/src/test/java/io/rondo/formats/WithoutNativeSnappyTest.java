package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.formats.AllFormatsTest.Format;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
        assertTrue(output.contains("pure-java"), output);
        assertEquals(ROWS.toString(), Snappy.uncompressString(Files.readAllBytes(block)));
    }

    /** Writes and reads both formats, and compresses anew a block that the native library has made. */
    public static void main(String[] arguments) throws IOException {
        Format.PARQUET.assertKeeps(Row.class, ROWS);
        Format.AVRO.assertKeeps(Row.class, ROWS);
        Path file = Path.of(arguments[0]);
        Files.write(file, Snappy.compress(Snappy.uncompress(Files.readAllBytes(file))));
    }
}
