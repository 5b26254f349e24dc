package io.rondo.minicluster.programs;

import static io.rondo.minicluster.programs.Observed.assertFinding;
import static io.rondo.minicluster.programs.Observed.ofSteps;

import io.rondo.api.Dataset;
import io.rondo.api.Text;
import io.rondo.base.error.Finding;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A sort whose order a later step throws away is refused before a limit, and gets a warning if it has no use. */
class LostOrdersTest {
    private static Dataset<Integer, Integer> joined(Dataset<?, Integer> left, Dataset<?, Integer> right) {
        return left.join(right, n -> n, n -> n, (one, other) -> one);
    }

    private static void assertLost(String regex, Function<Dataset<Long, Integer>, Dataset<?, ?>> steps) {
        assertFinding(Finding.LOST_ORDER, regex, () -> ofSteps(steps));
    }

    @Test
    void aLimitAfterALostOrderIsRefused() {
        assertLost(
                "^distinct at LostOrdersTest.java:\\d+ .* sortedByDescending at LostOrdersTest.java:",
                all -> all.sortedByDescending(n -> n).map(n -> -n).distinct().limit(2));
        assertLost("^join .* top ", all -> joined(all.top(2, n -> n), all).limit(1));
        assertLost(
                "^join .* sortedBy ", all -> joined(all, all.sortedBy(n -> n)).limit(1));
        assertLost(
                "among ties",
                all -> all.sortedByDescending(n -> n).sortedBy(n -> n / 10).limit(1));
        assertLost("^union ", all -> all.sortedBy(n -> n).union(all).limit(1));
        assertLost(
                "order of sortedBy ",
                all -> all.sortedBy(n -> n).groupBy(n -> n).count().limit(1));
    }

    @Test
    void aSortRightBeforeDistinctAndLimitHoldsAsInAStream() throws Exception {
        ofSteps(all -> all.union(all).sortedByDescending(n -> n).distinct().limit(2))
                .assertQuietly("3", "2");
        ofSteps(all -> all.union(all).sortedBy(n -> n).distinct().limit(5000)).assertQuietly("1", "2", "3");
        ofSteps(all -> all.sortedBy(n -> n).distinct().show(1).limit(1)).assertQuietly("1");
        ofSteps(all -> all.sortedBy(n -> n).distinct().limit(0)).assertQuietly();
    }

    @Test
    void aSortBeforeAGroupingGetsAWarning() throws Exception {
        ofSteps(all -> all.sortedBy(n -> n)
                        .groupBy(n -> 1)
                        .mapGroups(group -> group.iterator().next()))
                .assertWarns("order of sortedBy ");
        ofSteps(all -> all.sortedBy(n -> n).distinct().groupBy(n -> 1).count()).assertWarns("order of sortedBy ");
    }

    @Test
    void aSortWhoseOrderReachesNoOutputGetsAWarning() throws Exception {
        ofSteps(all -> all.keyBy(n -> n).sorted().distinct()).assertWarns("^distinct .* sorted ");
        ofSteps(all -> all.sortedByDescending(n -> n).distinct()).assertWarns("^distinct .* sortedByDescending ");
        ofSteps(all -> all.sortedBy(n -> n).map(n -> -n).distinct().show(1)).assertWarns("^distinct ");
        ofSteps(all -> joined(all.sortedBy(n -> n), all)).assertWarns("^join ");
        ofSteps(all -> all.sortedBy(n -> n).union(all)).assertWarns("^union ");
    }

    @Test
    void aSortThatHasChosenTheRecordsGetsNone() throws Exception {
        ofSteps(all -> joined(all.top(1, n -> n), all)).assertQuietly("3");
        ofSteps(all -> joined(all.sortedBy(n -> n).limit(1), all)).assertQuietly("1");
    }

    @Test
    void aSortThatHasAUseOrIsRepeatedGetsNone() throws Exception {
        ofSteps(all -> all.distinct().sortedBy(n -> n).map(n -> -n).limit(2)).assertQuietly("-1", "-2");
        ofSteps(all -> all.sortedBy(n -> n).map(n -> -n).reducers(1).records()).assertQuietly("-1", "-2", "-3");
        ofSteps(all -> joined(all.top(2, n -> n), all).sortedBy(n -> n)).assertQuietly("2", "3");
        ofSteps(all -> joined(all, all.top(1, n -> n))).assertQuietly("3");
        ofSteps(all -> joined(all.groupBy(n -> 1).top(1, n -> n), all)).assertQuietly("3");
        ofSteps(all -> joined(all.top(2, n -> n), all).groupBy(n -> 1).count()).assertQuietly("2");
        ofSteps(all -> all.sortedBy(n -> n).limit(2).sortedByDescending(n -> n).limit(1))
                .assertQuietly("2");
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
