package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** How the results of a row's systems are compared. */
interface Comparison {
    /** Reduces an output to lines that can be kept after it is deleted; to none if it is wrong whatever others give. */
    List<String> summarize(Path output) throws IOException, InterruptedException;

    default boolean same(List<String> expected, List<String> actual) {
        return expected.equals(actual);
    }

    /** Whether the outputs differ in size although they hold the same, so that the report gives their sizes. */
    default boolean sizesDiffer() {
        return false;
    }

    /** The same lines in any parts, which must be sorted over all parts if {@code ordered}. */
    static Comparison lines(boolean ordered) {
        return output -> ResultDigest.of(output, ordered).summary();
    }

    /** The same lines, which end with a positive number whose last digits depend on the order of additions. */
    static Comparison roundedLines() {
        return output -> ResultDigest.rounded(output).summary();
    }
}
