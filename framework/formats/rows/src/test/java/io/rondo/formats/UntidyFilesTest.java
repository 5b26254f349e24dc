package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.row.Column;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Files that are read by an option or a name that a refusal advises, and values that must not change unseen. */
class UntidyFilesTest {
    record Town(long id, String name) {}

    private static final CsvOptions DEFAULT = CsvOptions.DEFAULT;
    private static final List<Town> TWO = List.of(new Town(1, "Malmö"), new Town(2, "Évora"));

    private static Input<Long, Town> towns(CsvOptions options) {
        return Csv.rows("in", Town.class, options);
    }

    /** However the file is cut. */
    private static <R> void assertRead(List<R> expected, String text, Input<Long, R> input) throws IOException {
        MemoryFile file = MemoryFile.text(text);
        assertEquals(expected, file.rows(input), text);
        assertEquals(expected, file.rows(input.format(), 7), text);
    }

    private static void assertRefused(MemoryFile file, Input<Long, ?> input, String... parts) {
        String message = assertThrows(Exception.class, () -> file.rows(input)).getMessage();
        for (String part : parts) {
            assertTrue(message.contains(part), message);
        }
    }

    private static void assertRefused(String text, Input<Long, ?> input, String... parts) {
        assertRefused(MemoryFile.text(text), input, parts);
    }

    @Test
    void allRowsAreNotTakenForAFooter() {
        assertRefused("id,name\n1\n2\n", towns(DEFAULT), "the header has 2. To read the missing fields as nulls");
        assertRefused("id,name\n" + "1,Malmö\n".repeat(1024) + "END\n", towns(DEFAULT), "rondo.csv=footer=1");
    }

    @Test
    void aFooterIsSkippedAsTheRefusalAdvises() throws IOException {
        String text = "id,name\n1,Malmö\n2,Évora\n\n(2 rows affected)\r\n\r\nEND\n\n";
        assertRefused(text, towns(DEFAULT), "rondo.csv=footer=2");
        assertRefused(text, towns(DEFAULT.withFooterLines(1)), "rondo.csv=footer=2");
        assertRead(TWO, text, towns(DEFAULT.withFooterLines(2)));
        assertRead(List.of(), "END", towns(DEFAULT.withFooterLines(2)));
        String many = "id,name\n" + "1,Malmö\n".repeat(50_000) + "x".repeat(200_000);
        assertEquals(
                50_000,
                MemoryFile.text(many).rows(towns(DEFAULT.withFooterLines(1))).size());
    }

    @Test
    void fieldsBeyondTheHeaderAreIgnoredOrRead() throws IOException {
        record Last(long id, String column3) {}
        record First(String column0, long id) {}
        String text = "id,name\n1,Malmö,x\n2,Évora,y\n";
        assertRefused(text, towns(DEFAULT), "rondo.csv=long-rows");
        assertRead(TWO, text, towns(DEFAULT.withLongRows()));
        assertRead(TWO, "id,name\n1,Malmö\n2,Évora,y,z\n", towns(DEFAULT.withLongRows()));
        assertRead(List.of(new Last(1, "x"), new Last(2, "y")), text, Csv.rows("in", Last.class));
        assertRead(List.of(new First("a", 1)), "id\n\"a\",1\n", Csv.rows("in", First.class));
    }

    @Test
    void repeatedAndMissingNamesAreNumbered() throws IOException {
        record Both(String other, @Column("other_1") String second, String column2) {}
        record One(String other) {}
        String text = "other,,other,other\na,b,c,d\n";
        assertRead(List.of(new Both("a", "c", "b")), text, Csv.rows("in", Both.class));
        assertRefused(text, Csv.rows("in", One.class), "both match", "@Column(\"other_1\")");
    }

    @Test
    void aBadRowThatBeginsAsACommentDoesIsNotSkipped() throws IOException {
        record Order(String id, String name) {}
        for (String rows : List.of(
                "#1001,tea\n#1002,oak, red\n", "1,tea\n#1002,oak, red\n", "#a,tea\n#1002\n", "1,tea\n#1002\n")) {
            assertRefused("# orders\nid,name\n" + rows, Csv.rows("in", Order.class), "#1002");
        }
        assertRead(TWO, "# towns\nid,name\n1,Malmö\n# a, b, c\n#end\n2,Évora\n", towns(DEFAULT));
        assertRead(
                List.of(new Order("#7", "tea")), "# export\nid,name\n#7,tea\n# page 2\n", Csv.rows("in", Order.class));
    }

    @Test
    void aTabMayFollowAClosingQuote() throws IOException {
        assertRead(TWO, "id,name\n\"1\"\t,\"Malmö\"\t\n2,Évora\n", towns(DEFAULT));
    }

    @Test
    void aDelimiterMayHaveSeveralCharacters() throws IOException {
        assertRead(TWO, "id::name\n1::Malmö\n\"2\"::Évora", towns(DEFAULT.withDelimiter("::")));
        assertRead(TWO, "id¦name\n1¦Malmö\n2¦Évora", towns(DEFAULT.withDelimiter("¦")));
        record Named(String name, long id) {}
        assertRead(
                List.of(new Named("a::b", 1)),
                "\uFEFF\"a::b\"::1\n",
                Csv.rows("in", Named.class, DEFAULT.withDelimiter("::").withoutHeader()));
        assertRefused("id::name\n1::a::b\n", towns(DEFAULT.withDelimiter("::")), "1::a::b");
        List<Town> awkward = Stream.of("a::b", ":", "a:", "\"::\"", "", "a\n::b")
                .map(name -> new Town(1, name))
                .toList();
        CsvOptions options = DEFAULT.withDelimiter("::").withMultiline();
        assertEquals(
                awkward,
                MemoryFile.of(Csv.rows("out", options), Town.class, awkward).rows(towns(options)));
    }

    @Test
    void fixedWidthsCountCharacters() throws IOException {
        record Wide(String name, long id, String note) {}
        CsvOptions options = DEFAULT.withFieldWidths(5, 3, 4);
        List<Wide> rows = List.of(new Wide("Malmö", 1, "a,\"b"), new Wide("É", 22, null), new Wide("😀", 333, "x"));
        assertRead(
                rows,
                "\uFEFFname id note\r\nMalmö  1a,\"b  \r\n\r\nÉ    22\n😀    333x",
                Csv.rows("in", Wide.class, options));
        assertRefused("name id note\nOslo   1abcde\n", Csv.rows("in", Wide.class, options), "4 fields");
        assertThrows(IllegalPlan.class, () -> Csv.rows("out", options));
    }

    @Test
    void aStrictNumberRefusesWhatItWouldChange() throws IOException {
        record Whole(@Column(strict = true) Long n) {}
        record Real(@Column(strict = true) Double n) {}
        for (String code : List.of("01234", "-01", "+4930123456", "12E3", "000000000001")) {
            assertRefused("n\n1\n" + code + "\n", Csv.rows("in", Whole.class), code, "as String");
            assertRefused("n\n1.5\n" + code + "\n", Csv.rows("in", Real.class), code, "as String");
            assertRefused("{\"n\":\"" + code + "\"}\n", Json.rows("in", Whole.class), code, "as String");
        }
        for (String digits : List.of("9007199254740993", "0.12345678901234567891")) {
            assertRefused("n\n" + digits + "\n", Csv.rows("in", Real.class), "as BigDecimal");
            assertRefused("{\"n\":" + digits + "}\n", Json.rows("in", Real.class), "as BigDecimal");
        }
        for (String fine : List.of(
                "0",
                "-0.5",
                "0.30000000000000004",
                "1e-05",
                "1.0E23",
                "9007199254740992",
                "1.000000000000000056e-01",
                "NaN")) {
            assertRead(List.of(new Real(Double.valueOf(fine))), "n\n" + fine + "\n", Csv.rows("in", Real.class));
        }
    }

    @Test
    void rowsOfJsonMayBeMembersOrArrays() throws IOException {
        record Keyed(@Column("_key") long id, String name) {}
        List<Keyed> keyed = List.of(new Keyed(1, "Malmö"), new Keyed(2, null));
        assertRead(
                keyed, "{\"1\": {\"name\": \"Malmö\", \"_key\": [NaN]}, \"2\": {}}", Json.members("in", Keyed.class));
        assertRead(
                keyed,
                "{\"n\": 2, \"all\": {\"1\": {\"name\": \"Malmö\"}, \"2\": {}}}",
                Json.members("in", Keyed.class, "all"));
        assertRefused("{\"1\": {\"name\": \"a\"}, \"2\": 7}", Json.members("in", Keyed.class), "no object");
        assertRead(TWO, "[1, \"Malmö\"]\n[2, \"Évora\"]\n", Json.arrays("in", Town.class));
        assertRead(TWO, "[[1, \"Malmö\"],\n[2, \"Évora\"]]", Json.arrays("in", Town.class));
        assertRead(TWO, "{\"data\": [[1, \"Malmö\"], [2, \"Évora\"]]}", Json.arrays("in", Town.class, "data"));
        assertRead(List.of(), "[]", Json.arrays("in", Town.class));
        assertRefused("[1, \"a\"]\n[2]\n", Json.arrays("in", Town.class), "line 2", "has 1 elements");
    }

    private static MemoryFile zip(String text, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (String name : names) {
                out.putNextEntry(new ZipEntry(name));
                out.write(name.endsWith("/") ? new byte[0] : text.getBytes(StandardCharsets.UTF_8));
            }
        }
        return new MemoryFile("a.zip", bytes.toByteArray());
    }

    @Test
    void aZipOfOneFileIsRead() throws IOException {
        String text = "id,name\n1,Malmö\n2,Évora\n";
        assertEquals(TWO, zip(text, "__MACOSX/._a.csv", "in/", "in/a.csv").rows(towns(DEFAULT)));
        assertRefused(zip(text, "a.csv", "b.csv"), towns(DEFAULT), "2 files [a.csv, b.csv]");
        assertRefused(zip(text, "[Content_Types].xml", "xl/workbook.xml"), towns(DEFAULT), "Excel workbook");
        byte[] whole = zip(text, "a.csv").bytes;
        assertRefused(new MemoryFile("a.zip", Arrays.copyOf(whole, whole.length - 30)), towns(DEFAULT), "cut short");
        int directory = new String(whole, StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
        for (int[] change : new int[][] {{directory + 16, 1}, {directory + 24, 1}, {directory + 27, 0x7F}
        }) { // checksum, length, length
            byte[] changed = whole.clone();
            changed[change[0]] ^= (byte) change[1];
            assertRefused(new MemoryFile("a.zip", changed), towns(DEFAULT), change[1] == 1 ? "damaged" : "unpacks to");
        }
    }

    @Test
    void whatIsWrittenSuitsOtherReaders() throws IOException {
        record Count(Integer n) {}
        List<Count> counts = List.of(new Count(1), new Count(null));
        MemoryFile column = MemoryFile.of(Csv.rows("out"), Count.class, counts);
        assertEquals("n\n1\n\"\"\n", new String(column.bytes, StandardCharsets.UTF_8));
        assertEquals(counts, column.rows(Csv.rows("in", Count.class)));
        MemoryFile sheet = MemoryFile.of(Csv.rows("out", DEFAULT.forSpreadsheets()), Town.class, TWO);
        assertEquals("\uFEFFid,name\n1,Malmö\n2,Évora\n", new String(sheet.bytes, StandardCharsets.UTF_8));
    }
}
