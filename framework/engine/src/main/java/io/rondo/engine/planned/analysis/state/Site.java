package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** An instruction in one chain of calls from a function, through which it reads and writes the {@link Heap}. */
final class Site {
    final StateUse function;
    final Heap heap;

    /** Null for the engine's call of the function. */
    final Site caller;

    /** The number of its callers. */
    final int depth;

    /** Null unless the instruction is in a method. */
    Callee method;

    /** The instruction's place in that method. */
    int index;

    /** The arms that it stands in, the outermost first. */
    List<Condition.Arm> control = List.of();

    /** Whether it lies in one of several methods that a lambda may stand for. */
    boolean isGuess;

    /** The exception classes from which its method recovers here. */
    List<String> caught = List.of();

    boolean isInLoop;
    boolean isLocked;
    boolean usesResult = true;
    BooleanSupplier leadsToFalse = () -> false;
    /** Whether a condition's method goes on from here to the constant that the condition's other arm returns. */
    Predicate<Condition> endsLikeOtherArm = test -> false;

    final HeapObject made = new HeapObject(null);
    final Condition condition = new Condition();
    private final Map<Object, Site> inner = new IdentityHashMap<>(2);

    Site(StateUse function, Heap heap, Site caller) {
        this.function = function;
        this.heap = heap;
        this.caller = caller;
        this.depth = caller == null ? 0 : caller.depth + 1;
    }

    /** The site of something that runs within this one. */
    Site inner(Object key) {
        Site site = inner.get(key);
        if (site == null) {
            site = new Site(function, heap, this);
            site.control = control;
            site.isGuess = isGuess;
            site.isInLoop = isInLoop;
            site.isLocked = isLocked;
            site.usesResult = usesResult;
            site.leadsToFalse = leadsToFalse;
            site.endsLikeOtherArm = endsLikeOtherArm;
            inner.put(key, site);
        }
        return site;
    }

    boolean isInOwnCode() {
        return method == null ? caller == null || caller.isInOwnCode() : function.isOwn(method.owner());
    }

    void enter(Condition.Arm arm) {
        if (!control.contains(arm)) {
            control = new ArrayList<>(control);
            control.add(arm);
        }
    }

    List<Condition> conditions() {
        return control.stream().map(Condition.Arm::condition).toList();
    }

    Traced read(Cell cell) {
        if (!cell.owner.lasts()) {
            return cell.content;
        } else if (function.cells.overwritten().contains(cell)) {
            function.scratch.readBack(this, cell);
            return cell.content;
        } else if (caller != null && function.isAtRecord()) {
            cell.reads.add(this);
        }
        return new Traced(Traced.union(cell.initial.objects(), cell.content.objects()), Set.of(cell), null);
    }

    /** The origins of some values, and of all that code which is not followed can find in them. */
    Set<Object> within(List<? extends Traced> values) {
        return within(values, false);
    }

    /** The same for results, of which all fields count. */
    Set<Object> withinResults(List<? extends Traced> values) {
        return within(values, true);
    }

    private Set<Object> within(List<? extends Traced> values, boolean allFields) {
        Set<Object> origins = new LinkedHashSet<>();
        Set<HeapObject> seen = new HashSet<>();
        for (Deque<Traced> open = new ArrayDeque<>(values); !open.isEmpty(); ) {
            Traced value = open.remove();
            origins.addAll(value.origins());
            for (HeapObject object : value.objects()) {
                if (seen.add(object)) {
                    object.cells.forEach((name, cell) -> {
                        if (allFields
                                || !object.lasts()
                                || name.startsWith("[")
                                || function.cells.overwritten().contains(cell)) {
                            open.add(read(cell));
                        }
                    });
                }
            }
        }
        return origins;
    }

    void write(Cell cell, Cell.Change change, Traced key, Traced value) {
        heap.store(cell, value.from(key.origins()).from(conditions()));
        if (!cell.owner.lasts()) {
            function.scratch.write(this, cell, change, value.origins());
            return;
        }
        control.forEach(arm -> arm.stored.addAll(value.objects()));
        Set<Object> origins = within(List.of(value));
        function.scratch.write(this, cell, change, origins);
        boolean assigns = change == Cell.Change.ASSIGN;
        if (!function.isAtRecord() && !addsToStaticField(cell, change, origins)) {
            prepare(cell, assigns, value);
            return;
        } else if (assigns && value.isZero() && cell.initial.isZero()) {
            function.cells = function.cells.emptying(cell);
            return;
        } else if (assigns
                && !Traced.hasArguments(origins)
                && !Collections.disjoint(value.objects(), cell.initial.objects())
                && origins.contains(cell)) {
            return; // as in x = x == null ? make() : x
        }
        Cell.Write write = cell.writes.computeIfAbsent(this, absent -> new Cell.Write());
        write.key.addAll(within(List.of(key)));
        write.value.addAll(origins);
        write.change = change;
        write.function = function;
        write.isGuess = isGuess || !isInOwnCode();
        function.written.add(cell);
        write.control = control;
        write.endsLikeOtherArm = endsLikeOtherArm;
        write.leadsToFalse = leadsToFalse.getAsBoolean();
        control.forEach(arm -> arm.written.add(cell));
        boolean refills = change == Cell.Change.PUT && !Traced.hasArguments(write.key) && !origins.contains(cell);
        if (refills && isInLoop) {
            refill(cell);
        }
        function.cells = function.cells.changing(cell, assigns || (refills && write.key.isEmpty()));
    }

    /** Whether a write outside the calls for records builds on what the tasks before have left in this process. */
    private boolean addsToStaticField(Cell cell, Cell.Change change, Set<Object> origins) {
        return cell.staticField != null
                && !function.cells.overwritten().contains(cell)
                && (change == Cell.Change.UPDATE || (change == Cell.Change.ASSIGN && origins.contains(cell)));
    }

    /** What a constructor, {@code setup} or {@code cleanup} writes does not pass from one record to the next. */
    private void prepare(Cell cell, boolean assigns, Traced value) {
        if (!value.isZero()) {
            cell.initial = cell.initial.from(Set.of());
        }
        if (cell.staticField != null) {
            control.forEach(arm -> arm.written.add(cell));
        }
        if (assigns && cell.staticField != null) {
            function.cells = function.cells.changing(cell, true);
        }
    }

    /** Notes that the call for a record fills a cell anew. */
    void refill(Cell cell) {
        if (function.isAtRecord()) {
            cell.isBuffer = true;
            cell.refills.add(this);
        }
    }

    /** Whether it stands before the other in the code of their nearest common caller. */
    boolean precedes(Site other) {
        if (depth != other.depth) {
            return depth > other.depth ? caller.precedes(other) : precedes(other.caller);
        }
        return caller == other.caller ? index < other.index : caller.precedes(other.caller);
    }

    /** Whether the function may catch an exception that is thrown here, and go on to a result. */
    boolean catches(HeapObject exception) {
        for (String name : caught) {
            if (exception.type == null || Members.load(method.owner(), name).isAssignableFrom(exception.type)) {
                return true;
            }
        }
        return caller != null && caller.catches(exception);
    }
}
