package io.rondo.testing.graph;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.KeyValue;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random graph of steps on random data, made from a seed. A test writes its inputs, runs {@link Job} on any engine,
 * and has the results checked against a computation on lists.
 */
public final class RandomGraph {
    private static final int MAX_STEPS = 8;

    private final long seed;
    private final int inputs;
    private final List<Node> nodes = new ArrayList<>();
    /** The datasets that are written. The inputs are the first datasets, and the nodes' results follow. */
    private final List<Integer> written = new ArrayList<>();

    private final Map<String, String> settings;

    private record Node(RandomStep step, int rows, int others, int parameter) {}

    /**
     * Takes the seed, the directory of the inputs, and the directory for the outputs, which are named by their number.
     */
    public static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) {
            new RandomGraph(args.number(0)).define(plan, args.get(1), args.get(2));
        }
    }

    public RandomGraph(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        this.seed = seed;
        this.inputs = 1 + random.nextInt(3);
        this.settings = Map.of(
                "rondo.split-size",
                "1",
                "rondo.reducers",
                String.valueOf(1 + random.nextInt(3)),
                "rondo.broadcast-limit",
                List.of("0", "1", "1k", "1m").get(random.nextInt(4)));
        BitSet taken = new BitSet();
        int all = inputs + 1 + random.nextInt(MAX_STEPS);
        for (int datasets = inputs; datasets < all; datasets++) {
            RandomStep step = RandomStep.values()[random.nextInt(RandomStep.values().length)];
            int rows = random.nextInt(3) > 0 ? datasets - 1 : random.nextInt(datasets);
            int others = step.takesTwo() ? random.nextInt(datasets) : rows;
            nodes.add(new Node(step, rows, others, 1 + random.nextInt(4)));
            taken.set(rows);
            taken.set(others);
        }
        IntStream.range(0, all)
                .filter(dataset -> !taken.get(dataset) || random.nextInt(6) == 0)
                .forEach(written::add);
    }

    /** The settings to run it with. */
    public Map<String, String> settings() {
        return settings;
    }

    private void define(Plan plan, String from, String to) {
        Counter seen = plan.counter("random", "seen");
        List<Dataset<String, Long>> datasets = new ArrayList<>();
        for (int input = 0; input < inputs; input++) {
            datasets.add(plan.read(KeyValue.text(from + "/" + input)).map(Long::valueOf));
        }
        for (Node node : nodes) {
            datasets.add(node.step.apply(datasets.get(node.rows), datasets.get(node.others), node.parameter, seen));
        }
        for (int output = 0; output < written.size(); output++) {
            datasets.get(written.get(output)).write(Text.table(to + "/" + output));
        }
    }

    private List<Row> input(int input) {
        SplittableRandom random = new SplittableRandom(31 * seed + input);
        int keys = 1 + random.nextInt(4);
        int count = random.nextInt(10) == 0 ? 0 : random.nextInt(300);
        return Stream.generate(() -> new Row(RandomStep.keyOf(random.nextInt(1_000), keys), random.nextInt(1_000)))
                .limit(count)
                .toList();
    }

    /** Writes the inputs into a directory, as files of a hundred lines. */
    public void writeInputs(Path directory) throws IOException {
        for (int input = 0; input < inputs; input++) {
            Path files = Files.createDirectories(directory.resolve(String.valueOf(input)));
            List<String> lines = input(input).stream()
                    .map(row -> row.key() + "\t" + row.value())
                    .toList();
            for (int from = 0; from < lines.size(); from += 100) {
                Files.write(files.resolve("lines-" + from), lines.subList(from, Math.min(lines.size(), from + 100)));
            }
        }
    }

    /**
     * Throws an AssertionError unless a run has left the right results.
     *
     * @param outputs gives the text of an output's part files, in the order of their names
     */
    public void check(IntFunction<String> outputs, Map<String, Long> counters) {
        List<List<Row>> datasets =
                new ArrayList<>(IntStream.range(0, inputs).mapToObj(this::input).toList());
        long seen = 0;
        for (Node node : nodes) {
            seen += node.step == RandomStep.MAP ? datasets.get(node.rows).size() : 0;
            datasets.add(node.step.apply(datasets.get(node.rows), datasets.get(node.others), node.parameter));
        }
        require("the counter", seen, counters.getOrDefault("random.seen", 0L));
        for (int output = 0; output < written.size(); output++) {
            int dataset = written.get(output);
            List<Row> found = outputs.apply(output)
                    .lines()
                    .map(line -> line.split("\t", 2))
                    .map(fields -> new Row(fields[0], Long.parseLong(fields[1])))
                    .toList();
            require("dataset " + dataset, Row.groups(datasets.get(dataset)), Row.groups(found));
            require(
                    "the order of dataset " + dataset,
                    found.stream().sorted(order(dataset)).toList(),
                    found);
        }
    }

    /** The same for outputs in a local directory. */
    public void check(Path directory, Map<String, Long> counters) {
        check(output -> text(directory.resolve(String.valueOf(output))), counters);
    }

    private static String text(Path output) {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.sorted().toList()) {
                text.append(file.getFileName().toString().startsWith("part-") ? Files.readString(file) : "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private Comparator<Row> order(int dataset) {
        Comparator<Row> none = Comparator.comparingInt(row -> 0);
        if (dataset < inputs) {
            return none;
        }
        Node node = nodes.get(dataset - inputs);
        return switch (node.step) {
            case SORTED, LIMIT_OF_SORTED_KEYS -> Comparator.comparing(Row::key);
            case SORTED_BY, BOTTOM, LIMIT_OF_MAPPED_SORT -> Comparator.comparing(Row::value);
            case SORTED_BY_DESCENDING, TOP, LIMIT_OF_SORT ->
                Comparator.comparing(Row::value).reversed();
            case MAP, FILTER -> order(node.rows);
            default -> none;
        };
    }

    private void require(String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new AssertionError(this + ": " + what + " should be " + expected + ", but is " + found);
        }
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + settings + ", " + inputs + " inputs, " + nodes;
    }
}
