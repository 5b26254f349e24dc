package io.rondo.formats.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import io.rondo.api.io.FileSlice;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.RowType;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lines give the same rows, places and refusals with the shortcut as with Jackson alone. Here a char is a byte. */
class PlainObjectsTest {
    record Inner(int id, String text, Optional<Double> real, List<Leaf> list) {}

    record Leaf(String text, long[] longs) {}

    record Row(
            Long id,
            String text,
            Double real,
            Boolean flag,
            BigDecimal exact,
            LocalDate day,
            byte[] blob,
            @Column(pattern = "#.##0,00") Double german,
            @Column(unit = ChronoUnit.SECONDS) Instant time,
            List<Double> reals,
            Map<String, String> map,
            Inner inner,
            Object any,
            @Column("größe") String size) {}

    private static final RowType<Row> TYPE = RowType.of(Row.class);
    private static final int FILES = Integer.getInteger("rondo.files", 60);

    private static final List<String> NUMBERS = words("0 -0 1 -7 12 1.5 -0.0 1.234 1e3 2E-2 1.0e+400 1e99999999999 NaN"
            + " 2147483648 9223372036854775807 9223372036854775808 -9223372036854775808 0.1234567890123456789"
            + " 123456789012345678901234567890123456789012345");
    private static final List<String> ODD_VALUES = words(
            "01 -01 - +1 1. .5 -.5 1e 1e+ 1.e1 0x1 1_0 --1 1.2.3 Infinity"
                    + " -Infinity -INF -NaN Na nul nulll True tru falsey 'a' /**/1 [1,] [,] [,1] {\"a\":1,} {,} {\"a\"} {a:1} [} {]");
    private static final List<String> TEXTS = words(
            "12 -0 1,5 1.234 NA true 2024-02-29 2024\\/02\\/29 2024-01-31T10:00:00Z AQID \\u0031 12\\t \\u00a012");
    private static final List<String> PIECES = words(
            "a abcdefg 0123456789abcdef ! # } ] , : é € 😀 \u007f \\\" \\\\ \\/ \\b \\f \\n \\r \\t \\u0000 \\u00E9 \\ud83d\\ude00");
    private static final List<String> ODD_PIECES = Stream.concat(
                    words("\\ \\x \\' \\u12 \\u12g4 \\ud83d \\ude00 \\ud83d\\u0041 \\ud83d\\n \"").stream(),
                    words("00 09 0d 1f 80 bf c080 c1bf c280 c3 c341 dfbf e09fbf e0a080 e282 e28241 ed9fbf eda080 edbfbf"
                                    + " efbbbf efbfbf f08fbfbf f0908080 f09f98 f48fbfbf f4908080 f5808080 f888808080")
                            .stream()
                            .map(hex -> new String(HexFormat.of().parseHex(hex), ISO_8859_1)))
            .toList();
    private static final List<String> NAMES = words("id id ID i\\u0064 _id text text Te-xt real flag exact day blob"
            + " german time any reals map inner inner list longs größe gr\\u00f6\\u00dfe other");

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private int taken;

    @Test
    @Tag("full")
    void randomAndDamagedLines() throws IOException {
        for (int i = 0; i < FILES; i++) {
            List<String> lines = new ArrayList<>();
            while (lines.size() < 300) {
                String line = line();
                // A line often follows its like, whose members are then expected.
                lines.addAll(random.nextBoolean() ? List.of(damaged(line, 6)) : List.of(line, damaged(line, 2)));
            }
            assertSameAsParser(lines, BitSet.valueOf(new long[] {random.nextBoolean() ? -1 : random.nextLong()}));
        }
        assertTrue(taken > FILES * 100, taken + " lines, seed " + seed);
    }

    @Test
    void eachOddityAndLimitInEachPlace() throws IOException {
        List<String> values = new ArrayList<>(NUMBERS);
        values.addAll(ODD_VALUES);
        for (String piece :
                Stream.of(TEXTS, PIECES, ODD_PIECES).flatMap(List::stream).toList()) {
            values.addAll(List.of('"' + piece + '"', "{\"" + piece + "\":1}"));
        }
        for (int size : new int[] {40, 41, 62, 63, 64, 65, 998, 999, 1000, 1001, 50_000, 50_001}) {
            values.add("[".repeat(size) + "]".repeat(size));
            values.add("{\"a\":".repeat(Math.min(size, 1001)) + "1" + "}".repeat(Math.min(size, 1001)));
            values.addAll(List.of("1".repeat(size), "0." + "1".repeat(size), "{\"" + "n".repeat(size) + "\":1}"));
        }
        for (String name : NAMES.stream().distinct().toList()) {
            assertSameAsParser(membersCalled(name, values), all());
        }
        assertTrue(taken > 0);
    }

    @Test
    @SuppressWarnings("try")
    void stringsAroundTheLimitOfARecord() throws IOException {
        try (var limit = new RecordLimit(400).use()) {
            List<String> values = Stream.of(199, 200, 201)
                    .flatMap(size -> Stream.of('"' + "a".repeat(size) + '"', "1".repeat(size)))
                    .toList();
            for (String name : List.of("text", "real", "other")) {
                assertSameAsParser(membersCalled(name, values), all());
                assertSameAsParser(membersCalled(name, values), new BitSet());
            }
        }
        assertTrue(taken > 0);
    }

    @Test
    void usualLinesNeedNoParser() throws IOException {
        List<String> lines = new ArrayList<>(
                List.of(
                        "{}",
                        " { \"id\" : 1 , \"reals\" : [ 1 , null , NaN ] }\t\r",
                        "{\"inner\":{\"id\":1,\"list\":[{\"longs\":[1]},{}]},\"map\":{\"a\":\"b\"},\"x\":[[],{},{\"y\":[false]}]}"));
        PIECES.forEach(piece -> lines.add("{\"" + piece + "\":\"" + piece + "\",\"text\":\"" + piece + "\"}"));
        lines.addAll(membersCalled("other", NUMBERS));
        lines.add("");
        assertSameAsParser(lines, all());
        assertEquals(lines.size() - 1, taken);
    }

    @Test
    void linesAtTheEndOfTheBufferAndWithManyMembers() throws IOException {
        String wide = IntStream.range(0, 300)
                .mapToObj(i -> "\"" + "n".repeat(i % 30) + i + "\":0,")
                .collect(Collectors.joining("", "{", "\"id\":1}"));
        assertSameAsParser(List.of(wide, wide, ""), all());
        assertEquals(2, taken);
        for (int gap = 0; gap < 32; gap++) {
            String filler = "{\"other\":\"" + "a".repeat((1 << 20) - 26 - gap) + "\"}";
            assertSameAsParser(List.of(filler, "{\"text\":\"a\"}", "{\"id\":1}", ""), all());
        }
    }

    /** A plain line follows each, since the shortcut is given up after many that it has left. */
    private static List<String> membersCalled(String name, List<String> values) {
        return values.stream()
                .flatMap(value -> Stream.of("{\"" + name + "\":" + value + "}", "{}"))
                .toList();
    }

    private static BitSet all() {
        return BitSet.valueOf(new long[] {-1});
    }

    private void assertSameAsParser(List<String> lines, BitSet selected) throws IOException {
        // Invalid bytes fail a file before any line of it is parsed.
        List<String> valid = lines.stream()
                .filter(line -> Utf8.isValid(line.getBytes(ISO_8859_1), 0, line.length()))
                .toList();
        var file = new MemoryFile("a.json", String.join("\n", valid).getBytes(ISO_8859_1));
        List<String> expected = read(file, selected, false);
        List<String> actual = read(file, selected, true);
        for (int i = 0; i < expected.size(); i++) {
            assertEquals(expected.get(i), actual.get(i), "seed " + seed);
        }
    }

    private List<String> read(MemoryFile file, BitSet selected, boolean quickly) throws IOException {
        JsonFactory parsers = JsonText.parsers();
        var objects = new JsonObjects(TYPE, selected, 1);
        var plain = new PlainObjects(objects, new LineTokens(parsers.streamReadConstraints()));
        var slice = new FileSlice("file:/a.json", "", 0, file.length(), file.length(), List.of());
        List<String> outcomes = new ArrayList<>();
        try (var rows = new LineRows(new JsonFile(file, slice, Optional.empty()), parsers)) {
            rows.tryFirst((bytes, start, row) -> {
                int end = quickly ? plain.read(bytes, start, row) : -1;
                taken += end < 0 ? 0 : 1;
                return end;
            });
            while (rows.nextBatch()) {
                for (String outcome; (outcome = next(rows, objects)) != null; ) {
                    outcomes.add(List.of(rows.lines[0], rows.positions[0], rows.offsets[0], rows.text(0), outcome)
                            .toString());
                }
            }
            outcomes.add(rows.linesRead() + " lines");
        }
        return outcomes;
    }

    private static String next(LineRows rows, JsonObjects objects) throws IOException {
        try {
            return rows.next(0, objects::read) ? show(values(objects)) : null;
        } catch (BadValue e) {
            return e.getMessage();
        }
    }

    private static List<Object> values(JsonObjects objects) {
        return IntStream.range(0, TYPE.fields().size())
                .filter(field -> !objects.isUnusedString(field))
                .mapToObj(field -> objects.column(field).get(0, TYPE.classOf(field)))
                .toList();
    }

    private static String show(Object value) {
        if (value instanceof Record record) {
            RowType<?> type = RowType.of(record.getClass());
            List<Object> values = new ArrayList<>();
            for (int field = 0; field < type.fields().size(); field++) {
                values.add(type.get(record, field));
            }
            return show(values);
        } else if (value instanceof List<?> list) {
            return list.stream().map(PlainObjectsTest::show).toList().toString();
        }
        return value == null ? "none" : Arrays.deepToString(new Object[] {value});
    }

    private String line() {
        return gap() + object(0) + gap();
    }

    private String damaged(String whole, int odds) {
        StringBuilder line = new StringBuilder(whole);
        while (random.nextInt(odds) == 0) {
            int at = random.nextInt(line.length() + 1);
            String put = switch (random.nextInt(5)) {
                case 0 -> "";
                case 1 -> pick(ODD_PIECES);
                case 2 -> object(2);
                // Jackson pads names with 255, so what it makes of that byte depends on the names that it
                // knows.
                case 3 -> String.valueOf((char) random.nextInt(255));
                default -> String.valueOf("{}[],:\"\\\n 0-.e".charAt(random.nextInt(14)));
            };
            line.replace(at, at + random.nextInt(random.nextInt(10) == 0 ? 500 : 2), put);
        }
        return line.toString();
    }

    private String object(int depth) {
        return '{' + several(() -> member(random.nextInt(4) == 0 ? text() : pick(NAMES), depth + 1)) + '}';
    }

    private String member(String name, int depth) {
        String value = switch (random.nextInt(8) == 0 || depth > 4 ? "other" : name) {
            case "id", "ID", "blob" -> Integer.toString(random.nextInt());
            case "real", "exact", "german", "time" -> pick(NUMBERS);
            case "flag" -> Boolean.toString(random.nextBoolean());
            case "day" -> "\"2024-02-29\"";
            case "text", "Te-xt" -> '"' + text() + '"';
            case "reals", "longs" -> '[' + several(() -> pick(NUMBERS)) + ']';
            case "map" -> '{' + several(() -> '"' + text() + "\":" + value(4)) + '}';
            case "inner" -> "{\"id\":1," + member(pick(List.of("list", "text", "real")), depth + 1) + '}';
            case "list" -> '[' + several(() -> object(depth)) + ']';
            default -> value(depth);
        };
        return '"' + name + '"' + gap() + ':' + gap() + value;
    }

    private String value(int depth) {
        return switch (random.nextInt(depth < 4 ? 7 : 5)) {
            case 0 -> pick(random.nextInt(10) == 0 ? ODD_VALUES : NUMBERS);
            case 1 -> pick(List.of("null", "true", "false"));
            case 2 -> '"' + pick(TEXTS) + '"';
            case 3, 4 -> '"' + text() + '"';
            case 5 -> object(depth);
            default -> '[' + several(() -> value(depth + 1)) + ']';
        };
    }

    private String text() {
        return Stream.generate(() -> pick(random.nextInt(100) == 0 ? ODD_PIECES : PIECES))
                .limit(random.nextInt(7))
                .collect(Collectors.joining());
    }

    private String several(Supplier<String> part) {
        return Stream.generate(() -> gap() + part.get() + gap())
                .limit(random.nextInt(5))
                .collect(Collectors.joining(","));
    }

    private String gap() {
        return random.nextInt(8) == 0 ? pick(List.of(" ", "\t", "\r", "  ")) : "";
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> words(String text) {
        return List.of(new String(text.getBytes(UTF_8), ISO_8859_1).split(" "));
    }
}
