package io.rondo.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.CsvPreview;
import io.rondo.formats.row.Column;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.Configurable;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** CSV as people and their programs save it. */
class CsvDialectsTest {
    record Town(long id, String name) {}

    record Pair(String left, String right) {}

    record Price(String item, BigDecimal euros) {}

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final CsvOptions DEFAULT = CsvOptions.DEFAULT;
    private static final Input<Long, Town> TOWNS = Csv.rows("in", Town.class);
    private static final List<Town> TWO = List.of(new Town(1, "Malmö"), new Town(2, "Évora"));

    @Test
    void theDialectIsFoundByTheRecordsColumns() throws IOException {
        for (String text : List.of(
                "id;name\n1;Malmö\n2;Évora\n",
                "id\tname\r\n1\tMalmö\r\n2\tÉvora",
                "id|name|\n1|Malmö|\n2|Évora|\n",
                "sep=:\nid:name\n1:Malmö\n2:Évora\n",
                "\uFEFF\"sep=;\"\r\nid;name\r\n1;Malmö\r\n2;Évora\r\n",
                "Towns, by number\n,\nid,name\n1,Malmö\n2,Évora\n",
                "\"A title\nof two lines\";\nYear;2024\n\nid;name\n1;Malmö\n2;Évora\n",
                "# it's \"new\n# id,name\nid,name\n1,Malmö\n# more\n2,Évora\n",
                "# id,name\n1,Malmö\n2,Évora\n",
                "\n \nid,name\n\n1,Malmö\n   \n,\n\"\",\"\"\n,,,\n2,Évora\n\032",
                "id,name\n1,Malmö,\n2,Évora,\n",
                "id,name\n1,Malmö\n2,Évora,,\n",
                "id,name,\n1,Malmö\n2,Évora\n",
                "\uFEFFid,name\n1,Malmö\n\uFEFFid,name\r\nid,name\n2,Évora\n",
                "id, name\n1, Malmö \n2, \"Évora\"\n",
                "id,name\n1, \"Malmö\"\n2, \"Évora\" \n",
                " ID  | Name \n  1 | Malmö\n  2 | Évora\n",
                "id\u00a0,\"Na\nme\t\"\n1,Malmö\n2,Évora\n",
                "id,name\r1,Malmö\r2,\"Évora\"\r",
                "id,name\r\r\n1,Malmö\r\r\n2,Évora\r\r\n",
                "'id','name'\n'1','Malmö'\n2,Évora\n",
                "id,name\n'1','Malmö'\n'2','Évora'\n",
                "id,name,'in full'\n1,'Malmö',\n2,'Évora',\n",
                "id,name,note\n1,'Malmö','a,b'\n2,'Évora',\n")) {
            assertRead(TWO, MemoryFile.text(text), TOWNS);
        }
    }

    @Test
    void aFileWithoutHeaderMayLackTheColumnsOfItsDirectories() throws IOException {
        record Note(String area, String text) {}
        record Wide(String text, String area, Integer count) {}
        for (CsvOptions options :
                List.of(DEFAULT.withoutHeader(), DEFAULT.withoutHeader().withDelimiter(';'))) {
            for (String text : new String[] {null, "", " ", "a", "a,b", "a;b", "a\tb", "#"}) {
                assertReadBackByArea(options, Note.class, new Note("N", text));
                assertReadBackByArea(options, Wide.class, new Wide(text, "N", null));
                assertReadBackByArea(options, Wide.class, new Wide(text, "N", 7));
            }
        }
    }

    private static <R extends Record> void assertReadBackByArea(CsvOptions options, Class<R> type, R row)
            throws IOException {
        var format = Csv.rows("out", options).format().withoutColumns(List.of("area"));
        byte[] bytes = MemoryFile.of(format.forValues(type), null, List.of(row, row)).bytes;
        assertEquals(List.of(row, row), new MemoryFile("area=N/a.csv", bytes).rows(Csv.rows("in", type, options)));
    }

    @Test
    void aFileWithoutHeaderShowsItsDelimiterByItsRows() throws IOException {
        var prices = Csv.rows("in", Price.class, DEFAULT.withoutHeader());
        assertRead(
                List.of(new Price("fig", new BigDecimal("2.5")), new Price("elm", new BigDecimal("3"))),
                MemoryFile.text("fig;2,5\nelm;3\n"),
                prices);
        assertRefused(MemoryFile.text("fig;2,5\n"), prices, "semicolons and decimal commas", "withDelimiter");
        assertRead(
                List.of(new Price("fig;2", new BigDecimal("5"))),
                MemoryFile.text("fig;2,5\n"),
                configured(prices, "delimiter=,"));
        assertRead(List.of(new Price("a;b", new BigDecimal("3"))), MemoryFile.text("a;b,3\n"), prices);
        assertRead(List.of(new Price("fig", new BigDecimal("3"))), MemoryFile.text("fig , 3\n"), prices);
        assertRead(
                List.of(new Price("fig", new BigDecimal("3"))),
                new MemoryFile("item=fig/a.csv", "3\n".getBytes(UTF_8)),
                prices);
    }

    @Test
    void semicolonsComeWithDecimalCommas() throws IOException {
        assertRead(
                List.of(new Price("fig", new BigDecimal("7.25")), new Price("elm", new BigDecimal("1300"))),
                MemoryFile.text("item;euros\nfig;7,25\nelm;1.300\n"),
                Csv.rows("in", Price.class));
    }

    @Test
    void aLaterRowShowsTheDecimalMarkToAllSlices() throws IOException {
        record Case(char delimiter, String early, String late, String meant) {}
        var prices = Csv.rows("in", Price.class);
        for (Case each : List.of(
                new Case(';', "1.234", "7,5", "1234"),
                new Case(';', "1.234", "7.5", "1.234"),
                new Case(';', "1,234", "1,007.5", "1234"),
                new Case('\t', "1.234", "7,5", "1234"),
                new Case('\t', "1.234", "7", "1.234"),
                new Case(',', "1.234", "\"1.007,5\"", "1234"),
                new Case(',', "\"1,234\"", "7.5", "1234"))) {
            String text =
                    "Prices\nitem:euros\nfig:" + each.early() + "\n" + "elm:3\n".repeat(150) + "oak:" + each.late();
            var file = MemoryFile.text(text.replace(':', each.delimiter()));
            for (int size : new int[] {file.bytes.length, 100}) {
                assertEquals(
                        new BigDecimal(each.meant()),
                        file.rows(prices.format(), size).get(0).euros(),
                        each.toString());
            }
        }
        assertRefused(MemoryFile.text("item;euros\nfig;1.234\nelm;3\n"), prices, "line 2", "1.234 or 1234", "decimal=");
        assertRead(
                List.of(new Price(null, new BigDecimal("7.5"))),
                MemoryFile.text("euros\titem\n7,5\n"),
                configured(prices, "short-rows"));
    }

    @Test
    void aDecimalCommaTooLateToSettleEarlierRowsNamesTheOption() throws IOException {
        var file =
                MemoryFile.text("item\teuros\nfig\t1.234\n" + ("e".repeat(8000) + "\t3\n").repeat(300) + "oak\t7,5\n");
        var prices = Csv.rows("in", Price.class);
        file.assertRefused(prices, "rondo.csv=decimal=,");
        assertEquals(
                new BigDecimal("1234"),
                file.rows(configured(prices, "decimal=,")).get(0).euros());
    }

    @Test
    void oneDecimalCommaDoesNotRegroupNumbersWithAPoint() throws IOException {
        String figs = "fig,1.459\n".repeat(150);
        String typo = "oak,\"7,5\"\n";
        for (String rows : List.of(
                figs + typo + figs + "elm,2.5\n",
                figs + typo,
                typo + figs,
                typo + figs + "elm,2.5\n",
                (figs + typo + figs + "elm,2.5\n")
                        .replace(",1", "\t1")
                        .replace(",\"", "\t\"")
                        .replace(",2", "\t2"))) {
            var file = MemoryFile.text((rows.contains("\t") ? "item\teuros\n" : "item,euros\n") + rows);
            for (int size : new int[] {file.bytes.length, 1000}) {
                for (Price price : file.rows(Csv.rows("in", Price.class).format(), size)) {
                    assertEquals(
                            Map.of("fig", "1.459", "oak", "7.5", "elm", "2.5").get(price.item()),
                            price.euros().toString());
                }
            }
        }
    }

    @Test
    void aNumberAgainstTheMarkOfLaterRowsIsABadRow() throws Exception {
        record Case(char delimiter, String shown, String late) {}
        for (Case each : List.of(
                new Case(';', "7,5", "2.5"),
                new Case('\t', "7,5", "2.5"),
                new Case(';', "7.5", "2,5"),
                new Case(',', "1.459", "\"2,5\""))) {
            String text = "item:euros\n" + "elm:3\n".repeat(150) + "oak:" + each.shown() + "\n"
                    + ("e".repeat(8000) + ":3\n").repeat(300) + "yew:" + each.late() + "\n";
            var file = MemoryFile.text(text.replace(':', each.delimiter()));
            for (int start : new int[] {0, file.bytes.length - 100}) {
                List<String> rejected = new ArrayList<>();
                var format = Csv.rows("in", Price.class).format();
                try (var reader = format.open(file, file.slice(start, file.bytes.length - start))) {
                    ((RejectingReader) reader).setAside((key, line, row, column, reason) -> rejected.add(row));
                    while (reader.next()) {
                        assertTrue(reader.value().euros().intValue() < 10, each.toString());
                    }
                }
                assertEquals(List.of("yew" + each.delimiter() + each.late()), rejected);
            }
        }
    }

    @Test
    void invalidBytesFailTheFileEvenWithRejects() {
        for (int before : new int[] {0, 150, 40_000}) {
            var file = saved("id,name\n" + "1,a\n".repeat(before) + "2,Muğla\n", Charset.forName("windows-1254"));
            String message = assertThrows(UnreadableInput.class, () -> withRejects(file, new ArrayList<>()))
                    .getMessage();
            assertTrue(message.contains("line " + (before + 2)) && message.contains("rondo.csv=charset="), message);
        }
    }

    private static List<Town> withRejects(MemoryFile file, List<Long> rejectedLines) throws Exception {
        List<Town> rows = new ArrayList<>();
        try (var reader = TOWNS.format().open(file, file.slice(0, file.bytes.length))) {
            ((RejectingReader) reader).setAside((key, line, text, column, reason) -> rejectedLines.add(line));
            while (reader.next()) {
                rows.add(reader.value());
            }
        }
        return rows;
    }

    @Test
    void whatIsPlainDataStaysAsItIs() throws IOException {
        var pairs = Csv.rows("in", Pair.class);
        assertRead(
                List.of(new Pair("#1", " b "), new Pair(null, null), new Pair("'tis", "dogs'"), new Pair("a;b", "\r.")),
                MemoryFile.text("left,right\n#1, b \n,\n'tis,dogs'\na;b,\r.\n"),
                pairs);
        record Spaced(String a, @Column(" b") String b) {}
        assertRead(List.of(new Spaced("1", " 2")), MemoryFile.text("a, b\n1, 2\n"), Csv.rows("in", Spaced.class));
        record Word(String word) {}
        assertRead(
                List.of(new Word("word"), new Word(null), new Word(" "), new Word("a;b")),
                MemoryFile.text("word\nword\n\n \na;b\n"),
                Csv.rows("in", Word.class));
        List<Pair> tricky = List.of(new Pair("left", "right"), new Pair("'a'", "x"));
        for (List<Pair> rows : List.of(tricky, List.of(tricky.get(1), tricky.get(1)))) {
            assertRead(rows, MemoryFile.of(Csv.rows("out"), Pair.class, rows), pairs);
        }
    }

    @Test
    void namesThatAreValuesDoNotMakeARowAHeader() throws IOException {
        record Numbers(@Column("0") int a, @Column("1") int b) {}
        record Texts(@Column("0") String a, @Column("1") String b) {}
        List<Numbers> rows = List.of(new Numbers(0, 1));
        assertRead(rows, MemoryFile.text("0,1\n0,1\n"), Csv.rows("in", Numbers.class));
        MemoryFile written = MemoryFile.of(Csv.rows("out"), Numbers.class, rows);
        assertRead(rows, written, Csv.rows("in", Numbers.class));
        assertRead(List.of(new Texts("0", "1")), written, Csv.rows("in", Texts.class));
    }

    @Test
    void apostrophesAreTextInAFileThatFitsTheStandard() throws IOException {
        List<Town> rows = new ArrayList<>(
                IntStream.range(0, 101).mapToObj(id -> new Town(id, "'a'")).toList());
        rows.addAll(List.of(new Town(101, ""), new Town(102, "x,y")));
        MemoryFile written = MemoryFile.of(Csv.rows("out"), Town.class, rows);
        assertTrue(new String(written.bytes, UTF_8).startsWith("id,name\n0,'a'\n1,'a'\n"));
        assertEquals(rows, written.rows(TOWNS));
    }

    @Test
    void aRowWhoseCellsAreNamesDoesNotDisplaceTheHeader() throws IOException {
        record Name(String name) {}
        var names = Csv.rows("in", Name.class);
        assertRead(
                List.of(new Name("Bob"), new Name("Name"), new Name("Al")),
                MemoryFile.text("#,name\n1,Bob\n2,Name\n3,Al\n"),
                names);
        assertRead(List.of(new Name("name")), MemoryFile.text("#,name\n1,name\n"), names);
        assertRead(List.of(new Name("Al")), MemoryFile.text("# Columns: id, name\nid,name\n1,Al\n"), names);
        record Lax(String name, @Column(optional = true) String city) {}
        assertRead(
                List.of(new Lax("city", null)), MemoryFile.text("kind,name\nname,city\n"), Csv.rows("in", Lax.class));
        assertRead(
                List.of(new Lax("NL", null), new Lax("NL", null)),
                new MemoryFile("name=NL/a.csv", "id,kind\n1,city\n2,b\n".getBytes(UTF_8)),
                Csv.rows("in", Lax.class));
        for (String text : List.of("id,kind\n1,name\n2,b\n", "kind\nname\nb\n")) {
            assertRead(
                    List.of(new Name("NL"), new Name("NL")),
                    new MemoryFile("name=NL/a.csv", text.getBytes(UTF_8)),
                    names);
        }
    }

    @Test
    void aCharacterSetIsNamedOrMarked() throws IOException {
        String text = "id,name\r\n1,Malmö\r\n2,\"Évora\"\r\n";
        for (Charset charset : List.of(UTF_16LE, UTF_16BE, WINDOWS)) {
            assertRefused(
                    saved(text, charset), TOWNS, charset.equals(WINDOWS) ? "line 2" : "line 1", "charset=" + charset);
            assertRead(TWO, saved(text, charset), towns(DEFAULT.withCharset(charset)));
        }
        assertRefused(saved("\uFEFF" + text, UTF_8), towns(DEFAULT.withCharset(WINDOWS)), "mark of UTF-8");
        assertRead(TWO, saved("\uFEFF" + text, UTF_16LE), towns(DEFAULT.withCharset(UTF_16LE)));
        assertRefused(
                saved(text + "3,\u0081\n", ISO_8859_1), towns(DEFAULT.withCharset(WINDOWS)), "line 4", "not valid");
        for (Charset charset : List.of(UTF_16LE, UTF_16BE, Charset.forName("UTF-32LE"))) {
            assertRead(TWO, saved("\uFEFF" + text.replace(',', '\t'), charset), TOWNS);
        }
        record Size(@Column("Maß") String text) {}
        assertRead(
                List.of(new Size("«été» 5 €")),
                saved("Maß\n«été» 5 €\n", WINDOWS),
                Csv.rows("in", Size.class, DEFAULT.withCharset(WINDOWS)));
    }

    @Test
    void whatIsNotUtf8NamesTheOption() throws IOException {
        Map<String, String> names = Map.of("windows-1251", "Самара", "Shift_JIS", "ポ、ソ表", "ISO-8859-7", "Αθηνα");
        for (var name : names.entrySet()) {
            Charset charset = Charset.forName(name.getKey());
            MemoryFile file = saved("id|name\n1|" + name.getValue() + "\n", charset);
            assertRefused(file, TOWNS, "line 2", "rondo.csv=charset=");
            assertRead(List.of(new Town(1, name.getValue())), file, towns(DEFAULT.withCharset(charset)));
            record Id(long id) {}
            assertRefused(file, Csv.rows("in", Id.class), "line 2");
        }
        assertRefused(saved("id,name\n1,Malmö\n", WINDOWS), towns(DEFAULT.withCharset(UTF_8)), "not valid", "UTF-8");
    }

    @Test
    void quotesThatAreTextAreReadOrNamed() throws IOException {
        assertRead(
                List.of(new Town(1, "\"Big\" Apple"), new Town(2, "Rome")),
                MemoryFile.text("id\tname\n1\t\"Big\" Apple\n2\tRome\n"),
                TOWNS);
        var speech = MemoryFile.text("id\tname\n1\t\"Come in.\n2\tSit down.\"\n");
        assertRefused(speech, TOWNS, "line 2", "withoutQuotes()", "withMultiline()");
        assertRead(
                List.of(new Town(1, "\"Come in."), new Town(2, "Sit down.\"")), speech, towns(DEFAULT.withoutQuotes()));
        assertRead(
                List.of(new Town(1, "Main St\nParis, TX"), new Town(2, "\n")),
                MemoryFile.text("id,name\n1,\"Main St\nParis, TX\"\n2,\"\n\"\n"),
                TOWNS);
    }

    @Test
    void whatIsInDoubtNamesTheOptionThatSettlesIt() throws IOException {
        record Doubt(String text, String call, String setting, String name) {}
        for (Doubt doubt : List.of(
                new Doubt("id,name\n1,\"a \\\"b\\\\\"\n", "withBackslashEscapes()", "backslash-escapes", "a \"b\\"),
                new Doubt("id,name\n1\n", "withShortRows()", "short-rows", null),
                new Doubt("id,name\n# new\n1,a\n", "withComments('#')", "comment=#", "a"),
                new Doubt("id,name\n1,\"a\"b\n", "withoutQuotes()", "quote=none", "\"a\"b"),
                new Doubt("7,b\nid,name\n1,a\n", "withSkippedLines(1)", "skip=1", "a"),
                new Doubt("1,a\n", "withoutHeader()", "header=false", "a"))) {
            var file = MemoryFile.text(doubt.text());
            assertRefused(file, TOWNS, doubt.call(), doubt.setting());
            assertRead(List.of(new Town(1, doubt.name())), file, configured(TOWNS, doubt.setting()));
        }
        assertRefused(MemoryFile.text("id,name\n1,\n2,Paris, TX\n3,a,\n"), TOWNS, "line 3", "3 fields");
        assertRefused(MemoryFile.text("id,name\n1,\n2,a\n3,a,\n"), TOWNS, "line 4", "3 fields");
        record Lax(@Column(optional = true) String name) {}
        assertRefused(MemoryFile.text("id:name\n1:a\n"), Csv.rows("in", Lax.class), "no column matches");
    }

    @Test
    void aProgramWinsOverTheSettingAndTheSettingOverTheFile() throws IOException {
        var file = MemoryFile.text("sep=,\nid;name\n1;-\n2;not known\n");
        List<Town> nameless = List.of(new Town(1, null), new Town(2, null));
        assertRead(nameless, file, configured(TOWNS, "delimiter=semicolon null=- null='not known'"));
        var given = towns(DEFAULT.withDelimiter(';').withNullTexts("-", "not known"));
        assertRead(nameless, file, configured(given, "delimiter=tab null=x"));
        assertRefused(file, configured(towns(DEFAULT.withDelimiter(',')), "delimiter=;"), "withDelimiter(';')");
        assertRefused(MemoryFile.text("Towns\nid,name\n"), towns(DEFAULT.withSkippedLines(0)), "no column id");
        assertRead(List.of(new Town(1, " a")), MemoryFile.text("id, name\n1, a\n"), towns(DEFAULT.withTrimming(false)));
        assertRead(
                List.of(), MemoryFile.text("left,right\n,\n"), Csv.rows("in", Pair.class, DEFAULT.withoutEmptyRows()));
        for (String wrong : List.of("skp=1", "skip=-1", "charset=ansi", "delimiter=ab", "quote=,", "header=no")) {
            assertTrue(assertThrows(IllegalPlan.class, () -> configured(TOWNS, wrong))
                    .getMessage()
                    .contains("rondo.csv"));
        }
    }

    @Test
    void backslashesWithoutQuotesAreThoseOfDatabases() throws IOException {
        assertRead(
                List.of(new Town(1, "a\tb\nc\nd"), new Town(2, null), new Town(3, "\\N")),
                MemoryFile.text("1\ta\\tb\\nc\\\nd\n2\t\\N\n3\t\\\\N\n"),
                configured(TOWNS, "header=false quote=none backslash-escapes null=\\N"));
    }

    @Test
    void aCompressedFileThatMayBeCutNeedsTheOptionForLateLineBreaks() throws IOException {
        List<Town> late = new ArrayList<>(
                IntStream.range(0, 200).mapToObj(id -> new Town(id, "a")).toList());
        late.add(new Town(200, "b\nc"));
        assertEquals(late, packed(late, "gzip").rows(TOWNS));
        packed(late, "bzip2").assertRefused(TOWNS, "withMultiline()");
        List<Town> early = late.subList(199, 201);
        assertRead(early, packed(early, "bzip2"), TOWNS);
    }

    private static MemoryFile packed(List<Town> rows, String compression) throws IOException {
        return MemoryFile.of(Csv.rows("out").compressed(compression), Town.class, rows);
    }

    @Test
    void noTextForSpreadsheetsBeginsAFormula() throws IOException {
        record Cell(@Column("@text") String text, int number) {}
        List<Cell> cells = List.of("=A1", "+49 30", "-", "@x", "\t=1", " =1", "a;=1", "a-b").stream()
                .map(text -> new Cell(text, -1))
                .toList();
        assertEquals(
                """
                \uFEFF"'@text",number
                "'=A1",-1
                "'+49 30",-1
                "'-",-1
                "'@x",-1
                "'\t=1",-1
                "' =1",-1
                "a;=1",-1
                a-b,-1
                """,
                new String(MemoryFile.of(Csv.rows("out", DEFAULT.forSpreadsheets()), Cell.class, cells).bytes, UTF_8));
        assertFalse(new String(MemoryFile.of(Csv.rows("out"), Cell.class, cells).bytes, UTF_8).contains("'"));
    }

    @Test
    void anOutputHasTheDialectThatItIsGiven() throws IOException {
        CsvOptions excel = DEFAULT.withDelimiter(';').withDecimalMark(',').withCharset(WINDOWS);
        List<Price> prices = List.of(new Price("é.", new BigDecimal("1.50")));
        assertEquals(
                "item;euros\né.;1,50\n",
                new String(MemoryFile.of(Csv.rows("out", excel), Price.class, prices).bytes, WINDOWS));
        for (CsvOptions unable : List.of(excel, DEFAULT.withoutQuotes())) {
            String message = assertThrows(
                            IllegalArgumentException.class,
                            () -> MemoryFile.of(Csv.rows("out", unable), Town.class, List.of(new Town(1, "Łódź, PL"))))
                    .getMessage();
            assertTrue(message.contains("in column name"), message);
        }
    }

    @Test
    void aPreviewNeedsNoRecord() throws IOException {
        CsvPreview report = preview(saved("Prices;;\n\nitem;euros;2024\nthé;1,5;\n\"a\nb\";2,5;3\nshort\n", UTF_8), "");
        assertEquals("semicolons, UTF-8, header in line 3, fields of several lines", report.dialect());
        assertEquals(List.of("item", "euros", "2024"), report.names());
        assertEquals(List.of(Arrays.asList("thé", "1,5", null), List.of("a\nb", "2,5", "3")), report.rows());
        assertEquals(0, report.badRows());
        assertEquals("CsvOptions.DEFAULT.withFooterLines(1)", report.options());
        CsvPreview uneven = preview(MemoryFile.text("item;euros\nshort\ntea;1,5\n"), "");
        assertEquals(1, uneven.badRows());
        assertEquals("", uneven.options());

        CsvPreview bare = preview(MemoryFile.text("Log\n1\ta\t?\n2\tb\tc\n"), "null=?");
        assertEquals(List.of("column1", "column2", "column3"), bare.names());
        assertEquals(Arrays.asList("1", "a", null), bare.rows().get(0));
        assertEquals("CsvOptions.DEFAULT.withoutHeader().withNullTexts(\"?\").withSkippedLines(1)", bare.options());
    }

    private static CsvPreview preview(MemoryFile file, String setting) throws IOException {
        return CsvPreview.of(file, file.slice(0, file.bytes.length), setting, 10);
    }

    private static MemoryFile saved(String text, Charset charset) {
        return new MemoryFile("a.csv", text.getBytes(charset));
    }

    private static Input<Long, Town> towns(CsvOptions options) {
        return Csv.rows("in", Town.class, options);
    }

    private static <R> Input<Long, R> configured(Input<Long, R> input, String setting) {
        var format = ((Configurable<Long, R>) input.format()).configured(Map.of("rondo.csv", setting));
        return new Input<>(input.paths(), format, input.keyType(), input.valueType());
    }

    private static <R> void assertRead(List<R> expected, MemoryFile file, Input<Long, R> input) throws IOException {
        for (int size : new int[] {file.bytes.length, 7, 1}) {
            assertEquals(expected, file.rows(input.format(), size), size + " of " + new String(file.bytes, UTF_8));
        }
    }

    private static void assertRefused(MemoryFile file, Input<Long, ?> input, String... parts) {
        for (int size : new int[] {file.bytes.length, 3}) {
            String message = assertThrows(UnreadableInput.class, () -> file.rows(input.format(), size))
                    .getMessage();
            assertTrue(Arrays.stream(parts).allMatch(message::contains), message);
        }
    }
}
