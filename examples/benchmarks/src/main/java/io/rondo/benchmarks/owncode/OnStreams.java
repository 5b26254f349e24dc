package io.rondo.benchmarks.owncode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** {@code JOB INPUT OUTPUT}: a job of {@link OwnCode} on parallel streams. It keeps all in memory, and neither sorts nor commits. */
public final class OnStreams {
    private OnStreams() {}

    public static void main(String[] args) throws IOException {
        BiConsumer<String, BiConsumer<String, String>> map = OwnCode.map(args[0]);
        BiFunction<String, Iterable<String>, String> reduce = OwnCode.reduce(args[0]);
        Map<String, List<String>> groups;
        try (Stream<String> lines = Files.lines(Path.of(args[1]))) {
            groups = lines.parallel()
                    .collect(
                            HashMap::new,
                            (part, line) -> map.accept(
                                    line, (key, value) -> valuesOf(part, key).add(value)),
                            (left, right) -> right.forEach(
                                    (key, values) -> valuesOf(left, key).addAll(values)));
        }
        Files.write(
                Path.of(args[2]),
                groups.entrySet().parallelStream()
                        .map(group -> group.getKey() + "\t" + reduce.apply(group.getKey(), group.getValue()))
                        .toList());
    }

    private static List<String> valuesOf(Map<String, List<String>> groups, String key) {
        return groups.computeIfAbsent(key, first -> new ArrayList<>());
    }
}
