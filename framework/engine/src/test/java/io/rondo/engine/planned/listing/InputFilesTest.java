package io.rondo.engine.planned.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.PathResolution;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which files an input path stands for. */
class InputFilesTest {
    private static final List<String> FILES = List.of(
            "a.txt",
            "b.txt",
            "ab.txt",
            "a,b.txt",
            "c.log",
            "x y.txt",
            "d-e.dat",
            "d😀e.dat",
            "de].dat",
            "br[1].txt",
            "café.txt",
            "100%.txt",
            "w{x}.txt",
            "_SUCCESS",
            ".hidden/6",
            "_tmp/5",
            "2023-12-31/4.csv",
            "2024-01-01/1.csv",
            "2024-01-01/sub/2.csv",
            "2024-01-02/3.csv");

    @TempDir
    Path directory;

    private final LocalStorage local = new LocalStorage();

    @BeforeEach
    void make() throws IOException {
        for (String file : FILES) {
            Path path = directory.resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, file);
        }
    }

    private List<String> files(String path) throws IOException {
        return new InputFiles(uri -> local, new PathResolution(true)::uri)
                .of(path).stream()
                        .map(found -> directory
                                .relativize(LocalStorage.path(found.file().uri()))
                                .toString())
                        .toList();
    }

    @Test
    void theLockFileOfAnOpenWorkbookIsSkippedUnlessItIsNamed() throws IOException {
        Path books = Files.createDirectory(directory.resolve("books"));
        for (String name : List.of("a.xlsx", "~$a.xlsx", "~$B.XLSM", "~$c.csv")) {
            Files.writeString(books.resolve(name), name);
        }
        assertEquals(List.of("books/a.xlsx", "books/~$c.csv"), files(books.toString()));
        assertEquals(List.of("books/a.xlsx"), files(books + "/*.xlsx"));
        assertEquals(List.of("books/~$a.xlsx"), files(books + "/~$a.xlsx"));
    }

    /** The expected files are those of Hadoop 3.4's {@code globStatus} with the filter of {@code FileInputFormat}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            *.txt              | 100%.txt:a,b.txt:a.txt:ab.txt:b.txt:br[1].txt:café.txt:w{x}.txt:x y.txt
            ?.txt              | a.txt:b.txt
            [ab].txt           | a.txt:b.txt
            [a-c]*             | a,b.txt:a.txt:ab.txt:b.txt:br[1].txt:c.log:café.txt
            [^a]*.txt          | 100%.txt:b.txt:br[1].txt:café.txt:w{x}.txt:x y.txt
            [!a].txt           | b.txt
            {a,b}.txt          | a.txt:b.txt
            {a*,ab*}.txt       | a,b.txt:a.txt:ab.txt
            {a,{b,c.log}}*     | a,b.txt:a.txt:ab.txt:b.txt:br[1].txt:c.log
            caf?.txt           | café.txt
            x?y.txt            | x y.txt
            br\\[1\\].txt      | br[1].txt
            w\\{x\\}.txt       | w{x}.txt
            2024-01-0{1,2}/*.csv              | 2024-01-01/1.csv:2024-01-02/3.csv
            {2024-01-01/1,2024-01-02/3}.csv   | 2024-01-01/1.csv:2024-01-02/3.csv
            {2024-01-01,2023-12-31}/*.csv     | 2023-12-31/4.csv:2024-01-01/1.csv
            */sub              | 2024-01-01/sub/2.csv
            d[a\\-c]e.dat      | d-e.dat
            d[+--]e.dat        | d-e.dat
            d?e.dat            | d-e.dat:d😀e.dat
            *😀*               | d😀e.dat
            d[😀]e.*           | d😀e.dat
            de[\\]x].dat       | de].dat
            *e]*t              | de].dat
            """)
    void wildcardsMatchAsInHadoop(String pattern, String expected) throws IOException {
        assertEquals(
                List.of(expected.split(":")),
                files(directory + "/" + pattern).stream().sorted().toList());
    }

    /** Hadoop looks into hidden directories here, and so reads what a running job has not committed. */
    @Test
    void wildcardsMatchHiddenDirectoriesOnlyIfTheyNameThem() throws IOException {
        assertThrows(RondoException.class, () -> files(directory + "/*/5"));
        assertEquals(List.of("_tmp/5"), files(directory + "/_*/5"));
        assertEquals(List.of("_tmp/5"), files(directory + "/_tmp/*"));
        assertEquals(List.of(".hidden/6"), files(directory + "/.h?dden/{6,7}"));
    }

    @Test
    @Timeout(60) // trying all ways to match would take years
    void aNameIsMatchedInTimeAgainstManyWildcards() throws IOException {
        Files.createFile(directory.resolve("a".repeat(200)));
        Files.createFile(directory.resolve("a".repeat(200) + "b"));
        assertEquals(List.of("a".repeat(200) + "b"), files(directory + "/" + "*a".repeat(100) + "*b"));
        assertEquals(List.of("2024-01-01/1.csv"), files(directory + "/*-*-*1/***1*.c*v"));
    }

    @Test
    void aPatternThatIsTooLongForAFileNameMatchesNothing() {
        for (String name : List.of("x".repeat(300), "x".repeat(300) + "*", "*" + "y".repeat(5_000))) {
            RondoException refused = assertThrows(RondoException.class, () -> files(directory + "/" + name));
            assertEquals("input-missing", refused.code());
        }
    }

    @Test
    void aPathThatExactlyMatchesAFileIsThatFile() throws IOException {
        for (String name : FILES) {
            assertEquals(List.of(name), files(directory + "/" + name));
        }
    }

    @Test
    void aPartitionMayBeginWithAnUnderscore() throws IOException {
        Path table = directory.resolve("table");
        for (String name : List.of("_date=1", "_temporary", ".date=1")) {
            Files.writeString(Files.createDirectories(table.resolve(name)).resolve("a"), "x");
        }
        assertEquals(List.of("table/_date=1/a"), files(table.toString()));
    }

    @Test
    void aDirectoryStandsForAllFilesBelowItButHiddenOnes() throws IOException {
        Files.createSymbolicLink(directory.resolve("2024-01-01/sub/top"), directory);
        Files.createSymbolicLink(directory.resolve("nowhere"), directory.resolve("gone"));
        assertEquals(
                FILES.stream()
                        .filter(name -> !name.startsWith("_") && !name.startsWith("."))
                        .sorted()
                        .toList(),
                files(directory.toString()).stream().sorted().toList());
    }

    @Test
    void eachDirectoryIsListedOnce() throws IOException {
        List<String> listed = new ArrayList<>();
        Storage noting = (Storage) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Storage.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("list")) {
                        listed.add((String) arguments[0]);
                    }
                    return method.invoke(local, arguments);
                });

        List<InputFiles.Found> found = new InputFiles(uri -> noting, new PathResolution(true)::uri)
                .of(directory + "/{2024,2023,x,y}*{1,2,3}/{1,2,3,s}*," + directory + "/2024-01-02");

        assertEquals(4, found.size());
        assertEquals(5, listed.size(), listed::toString);
        assertEquals(5, Set.copyOf(listed).size());
    }

    @ParameterizedTest
    @CsvSource({
        "a Delta table, _delta_log/00000000000000000000.json, day=1/hour=2",
        "a Hudi table, .hoodie/hoodie.properties, day=1",
        "an Iceberg table, metadata/v1.metadata.json, data/day=1",
        "an Iceberg table, metadata/00001-a.gz.metadata.json, data"
    })
    void aTableIsRefusedUnlessAPatternNamesItsFiles(String name, String log, String partition) throws IOException {
        create("lake/t/" + log);
        create("lake/t/" + partition + "/a.parquet");

        for (String path : List.of("lake", "lake/t", "lake/t/", "lake/*", "lake/t/" + partition, "lake/t/d*")) {
            RondoException refused = assertThrows(RondoException.class, () -> files(directory + "/" + path), path);
            assertEquals("input-is-table", refused.code());
            assertTrue(refused.getMessage().contains(name), refused::getMessage);
            assertEquals(
                    name.contains("Iceberg"),
                    refused.getMessage().contains("docs/reference/iceberg.md"),
                    refused::getMessage);
        }
        for (String file : List.of("*.parquet", "a.parquet")) {
            assertEquals(
                    List.of("lake/t/" + partition + "/a.parquet"),
                    files(directory + "/lake/t/" + partition + "/" + file));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "base_0000001 base_0000002, base_0000001 has been replaced",
        "base_0000005_v0000009 delta_0000005_0000005_0000, delta_0000005_0000005_0000 has been replaced",
        "delta_0000001_0000001_0000 delta_0000001_0000002_v0000007, delta_0000001_0000001_0000 has been replaced",
        "delta_0000001_0000001 delete_delta_0000002_0000002_0000, delete_delta_0000002_0000002_0000 deletes rows",
        "base_0000002 delta_0000003_0000003_0000 delta_0000003_0000003_0001 delta_0000004_0000006,",
        "base_1 base_2 delta_1_2 base_202401 base_202402,"
    })
    void aTableOfHiveIsRefusedIfSomeFilesAreDead(String directories, String finding) throws IOException {
        for (String name : directories.split(" ")) {
            create("t/day=1/" + name + "/000000_0");
        }

        if (finding == null) {
            assertReadsAll(directories.split(" ").length);
        } else {
            assertRefusedAsTable("of Hive, in which " + finding);
        }
        assertEquals(
                directories.split(" ").length, files(directory + "/t/day=1/*").size());
    }

    @Test
    void aStreamOfSparkIsRefusedIfItsLogLacksAFile() throws IOException {
        for (String file : List.of("a", "b", "day=1/c")) {
            create("t/" + file + ".json");
        }
        String line = "{\"path\":\"hdfs://elsewhere/t/%s.json\",\"size\":0,\"action\":\"add\"}\n";
        Path log = Files.createDirectory(directory.resolve("t/_spark_metadata"));
        Files.writeString(log.resolve("8"), "v1\n" + line.formatted("expired"));
        Files.writeString(log.resolve("9.compact"), "v1\n" + line.formatted("a").repeat(300_000) + line.formatted("b"));
        Files.writeString(log.resolve("10"), "v1\n" + line.formatted("day=1/c"));
        assertReadsAll(3);

        create("t/expired.json");

        assertRefusedAsTable("Spark, whose log _spark_metadata lacks expired.json");
    }

    @Test
    void aTableOfDuckLakeIsRefusedIfRowsAreDeleted() throws IOException {
        create("t/ducklake-01970e6c-1f0a-7c3b-9d2e-5a6b7c8d9e0f.parquet");
        assertReadsAll(1);

        create("t/ducklake-01970e6c-2f0a-7c3b-9d2e-5a6b7c8d9e0f-delete.parquet");

        assertRefusedAsTable("DuckLake");
    }

    private void assertReadsAll(int expectedFiles) throws IOException {
        try (Warnings.Watch watch = Warnings.watch()) {
            assertEquals(expectedFiles, files(directory + "/t").size());
            assertEquals(List.of(), watch.given());
        }
    }

    private void assertRefusedAsTable(String finding) {
        RondoException refused = assertThrows(RondoException.class, () -> files(directory + "/t"));
        assertEquals("input-is-table", refused.code());
        assertTrue(refused.getMessage().contains(finding), refused::getMessage);
    }

    @Test
    void directoriesCalledDataAndMetadataAreNoTable() throws IOException {
        create("t/data/a.csv");
        create("t/metadata/a.json");

        assertEquals(List.of("t/data/a.csv", "t/metadata/a.json"), files(directory + "/t"));
        assertEquals(List.of("t/data/a.csv"), files(directory + "/t/data"));
    }

    private void create(String file) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.createFile(directory.resolve(file));
    }

    @Test
    void pathsAreSeparatedByCommas() throws IOException {
        assertEquals(List.of("c.log", "a.txt", "b.txt"), files(directory + "/c.log," + directory + "/{a,b}.txt"));
    }

    @Test
    void anEmptyDirectoryIsAllowedAndAMissingOneIsRefused() throws IOException {
        Files.createDirectory(directory.resolve("empty"));
        assertEquals(List.of(), files(directory + "/empty"));
        assertEquals(List.of(), files(directory + "/em*"));
        for (String missing : List.of("gone", "gone*", "a.txt/b", "{p,q}", "a.txt," + directory + "/gone")) {
            RondoException refused = assertThrows(RondoException.class, () -> files(directory + "/" + missing));
            assertEquals("input-missing", refused.code());
        }
        for (String bad : List.of("{a", "[a", "{a,b}".repeat(20))) {
            RondoException refused = assertThrows(RondoException.class, () -> files(directory + "/" + bad));
            assertTrue(refused.getMessage().contains(bad.substring(0, 2)), refused::getMessage);
        }
    }

    @Test
    void aPatternThatMatchesOnlyHiddenFilesIsAnEmptyInput() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("day")).resolve("_SUCCESS"));
        assertEquals(List.of(), files(directory + "/day/*"));
        assertThrows(RondoException.class, () -> files(directory + "/day/*.csv"));
    }
}
