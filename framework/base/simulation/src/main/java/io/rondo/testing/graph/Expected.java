package io.rondo.testing.graph;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the oracle has computed for a program at one size. */
public final class Expected {
    private static final int SHOWN = 4;

    private final List<Output> outputs;
    private final long seen;
    private final List<String> effects;

    /** @param runs its lines: the runs in this order, and the lines of a run in any */
    record Output(String name, List<List<String>> runs) {}

    /**
     * What a run has left.
     *
     * @param outputs the text of each output's part files, in the order of their names
     */
    public record Found(List<String> outputs, Map<String, Long> counters) {
        /** Reads the outputs from a local directory. */
        public static Found in(Path out, Map<String, Long> counters) throws IOException {
            List<String> outputs = new ArrayList<>();
            while (Files.exists(out.resolve(String.valueOf(outputs.size())))) {
                StringBuilder text = new StringBuilder();
                try (Stream<Path> files = Files.list(out.resolve(String.valueOf(outputs.size())))) {
                    for (Path file : files.sorted().toList()) {
                        text.append(file.getFileName().toString().startsWith("part-") ? Files.readString(file) : "");
                    }
                }
                outputs.add(text.toString());
            }
            return new Found(outputs, counters);
        }
    }

    Expected(List<Output> outputs, long seen, List<String> effects) {
        this.outputs = outputs;
        this.seen = seen;
        this.effects = effects;
    }

    static List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /**
     * The first way in which a run's results are wrong.
     *
     * @param out the directory that the run was given for its outputs
     */
    public Optional<String> difference(Found found, Path out) throws IOException {
        List<String> differences = new ArrayList<>();
        for (int number = 0; number < outputs.size(); number++) {
            Output output = outputs.get(number);
            List<String> lines = number < found.outputs.size()
                    ? found.outputs.get(number).lines().toList()
                    : List.of();
            compare(output.name, output.runs.stream().flatMap(List::stream).toList(), lines, differences);
            for (int run = 0, at = 0; run < output.runs.size() && differences.isEmpty(); run++) {
                List<String> ties = output.runs.get(run);
                String what = "the order of " + output.name + " from line " + (at + 1);
                compare(what, ties, lines.subList(at, at + ties.size()), differences);
                at += ties.size();
            }
        }
        long counted = found.counters.getOrDefault("random.seen", 0L);
        if (counted != seen) {
            differences.add("the counter should be " + seen + ", but is " + counted);
        }
        compare("the calls with an effect", effects, lines(RandomGraph.effects(out)), differences);
        return differences.stream().findFirst();
    }

    private static void compare(String what, List<String> expected, List<String> found, List<String> differences) {
        if (expected.equals(found)) {
            return;
        }
        Map<String, Integer> surplus = new HashMap<>();
        found.forEach(line -> surplus.merge(line, 1, Integer::sum));
        expected.forEach(line -> surplus.merge(line, -1, Integer::sum));
        surplus.values().removeIf(count -> count == 0);
        if (!surplus.isEmpty()) {
            differences.add("%s: %d lines expected, %d found; missing %s, unexpected %s"
                    .formatted(what, expected.size(), found.size(), some(surplus, -1), some(surplus, 1)));
        }
    }

    private static List<String> some(Map<String, Integer> surplus, int sign) {
        return surplus.keySet().stream()
                .filter(line -> Integer.signum(surplus.get(line)) == sign)
                .sorted()
                .limit(SHOWN)
                .map(line -> '"' + line + '"')
                .toList();
    }
}
