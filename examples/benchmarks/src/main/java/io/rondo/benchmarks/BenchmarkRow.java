package io.rondo.benchmarks;

import java.util.List;

/** Work that several systems do with the same result. The others are compared with the first contender. */
record BenchmarkRow(String name, String work, Comparison comparison, List<Contender> contenders) {
    /** @param ordered whether the result's lines are sorted over all parts, so that their order is compared too */
    BenchmarkRow(String name, String work, boolean ordered, List<Contender> contenders) {
        this(name, work, Comparison.lines(ordered), contenders);
    }

    BenchmarkRow {
        contenders = List.copyOf(contenders);
    }
}
