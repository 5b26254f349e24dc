package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.plan.format.TextLines;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.compress.BZip2Codec;
import org.apache.hadoop.io.compress.CompressionCodec;
import org.apache.hadoop.io.compress.DefaultCodec;
import org.apache.hadoop.io.compress.GzipCodec;
import org.apache.hadoop.io.compress.Lz4Codec;
import org.apache.hadoop.io.compress.SnappyCodec;
import org.apache.hadoop.util.ReflectionUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs read the text that Hadoop's codecs wrote. */
@Tag("full")
class HadoopCodecsTest {
    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(classes = {DefaultCodec.class, GzipCodec.class, BZip2Codec.class, SnappyCodec.class, Lz4Codec.class})
    void filesOfHadoopsCodecsAreReadAsText(Class<? extends CompressionCodec> type) throws Exception {
        CompressionCodec codec = ReflectionUtils.newInstance(type, new Configuration());
        for (int lines : new int[] {0, 1, 200_000}) {
            List<String> text = new ArrayList<>();
            for (int i = 0; i < lines; i++) {
                text.add("line " + i + " of " + Integer.toHexString(i * 0x9E3779B9));
            }
            ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (OutputStream out = codec.createOutputStream(compressed)) {
                for (String line : text) {
                    out.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
                }
            }
            Path file = Files.write(temp.resolve(lines + codec.getDefaultExtension()), compressed.toByteArray());
            assertEquals(text, read(file), type.getSimpleName() + " of " + lines + " lines");
            if (lines > 0) {
                assertEquals(text, read(Files.move(file, temp.resolve("part-" + lines))), "without a suffix");
            }
        }
    }

    private static List<String> read(Path path) throws Exception {
        LocalStorage storage = new LocalStorage();
        Storage.Entry file = storage.stat(path.toUri().toString()).orElseThrow();
        FileSlice whole = new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), List.of());
        List<String> lines = new ArrayList<>();
        try (RecordReader<Long, String> reader = new TextLines().open(storage.open(whole), whole)) {
            while (reader.next()) {
                lines.add(reader.value());
            }
        }
        return lines;
    }
}
