package io.rondo.dfs.namespace.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Finds an inode's directory and name by its number. A hash table with open addressing and linear probing in three
 * arrays, which needs about 30 bytes for an inode instead of a hundred for a map of objects. Removal shifts displaced
 * entries back (Knuth, The Art of Computer Programming 3, 6.4, Algorithm R). Numbers are positive.
 * {@link NamespaceTree} logs how to undo each change.
 */
final class InodeIndex {
    private static final int FIRST = 16;

    private long[] numbers = new long[FIRST];
    private long[] directories = new long[FIRST];
    private String[] names = new String[FIRST];
    private int size;

    int size() {
        return size;
    }

    boolean has(long number) {
        return number != 0 && numbers[slot(number)] == number;
    }

    /** The number of the inode's directory; 0 if the inode is not known. */
    long directory(long number) {
        int slot = slot(number);
        return numbers[slot] == number ? directories[slot] : 0;
    }

    String name(long number) {
        return names[slot(number)];
    }

    void put(long number, long directory, String name) {
        int slot = slot(number);
        if (numbers[slot] != number) {
            numbers[slot] = number;
            size++;
        }
        directories[slot] = directory;
        names[slot] = name;
        if (size > numbers.length / 4 * 3) {
            grow();
        }
    }

    void remove(long number) {
        int gap = slot(number);
        if (numbers[gap] != number) {
            return;
        }
        size--;
        int mask = numbers.length - 1;
        for (int at = (gap + 1) & mask; numbers[at] != 0; at = (at + 1) & mask) {
            int preferred = home(numbers[at]);
            if (((at - preferred) & mask) >= ((at - gap) & mask)) {
                move(at, gap);
                gap = at;
            }
        }
        numbers[gap] = 0;
        directories[gap] = 0;
        names[gap] = null;
    }

    /** Adds an inode of this directory and its whole subtree. */
    void putAll(Inode top, long directory) {
        put(top.number(), directory, top.name());
        eachBelow(top, (child, above) -> put(child.number(), above, child.name()));
    }

    void removeAll(Inode top) {
        remove(top.number());
        eachBelow(top, (child, above) -> remove(child.number()));
    }

    private interface Visitor {
        void visit(Inode child, long directory);
    }

    /** Without recursion, since directories can be nested to any depth. */
    private static void eachBelow(Inode top, Visitor visitor) {
        Deque<Inode> open = new ArrayDeque<>(List.of(top));
        while (!open.isEmpty()) {
            if (open.pop() instanceof DirectoryInode directory) {
                directory.children().forEach(child -> {
                    visitor.visit(child, directory.number());
                    if (child instanceof DirectoryInode) {
                        open.push(child);
                    }
                });
            }
        }
    }

    private void move(int from, int to) {
        numbers[to] = numbers[from];
        directories[to] = directories[from];
        names[to] = names[from];
    }

    private void grow() {
        long[] oldNumbers = numbers;
        long[] oldDirectories = directories;
        String[] oldNames = names;
        long[] moreNumbers = new long[2 * oldNumbers.length];
        long[] moreDirectories = new long[moreNumbers.length];
        String[] moreNames = new String[moreNumbers.length];
        numbers = moreNumbers; // only now, since an allocation above may have run out of memory
        directories = moreDirectories;
        names = moreNames;
        for (int i = 0; i < oldNumbers.length; i++) {
            if (oldNumbers[i] != 0) {
                int slot = slot(oldNumbers[i]);
                numbers[slot] = oldNumbers[i];
                directories[slot] = oldDirectories[i];
                names[slot] = oldNames[i];
            }
        }
    }

    /**
     * The preferred position of a number, by Fibonacci hashing. Consecutive numbers must not lie side by side, since a
     * removal looks at all entries up to the next free position.
     */
    private int home(long number) {
        return (int) ((number * 0x9E3779B97F4A7C15L) >>> Long.numberOfLeadingZeros(numbers.length - 1));
    }

    private int slot(long number) {
        int slot = home(number);
        while (numbers[slot] != 0 && numbers[slot] != number) {
            slot = (slot + 1) & (numbers.length - 1);
        }
        return slot;
    }
}
