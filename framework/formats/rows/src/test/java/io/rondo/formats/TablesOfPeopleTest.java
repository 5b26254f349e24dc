package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Rows;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a record, ordinary tables are read, and rows that are no data are refused. A slash in a text ends a line. */
class TablesOfPeopleTest {
    private static final int SAMPLE = 50;
    private static final int SLICE = 20_000;

    @TempDir
    Path directory;

    private Path file(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        try (OutputStream plain = Files.newOutputStream(file);
                OutputStream out = name.endsWith(".gz") ? new GZIPOutputStream(plain) : plain) {
            out.write(text.replace('/', '\n').getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private static List<String> read(Path file, String options) throws Exception {
        var table = FileTable.describe(
                file.toString(),
                Optional.empty(),
                OptionalInt.of(SAMPLE),
                "",
                Map.of("rondo.csv", options),
                note -> {});
        return read(file, Rows.input("in", table));
    }

    private static List<String> read(Path file, Input<Long, ?> input) throws Exception {
        var format = input.format();
        long size = Files.size(file);
        long step = format.splittable() && !file.toString().endsWith(".gz") ? SLICE : size;
        List<String> rows = new ArrayList<>();
        for (long start = 0; start < size; start += step) {
            var slice =
                    new FileSlice(file.toUri().toString(), "", start, Math.min(step, size - start), size, List.of());
            try (var reader = format.open(new LocalStorage().open(slice), slice)) {
                while (reader.next()) {
                    rows.add(reader.value().toString());
                }
            }
        }
        return rows;
    }

    private static String assertRefused(Path file, String... words) {
        String message = assertThrows(Exception.class, () -> read(file, "")).getMessage();
        Stream.of(words).forEach(word -> assertTrue(message.contains(word), message));
        return message;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,n/1,10/2,20/3,5/Total,35/",
                "shop,day,n/a,Mo,10/b,Tu,20/c,We,30/Summe,,60/",
                "shop,n/a,12.5/b,20.25/c,3/All,35.75",
                "shop,price,n/a,2.5,14/b,7,3/c,1,8/,,25/",
                "shop;share/a;33,33/b;33,33/c;33,33/;99,98/ /",
                "shop,day,n/a,Mo,$12.50/b,Tu,-$2.00/c,We,\"$1,000.00\"/All,,\"$1,010.50\"/"
            })
    void totalsAreRefused(String text) throws Exception {
        Path file = file("a.csv", text);
        assertRefused(file, "line 5 holds the totals", "footer=1", "keep-totals");
        assertEquals(3, read(file, "footer=1").size());
        assertEquals(4, read(file, "keep-totals").size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.csv", "a.csv.gz"})
    void totalsAreFoundAfterTheSample(String name) throws Exception {
        String rows = IntStream.rangeClosed(1, 5000)
                .mapToObj(id -> id + ",north," + (id % 10 == 0 ? "-1" : "2.5") + "/")
                .collect(Collectors.joining("", "id,shop,n/", ""));
        assertEquals(5000, read(file(name, rows), "").size());
        assertEquals(5001, read(file(name, rows + ",north,10000/"), "").size());
        assertRefused(file(name, rows + "Total,,10750/"), "line 5002 holds the totals");

        Path file = file(name, rows + ",,/,Total,10750/,Source: census,/");
        assertRefused(file, "line 5003 holds the totals", "'footer=2 skip-empty-rows'");
        assertEquals(5000, read(file, "footer=2 skip-empty-rows").size());
        assertRefused(file(name, rows + "Total,,10750/,,/"), "footer=2");
        assertRefused(file(name, "id,n/1,5/2,7/Total,12/,/"), "footer=2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n/1/2/3/",
                "id,a,b/1,x,y/2,x,y/3,,/",
                "id,n,m,note/1,10,1.5,x/2,20,3.0,y/3,30,4.5,/",
                "id,n/1,5/2,7/3,unknown/",
                "name,n/a,4/b,5/c,9/",
                "name,age/Ann,unknown/Bo,3/Cy,7/",
                "name,age,size/Ann,NA,-/Bo,3,5/Cy,7,9/",
                "name,lead,zinc/a,<0.1,<0.2/b,3,5/c,7,9/"
            })
    void ordinaryRowsAreData(String text) throws Exception {
        assertEquals(3, read(file("a.csv", text), "").size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"day,s,m", ",kg,kg", "-,-,$", "Which?,How old?,How old?"})
    void unitsAndQuestionsAreRefused(String second) throws Exception {
        Path file = file("a.csv", "name,a,b/" + second + "/x,1,2/y,3,5/");
        assertRefused(file, "line 2 has words", "subheader=1", "subheader=0");
        assertEquals(List.of("Row[name=x, a=1, b=2]", "Row[name=y, a=3, b=5]"), read(file, "subheader=1"));
        assertEquals(3, read(file, "subheader=0").size());
    }

    @Test
    void aHeaderOfSeveralRowsIsRefused() throws Exception {
        assertRefused(file("a.csv", "town,men,,women,,/,min,max,min,max,all/Oslo,1,2,3,4,5/Rome,6,7,8,9,1/"), "skip=1");
        assertRefused(
                file("a.csv", "a,b,c,d,e,f/all,young,adult,old,older,85+/1,2,3,4,5,6/7,8,9,1,2,3/"), "subheader=1");
    }

    @Test
    void aFirstRowWithADateAndACodeIsNotTakenForTheHeader() throws Exception {
        String rows = "31.12.2015;DG;Land;357385,71/31.12.2015;01;Nord;15802,49/31.12.2015;02;Süd;755,29/"
                + "31.12.2015;03;Ost;47615,87/31.12.2015;04;West;419,86/";
        Path file = file("a.csv", rows + "__________/" + "A remark/".repeat(14));
        assertRefused(file, "footer=15");
        assertRefused(file("b.csv", rows), "line 1", "header=false");
        assertEquals(5, read(file, "header=false footer=15").size());
        assertEquals(
                2,
                read(file("c.csv", "town,2020-01-01,2020-01-02/Oslo,1,2/Rome,3,5/"), "")
                        .size());
    }

    @Test
    void datesAndVersionsInAFirstRowAreValues() throws Exception {
        assertEquals(
                3, read(file("a.csv", "numpy,1.26.4/pytz,2024.1/six,1.16/"), "").size());
        String times = "2024-03-05 10:00 AM,%s/2024-03-05 11:00 AM,%s/2024-03-05 11:30 AM,%s/";
        assertEquals(
                3, read(file("b.csv", times.formatted("in", "out", "view")), "").size());
        assertRefused(file("c.csv", times.formatted("DG", "01", "02")), "line 1", "header=false");
    }

    @Test
    void aSmallTableIsNotTakenForTheTitleOfItsRemarks() throws Exception {
        Path file = file("a.csv", "name,n/a,1/b,2/c,3/" + "Remarks/".repeat(6) + "More remarks/".repeat(9));
        assertRefused(file, "skip=0");
        assertEquals(3, read(file, "skip=0 footer=15").size());
    }

    @Test
    void aLastRowThatIsCutShortIsNotTakenForAFooter() throws Exception {
        Path file = file("a.csv", "id,name,n/1,a,5/2,b,7/3,c");
        assertRefused(file, "line 4", "footer=1", "footer=0 short-rows");
        assertEquals(3, read(file, "footer=0 short-rows").size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"000000_0", "part-00000"})
    void hivesTextIsRead(String name) throws Exception {
        assertEquals(
                List.of("Row[column1=\"Al\" Berg, column2=Elm Road, Oslo]", "Row[column1=Bo, column2=null]"),
                read(file(name, "\"Al\" Berg\1Elm Road, Oslo/Bo\1\\N/"), ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "town year n/Köln 2020 7/\"New York\" 2021 12/",
                "Towns, as of 2024//  town        year   n \r/  Köln        2020   7 \r/  \"New York\"  2021  12 \r/",
                "# towns/#/town year n/Köln  2020 7/# page 2/\"New York\" 2021 12"
            })
    void fieldsBetweenSpacesAreRead(String text) throws Exception {
        for (String name : List.of("a.csv", "a.txt")) {
            assertEquals(
                    List.of("Row[town=Köln, year=2020, n=7]", "Row[town=New York, year=2021, n=12]"),
                    read(file(name, text), ""));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Full name/Ann Berg/Bo Chen/Cy Dorn/",
                "address/1 Elm Road/2 Oak Lane/3 Ash Way/",
                "Net weight/12 kg/13 kg/9 kg/",
                "amount/1 500/2 300/4 100/",
                "Sent at/2024-03-05 14:30/2024-03-06 15:30/2024-03-07 16:30/"
            })
    void oneColumnWithSpacesStaysOne(String text) throws Exception {
        List<String> rows = read(file("a.csv", text), "");
        assertEquals(3, rows.size());
        assertFalse(rows.get(0).contains(", "), rows.get(0));
    }

    record Sale(String shop, long amount) {}

    record Numbered(long shop, long amount) {}

    @ParameterizedTest
    @ValueSource(ints = {5, 5000})
    void totalsThatFitARecordAreRefused(int count) throws Exception {
        String rows = "shop,amount/" + "north,125/".repeat(count);
        var sales = Csv.rows("in", Sale.class);
        assertEquals(count + 1, read(file("a.csv", rows + "south,4711/"), sales).size());

        Path file = file("a.csv", rows + "Total," + 125 * count + "/");
        String message = assertThrows(Exception.class, () -> read(file, sales)).getMessage();
        assertTrue(message.contains("line " + (count + 2) + " holds the totals"), message);
        assertEquals(
                count,
                read(file, Csv.rows("in", Sale.class, CsvOptions.DEFAULT.withFooterLines(1)))
                        .size());
    }

    @Test
    void aRecordReadsAFewRowsThatAddUpByChance() throws Exception {
        Path file = file("a.csv", "shop,amount/north,120/south,231/east,351/");
        assertEquals(3, read(file, Csv.rows("in", Sale.class)).size());
    }

    @Test
    void aLargeNumberThatComesAgainIsNoTotal() throws Exception {
        Path file = file("a.csv", "shop,amount/north,9007199254740993/south,1/east,1/west,9007199254740993/");
        assertEquals(4, read(file, Csv.rows("in", Sale.class)).size());
    }

    /** So a job that sets bad rows aside goes on. */
    @ParameterizedTest
    @ValueSource(strings = {"Total", ""})
    void totalsThatFitNoRecordAreABadRow(String label) throws Exception {
        Path file = file("a.csv", "shop,amount/1,125/2,250/3,17/" + label + ",392/");
        String message = assertThrows(Exception.class, () -> read(file, Csv.rows("in", Numbered.class)))
                .getMessage();
        assertTrue(message.contains("shop") && !message.contains("holds the totals"), message);
    }

    @Test
    void numbersThatDoubleAreNoTotals() throws Exception {
        assertEquals(
                4,
                read(file("a.csv", "tier,gb,price/A,128,100/B,128,100/C,256,200/D,512,400/"), "")
                        .size());
    }

    @Test
    void aWordAndANumberMayBeOneColumnOrTwo() throws Exception {
        Path file = file("a.csv", "Product Name/iPhone 15/Pixel 8/Galaxy 24/");
        assertRefused(file, "rondo.csv=spaces.", "rondo.csv=spaces=false");
        assertEquals("Row[Product=Pixel, Name=8]", read(file, "spaces").get(1));
        assertEquals("Row[Product Name=Pixel 8]", read(file, "spaces=false").get(1));
    }

    @Test
    void quotesAsTextAreNotAdvisedForAFileThatNeedsItsQuotes() throws Exception {
        String message =
                assertRefused(file("a.csv", "id,name/1,\"Berg, Ann\"/2,\"a \"big\" one\"/"), "line 3", "doubled");
        assertFalse(message.contains("quote=none"), message);
    }
}
