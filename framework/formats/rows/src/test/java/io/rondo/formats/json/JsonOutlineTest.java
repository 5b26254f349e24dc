package io.rondo.formats.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.formats.MemoryFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonOutlineTest {
    private static final List<String> PARTS = List.of("\\\"", "\\\\", "[", "]", "{", "}", "!#", "ü", "plain text");

    private final Random random = new Random(Long.getLong("rondo.seed", 1));
    private final StringBuilder text = new StringBuilder();
    private final StringBuilder outline = new StringBuilder();

    @Test
    void leavesOutWhatLiesWithinElementsWhereverAReadEnds() throws IOException {
        for (int round = 0; round < 500; round++) {
            text.setLength(0);
            outline.setLength(0);
            addValue(0, false, true);
            var file = new MemoryFile("a.json", text.toString().getBytes(StandardCharsets.UTF_8));
            byte[] read = new byte[file.bytes.length + 50];
            int length = 0;
            try (var in = new JsonOutline(
                    new JsonText(new JsonFile(file, file.slice(0, file.bytes.length), Optional.empty())))) {
                for (int count; (count = in.read(read, length, 1 + random.nextInt(50))) > 0; ) {
                    length += count;
                }
            }
            assertEquals(outline.toString(), new String(read, 0, length, StandardCharsets.UTF_8), text::toString);
        }
    }

    private void addValue(int depth, boolean isElement, boolean kept) {
        if (depth > 0 && random.nextInt(6) < depth) {
            addString(kept);
            return;
        }
        boolean array = random.nextBoolean();
        boolean insideKept = kept && !isElement;
        add(array ? "[" : "{", kept);
        for (int left = random.nextInt(5); left > 0; left--) {
            if (!array) {
                addString(insideKept);
                add(":", insideKept);
            }
            addValue(depth + 1, array, insideKept);
            add(left > 1 ? ", " : "", insideKept);
        }
        add(array ? "]" : "}", kept);
    }

    private void addString(boolean kept) {
        add("\"", kept);
        random.ints(random.nextInt(6), 0, PARTS.size()).forEach(part -> add(PARTS.get(part), kept));
        add("\"", kept);
    }

    private void add(String part, boolean kept) {
        text.append(part);
        outline.append(kept ? part : "");
    }
}
