package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.undo.UndoLog;
import io.rondo.dfs.namespace.core.DirectorySnapshots.DirectorySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SnapshotSetTest {
    private static final int NUMBERS = 300;

    private static SortedTree<Integer, DirectorySnapshot> present(TreeSet<Integer> numbers) {
        DirectoryInode root = new NamespaceTree(new UndoLog()).root();
        List<DirectorySnapshot> snapshots = new ArrayList<>();
        numbers.forEach(
                number -> snapshots.add(new DirectorySnapshot(number, "s" + number, NamespaceTree.ROOT, 0, root)));
        return SortedTree.of(snapshots);
    }

    private static TreeSet<Integer> any(Random random) {
        TreeSet<Integer> numbers = new TreeSet<>();
        int share = 1 + random.nextInt(20);
        boolean in = random.nextBoolean();
        for (int number = 1; number <= NUMBERS; number++) {
            in ^= random.nextInt(share) == 0;
            if (in) {
                numbers.add(number);
            }
        }
        return numbers;
    }

    private static TreeSet<Integer> numbers(SnapshotSet set) {
        TreeSet<Integer> numbers = new TreeSet<>();
        for (int number = 0; number <= NUMBERS + 1; number++) {
            if (set.contains(number)) {
                numbers.add(number);
            }
        }
        return numbers;
    }

    /** Whether a set holds these numbers without merging their ranges. */
    private static boolean fits(TreeSet<Integer> numbers) {
        return numbers.stream().filter(number -> !numbers.contains(number - 1)).count() <= 64;
    }

    @Example
    void aSmallPartOfAMergedSetLosesNoNumber() {
        setsMatchPlainSetsOfNumbers(-43382689);
    }

    @Property(tries = 500)
    void setsMatchPlainSetsOfNumbers(@ForAll long seed) {
        Random random = new Random(seed);
        TreeSet<Integer> one = any(random);
        TreeSet<Integer> other = any(random);
        int first = random.nextInt(NUMBERS);
        SnapshotSet both = SnapshotSet.of(List.copyOf(one))
                .union(SnapshotSet.of(List.copyOf(other)).startingAt(first));
        boolean operandsFit = fits(one) && fits(other);
        one.addAll(other.tailSet(first));
        assertTrue(numbers(both).containsAll(one));
        assertEquals(one.isEmpty(), both.isEmpty());
        if (operandsFit && fits(one)) {
            assertEquals(one, numbers(both));
        }
    }

    @Property(tries = 500)
    void theStoredListIsShortAndHasAllExistingSnapshots(@ForAll long seed) {
        Random random = new Random(seed);
        TreeSet<Integer> set = any(random);
        TreeSet<Integer> there = any(random);
        SortedTree<Integer, DirectorySnapshot> present = present(there);
        List<Integer> stored = SnapshotSet.of(List.copyOf(set)).stored(present);
        assertTrue(stored.size() <= 32, () -> "size " + stored.size());
        TreeSet<Integer> expected = new TreeSet<>(set);
        expected.retainAll(there);
        TreeSet<Integer> restored = numbers(SnapshotSet.of(stored));
        assertTrue(restored.containsAll(expected));
        if (expected.size() <= 32 && set.size() <= 64) {
            assertEquals(List.copyOf(expected), stored);
        }
        if (set.size() <= 64) {
            assertEquals(
                    expected.stream().anyMatch(number -> number % 3 > 0),
                    SnapshotSet.of(List.copyOf(set))
                            .hasOthersThan(
                                    there.stream()
                                            .filter(number -> number % 3 == 0)
                                            .toList(),
                                    present));
        }
    }
}
