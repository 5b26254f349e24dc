package io.rondo.benchmarks;

import java.util.List;

/**
 * Work that several systems do with the same result. The others are compared with the first contender.
 *
 * @param ordered whether the result is sorted over all parts, so that its order is compared too
 * @param rounded whether lines end with a positive number whose last digits depend on the order of additions
 */
record BenchmarkRow(String name, String work, boolean ordered, boolean rounded, List<Contender> contenders) {
    BenchmarkRow(String name, String work, boolean ordered, List<Contender> contenders) {
        this(name, work, ordered, false, contenders);
    }

    BenchmarkRow {
        contenders = List.copyOf(contenders);
    }
}
