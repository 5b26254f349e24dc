package io.rondo.engine.planned.analysis.state;

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A field, an array's element or a container's content, with all that the functions of a plan write to it. */
final class Cell {
    /** Names the cell for all elements of an array or a container. */
    static final String CONTENT = "[]";

    enum Change {
        /** Replaces what the cell held. */
        ASSIGN,
        /** Stores a value under a key or an index. */
        PUT,
        PUT_IF_ABSENT,
        /** Builds on what the cell held, as {@code add} does. */
        UPDATE
    }

    /** What one instruction writes. */
    static final class Write {
        final Set<Object> key = new HashSet<>();
        final Set<Object> value = new HashSet<>();
        Change change;
        StateUse function;

        /** Whether it stands in a library, or in code that may not run at all. */
        boolean isGuess;

        /** Whether it fills a library's map. Those caches are too intricate to judge by one of the library's classes. */
        boolean isLibraryCache;

        /** The arms that it stands in, the outermost first. */
        List<Condition.Arm> control;

        boolean leadsToFalse;
        Predicate<Condition> endsLikeOtherArm;

        /** Whether it puts a part of the record into a container. */
        boolean collectsRecords() {
            return change != Change.ASSIGN && (Traced.hasArguments(key) || Traced.hasArguments(value));
        }

        /** What the condition of one of its arms tests, with those that {@code ||} joins to it as parts of one key. */
        private Set<Object> keyTested(int arm) {
            Set<Object> tested = control.get(arm).condition().tested();
            for (int i = arm - 1; i >= 0 && control.containsAll(control.get(i).condition().arms); i--) {
                Condition outer = control.get(i).condition();
                if (outer.arms.size() > 1 && !outer.orders && control.get(i).isMiss()) {
                    tested.addAll(outer.tested());
                }
            }
            return tested;
        }

        /** Whether a buffer is replaced along with it after a comparison, as when it notes the buffer's capacity. */
        boolean growsBuffer() {
            return !control.isEmpty()
                    && control.get(control.size() - 1).condition().orders
                    && control.get(control.size() - 1).written.stream()
                            .flatMap(cell -> cell.content.objects().stream())
                            .anyMatch(array -> array.cells.containsKey(CONTENT) && array.cells.get(CONTENT).isBuffer);
        }
    }

    final HeapObject owner;
    final String name;
    final Map<Object, Write> writes = new LinkedHashMap<>();

    /** The static field that it is, or through which it is reached; null if there is none. */
    Field staticField;

    /** The test of a limit under which it is emptied, as the map of a mapper that combines is; null if there is none. */
    Condition flushedBy;

    /** What it holds before the first call. */
    Traced initial = Traced.NOTHING;

    /** All that is written to it. */
    Traced content = Traced.NOTHING;

    /** Whether a call may end without having emptied it. */
    boolean isLeftChanged;

    /** Whether a loop or the JDK overwrites it, as is done to a buffer. */
    boolean isBuffer;

    /** The instructions that do so, and those that read it in the call for a record. */
    final Set<Site> refills = new HashSet<>();

    final Set<Site> reads = new HashSet<>();

    /** Whether values are fetched from it by key. A map of which none are serves as a set. */
    boolean isFetched;

    boolean isBoolean;
    boolean isOfAtomic;

    /** Whether one call both tests and sets it, as {@code compareAndSet} does. */
    boolean isLatch;

    Cell(HeapObject owner, String name) {
        this.owner = owner;
        this.name = name;
    }

    boolean outlivesCall() {
        return isLeftChanged && (!isBuffer || isReadWithoutRefill());
    }

    /**
     * Whether a read may find what an earlier call has left: it comes before the refill, or only some records refill it, as a header
     * fills a table of columns.
     */
    private boolean isReadWithoutRefill() {
        return !refills.isEmpty()
                && reads.stream().anyMatch(read -> refills.stream().noneMatch(refill -> isFresh(read, refill)));
    }

    /** What another function does is not compared. */
    private boolean isFresh(Site read, Site refill) {
        return read.function != refill.function
                || ((!read.precedes(refill) || replacesArray(read))
                        && refill.control.stream()
                                .allMatch(arm -> read.control.contains(arm) || leavesNoGap(arm.condition(), refill)));
    }

    /** As where a buffer grows. */
    private boolean replacesArray(Site site) {
        return site.control.stream().anyMatch(arm -> arm.stored.contains(owner));
    }

    /** Whether a loop fills one element after the other, whatever a test in it finds. */
    private boolean leavesNoGap(Condition test, Site refill) {
        return !test.isOutsideLoops
                && (test.isOfLoop
                        || test.arms.stream()
                                        .filter(arm -> arm.written.contains(this))
                                        .count()
                                > 1
                        || !writes.containsKey(refill)
                        || writes.get(refill).key.contains(test));
    }

    /** Whether it is a lambda's variable, or the content of a container that a lambda has captured. */
    boolean isCapturedVariable() {
        return owner.isVariable() || (owner.isCaptured && !isOfArray() && owner.cells.get(CONTENT) == this);
    }

    private boolean isOfArray() {
        return owner.type != null && owner.type.isArray();
    }

    /** Whether a write only stores what any later call would compute too, as in a cache or a lazy initialisation. */
    boolean isMemo(Write write) {
        boolean ofRecord = Traced.hasArguments(write.value) || Traced.hasArguments(write.key);
        boolean accumulates = accumulates(write);
        if (ofRecord && (accumulates || (write.change != Change.ASSIGN && !isFetched))) {
            return false;
        } else if (write.change == Change.PUT_IF_ABSENT) {
            return Traced.argumentsWithin(write.value, write.key);
        }
        Set<Object> needed = new HashSet<>(write.value);
        for (int i = write.control.size() - 1; i >= 0; i--) {
            Condition condition = write.control.get(i).condition();
            Set<Object> tested = condition.tested();
            boolean repeats = accumulates
                    && (Traced.hasArguments(tested) || (write.change == Change.ASSIGN && tested.contains(this)));
            if (write.control.get(i).isMiss()
                    && !repeats
                    && Traced.argumentsWithin(needed, condition.orders ? Set.of() : write.keyTested(i))) {
                return true;
            }
            needed.addAll(condition.origins);
        }
        return false;
    }

    /**
     * Whether it may be the value of a cache of one entry: each write computes it from what a test has just compared
     * with other cells, which are the last key or both bounds of a range. One bound alone marks an extreme or a session.
     */
    boolean mayCacheOneEntry() {
        for (Write write : writes.values()) {
            Set<Object> tested = new HashSet<>();
            boolean orders = false;
            for (Condition.Arm arm : write.control) {
                tested.addAll(arm.condition().tested());
                orders |= arm.condition().orders;
            }
            long keys = tested.stream()
                    .filter(origin -> origin instanceof Cell cell && cell.holdsPartOfLastRecord())
                    .count();
            if (write.change != Change.ASSIGN
                    || accumulates(write)
                    || tested.contains(this)
                    || keys < (orders ? 2 : 1)
                    || !Traced.argumentsWithin(write.value, tested)) {
                return false;
            }
        }
        return !writes.isEmpty();
    }

    /** Whether each write replaces it, without building on what it held. */
    boolean holdsPartOfLastRecord() {
        return !isBoolean
                && !writes.isEmpty()
                && writes.values().stream().allMatch(write -> write.change == Change.ASSIGN && !accumulates(write));
    }

    /** Whether a write stores a key's first value. That is a memo if the key determines the value, as an id does. */
    boolean fillsMissingKey(Write write) {
        return isFetched
                && Traced.hasArguments(write.key)
                && !accumulates(write)
                && (write.change == Change.PUT_IF_ABSENT
                        || write.control.stream().anyMatch(arm -> looksUp(arm.condition(), write.key)));
    }

    /**
     * The test of a negative cache, if a write fills one: a key is added where a miss has come to the constant that a hit
     * returns, and no condition on the way has asked about anything but that key.
     */
    Optional<Condition> shortcutFor(Write write) {
        Set<Object> key = write.change == Change.UPDATE ? write.value : write.key;
        for (int i = write.control.size() - 1; i >= 0 && write.collectsRecords(); i--) {
            Condition test = write.control.get(i).condition();
            if (!Traced.argumentsWithin(test.tested(), key)) {
                break;
            } else if (looksUp(test, key) && write.endsLikeOtherArm.test(test)) {
                return Optional.of(test);
            }
        }
        return Optional.empty();
    }

    private boolean looksUp(Condition test, Set<Object> key) {
        return !test.orders
                && test.tested().contains(this)
                && Traced.argumentsWithin(test.tested(), key)
                && test.arms.stream().filter(arm -> arm.written.contains(this)).count() == 1;
    }

    boolean accumulates(Write write) {
        return write.change == Change.UPDATE || (write.value.contains(this) && !write.key.contains(this));
    }

    /** Some origins, and in turn those of the cells and conditions among them that pass the test. */
    static Set<Object> closure(Set<Object> origins, Predicate<Object> through) {
        Set<Object> all = new LinkedHashSet<>();
        for (Deque<Object> open = new ArrayDeque<>(origins); !open.isEmpty(); ) {
            Object origin = open.remove();
            if (all.add(origin) && through.test(origin)) {
                if (origin instanceof Cell cell) {
                    open.addAll(cell.content.origins());
                } else if (origin instanceof Condition condition) {
                    open.addAll(condition.origins);
                }
            }
        }
        return all;
    }
}
