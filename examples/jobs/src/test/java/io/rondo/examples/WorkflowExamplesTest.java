package io.rondo.examples;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.client.Rondo;
import io.rondo.client.Workflow;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workflows give what plain loops over arrays give. */
@MiniClusterTest(settings = {"rondo.reducers=2"})
@Tag("slow")
class WorkflowExamplesTest {
    private static final long SEED = Long.getLong("rondo.seed", 22);
    private static final int NODES = 60;

    private final Random random = new Random(SEED);

    @TempDir
    Path directory;

    @BeforeAll
    static void printSeed() {
        System.out.println("seed " + SEED);
    }

    private List<String> run(Rondo rondo, Workflow workflow, Stream<String> input, String... more) throws Exception {
        Path output = directory.resolve("out");
        List<String> args = new ArrayList<>(
                List.of(Files.write(directory.resolve("in"), input.toList()).toString(), output.toString()));
        args.addAll(List.of(more));
        rondo.overwrite().runWorkflow(workflow, args.toArray(new String[0]));
        List<String> lines = new ArrayList<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(output, "part-*")) {
            for (Path part : parts) {
                lines.addAll(Files.readAllLines(part));
            }
        }
        return lines;
    }

    private Map<String, String> runOnGraph(Rondo rondo, Workflow workflow, int[][] edges, String... more)
            throws Exception {
        Stream<String> lines = Arrays.stream(edges).map(edge -> name(edge[0]) + "\t" + name(edge[1]));
        Map<String, String> table =
                run(rondo, workflow, Stream.concat(Stream.of("# a graph", ""), lines), more).stream()
                        .map(line -> line.split("\t"))
                        .collect(Collectors.toMap(row -> row[0], row -> row[1]));
        assertEquals(nodes(edges).count(), table.size());
        return table;
    }

    private static String name(int node) {
        return "página " + (100 + node);
    }

    private static IntStream nodes(int[][] edges) {
        return Arrays.stream(edges).flatMapToInt(Arrays::stream).distinct();
    }

    private int[][] graph(int edges) {
        return Stream.generate(() -> random.ints(2, 0, NODES).toArray())
                .limit(edges)
                .toArray(int[][]::new);
    }

    private static void assertRanks(int[][] edges, int iterations, Map<String, String> found) {
        int[] links = new int[NODES];
        Arrays.stream(edges).forEach(edge -> links[edge[0]]++);
        double[] ranks = new double[NODES];
        Arrays.fill(ranks, 1);
        for (int i = 0; i < iterations; i++) {
            double[] before = ranks.clone();
            Arrays.fill(ranks, 0.15);
            for (int[] edge : edges) {
                ranks[edge[1]] += 0.85 * before[edge[0]] / links[edge[0]];
            }
        }
        nodes(edges).forEach(node -> assertEquals(ranks[node], Double.parseDouble(found.get(name(node))), 1e-9));
    }

    @Test
    @Tag("full")
    void pageRankRunsTheGivenIterations(Rondo rondo) throws Exception {
        int[][] edges = graph(120);
        assertRanks(edges, 3, runOnGraph(rondo, new PageRank(), edges, "3"));
    }

    @Test
    void pageRankRunsUntilNothingMoves(Rondo rondo) throws Exception {
        int[][] edges = {{0, 1}, {1, 2}, {0, 2}, {2, 3}};
        assertRanks(edges, 1_000, runOnGraph(rondo, new PageRank(), edges));
    }

    @Test
    @Tag("full")
    void componentsAreThoseOfMergedSets(Rondo rondo) throws Exception {
        int[][] edges = graph(30);
        int[] least = IntStream.range(0, NODES).toArray();
        for (int[] edge : edges) {
            int low = Math.min(least[edge[0]], least[edge[1]]);
            int high = Math.max(least[edge[0]], least[edge[1]]);
            Arrays.setAll(least, node -> least[node] == high ? low : least[node]);
        }
        Map<String, String> found = runOnGraph(rondo, new Components(), edges);
        nodes(edges).forEach(node -> assertEquals(name(least[node]), found.get(name(node))));
    }

    @Test
    @Tag("full")
    void eachCentreIsTheMeanOfThePointsNearestToIt(Rondo rondo) throws Exception {
        List<double[]> points =
                Stream.generate(() -> random.doubles(2).toArray()).limit(40).toList();
        Stream<String> rows = Stream.concat(Stream.of("x,y"), points.stream().map(point -> point[0] + "," + point[1]));
        List<double[]> centres = run(rondo, new KMeans(), rows, "3").stream()
                .filter(row -> !row.equals("x,y,points"))
                .map(row -> Arrays.stream(row.split(","))
                        .mapToDouble(Double::parseDouble)
                        .toArray())
                .toList();

        assertEquals(3, centres.size());
        for (double[] centre : centres) {
            List<double[]> near = points.stream()
                    .filter(point ->
                            centres.stream().allMatch(other -> distance(point, centre) <= distance(point, other)))
                    .toList();
            assertArrayEquals(new double[] {mean(near, 0), mean(near, 1), near.size()}, centre, 1e-9);
        }
    }

    private static double distance(double[] one, double[] other) {
        return Math.hypot(one[0] - other[0], one[1] - other[1]);
    }

    private static double mean(List<double[]> points, int axis) {
        return points.stream().mapToDouble(point -> point[axis]).average().orElseThrow();
    }

    @Test
    void emptyInputsGiveEmptyOutputs(Rondo rondo) throws Exception {
        assertEquals(List.of(), run(rondo, new Components(), Stream.of()));
        assertEquals(List.of(), run(rondo, new PageRank(), Stream.of()));
    }
}
