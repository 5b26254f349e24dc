package io.rondo.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps programs short. Each limit is the number of lines that the pattern took when a job had only one shuffle. */
class PatternLengthsTest {
    @ParameterizedTest
    @CsvSource({
        "CountWords, 10",
        "Summaries, 21",
        "Medians, 14",
        "CountWithCounters, 15",
        "DistinctUsers, 9",
        "TopTen, 23",
        "TopOfGroups, 19",
        "WordIndex, 24",
        "MatchingLines, 9",
        "BloomFilter, 48",
        "RandomSample, 15",
        "Hierarchy, 23",
        "Bins, 17",
        "FilePerKey, 28",
        "TotalOrder, 9",
        "Anonymise, 19",
        "JoinInReducers, 21",
        "ReplicatedJoin, 19",
        "CompositeJoin, 43",
        "CartesianProduct, 19",
        "TfIdf, 52",
        "MergedJobs, 27",
        "Sessions, 26",
        "BigramModel, 34",
        "MatrixProduct, 23",
        "QuotedCsv, 7",
        "SumJsonLines, 13",
        "XmlElements, 61",
        "XmlPages, 12",
        "SumAvroRows, 56",
        "SumParquetRows, 66"
    })
    void aPatternIsShort(String program, int limit) throws IOException {
        assertAtMost(limit, "examples/jobs/src/main/java/io/rondo/examples/patterns/" + program);
    }

    @ParameterizedTest
    @CsvSource({"PageRank, 52", "KMeans, 49", "Components, 47"})
    void aWorkflowIsNoLongerThanItsJobsWereWithoutTheLoop(String program, int limit) throws IOException {
        assertAtMost(limit, "examples/jobs/src/main/java/io/rondo/examples/" + program);
    }

    @ParameterizedTest
    @CsvSource({"ReadTable, 18", "WriteTable, 40"})
    void aPatternWithADatabaseIsShort(String program, int limit) throws IOException {
        assertAtMost(limit, "system-tests/src/test/java/io/rondo/tests/jdbc/" + program);
    }

    private static void assertAtMost(int limit, String source) throws IOException {
        long lines = Files.readAllLines(TestSources.root().resolve(source + ".java")).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.matches("(package |import |//|/\\*|\\*).*"))
                .count();
        assertTrue(lines <= limit, source + " has " + lines + " lines of code, and may have " + limit + ".");
    }
}
