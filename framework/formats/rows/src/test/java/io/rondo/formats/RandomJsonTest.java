package io.rondo.formats;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.InputFormat;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.plan.compress.UnreadableInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Random rows, saved as JSON in a random shape, and cut into slices at random places. */
class RandomJsonTest {
    record Row(long id, String text, LocalDate day, List<Double> marks) {}

    private enum Shape {
        LINES,
        SEVERAL_A_LINE,
        CONCATENATED,
        INDENTED,
        ARRAY,
        BELOW_MEMBER
    }

    /** A failure leaves no rows. A reject is its line, its text and its column. */
    private record Outcome(boolean failed, List<Row> rows, List<String> rejects) {}

    private static final int FILES = Integer.getInteger("rondo.files", 60);
    private static final List<String> PIECES =
            List.of("a", " ", "{", "}", "[", "]", ",", ":", "\"", "\\", "\n", "ë", "😀");
    private static final List<DateTimeFormatter> DAYS = Stream.of("uuuu-MM-dd", "uuuu/M/d", "dd.MM.uuuu", "d MMM uuuu")
            .map(pattern -> DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH))
            .toList();

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void rowsComeBackAndBadOnesAreSetAsideWithLineAndText() throws Exception {
        for (int i = 0; i < FILES; i++) {
            Shape shape = Shape.values()[i % Shape.values().length];
            List<Row> good = new ArrayList<>();
            List<String> objects = new ArrayList<>();
            List<String> bad = new ArrayList<>();
            for (Row row : rows(i % 59 == 4 ? 1500 : 12)) {
                boolean spoilt = random.nextInt(10) == 0;
                objects.add(object(row, spoilt, shape));
                if (spoilt) {
                    bad.add(objects.get(objects.size() - 1));
                } else {
                    good.add(row);
                }
            }
            String text = text(objects, shape);
            List<String> rejects = bad.stream()
                    .map(object ->
                            text.substring(0, text.indexOf(object) + 1).lines().count() + " " + object + " id")
                    .toList();
            Outcome outcome = read(saved(text), shape, 1 + random.nextInt(6));
            assertEquals(new Outcome(false, good, sorted(rejects)), outcome, shape + ", seed " + seed);
        }
    }

    @Test
    @Timeout(600)
    void damageGivesTheSameRowsRejectsOrClearErrorWhereverTheFileIsCut() throws Exception {
        for (int i = 0; i < 2 * FILES; i++) {
            Shape shape = Shape.values()[i % Shape.values().length];
            List<String> objects =
                    rows(8).stream().map(row -> object(row, false, shape)).toList();
            byte[] bytes = text(objects, shape).getBytes(UTF_8);
            for (int times = 1 + random.nextInt(3); times > 0 && bytes.length > 0; times--) {
                bytes = damaged(bytes);
            }
            MemoryFile file = new MemoryFile("damaged.json", bytes);
            assertEquals(read(file, shape, 1), read(file, shape, 2 + random.nextInt(5)), shape + ", seed " + seed);
        }
    }

    private List<Row> rows(int most) {
        List<Row> rows = new ArrayList<>();
        for (int id = most / 2 + random.nextInt(most / 2); id >= 0; id--) {
            StringBuilder text = new StringBuilder();
            for (int length = random.nextInt(random.nextInt(200) == 0 ? 9000 : 9); length > 0; length--) {
                text.append(pick(PIECES));
            }
            rows.add(new Row(
                    id,
                    random.nextInt(5) == 0 ? null : text.toString(),
                    LocalDate.ofEpochDay(random.nextInt(30_000)),
                    random.doubles(random.nextInt(3)).boxed().toList()));
        }
        return rows;
    }

    private String object(Row row, boolean spoilt, Shape shape) {
        List<String> members = new ArrayList<>(List.of(
                "\"id\": " + (spoilt ? "\"no " + row.id() + "\"" : Long.toString(row.id())),
                "\"day\":\"" + pick(DAYS).format(row.day()) + "\"",
                "\"marks\" :" + row.marks(),
                "\"other\":{\"rows\":[{\"id\":\"}\"}]}"));
        if (row.text() != null) {
            members.add("\"text\":\""
                    + row.text().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"");
        }
        Collections.shuffle(members, random);
        boolean indented = shape == Shape.INDENTED || (shape.compareTo(Shape.ARRAY) >= 0 && random.nextBoolean());
        String gap = indented ? pick(List.of("\n  ", "\r\n\t")) : "";
        return "{" + gap + String.join("," + gap, members) + gap + "}";
    }

    private String text(List<String> objects, Shape shape) {
        List<String> gaps = switch (shape) {
            case LINES, INDENTED -> List.of("\n", "\r\n", " \n\n");
            case SEVERAL_A_LINE -> List.of("\n", "", " ");
            case CONCATENATED -> List.of("");
            case ARRAY, BELOW_MEMBER -> List.of(",", ",\n", "\n, ");
        };
        StringBuilder joined = new StringBuilder();
        for (String object : objects) {
            joined.append(joined.isEmpty() ? "" : pick(gaps)).append(object);
        }
        return switch (shape) {
                    case ARRAY -> "[" + joined + "]";
                    case BELOW_MEMBER -> "{\"id\": [{}], \"rows\": [\n" + joined + "], \"next\": {\"rows\": 1}}";
                    default -> joined.toString();
                }
                + pick(List.of("", "\n"));
    }

    private MemoryFile saved(String text) throws IOException {
        byte[] bytes = switch (random.nextInt(6)) {
            case 0 -> text.getBytes(UTF_16);
            case 1 -> ("\uFEFF" + text).getBytes(UTF_8);
            default -> text.getBytes(UTF_8);
        };
        if (random.nextInt(5) > 0) {
            return new MemoryFile("a.json", bytes);
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return new MemoryFile("a.json.gz", compressed.toByteArray());
    }

    /** Replaces a few bytes, or all that follow, by nothing, by syntax or by any byte. */
    private byte[] damaged(byte[] bytes) {
        int from = random.nextInt(bytes.length);
        int to = random.nextInt(8) == 0 ? bytes.length : Math.min(bytes.length, from + random.nextInt(4));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, from);
        switch (random.nextInt(3)) {
            case 0 -> out.write(random.nextInt(256));
            case 1 -> out.writeBytes(pick(PIECES).getBytes(UTF_8));
            default -> {}
        }
        out.write(bytes, to, bytes.length - to);
        return out.toByteArray();
    }

    private Outcome read(MemoryFile file, Shape shape, int slices) throws Exception {
        InputFormat<Long, Row> format = (shape == Shape.BELOW_MEMBER
                        ? Json.rows("in", Row.class, "rows")
                        : Json.rows("in", Row.class))
                .format();
        int length = file.bytes.length;
        int cuts = file.name.endsWith(".gz") ? 0 : slices - 1;
        List<Row> rows = new ArrayList<>();
        List<String> rejects = new ArrayList<>();
        long lines = 0;
        for (int start = 0, end; start < length; start = end) {
            end = cuts-- > 0 ? start + 1 + random.nextInt(length - start) : length;
            long before = lines;
            try (var reader = format.open(file, file.slice(start, end - start))) {
                ((RejectingReader) reader)
                        .setAside((key, line, text, column, reason) ->
                                rejects.add((before + line) + " " + text + " " + column));
                while (reader.next()) {
                    rows.add(reader.value());
                }
                lines += ((RejectingReader) reader).lines();
            } catch (UnreadableInput e) {
                assertTrue(e.getMessage().contains(file.name), e.getMessage());
                assertFalse(e.getMessage().contains("Exception"), e.getMessage() + ", seed " + seed);
                return new Outcome(true, List.of(), List.of());
            }
        }
        return new Outcome(false, rows, sorted(rejects));
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
