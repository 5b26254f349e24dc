package io.rondo.excel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.formats.Excel;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.file.Note;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.row.Column;
import io.rondo.formats.shape.Sampled;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Rows;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workbooks as Excel and other programs write them. */
class ExcelTest {
    private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

    /** The index of each is a cell's style. */
    private static final List<String> FORMATS = List.of(
            "General",
            "dd\\.mm\\.yyyy",
            "yyyy-mm-dd h:mm",
            "h:mm",
            "[h]:mm:ss",
            "00000",
            "[Red]0.0 &quot;days&quot;",
            "000\\-00");

    @TempDir
    Path directory;

    /** Parts that are added to each workbook, or replace its own. */
    private final Map<String, String> otherParts = new LinkedHashMap<>();

    record Town(long id, String name) {}

    record Cell(String value) {}

    private static String text(String value) {
        return "<c t='inlineStr'><is><t>" + value + "</t></is></c>";
    }

    private static String number(String value, int style) {
        return "<c s='" + style + "'><v>" + value + "</v></c>";
    }

    private static String row(int number, String... cells) {
        return "<row r='" + number + "'>" + String.join("", cells) + "</row>";
    }

    private static String towns(String name) {
        return row(1, text("id"), text("name")) + row(2, number("1", 0), text(name));
    }

    /** @param sheets the attributes of each, and then its rows */
    private Path workbook(String properties, String... sheets) throws Exception {
        Map<String, String> parts = new LinkedHashMap<>();
        StringBuilder listed = new StringBuilder();
        StringBuilder targets = new StringBuilder();
        for (int i = 0; i < sheets.length; i += 2) {
            listed.append("<sheet " + sheets[i] + " r:id='s" + i + "'/>");
            targets.append("<Relationship Id='s" + i + "' Target='s" + i + ".xml'/>");
            parts.put("xl/s" + i + ".xml", "<worksheet><sheetData>" + sheets[i + 1] + "</sheetData></worksheet>");
        }
        parts.put(
                "[Content_Types].xml",
                "<Types><Override PartName='/xl/styles.xml' ContentType='" + TYPE + "styles+xml'/></Types>");
        parts.put(
                "xl/workbook.xml",
                "<workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'>" + properties
                        + "<sheets>" + listed + "</sheets></workbook>");
        parts.put("xl/_rels/workbook.xml.rels", "<Relationships>" + targets + "</Relationships>");
        StringBuilder formats = new StringBuilder();
        StringBuilder styles = new StringBuilder();
        for (int i = 0; i < FORMATS.size(); i++) {
            formats.append("<numFmt numFmtId='" + (164 + i) + "' formatCode='" + FORMATS.get(i) + "'/>");
            styles.append("<xf numFmtId='" + (164 + i) + "'/>");
        }
        parts.put("xl/styles.xml", "<styleSheet>" + formats + "<cellXfs>" + styles + "</cellXfs></styleSheet>");
        parts.putAll(otherParts);
        Path file = directory.resolve("book");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    private void assertCell(String expected, String properties, String cell) throws Exception {
        Path file = workbook(properties, "name='A'", row(1, text("id"), text("value")) + row(2, number("1", 0), cell));
        assertEquals(List.of(new Cell(expected)), rows(file, Excel.rows("in", Cell.class)), cell);
    }

    @Test
    void aCellKeepsItsMeaning() throws Exception {
        assertCell("0.1", "", number("0.10000000000000001", 0));
        assertCell("9007199254740993", "", number("9007199254740993", 0));
        assertCell("1200000", "", number("1.2E+6", 0));
        assertCell("2024-03-05", "", number("45356", 1));
        assertCell("2028-03-06", "<workbookPr date1904='1'/>", number("45356", 1));
        assertCell("2024-03-05T12:00:00", "", number("45356.5", 1));
        assertCell("2024-03-05T00:00:00", "", number("45356", 2));
        assertCell("06:00:00", "", number("0.25", 3));
        assertCell("PT36H", "", number("1.5", 4));
        assertCell("01067", "", number("1067", 5));
        assertCell("1.5", "", number("1.5", 6));
        assertCell("012-34", "", number("1234", 7));
        assertCell("007", "", text("007"));
        assertCell("60", "", number("60", 1));
        assertCell("a b", "", "<c t='inlineStr'><is>\n  <r>\n   <t>a </t>\n  </r>\n  <r><t>b</t></r>\n </is></c>");
        assertCell(" \"a\\n\tb\r\n", "", text(" \"a\\n\tb_x000D_\n"));
        assertCell("true", "", "<c t='b'><v>1</v></c>");
        assertCell(null, "", "<c s='1'/>");
        assertCell(null, "", "");
    }

    @Test
    void aFormulaIsItsStoredResult() throws Exception {
        String uncomputed = "<calcPr fullCalcOnLoad='1'/>";
        assertCell("2024-03-05", "", "<c s='1'><f>TODAY()</f><v>45356</v></c>");
        assertCell("0", "", "<c><f>A2-1</f><v>0</v></c>");
        assertCell(null, "", "<c t='str'><f>T(A2)</f><v></v></c>");
        assertCell("#DIV/0!", "", "<c t='e'><f>A2/0</f><v>#DIV/0!</v></c>");
        assertTrue(show(directory.resolve("book"), "").notes().toString().contains("#DIV/0! in B2"));
        for (String result : List.of("", "<v/>", "<v>0</v>")) {
            String message = assertThrows(
                            UnreadableInput.class, () -> assertCell("", uncomputed, "<c><f>A2+1</f>" + result + "</c>"))
                    .getMessage();
            assertTrue(message.contains("B2 has no stored result"), message);
        }
        assertTrue(show(directory.resolve("book"), "").notes().toString().contains("B2 has no stored result"));
    }

    record SampledTown(long id, String name) implements Sampled {}

    @Test
    void aValueThatTheSampleHasMissedIsABadRow() throws Exception {
        Path file = workbook("", "name='A'", towns("Oslo") + row(3, number("2", 0), text("Bern"), text("late")));
        assertRefused(file, Excel.rows("in", SampledTown.class), "C3");
    }

    @Test
    void theHeaderIsFoundAndABadRowIsNamed() throws Exception {
        String table = row(1, text("Report"))
                + row(4, text("ID"), text("Name"))
                + row(5, number("1", 0), text("a\nb"))
                + row(7, number("2", 0));
        Path file = workbook("", "name='A'", table, "name='Empty'", "", "name='Old' state='hidden'", towns("Graz"));
        assertEquals(List.of(new Town(1, "a\nb"), new Town(2, null)), rows(file, Excel.rows("in", Town.class)));
        assertRefused(
                workbook("", "name='A'", table + row(9, text("Total"))),
                Excel.rows("in", Town.class),
                "at row 9 of the sheet \"A\"",
                "Total");
    }

    @Test
    void keysAreThoseOfEveryRelease() throws Exception {
        Path file = workbook(
                "",
                "name='A'",
                row(2, text("Report"))
                        + row(4, text("id"), text("name"))
                        + row(5, number("1", 0), text("Köln\n"))
                        + row(7, number("2", 0), number("3.3000000000000003", 0), number("45356", 1))
                        + row(8, number("3", 0)));
        List<Long> keys = new ArrayList<>();
        try (var reader = Excel.rows("in", Town.class).format().open(open(file), slice(file, 0, Files.size(file)))) {
            while (reader.next()) {
                keys.add(reader.key());
            }
        }
        assertEquals(List.of(20L, 32L, 64L), keys);
    }

    @Test
    void aFormulaWithoutAResultIsRefusedIfItIsRead() throws Exception {
        String formula = "<c><f>A2+1</f></c>";
        Path file = workbook(
                "",
                "name='A'",
                row(1, text("id"), text("name")) + row(2, number("1", 0), formula) + row(3, number("2", 0), formula));
        record Id(long id) {}
        assertRefused(file, Excel.rows("in", Town.class), "the formula in B2", "Open and save");
        assertAsks(file, "the formula in B2");
        assertEquals(List.of(new Id(1), new Id(2)), rows(file, Excel.rows("in", Id.class)));
        assertEquals(List.of("Row[id=1]", "Row[id=2]"), copied(file, "A:A", ""));
    }

    @Test
    void aCommaNeverChangesANumber() throws Exception {
        record Price(long id, double amount) {}
        String table = row(1, text("id"), text("amount")) + row(2, number("1", 0), number("1.234", 0));
        Path file = workbook("", "name='A'", table);
        assertEquals(List.of(new Price(1, 1.234)), rows(file, Excel.rows("in", Price.class)));
        CsvOptions comma = CsvOptions.DEFAULT.withDecimalMark(',');
        assertEquals(List.of(new Price(1, 1.234)), rows(file, Excel.rows("in", Price.class, "", comma)));
        assertRefused(
                workbook("", "name='A'", table + row(3, number("2", 0), text("1,5"))),
                Excel.rows("in", Price.class),
                "row 3 of the sheet",
                "1,5");
    }

    @Test
    void aFunctionThatThrowsNamesSheetAndRow() throws Exception {
        String file = workbook("", "name='North'", towns("Kiel") + row(5, number("0", 0), text("Graz")))
                .toUri()
                .toString();
        Throwable failure = assertThrows(
                ArithmeticException.class,
                () -> LocalJobRunner.collect(
                        plan -> plan.read(Excel.rows(file, Town.class)).map(town -> 1 / town.id())));
        String where = failure.getSuppressed()[0].getMessage();
        assertTrue(where.endsWith("/book, row 5 of the sheet \"North\": 0\tGraz"), where);
    }

    @Test
    void oneOfSeveralSheetsMustBeNamed() throws Exception {
        Path file = workbook("", "name='North'", towns("Kiel"), "name='South'", towns("Graz"));
        assertRefused(file, Excel.rows("in", Town.class), "[North, South]", "Excel.rows(path, type, \"North\")");
        assertRefused(file, Excel.rows("in", Town.class, "West"), "no sheet West", "[North, South]");
        assertEquals(List.of(new Town(1, "Graz")), rows(file, Excel.rows("in", Town.class, "South")));
        Preview first = show(file, "");
        assertEquals("plan.read(Excel.rows(\"in\", Row.class, \"North\"))", first.read());
        assertTrue(
                first.notes().toString().contains("--sheet: \"South\""),
                first.notes().toString());
        assertEquals(List.of(List.of("1", "Graz")), show(file, "South").rows());
    }

    @Test
    void otherAndDamagedFilesAreRefused() throws Exception {
        var towns = Excel.rows("in", Town.class);
        assertRefused(Files.writeString(directory.resolve("a.xlsx"), "id,name\n"), towns, "not in the format .xlsx");
        Path file = workbook("", "name='A'", towns("Kiel"));
        byte[] whole = Files.readAllBytes(file);
        assertRefused(Files.write(file, Arrays.copyOf(whole, whole.length / 2)), towns, "cut short");
        int length = new String(whole, StandardCharsets.ISO_8859_1).indexOf("PK\1\2") + 24;
        ByteBuffer stated = ByteBuffer.wrap(whole).order(ByteOrder.LITTLE_ENDIAN);
        assertRefused(Files.write(file, stated.putInt(length, 1 << 30).array()), towns, "unpacks to 1024 MiB");
        assertRefused(Files.write(file, stated.putInt(length, 10).array()), towns, "the length or the checksum");
    }

    @Test
    void patternsAndDecimalMarksConcernOnlyTexts() throws Exception {
        record Plain(double amount) {}
        record German(@Column(pattern = "#.##0,00") double amount) {}
        Path file =
                workbook("", "name='A'", row(1, text("amount")) + row(2, number("1.789", 0)) + row(3, text("1,659")));
        assertEquals(List.of(new German(1.789), new German(1.659)), rows(file, Excel.rows("in", German.class)));
        assertEquals(
                List.of(new Plain(1.789), new Plain(1.659)),
                rows(file, Excel.rows("in", Plain.class, "", CsvOptions.DEFAULT.withDecimalMark(','))));
        assertWarned("1,659 in row 3", List.of(new Plain(1.789), new Plain(1659)), file, Excel.rows("in", Plain.class));
    }

    @Test
    void onlyADoubleKeepsTheNoiseOfArithmetic() throws Exception {
        record Amounts(BigDecimal exact, String text, double real, int whole, BigDecimal round) {}
        String noisy = number("3.3000000000000003", 0);
        Path file = workbook(
                "",
                "name='A'",
                row(1, noisy, noisy, noisy, number("7.0000000000000009", 0), number("110.00000000000001", 0)));
        assertEquals(
                List.of(new Amounts(new BigDecimal("3.3"), "3.3", 3 * 1.1, 7, new BigDecimal("110"))),
                rows(file, Excel.rows("in", Amounts.class, "", CsvOptions.DEFAULT.withoutHeader())));
    }

    @Test
    void digitsThatAreNoNoiseAreKept() throws Exception {
        for (String stored :
                List.of("12345678901234.56", "1234567890123456.5", "1700000000.123456", "0.3333333333333333")) {
            assertCell(stored, "", number(stored, 0));
        }
        assertCell("123456789.13", "", number("123456789.13000001", 0));
        assertCell("-0.8", "", number("-0.79999999999999993", 0));
    }

    @Test
    void aDifferentialStyleChangesNoCell() throws Exception {
        otherParts.put(
                "xl/styles.xml",
                "<styleSheet><cellStyleXfs><xf/></cellStyleXfs><cellXfs><xf/><xf numFmtId='14'/></cellXfs>"
                        + "<dxfs><dxf><numFmt numFmtId='14' formatCode='0.00%'/></dxf></dxfs></styleSheet>");
        assertCell("2024-03-05", "", number("45356", 1));
    }

    @Test
    void aStrictWorkbookHasDatesInIso8601() throws Exception {
        otherParts.put(
                "xl/workbook.xml",
                "<x:workbook xmlns:x='http://purl.oclc.org/ooxml/spreadsheetml/main'"
                        + " xmlns:r='http://purl.oclc.org/ooxml/officeDocument/relationships'>"
                        + "<x:sheets><x:sheet name='A' r:id='s0'/></x:sheets></x:workbook>");
        assertCell("2024-03-05", "", "<c t='d'><v>2024-03-05</v></c>");
        assertCell("2024-03-05", "", "<c t='d' s='1'><v>2024-03-05T00:00:00.000Z</v></c>");
        assertCell("2024-03-05T12:00:00", "", "<c t='d' s='2'><v>2024-03-05T11:59:59.99999999999785</v></c>");
        assertCell("06:00:00", "", "<c t='d' s='3'><v>06:00:00</v></c>");
        assertCell("PT36H", "", "<c t='d' s='4'><v>PT36H0M0.000S</v></c>");
    }

    @Test
    void aSharedTextLacksItsPhoneticReading() throws Exception {
        otherParts.put(
                "xl/sharedStrings.xml",
                "<sst><si><t/></si><si><r><t>東</t></r><r><t>京</t></r><rPh><t>トウキョウ</t></rPh></si></sst>");
        assertCell("東京", "", "<c t='s'><v>1</v></c>");
    }

    @Test
    void aZeroIsAResultIfAnotherFormulaHasOne() throws Exception {
        assertCell("0", "<calcPr fullCalcOnLoad='1'/>", "<c><f>1-1</f><v>0</v></c><c><f>1+1</f><v>2</v></c>");
    }

    /** @param tables the attributes of each table of towns in the first sheet */
    private void declare(String... tables) {
        StringBuilder targets = new StringBuilder();
        for (int i = 0; i < tables.length; i++) {
            targets.append("<Relationship Id='t" + i + "' Type='relationships/table' Target='../t" + i + ".xml'/>");
            otherParts.put(
                    "t" + i + ".xml",
                    "<table " + tables[i]
                            + "><tableColumns><tableColumn name='id'/><tableColumn name='name'/></tableColumns></table>");
        }
        otherParts.put("xl/_rels/s0.xml.rels", "<Relationships>" + targets + "</Relationships>");
    }

    @Test
    void theTotalsOfATableAreNoRow() throws Exception {
        declare("displayName='Towns' ref='A1:B3' totalsRowCount='1'");
        Path file = workbook("", "name='A'", towns("Kiel") + row(3, number("1", 0), text("Total")));
        List<Town> kiel = List.of(new Town(1, "Kiel"));
        assertEquals(kiel, rows(file, Excel.rows("in", Town.class)));
        assertEquals(kiel, rows(file, Excel.rows("in", Town.class, "towns")));
        assertEquals(kiel, rows(file, Excel.rows("in", Town.class, "", CsvOptions.DEFAULT.withFooterLines(1))));
        assertEquals(
                kiel,
                rows(
                        file,
                        Excel.rows(
                                "in",
                                Town.class,
                                "",
                                CsvOptions.DEFAULT.withSkippedLines(1).withoutHeader())));
        assertEquals(List.of(List.of("1", "Kiel")), show(file, "").rows());
    }

    @Test
    void aTableEndsBeforeRemarksButNotBeforeAppendedRows() throws Exception {
        declare("displayName='Towns' ref='A3:B4'");
        String table = row(1, text("A"), text("long"), text("title"))
                + row(3, text("id"), text("name"))
                + row(4, number("1", 0), text("Kiel"), text("aside"));
        Path file = workbook("", "name='A'", table + row(5, text("Source: census")));
        assertRefused(file, Excel.rows("in", Town.class), "row 5 may be remarks", "give \"Towns\"");
        assertEquals(List.of(new Town(1, "Kiel")), rows(file, Excel.rows("in", Town.class, "Towns")));
        assertEquals(List.of(List.of("1", "Kiel")), show(file, "").rows());
        file = workbook("", "name='A'", table + row(5, number("2", 0)));
        try (Warnings.Watch warnings = Warnings.watch(Map.of("rondo.fail-on-warning", "true"))) {
            assertEquals(List.of(new Town(1, "Kiel"), new Town(2, null)), rows(file, Excel.rows("in", Town.class)));
            assertEquals(List.of(), warnings.given());
        }
        assertTrue(show(file, "").notes().toString().contains("row 5 are read"));
    }

    @Test
    void anAppendedRowWithEmptyCellsIsNoRemark() throws Exception {
        record Name(String name) {}
        declare("displayName='Towns' ref='A1:B2'");
        String sparse = row(3, "<c/>", text("Graz"));
        Path file = workbook("", "name='A'", towns("Kiel") + sparse + row(4, number("3", 0), text("Linz")));
        assertEquals(
                List.of(new Name("Kiel"), new Name("Graz"), new Name("Linz")),
                rows(file, Excel.rows("in", Name.class)));
        String texts = row(1, text("id"), text("name")) + row(2, text("KI"), text("Kiel"));
        file = workbook("", "name='A'", texts + sparse);
        assertEquals(List.of(new Name("Kiel"), new Name("Graz")), rows(file, Excel.rows("in", Name.class)));
        file = workbook("", "name='A'", texts + row(4, text("Source: census")));
        assertRefused(file, Excel.rows("in", Name.class), "row 4 may be remarks");
    }

    @Test
    void aTableOrARangeCanBeNamed() throws Exception {
        declare("displayName='West' ref='A1:B2'", "displayName='East' ref='C1:D2'");
        Path file = workbook(
                "",
                "name=\"Tom's\"",
                row(1, text("id"), text("name"), text("id"), text("name"))
                        + row(2, number("1", 0), text("Kiel"), number("2", 0), text("Graz")));
        for (String reference : List.of("East", "C1:D2", "c:d", "Tom's!C1:D", "'Tom''s'!$C$1:$D$2")) {
            assertEquals(List.of(new Town(2, "Graz")), rows(file, Excel.rows("in", Town.class, reference)));
            assertEquals(List.of(List.of("2", "Graz")), show(file, reference).rows());
        }
        assertEquals(
                "plan.read(Excel.rows(\"in\", Row.class, \"West\"))",
                show(file, "").read());
        assertEquals(List.of(), rows(file, Excel.rows("in", Town.class, "A1:B1")));
        assertRefused(file, Excel.rows("in", Town.class), "West (A1:B2), East (C1:D2)");
        assertRefused(file, Excel.rows("in", Town.class, "D2:C1"), "no range of cells");
    }

    @Test
    void sheetsAreChosenByTheirColumnsOrByAPattern() throws Exception {
        String readMe = row(1, text("Ask Tom"));
        Path file = workbook("", "name='Read me'", readMe, "name='North'", towns("Kiel"));
        assertWarned("[Read me] lack", List.of(new Town(1, "Kiel")), file, Excel.rows("in", Town.class));
        assertRefused(file, Excel.rows("in", Cell.class), "none of the sheets [Read me, North]");
        String swapped = row(1, text("name"), text("id")) + row(2, text("Graz"), number("2", 0));
        file = workbook("", "name='Read me'", readMe, "name='North'", towns("Kiel"), "name='South'", swapped);
        for (String pattern : List.of("*", "?o*TH", "*th!A:B")) {
            assertEquals(
                    List.of(new Town(1, "Kiel"), new Town(2, "Graz")),
                    rows(file, Excel.rows("in", Town.class, pattern)));
        }
        file = workbook("", "name='North'", towns("Kiel"), "name='South'", swapped.replace("name", "nmae"));
        assertRefused(file, Excel.rows("in", Town.class, "*"), "in the sheet \"South\"", "nmae");
    }

    @Test
    void optionsApplyToTheRowsOfManyBatches() throws Exception {
        StringBuilder sheet =
                new StringBuilder(towns("-") + row(3, text("# page 2")) + row(4, text("id"), text("name")));
        List<Town> expected = new ArrayList<>(List.of(new Town(1, null)));
        for (int id = 5; expected.size() < 2048; id++) {
            sheet.append(row(id, "<c><f t='array' ref='A" + id + "'>ROW()</f><v>" + id + "</v></c>", text(" Graz ")));
            expected.add(new Town(id, "Graz"));
        }
        CsvOptions options =
                CsvOptions.DEFAULT.withComments('#').withNullText("-").withTrimming(true);
        assertEquals(
                expected, rows(workbook("", "name='A'", sheet.toString()), Excel.rows("in", Town.class, "", options)));
        assertRefused(
                workbook("", "name='A'", sheet + row(3000, number("many", 0))),
                Excel.rows("in", Town.class, "", options),
                "the sheet \"A\"",
                "damaged: the value of A3000");
    }

    @Test
    void showLeavesOutMarginsAndNamesADataModel() throws Exception {
        otherParts.put("xl/model/item.data", "");
        Preview shown = show(workbook("", "name='A'", towns("Kiel").replaceAll("<row[^>]*>", "$0<c/>")), "");
        assertEquals(List.of(List.of("1", "Kiel")), shown.rows());
        assertTrue(
                shown.notes().toString().contains("Power Pivot"), shown.notes().toString());
    }

    /** Reads as {@code bin/copy} does. */
    private static List<String> copied(Path file, String sheet, String options) throws Exception {
        var table = FileTable.describe(
                file.toString(),
                Optional.empty(),
                OptionalInt.empty(),
                sheet,
                Map.of("rondo.csv", options),
                Note::tell);
        return rows(file, Rows.input("in", table)).stream()
                .map(Object::toString)
                .toList();
    }

    private static void assertAsks(Path file, String advice) {
        String message =
                assertThrows(IllegalPlan.class, () -> copied(file, "", "")).getMessage();
        assertTrue(message.contains(advice), message);
    }

    @Test
    void aCopyKeepsAllStoredDigits() throws Exception {
        Path file = workbook(
                "",
                "name='A'",
                towns("Kiel") + row(3, number("5.000000000000001", 0).repeat(2)));
        assertEquals(
                "Row[id=5.000000000000001, name=5.000000000000001]",
                copied(file, "", "").get(1));
    }

    @Test
    void aCopyKeepsASpaceAmongNumbers() throws Exception {
        record Id(Long id) {}
        Path file = workbook("", "name='A'", towns("Kiel") + row(3, number("2", 0)) + row(4, text(" "), text("Graz")));
        assertEquals("Row[id= , name=Graz]", copied(file, "", "").get(2));
        assertEquals(
                "Row[id=null, name=Graz]", copied(file, "", "null= null=\" \"").get(2));
        assertEquals(new Id(null), rows(file, Excel.rows("in", Id.class)).get(2));
    }

    @Test
    void aCopyTellsOfTotalsAlsoIfTheirTableIsNamed() throws Exception {
        declare("displayName='Towns' ref='A1:B3' totalsRowCount='1'");
        Path file = workbook("", "name='A'", towns("Kiel") + row(3, number("1", 0), text("Total")));
        for (String sheet : List.of("", "Towns")) {
            assertEquals(1, copied(file, sheet, "").size());
            assertTrue(show(file, sheet).notes().toString().contains("the totals"), sheet);
        }
    }

    @Test
    void aPlainHeaderIsReadAsInCsv() throws Exception {
        String names = row(1, text("Region"), number("2021", 0));
        Path file = workbook("", "name='A'", names + row(2, text("North"), number("10.5", 0)));
        assertEquals(List.of("Row[Region=North, 2021=10.5]"), copied(file, "", ""));
        assertEquals(2, copied(file, "", "header=false").size());
    }

    @Test
    void totalsThatNoTableDeclaresAreRefusedAlsoAfterTheSample() throws Exception {
        StringBuilder sheet = new StringBuilder(row(1, text("name"), text("n")));
        for (int row = 2; row < 32; row++) {
            sheet.append(row(row, text("Kiel"), number("1.25", 0)));
        }
        Path file = workbook("", "name='A'", sheet + row(33, text("All"), number("37.5", 0)));
        assertAsks(file, "line 33 holds the totals");
        assertEquals(30, copied(file, "", "footer=1").size());
        assertEquals(31, copied(file, "", "keep-totals").size());

        var table = FileTable.describe(file.toString(), Optional.empty(), OptionalInt.of(3), "", Map.of(), Note::tell);
        assertRefused(file, Rows.input("in", table), "line 33 holds the totals");
    }

    record Sale(String shop, long amount) {}

    record Numbered(long shop, long amount) {}

    @Test
    void totalsThatFitARecordAreRefused() throws Exception {
        StringBuilder sheet = new StringBuilder(row(1, text("shop"), text("amount")));
        for (int row = 2; row < 7; row++) {
            sheet.append(row(row, number("7", 0), number("125", 0)));
        }
        Path file = workbook("", "name='A'", sheet + row(7, text("All"), number("625", 0)));
        assertRefused(file, Excel.rows("in", Sale.class), "line 7 holds the totals");
        assertEquals(
                5,
                rows(file, Excel.rows("in", Sale.class, "", CsvOptions.DEFAULT.withFooterLines(1)))
                        .size());
        assertRefused(file, Excel.rows("in", Numbered.class), "row 7", "shop", "All");
    }

    @Test
    void aCopyAsksWhichOfTwoSheetsHasTheRows() throws Exception {
        Path file = workbook("", "name='North'", towns("Kiel"), "name='South'", towns("Graz"));
        assertAsks(file, "--sheet '*'");
        assertEquals(2, copied(file, "*", "").size());
        assertEquals(1, copied(file, "North", "").size());
        assertAsks(
                workbook("", "name='Cover'", row(1, text("Ask Tom")), "name='South'", towns("Graz")), "--sheet South");
    }

    @Test
    void cellsAboveOrBesideATableAreLeftOutOnlyOnRequest() throws Exception {
        String table = row(3, text("a"), text("b"), text("c"), text("d"))
                + row(4, number("1", 0).repeat(4));
        Path file = workbook("", "name='A'", row(1, text("Kiel"), text("DE"), number("7", 0)) + table);
        assertAsks(file, "skip=2");
        assertEquals(1, copied(file, "", "skip=2").size());
        assertEquals(3, copied(file, "", "skip=0 header=false").size());
        assertAsks(
                workbook(
                        "",
                        "name='A'",
                        row(1, "<c/>", text("People")) + row(2, number("7", 0).repeat(3))),
                "skip=1");
        declare("displayName='Towns' ref='A1:B3'");
        file = workbook("", "name='A'", towns("Kiel") + row(3, number("2", 0), text("Graz"), text("aside")));
        assertAsks(file, "--sheet Towns");
        assertEquals(2, copied(file, "Towns", "").size());
        assertTrue(copied(file, "", "skip=0 header=false").get(2).contains("aside"));
    }

    @Test
    void aTitleOfTwoCellsIsNotTakenForTheHeader() throws Exception {
        String top = row(1, text("Prices"), text("By year")) + row(2, text("a"), text("b"), text("c"));
        String values = number("1", 0).repeat(3);
        Path file = workbook("", "name='A'", top + row(3, values) + row(4, values));
        assertAsks(file, "skip=1");
        assertEquals(List.of("Row[a=1, b=1, c=1]", "Row[a=1, b=1, c=1]"), copied(file, "", "skip=1"));
        assertEquals(2, copied(file, "", "subheader=1").size());
        assertEquals(3, copied(file, "", "subheader=0").size());
    }

    @Test
    void aWideRowFarBelowTheHeaderIsKept() throws Exception {
        StringBuilder sheet = new StringBuilder(towns("Kiel"));
        for (int row = 3; row < 1010; row++) {
            sheet.append(row(row, number("2", 0)));
        }
        Path file = workbook("", "name='A'", sheet + row(1010, text("Source"), "<c/><c/>", text("census")));
        for (String options : List.of("", "header=false")) {
            List<String> rows = copied(file, "", options);
            assertTrue(rows.get(rows.size() - 1).endsWith("column4=census]"));
        }
    }

    @Test
    void anErrorIsTheSameInAllColumnsAndToldOnce() throws Exception {
        String errors = row(4, "<c t='e'><v>#N/A</v></c>".repeat(2));
        Path file = workbook("", "name='A'", towns("Kiel") + row(3, number("2", 0)) + errors);
        try (Warnings.Watch warnings = Warnings.watch()) {
            assertEquals("Row[id=#N/A, name=#N/A]", copied(file, "", "").get(2));
            assertEquals(1, warnings.given().size());
        }
        assertEquals(
                "Row[id=null, name=null]", copied(file, "", "null= null=#N/A").get(2));
    }

    @Test
    void entitiesAreNotResolved() throws Exception {
        Path other = Files.writeString(directory.resolve("other.txt"), "Kiel");
        otherParts.put(
                "xl/s0.xml",
                "<!DOCTYPE worksheet [<!ENTITY town SYSTEM '" + other.toUri() + "'>]><worksheet><sheetData>"
                        + towns("&town;") + "</sheetData></worksheet>");
        assertRefused(workbook("", "name='A'", ""), Excel.rows("in", Town.class), "damaged");
    }

    private static <R> void assertWarned(String words, List<R> expected, Path file, Input<Long, R> input)
            throws Exception {
        try (Warnings.Watch warnings = Warnings.watch()) {
            assertEquals(expected, rows(file, input));
            assertTrue(
                    warnings.given().toString().contains(words),
                    warnings.given().toString());
        }
    }

    private static InputFile open(Path file) throws IOException {
        return new LocalStorage().open(slice(file, 0, Files.size(file)));
    }

    private static FileSlice slice(Path file, long start, long length) throws IOException {
        return new FileSlice(file.toUri().toString(), "", start, length, Files.size(file), List.of());
    }

    private static Preview show(Path file, String sheet) throws Exception {
        return Preview.of(
                List.of(slice(file, 0, Files.size(file))),
                slice -> open(file),
                new Preview.Request("in", Optional.empty(), "", 10, OptionalInt.empty(), sheet));
    }

    private static void assertRefused(Path file, Input<Long, ?> input, String... words) {
        String message =
                assertThrows(UnreadableInput.class, () -> rows(file, input)).getMessage();
        Stream.of(words).forEach(part -> assertTrue(message.contains(part), message));
    }

    private static <R> List<R> rows(Path file, Input<Long, R> input) throws Exception {
        List<R> rows = new ArrayList<>();
        long step = input.format().splittable() ? 200 : Files.size(file);
        for (long start = 0; start < Files.size(file); start += step) {
            try (var reader =
                    input.format().open(open(file), slice(file, start, Math.min(step, Files.size(file) - start)))) {
                while (reader.next()) {
                    rows.add(reader.value());
                }
            }
        }
        return rows;
    }
}
