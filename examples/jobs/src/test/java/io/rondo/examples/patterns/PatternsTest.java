package io.rondo.examples.patterns;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.KeyValue;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.client.Job;
import io.rondo.client.Progress;
import io.rondo.client.Rondo;
import io.rondo.client.Submission;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.StoreUri;
import io.rondo.examples.patterns.SampleData.Visit;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each pattern runs in several tasks on the store, and gives what plain Java gives. */
@MiniClusterTest(
        workers = 2,
        settings = {"rondo.split-size=12k", "rondo.reducers=2"})
@Tag("slow")
class PatternsTest {
    private static final long SEED = Long.getLong("rondo.seed", 22);
    private static final SampleData DATA = new SampleData(new Random(SEED));

    private final String directory = "rondo:/" + UUID.randomUUID() + "/";
    private FileStore store;

    private Rondo rondo;
    private String visits;
    private String users;
    private String documents;
    private String out;
    private String secondOut;

    @BeforeAll
    static void printSeed() {
        System.out.println("seed " + SEED);
    }

    @BeforeEach
    void writeInputs(Rondo client, MiniCluster cluster) throws IOException {
        store = cluster.store();
        rondo = client;
        visits = file("visits.csv", DATA.visitLines());
        users = file("users.csv", DATA.userLines());
        documents = file("documents", DATA.documentLines());
        out = directory + "out";
        secondOut = directory + "second";
    }

    @Test
    void wordsAreCounted() throws Exception {
        run(CountWords.class, documents, out);
        var words = Stream.concat(
                DATA.documents.keySet().stream(),
                DATA.documents.values().stream().flatMap(List::stream));
        assertLines(table(counts(words)), out);
    }

    @Test
    void eachKeyHasItsSummary() throws Exception {
        run(Summaries.class, visits, out);
        Map<String, String> found = readTable(out);
        assertEquals(DATA.responses().keySet(), found.keySet());
        DATA.responses().forEach((page, times) -> {
            var all = times.stream().mapToInt(time -> time).summaryStatistics();
            double squares = times.stream()
                    .mapToDouble(time -> Math.pow(time - all.getAverage(), 2))
                    .sum();
            double[] expected = {all.getMin(), all.getMax(), all.getAverage(), Math.sqrt(squares / (times.size() - 1))};
            var numbers = Stream.of(found.get(page).split("\t")).mapToDouble(Double::parseDouble);
            assertArrayEquals(expected, numbers.toArray(), 1e-6);
        });
    }

    @Test
    void eachKeyHasItsMedian() throws Exception {
        run(Medians.class, visits, out);
        Map<String, Integer> medians = new HashMap<>();
        DATA.responses().forEach((page, times) -> medians.put(page, times.get(times.size() / 2)));
        assertLines(table(medians), out);
    }

    @Test
    void countersAreNamedByTheData() throws Exception {
        Progress end = run(CountWithCounters.class, visits, out);
        DATA.responses().forEach((page, times) -> assertEquals(times.size(), end.counter("pages", page)));
    }

    @Test
    void distinctValuesComeOnce() throws Exception {
        run(DistinctUsers.class, visits, out);
        assertLines(DATA.visits.stream().map(Visit::user).distinct(), out);
    }

    @Test
    void theTopTenAreInOrder() throws Exception {
        run(TopTen.class, visits, out);
        var slowest =
                DATA.visits.stream().sorted(comparing(Visit::millis).reversed()).limit(10);
        assertEquals(slowest.map(visit -> visit.page() + "\t" + visit.millis()).toList(), lines(out));
    }

    @Test
    void eachGroupHasItsTop() throws Exception {
        run(TopOfGroups.class, visits, out);
        List<String> top = new ArrayList<>();
        DATA.responses()
                .forEach((page, times) ->
                        times.stream().skip(times.size() - 3).forEach(time -> top.add(page + "\t" + time)));
        assertLines(top.stream(), out);
    }

    @Test
    void theIndexNamesTheDocumentsOfEachWord() throws Exception {
        run(WordIndex.class, documents, out);
        Map<String, String> index = new HashMap<>();
        DATA.documents.forEach((name, words) ->
                Set.copyOf(words).forEach(word -> index.merge(word, name, (a, b) -> a + " " + b)));
        assertLines(table(index), out);
    }

    @Test
    void aFilterKeepsMatchingLines() throws Exception {
        run(MatchingLines.class, documents, out, "数据$");
        assertLines(DATA.documentLines().filter(line -> line.endsWith("数据")), out);
    }

    @Test
    void aBloomFilterWithRoomToSparePassesOnlyItsMembers() throws Exception {
        run(BloomFilter.class, visits, users, out);
        assertLines(knownVisits().map(visit -> visit.user() + "\t" + visit.page()), out);
    }

    @Test
    void aSampleIsAboutATenthHoweverTheInputIsCut() throws Exception {
        List<String> all = IntStream.range(0, 5000).mapToObj(Integer::toString).toList();
        String in = file("numbers", all.stream());
        run(RandomSample.class, in, out);
        rondo.setting("rondo.split-size", "1m").run(RandomSample.class, in, secondOut);
        assertEquals(500, lines(out).size(), 75);
        assertLines(all.stream().filter(Set.copyOf(lines(secondOut))::contains), out);
    }

    @Test
    void twoTablesBecomeNestedDocuments() throws Exception {
        run(Hierarchy.class, visits, users, out);
        List<String> profiles = new ArrayList<>();
        DATA.countries.forEach((user, country) -> {
            String pages = DATA.visits.stream()
                    .filter(visit -> visit.user().equals(user))
                    .map(visit -> "'" + visit.page() + "'")
                    .distinct()
                    .sorted()
                    .collect(joining(","));
            profiles.add(json("{'user':{'name':'" + user + "','country':'" + country + "'},'pages':[" + pages + "]}"));
        });
        assertLines(profiles.stream(), out);
    }

    @Test
    void eachBinIsAnOutput() throws Exception {
        run(Bins.class, visits, out, secondOut);
        assertLines(DATA.visits.stream().map(Visit::millis).filter(millis -> millis < 1000), out);
        assertLines(DATA.visits.stream().map(Visit::millis).filter(millis -> millis >= 1000), secondOut);
    }

    @Test
    void eachKeyHasOneFile() throws Exception {
        run(FilePerKey.class, visits, out);
        for (String page : DATA.responses().keySet()) {
            var own = DATA.visits.stream().filter(visit -> visit.page().equals(page));
            assertLines(own.map(PatternsTest::json), out + "/page=" + page);
            assertEquals(1, parts(out + "/page=" + page).size());
        }
    }

    @Test
    void partAfterPartIsInOrder() throws Exception {
        run(TotalOrder.class, visits, out);
        assertEquals(DATA.visitLines().sorted().toList(), lines(out));
        assertEquals(2, parts(out).size());
    }

    @Test
    void anonymousVisitsAreShuffled() throws Exception {
        run(Anonymise.class, visits, out);
        assertLines(DATA.visits.stream().map(visit -> visit.time().toLocalDate() + "\t" + visit.page()), out);
        var days =
                lines(out).stream().map(line -> line.split("\t")[0]).limit(100).toList();
        assertNotEquals(days.stream().sorted().toList(), days);
    }

    @Test
    void reducersJoinTwoTables() throws Exception {
        run(rondo.job(JoinInReducers.class, visits, users, out).setting("rondo.broadcast-limit", "0"));
        assertLines(joinedVisits(), out);
    }

    @Test
    void mappersJoinWithAReplicatedTable() throws Exception {
        run(ReplicatedJoin.class, visits, users, out);
        assertLines(joinedVisits(), out);
    }

    @Test
    void theReplicatedTableIsAnInputLikeAnyOther() throws Exception {
        Submission missing = rondo.job(ReplicatedJoin.class, visits, "no-users.csv", out);
        Exception early = assertThrows(Exception.class, missing::submit);
        assertTrue(early.getMessage().contains("no-users.csv does not exist"), early::toString);

        String repeated = file("repeated.csv", Stream.of("name,country", "ada,NL", "ada,DE"));
        Exception refusal = assertThrows(Exception.class, () -> run(ReplicatedJoin.class, visits, repeated, secondOut));
        assertTrue(refusal.getMessage().contains("ada"), refusal::toString);
    }

    @Test
    void mappersShareATableFromASideFile(@TempDir Path local) throws Exception {
        Path names = Files.writeString(local.resolve("names.properties"), "JP=日本\n");
        Progress end = run(rondo.job(ReplicatedJoin.class, visits, users, out)
                .files(names)
                .setting("country-names", "names.properties"));
        assertLines(joinedVisits().map(line -> line.replace("\tJP", "\t日本")), out);
        assertEquals(DATA.visits.size() - knownVisits().count(), end.counter("visits", "of unknown users"));
    }

    @Test
    void tablesThatArePartitionedAlikeAreJoinedInOneStage() throws Exception {
        String left = partitioned("left", DATA.visits.stream().map(visit -> visit.user() + "\t" + visit.page()));
        String right = partitioned("right", table(DATA.countries));
        assertEquals(1, run(CompositeJoin.class, left, right, out, "2").stages().size());
        assertLines(joinedVisits(), out);
    }

    @Test
    void theLocalRunnerMergesPartsInTheOrderOfAJob(@TempDir Path local) throws Exception {
        Path left = Files.createDirectory(local.resolve("left"));
        Files.writeString(left.resolve("part-r-00000"), "😀\thome\n");
        Files.writeString(local.resolve("part-r-00000"), "ｱ\tJP\n😀\tNL\n");
        assertEquals(
                "😀\thome\tNL\n",
                LocalJobRunner.run(TestJob.of(CompositeJoin.class, left, local, local.resolve("out"), 1))
                        .text("main"));
    }

    @Test
    void theCartesianProductHasEachPair() throws Exception {
        run(CartesianProduct.class, visits, users, out);
        assertLines(DATA.visitLines().flatMap(visit -> DATA.userLines().map(user -> visit + "\t" + user)), out);
    }

    @Test
    void tfIdfIsOneJob() throws Exception {
        run(TfIdf.class, documents, out);
        var having = counts(
                DATA.documents.values().stream().flatMap(words -> words.stream().distinct()));
        Map<String, Double> weights = new HashMap<>();
        DATA.documents.forEach((name, words) -> {
            for (String word : words) {
                double rarity = Math.log((double) DATA.documents.size() / having.get(word));
                weights.merge(name + " " + word, rarity / words.size(), Double::sum);
            }
        });
        assertNumbers(weights, out);
    }

    @Test
    void mergedJobsReadTheirInputOnce() throws Exception {
        Progress end = run(MergedJobs.class, visits, out, secondOut);
        assertLines(table(counts(DATA.visits.stream().map(Visit::page))), out);
        assertLines(DATA.visits.stream().map(Visit::user).distinct(), secondOut);
        assertEquals(DATA.visits.size(), end.counter("rondo", "map-input-records"));
    }

    @Test
    void sessionsEndAfterHalfAnHour() throws Exception {
        var unordered = Stream.concat(
                DATA.visitLines().limit(1), DATA.visitLines().skip(1).sorted());
        run(Sessions.class, file("unordered.csv", unordered), out);
        Map<String, LocalDateTime> starts = new HashMap<>();
        Map<String, LocalDateTime> latest = new HashMap<>();
        Map<String, Integer> sizes = new HashMap<>();
        for (Visit visit : DATA.visits) {
            LocalDateTime before = latest.put(visit.user(), visit.time());
            if (before == null || !before.plusMinutes(30).isAfter(visit.time())) {
                starts.put(visit.user(), visit.time());
            }
            sizes.merge(visit.user() + "\t" + starts.get(visit.user()), 1, Integer::sum);
        }
        assertLines(table(sizes), out);
    }

    @Test
    void bigramsHaveTheirProbabilities() throws Exception {
        run(BigramModel.class, documents, out);
        var firsts = counts(
                DATA.documents.values().stream().flatMap(words -> words.stream().limit(words.size() - 1)));
        Map<String, Double> model = new HashMap<>();
        for (List<String> words : DATA.documents.values()) {
            for (int i = 0; i + 1 < words.size(); i++) {
                model.merge(words.get(i) + " " + words.get(i + 1), 1.0 / firsts.get(words.get(i)), Double::sum);
            }
        }
        assertNumbers(model, out);
    }

    @Test
    void matricesAreMultiplied() throws Exception {
        Random random = new Random(SEED);
        long[][] left = new long[60][];
        long[][] right = new long[40][];
        Arrays.setAll(left, row -> random.longs(40, -99, 100).toArray());
        Arrays.setAll(right, row -> random.longs(7, -99, 100).toArray());
        long[][] product = new long[60][7];
        for (int row = 0; row < 60; row++) {
            for (int column = 0; column < 7; column++) {
                for (int i = 0; i < 40; i++) {
                    product[row][column] += left[row][i] * right[i][column];
                }
            }
        }
        run(MatrixProduct.class, file("left.csv", cells(left)), file("right.csv", cells(right)), out);
        assertLines(cells(product).skip(1), out);
    }

    @Test
    void quotedFieldsKeepCommasAndQuotes() throws Exception {
        var notes = DATA.visitLines().map(line -> "\"so\", " + line).toList();
        var rows = notes.stream().map(note -> "\"1,5\",\"" + note.replace("\"", "\"\"") + "\"");
        run(QuotedCsv.class, file("notes.csv", Stream.concat(Stream.of("price,text"), rows)), out);
        assertLines(notes.stream(), out);
    }

    @Test
    void jsonLinesAreRead() throws Exception {
        run(SumJsonLines.class, file("visits.json", DATA.visits.stream().map(PatternsTest::json)), out);
        assertLines(sums(), out);
    }

    @Test
    void xmlElementsSpanLinesAndSlices() throws Exception {
        var elements = DATA.visits.stream()
                .map(visit -> "<visit>\n  <page>" + visit.page() + " &amp; " + visit.user() + "</page>\n</visit>");
        run(XmlPages.class, file("visits.xml", Stream.of("<visits>", elements.collect(joining()), "</visits>")), out);
        assertLines(DATA.visits.stream().map(visit -> visit.page() + " & " + visit.user()), out);
    }

    @Test
    void avroFilesAreRead() throws Exception {
        String from = visits;
        String to = secondOut;
        rondo.run(plan -> plan.read(Csv.rows(from, Visit.class)).write(Avro.rows(to)));
        run(rondo.job(SumAvroRows.class, to, out).setting("rondo.split-size", "2k"));
        assertLines(sums(), out);
    }

    @Test
    void parquetFilesAreRead() throws Exception {
        String from = visits;
        String to = secondOut;
        rondo.run(plan -> plan.read(Csv.rows(from, Visit.class)).write(Parquet.rows(to)));
        run(rondo.job(SumParquetRows.class, to, out).setting("rondo.split-size", "2k"));
        assertLines(sums(), out);
    }

    private Progress run(Class<? extends Program> program, String... args) throws Exception {
        return run(rondo.job(program, args));
    }

    private static Progress run(Submission submission) throws Exception {
        Job job = submission.submit();
        job.await();
        Progress end = job.progress();
        assertTrue(
                end.stages().stream().anyMatch(stage -> stage.name().startsWith("map") && stage.tasks() > 1),
                end::toString);
        return end;
    }

    private String file(String name, Stream<String> lines) throws IOException {
        byte[] text = lines.collect(joining("\n", "", "\n")).getBytes(StandardCharsets.UTF_8);
        try (var file = store.create(StoreUri.path(directory + name), false)) {
            file.write(text, 0, text.length);
        }
        return directory + name;
    }

    private String partitioned(String name, Stream<String> rows) throws Exception {
        String from = file(name + ".tsv", rows);
        String to = directory + name;
        rondo.run(plan -> plan.read(KeyValue.text(from)).byKey().write(Text.table(to)));
        return to;
    }

    private static Stream<Visit> knownVisits() {
        return DATA.visits.stream().filter(visit -> DATA.countries.containsKey(visit.user()));
    }

    private static Stream<String> joinedVisits() {
        return knownVisits().map(visit -> visit.user() + "\t" + visit.page() + "\t" + DATA.countries.get(visit.user()));
    }

    private static Stream<String> sums() {
        return table(DATA.visits.stream().collect(toMap(Visit::page, Visit::millis, Integer::sum)));
    }

    private static Map<String, Integer> counts(Stream<String> words) {
        return words.collect(toMap(word -> word, word -> 1, Integer::sum));
    }

    private static Stream<String> table(Map<String, ?> rows) {
        return rows.entrySet().stream().map(row -> row.getKey() + "\t" + row.getValue());
    }

    private static Stream<String> cells(long[][] matrix) {
        List<String> lines = new ArrayList<>(List.of("row,column,value"));
        for (int row = 0; row < matrix.length; row++) {
            for (int column = 0; column < matrix[row].length; column++) {
                lines.add(row + "," + column + "," + matrix[row][column]);
            }
        }
        return lines.stream();
    }

    private static String json(Visit visit) {
        return json("{'page':'" + visit.page() + "','millis':" + visit.millis() + "}");
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    private List<String> parts(String output) {
        return store.list(StoreUri.path(output)).stream()
                .map(file -> file.path())
                .filter(path -> path.contains("/part-"))
                .sorted()
                .toList();
    }

    private List<String> lines(String output) {
        return parts(output).stream()
                .flatMap(part -> new String(store.readAll(part), StandardCharsets.UTF_8).lines())
                .toList();
    }

    private Map<String, String> readTable(String output) {
        return lines(output).stream().map(line -> line.split("\t", 2)).collect(toMap(row -> row[0], row -> row[1]));
    }

    private void assertLines(Stream<?> inAnyOrder, String output) {
        List<String> expected = inAnyOrder.map(String::valueOf).sorted().toList();
        assertFalse(expected.isEmpty());
        assertEquals(expected, lines(output).stream().sorted().toList());
    }

    private void assertNumbers(Map<String, Double> expected, String output) {
        Map<String, String> found = readTable(output);
        assertEquals(expected.keySet(), found.keySet());
        expected.forEach((key, number) -> assertEquals(number, Double.parseDouble(found.get(key)), 1e-9, key));
    }
}
