package io.rondo.jobmaster.server.core;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.PrimitiveIterator;
import java.util.function.IntConsumer;

/**
 * The tasks of a stage, up to a million, as an immutable tree of small arrays: a change copies one path and shares the
 * rest. Each node counts its tasks for each {@link Condition}, so that these are found without a look at all others.
 */
final class StageTasks {
    private static final int BITS = 5;
    private static final int WIDTH = 1 << BITS;
    private static final int NONE = -1;

    /** Conditions by which tasks are searched. */
    enum Condition {
        DONE,
        /** Done, or its map output was lost since. */
        FINISHED,
        /** Not done, and without a running attempt. */
        IDLE,
        /** Idle, and an attempt has failed. */
        IDLE_AFTER_FAILURE,
        /** An attempt runs, even if another one was chosen. */
        RUNNING,
        /** There was an attempt. */
        TRIED,
        /** A speculative attempt runs beside the first one. */
        RUNNING_TWICE,
        /** An attempt has failed, whatever has happened since. */
        FAILED_BEFORE;

        private static final int COUNT = values().length;

        boolean holds(Task task) {
            return switch (this) {
                case DONE -> task.done();
                case FINISHED -> task.finished();
                case IDLE -> task.idle();
                case IDLE_AFTER_FAILURE -> task.failures() > 0 && task.idle();
                case RUNNING -> task.runs();
                case TRIED -> task.tried() > 0;
                case RUNNING_TWICE -> task.tried() > 1 && task.running().size() > 1;
                case FAILED_BEFORE -> task.failures() > 0;
            };
        }
    }

    private final int size;
    /** Null if no task has changed yet. */
    private final Node root;

    private final AttemptDurations durations;
    private final StageMemory memory;

    /** A node of the tree. Its arrays are never changed. */
    private static final class Node {
        /** Tasks at the lowest level, else nodes; null if no task in them has changed. */
        final Object[] parts;
        /** The number of tasks for each condition. */
        final int[] counts;

        Node(Object[] parts, int[] counts) {
            this.parts = parts;
            this.counts = counts;
        }
    }

    private StageTasks(int size, Node root, AttemptDurations durations, StageMemory memory) {
        this.size = size;
        this.root = root;
        this.durations = durations;
        this.memory = memory;
    }

    static StageTasks of(int size) {
        return new StageTasks(size, null, AttemptDurations.NONE, StageMemory.NONE);
    }

    int size() {
        return size;
    }

    /** Durations of the finished tasks, also of those whose output was lost later. */
    AttemptDurations durations() {
        return durations;
    }

    /** An estimate of the memory that the tasks take. */
    long bytes() {
        return memory.bytes();
    }

    /** The shift for the root's index: 0 if the root holds tasks. */
    private int top() {
        int shift = 0;
        while ((size - 1) >> shift >= WIDTH) {
            shift += BITS;
        }
        return shift;
    }

    /** Null if there is no such task. */
    Task find(int index) {
        return index >= 0 && index < size ? at(index) : null;
    }

    Task at(int index) {
        Object at = root;
        for (int shift = top(); at != null; shift -= BITS) {
            at = ((Node) at).parts[(index >> shift) & (WIDTH - 1)];
            if (shift == 0) {
                break;
            }
        }
        return at == null ? Task.NEW : (Task) at;
    }

    /** Replaces a task. */
    StageTasks with(int index, Task after) {
        Task before = at(index);
        StageMemory next = memory.with(before, after);
        return new StageTasks(size, with(root, top(), 0, index, before, next.share(after)), durations, next);
    }

    /** Sets the durations of all tasks. */
    StageTasks withDurations(AttemptDurations known) {
        return new StageTasks(size, root, known, memory);
    }

    /** Adds the duration of a finished task. */
    StageTasks withDuration(long millis) {
        return new StageTasks(size, root, durations.plus(millis), memory);
    }

    private Node with(Node node, int shift, int first, int index, Task before, Task after) {
        int here = Math.min(size - first, WIDTH << shift);
        Object[] parts = node == null ? new Object[((here - 1) >> shift) + 1] : node.parts.clone();
        int[] counts = node == null ? new int[Condition.COUNT] : node.counts.clone();
        if (node == null) {
            counts[Condition.IDLE.ordinal()] = here;
        }
        for (Condition condition : Condition.values()) {
            counts[condition.ordinal()] += (condition.holds(after) ? 1 : 0) - (condition.holds(before) ? 1 : 0);
        }
        int part = (index - first) >> shift;
        parts[part] = shift == 0
                ? after
                : with((Node) parts[part], shift - BITS, first + (part << shift), index, before, after);
        return new Node(parts, counts);
    }

    int count(Condition condition) {
        return root != null ? root.counts[condition.ordinal()] : condition == Condition.IDLE ? size : 0;
    }

    boolean allDone() {
        return count(Condition.DONE) == size;
    }

    /** The first task from an index on that fulfils the condition, or less than 0 if there is none. */
    int next(Condition condition, int from) {
        return Math.max(0, from) < size ? next(root, top(), 0, condition, Math.max(0, from)) : NONE;
    }

    private int next(Node node, int shift, int first, Condition condition, int from) {
        if (node == null) {
            return condition == Condition.IDLE ? from : NONE;
        }
        if (node.counts[condition.ordinal()] == 0) {
            return NONE;
        }
        for (int part = (from - first) >> shift; part < node.parts.length; part++) {
            int begin = Math.max(from, first + (part << shift));
            int found = shift == 0
                    ? condition.holds(task(node.parts[part])) ? begin : NONE
                    : next((Node) node.parts[part], shift - BITS, first + (part << shift), condition, begin);
            if (found != NONE) {
                return found;
            }
        }
        return NONE;
    }

    /**
     * Visits the indexes of the tasks that were replaced since an earlier version of this stage, or since one without tasks.
     * It skips the nodes that both versions share.
     */
    void forEachChangedSince(StageTasks earlier, IntConsumer visitor) {
        compare(earlier.root, root, top(), 0, visitor);
    }

    @SuppressWarnings("ReferenceEquality") // parts are immutable, so the same one has not changed
    private static void compare(Object before, Object after, int shift, int first, IntConsumer visitor) {
        if (before == after) {
            return;
        }
        if (after instanceof Node node) {
            for (int part = 0; part < node.parts.length; part++) {
                Object earlier = before instanceof Node old ? old.parts[part] : null;
                compare(earlier, node.parts[part], shift - BITS, first + (part << shift), visitor);
            }
        } else {
            visitor.accept(first);
        }
    }

    private static Task task(Object part) {
        return part == null ? Task.NEW : (Task) part;
    }

    /** The indexes of all tasks that fulfil the condition, in order. */
    PrimitiveIterator.OfInt all(Condition condition) {
        return new PrimitiveIterator.OfInt() {
            private int next = StageTasks.this.next(condition, 0);

            @Override
            public boolean hasNext() {
                return next != NONE;
            }

            @Override
            public int nextInt() {
                if (next == NONE) {
                    throw new NoSuchElementException();
                }
                int found = next;
                next = StageTasks.this.next(condition, found + 1);
                return found;
            }
        };
    }

    /** The tasks that fulfil the condition, in order. */
    Iterable<Task> tasks(Condition condition) {
        return () -> new Iterator<>() {
            private final PrimitiveIterator.OfInt indexes = all(condition);

            @Override
            public boolean hasNext() {
                return indexes.hasNext();
            }

            @Override
            public Task next() {
                return at(indexes.nextInt());
            }
        };
    }
}
