package io.rondo.minicluster.programs;

import static io.rondo.minicluster.programs.Observed.ofSteps;

import io.rondo.api.Dataset;
import io.rondo.api.Text;
import org.junit.jupiter.api.Test;

/** A sort whose order a later step throws away gets a warning, and no other sort does. */
class LostOrdersTest {
    private static Dataset<Integer, Integer> joined(Dataset<?, Integer> left, Dataset<?, Integer> right) {
        return left.join(right, n -> n, n -> n, (one, other) -> one);
    }

    @Test
    void theWarningNamesBothSteps() throws Exception {
        ofSteps(all -> all.sortedByDescending(n -> n).map(n -> -n).distinct().limit(2))
                .assertWarns("^distinct at LostOrdersTest.java:\\d+ .* sortedByDescending at LostOrdersTest.java:");
        ofSteps(all -> all.sortedByDescending(n -> n).distinct()).assertWarns("^distinct .* sortedByDescending ");
        ofSteps(all -> joined(all.top(2, n -> n), all).limit(1)).assertWarns("^join .* top ");
        ofSteps(all -> joined(all.sortedBy(n -> n), all)).assertWarns("^join ");
        ofSteps(all -> all.sortedBy(n -> n).union(all)).assertWarns("^union ");
        ofSteps(all -> all.sortedBy(n -> n).groupBy(n -> n).count().limit(1)).assertWarns("order of sortedBy ");
        ofSteps(all -> all.sortedBy(n -> n).write(Text.values("all")).distinct().limit(1))
                .assertWarns("^distinct ");
    }

    @Test
    void aSortBeforeAGroupingGetsANotice() throws Exception {
        ofSteps(all -> all.sortedBy(n -> n)
                        .groupBy(n -> 1)
                        .mapGroups(group -> group.iterator().next()))
                .assertNotices("order of sortedBy ");
        ofSteps(all -> all.sortedBy(n -> n).distinct().groupBy(n -> 1).count()).assertNotices("order of sortedBy ");
    }

    @Test
    void aSortThatChoosesRecordsOrPreparesDistinctGetsANotice() throws Exception {
        ofSteps(all -> all.keyBy(n -> n).sorted().distinct()).assertNotices("^distinct .* sorted ");
        ofSteps(all -> all.sortedBy(n -> n).distinct()).assertNotices("^distinct .* sortedBy ");
        ofSteps(all -> joined(all.top(2, n -> n), all)).assertNotices("^join .* top ");
        ofSteps(all -> joined(all.sortedBy(n -> n).limit(2), all)).assertNotices("^join ");
    }

    @Test
    void aSortThatHasAUseOrIsRepeatedGetsNone() throws Exception {
        ofSteps(all -> all.distinct().sortedBy(n -> n).map(n -> -n).limit(2)).assertQuietly("-1", "-2");
        ofSteps(all -> all.sortedBy(n -> n).map(n -> -n).reducers(1).records()).assertQuietly("-1", "-2", "-3");
        ofSteps(all -> joined(all.top(2, n -> n), all).sortedBy(n -> n)).assertQuietly("2", "3");
        ofSteps(all -> joined(all, all.top(1, n -> n))).assertQuietly("3");
        ofSteps(all -> joined(all.groupBy(n -> 1).top(1, n -> n), all)).assertQuietly("3");
        ofSteps(all -> joined(all.top(2, n -> n), all).groupBy(n -> 1).count()).assertQuietly("2");
        ofSteps(all -> all.limit(1).distinct()).assertQuietly("3");
        ofSteps(all -> all.sortedBy(n -> n).rowNumber((n, row) -> n - row).limit(1))
                .assertQuietly("0");
        ofSteps(all -> all.sortedBy(n -> n).rowNumber((n, row) -> n - row).distinct())
                .assertQuietly("0");
        ofSteps(all -> all.rowNumber((n, row) -> 0).distinct()).assertQuietly("0");
        ofSteps(all -> all.sortedBy(n -> n)
                        .write(Text.values("all"))
                        .groupBy(n -> 1)
                        .count())
                .assertQuietly("1", "2", "3");
    }
}
