package io.rondo.tests.tables;

import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Text;
import io.rondo.tests.tables.RandomCall.Order;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A random graph of a library's calls, with the settings to run it with. */
final class TableProgram {
    private static final int MAX_CALLS = 5;
    private static final int MAX_JOINED = 6_000;

    /** Thrown when a join has so many results that the program is not worth its time. */
    static final class TooLarge extends RuntimeException {}

    /** A dataset: an input, or the result of a call on earlier datasets. */
    private record Node(
            Schema schema, String keys, Order order, InputTable input, RandomCall call, int first, int second) {}

    /** @param format null for lines of text with the keys */
    record Written(int dataset, Schema schema, Order order, RowFormat format) {}

    private final Library library;
    private final Dice dice;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Written> outputs = new ArrayList<>();
    private final Map<String, String> settings = new TreeMap<>();

    TableProgram(long seed, Library library) throws Exception {
        this.library = library;
        this.dice = new Dice(~seed);
        BitSet taken = new BitSet();
        read(dice.pick(library.schemas()));
        for (int calls = 1 + dice.below(MAX_CALLS); calls > 0; calls--) {
            // Only a shuffle that another one follows is free to leave its records unsorted.
            boolean sorts = calls == 1 && !dice.oneIn(3);
            Node added = call(dice.oneIn(6) ? dice.below(nodes.size()) : nodes.size() - 1, sorts);
            taken.set(added.first);
            taken.set(added.second);
        }
        for (int dataset = 0; dataset < nodes.size(); dataset++) {
            Node node = nodes.get(dataset);
            if (!taken.get(dataset) || dice.oneIn(15)) {
                RowFormat format =
                        node.order != Order.OF_KEYS && dice.oneIn(3) ? RowFormat.random(node.schema, dice) : null;
                outputs.add(new Written(dataset, node.schema, node.order, format));
            }
        }
        long largest = nodes.stream()
                .mapToLong(node -> node.input == null ? 0 : node.input.bytes())
                .max()
                .orElseThrow();
        settings.put("rondo.split-size", String.valueOf(1 + largest / dice.pick(1, 1, 2, 3)));
        settings.put("rondo.reducers", dice.pick("1", "1", "2", "3"));
        settings.put("rondo.fold-buffer", dice.pick("4", "32", "1k", "0"));
        settings.put("rondo.broadcast-limit", dice.pick("0", "2k", "16m", "16m"));
        if (nodes.stream().anyMatch(node -> node.call != null && node.call.limits() && followsSort(node.first))) {
            settings.put("rondo.accept", "lost-order"); // Rondo cannot know that the limit's own sort has no ties
        }
    }

    private boolean followsSort(int dataset) {
        Node node = nodes.get(dataset);
        return node.call != null && (node.call.sorts() || followsSort(node.first));
    }

    private int read(Schema schema) throws Exception {
        nodes.add(new Node(schema, RandomCall.POSITIONS, Order.NONE, library.input(schema, dice), null, 0, 0));
        return nodes.size() - 1;
    }

    private Node call(int first, boolean sorts) throws Exception {
        Node input = nodes.get(first);
        List<RandomCall> fitting = library.calls().stream()
                .filter(candidate -> candidate.takes(input.schema, input.keys))
                .toList();
        List<RandomCall> sorting = fitting.stream()
                .filter(candidate -> candidate.order() == Order.OF_KEYS || candidate.order() == Order.OF_VALUES)
                .toList();
        RandomCall call = dice.pick(sorts && !sorting.isEmpty() ? sorting : fitting);
        int second = first;
        if (call.other() != null) {
            List<Integer> earlier = IntStream.range(0, nodes.size())
                    .filter(dataset -> nodes.get(dataset).schema.equals(call.other()))
                    .boxed()
                    .toList();
            boolean fresh = earlier.isEmpty() || call.needs().equals(RandomCall.POSITIONS) || dice.oneIn(3);
            second = fresh ? read(call.other()) : dice.pick(earlier);
        }
        String keys = call.leaves().equals(RandomCall.ANY_KEYS) ? input.keys : call.leaves();
        Order order = call.order() == Order.OF_INPUT ? input.order : call.order();
        nodes.add(new Node(call.result(), keys, order, null, call, first, second));
        return nodes.get(nodes.size() - 1);
    }

    Map<String, String> settings() {
        return settings;
    }

    List<Written> outputs() {
        return outputs;
    }

    /**
     * @param directory where the outputs go, named by their numbers
     * @param bounded whether to throw {@link TooLarge}
     */
    @SuppressWarnings("unchecked")
    void define(Plan plan, Path directory, boolean bounded) throws Exception {
        List<Dataset<?, ?>> datasets = new ArrayList<>();
        for (Node node : nodes) {
            if (node.call == null) {
                datasets.add(
                        plan.read(node.input.format().input(node.input.directory(), library.classOf(node.schema))));
                continue;
            }
            Counter seen = plan.counter("random", "call" + datasets.size());
            Dataset<?, ?> result =
                    library.compiled(node.call).apply(datasets.get(node.first), datasets.get(node.second), seen);
            datasets.add(bounded && node.call.other() != null ? bounded(result) : result);
        }
        for (int number = 0; number < outputs.size(); number++) {
            Written output = outputs.get(number);
            Path path = directory.resolve(String.valueOf(number));
            Dataset<Object, Record> dataset = (Dataset<Object, Record>) datasets.get(output.dataset);
            if (output.format == null) {
                dataset.write(Text.table(path.toString()));
            } else {
                dataset.write(output.format.output(path));
            }
        }
    }

    private static Dataset<?, ?> bounded(Dataset<?, ?> dataset) {
        int[] count = {0};
        return dataset.filter(value -> {
            if (++count[0] > MAX_JOINED) {
                throw new TooLarge();
            }
            return true;
        });
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(settings + "\n");
        nodes.stream().map(Node::schema).distinct().forEach(schema -> text.append(schema.source()));
        for (int dataset = 0; dataset < nodes.size(); dataset++) {
            Node node = nodes.get(dataset);
            text.append(
                    node.call == null
                            ? "#%d reads %s\n".formatted(dataset, node.input)
                            : "#%d, with in = #%d and other = #%d: %s\n"
                                    .formatted(dataset, node.first, node.second, node.call.source()));
        }
        outputs.forEach(output -> text.append(
                "#%d is written as %s\n".formatted(output.dataset, output.format == null ? "text" : output.format)));
        return text.toString();
    }
}
