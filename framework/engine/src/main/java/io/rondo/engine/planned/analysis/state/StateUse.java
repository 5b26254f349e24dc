package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.recorded.graph.Step;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Whether the result of one function in one step depends on what earlier calls have left behind.
 *
 * <p>It is an analysis of data and control dependence. So state that reaches only a logger or a counter is no part of
 * the result, wherever that call stands. Nor is a cell that is overwritten before it is read, emptied before the call
 * ends, or {@linkplain Cell#isMemo a memo} whose hits cannot be told from its misses.
 *
 * <p>{@link StateTracer} walks each function, and each method once for every chain of calls. A value carries the objects
 * that it may refer to and the origins that it was computed from. A write adds both to a {@link Cell} of the shared
 * {@link Heap}, and all functions are walked again until no cell grows. The state behind a result or the
 * {@link SideEffects} is then the written cells in the transitive closure of their origins.
 */
public final class StateUse {
    private static final int MAX_INSTRUCTIONS = 100_000;
    private static final int MAX_NESTING = 200;

    /** From the least that can be said to the most. */
    public enum Kind {
        /** It may be only a cache, or the code is not known for certain. */
        UNKNOWN,
        OTHER,
        /** One of the ways to keep state that make a step sequential. */
        IDIOM;

        Kind atMost(Kind other) {
            return compareTo(other) <= 0 ? this : other;
        }
    }

    /**
     * State that the function depends on.
     *
     * @param name such as {@code the field Sales.previous}
     * @param writer the function that changes it
     */
    public record State(String name, Kind kind, StateUse writer) {}

    private final Step step;
    private final Object function;
    private final String domain;
    private final Site entry;
    private final List<Traced> parameters = new ArrayList<>();
    private String unreadable;
    private String race;
    private int instructions;

    final CallGraph calls = new CallGraph();
    final SideEffects effects = new SideEffects();

    /** The origins of its result. */
    final Set<Object> result = new LinkedHashSet<>();

    /** At the instruction that is being interpreted. */
    CellStates cells;

    private StateUse(Step step, Object function, Heap heap) {
        this.step = step;
        this.function = function;
        this.domain = domainOf(function.getClass().getPackageName());
        this.entry = new Site(this, heap, null);
    }

    /**
     * Reads the functions of some steps together, since one may change what another reads.
     *
     * @param steps each after its inputs
     */
    public static List<StateUse> of(List<Step> steps, Function<Step, List<Object>> functions) {
        Heap heap = new Heap();
        Map<Integer, List<StateUse>> byStep = new LinkedHashMap<>();
        for (Step step : steps) {
            byStep.put(
                    step.id(),
                    functions.apply(step).stream()
                            .map(function -> new StateUse(step, function, heap))
                            .toList());
        }
        for (int version = -1; version != heap.version(); ) {
            version = heap.version();
            Map<Integer, Set<Cell>> after = new HashMap<>();
            for (Step step : steps) {
                Set<Cell> overwritten = step.inputs().isEmpty()
                        ? Set.of()
                        : after.get(step.inputs().get(0));
                for (StateUse use : byStep.get(step.id())) {
                    overwritten = use.trace(overwritten);
                }
                after.put(step.id(), overwritten);
            }
        }
        return byStep.values().stream().flatMap(List::stream).toList();
    }

    /** Takes and returns the cells that have been overwritten for the present record. */
    private Set<Cell> trace(Set<Cell> overwritten) {
        cells = new CellStates(overwritten, Set.of());
        try {
            Traced returned = call(entry.heap.hold(function, "the function", List.of()));
            result.addAll(entry.within(List.of(returned)));
            result.addAll(entry.within(parameters)); // which it may have modified
            cells.changed().forEach(cell -> cell.isLeftChanged = true);
            return cells.overwritten();
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            cannotRead("all the code that it calls");
            return overwritten;
        }
    }

    private Traced call(Traced held) {
        HeapObject object = held.objects().iterator().next();
        Class<?> type = function.getClass();
        if (type.isHidden()) {
            if (object.bodies.isEmpty()) {
                cannotRead("its code");
            }
            return Dispatch.callLambda(entry, object, this::parameter);
        }
        Traced returned = Traced.NOTHING;
        for (Method method : type.getMethods()) {
            if (method.getName().equals("apply") && !method.isBridge() && !Modifier.isStatic(method.getModifiers())) {
                List<Traced> arguments = new ArrayList<>(List.of(held));
                IntStream.range(0, method.getParameterCount()).forEach(i -> arguments.add(parameter(i)));
                var call = new MethodInsnNode(
                        Opcodes.INVOKEVIRTUAL, Type.getInternalName(type), "apply", Type.getMethodDescriptor(method));
                returned = returned.or(Dispatch.call(entry, type, call, arguments));
            }
        }
        return returned;
    }

    private Traced parameter(int index) {
        while (parameters.size() <= index) {
            parameters.add(Traced.of(new HeapObject(null)).from(Set.of(parameters.size() + ".")));
        }
        return parameters.get(index);
    }

    public Step step() {
        return step;
    }

    public Object function() {
        return function;
    }

    /** Names code that may keep state unseen. */
    public Optional<String> unreadable() {
        return Optional.ofNullable(unreadable);
    }

    /** Names an object in a static field that it uses without a lock, although its class is not thread-safe. */
    public Optional<String> race() {
        return Optional.ofNullable(race);
    }

    /** The state that its result depends on. */
    public List<State> inResult() {
        return stateIn(result, result, write -> true);
    }

    /**
     * The state that certainly decides for which records it has a side effect: either the effect takes the record, or the
     * state collects records. A mere count that decides a flush or a failure may be meant for each task.
     */
    public List<State> inSideEffects() {
        List<State> found = stateIn(effects.withRecord, observed(), write -> true);
        found.addAll(stateIn(effects.certain, observed(), Cell.Write::collectsRecords));
        return found;
    }

    /** The state that any of its side effects may depend on. */
    public List<State> inPossibleSideEffects() {
        return stateIn(effects.possible, observed(), write -> true);
    }

    /** Whether what it writes reaches a logger, and no result or side effect of these functions, not even as a cache. */
    public boolean onlyLogsItsState(List<StateUse> all) {
        return unreadable == null
                && writesTo(effects.logged)
                && all.stream().noneMatch(use -> writesTo(use.observed()));
    }

    private boolean writesTo(Set<Object> origins) {
        return Cell.closure(origins, origin -> true).stream()
                .anyMatch(origin -> origin instanceof Cell cell
                        && cell.writes.values().stream().anyMatch(write -> write.function == this));
    }

    private Set<Object> observed() {
        return Traced.union(Traced.union(result, effects.possible), effects.arguments);
    }

    /** @param observed where the values of a cache are used */
    private List<State> stateIn(Set<Object> origins, Set<Object> observed, Predicate<Cell.Write> counts) {
        Set<Object> all = Cell.closure(origins, origin -> true);
        Set<Object> besideCaches =
                Cell.closure(origins, origin -> !(origin instanceof Cell cell && cell.mayCacheOneEntry()));
        List<State> found = new ArrayList<>();
        for (Object origin : all) {
            if (origin instanceof Cell cell && cell.outlivesCall()) {
                if (isNegativeCache(cell, origins)) {
                    found.add(new State(cell.name, Kind.UNKNOWN, this));
                    continue;
                }
                for (Cell.Write write :
                        cell.writes.values().stream().filter(counts).toList()) {
                    boolean isMemo = cell.isLatch || cell.isMemo(write);
                    boolean isInDoubt = !isMemo && (cell.fillsMissingKey(write) || write.growsBuffer());
                    if (isMemo || isInDoubt ? showsMisses(cell, all, observed) : !isHandedOn(write)) {
                        boolean mayBeCache = write.kind == Kind.OTHER
                                && (cell.mayCacheOneEntry()
                                        || (cell.holdsPartOfLastRecord() && !besideCaches.contains(cell)));
                        found.add(new State(cell.name, mayBeCache ? Kind.UNKNOWN : write.kind, write.function));
                    } else if (isInDoubt) {
                        found.add(new State(cell.name, Kind.UNKNOWN, write.function));
                    }
                }
            }
        }
        return found;
    }

    /** Whether a cell is only asked for shortcuts. A doubt remains, since a failure may not be due to its key. */
    private static boolean isNegativeCache(Cell cell, Set<Object> origins) {
        Set<Object> tests = new HashSet<>();
        for (Cell.Write write : cell.writes.values()) {
            Optional<Condition> test = cell.shortcutFor(write);
            if (write.kind == Kind.IDIOM || test.isEmpty()) {
                return false;
            }
            tests.add(test.get());
        }
        return !Cell.closure(origins, origin -> !tests.contains(origin)).contains(cell);
    }

    /** Whether the result depends on the test for a memo, but on nothing that a miss stores, as with a flag for a header. */
    private static boolean showsMisses(Cell memo, Set<Object> origins, Set<Object> observed) {
        Set<Object> tests = new HashSet<>();
        Set<Cell> stored = new HashSet<>(Set.of(memo));
        for (Object origin : origins) {
            if (origin instanceof Condition test && test.tested().contains(memo)) {
                for (Condition.Arm arm : test.arms) {
                    if (memo.isLatch || arm.written.contains(memo)) {
                        tests.add(test);
                        test.origins.stream()
                                .filter(Condition.class::isInstance)
                                .forEach(tests::add);
                        stored.addAll(arm.written);
                    }
                }
            }
        }
        Set<Object> otherwise = Cell.closure(observed, origin -> !tests.contains(origin));
        if (memo.isBoolean && (memo.isLatch || !tests.isEmpty()) && otherwise.contains(memo)) {
            return true;
        }
        return Collections.disjoint(stored, otherwise);
    }

    /** Whether an earlier step writes this for just the records that it passes on, as a filter that parses does. */
    private boolean isHandedOn(Cell.Write write) {
        return write.function.step.id() < step.id()
                && write.change == Cell.Change.ASSIGN
                && !write.leadsToFalse
                && !write.control.isEmpty()
                && write.value.stream()
                        .noneMatch(origin -> origin instanceof Cell cell && cell.writes.containsValue(write))
                && Cell.closure(write.function.result, origin -> true)
                        .contains(write.control.get(0).condition());
    }

    private static String domainOf(String packageName) {
        return RunningCounts.domain(packageName.replace('.', '/') + "/");
    }

    /** Whether the class's package begins like the function's. */
    boolean isOwn(Class<?> type) {
        return KnownClasses.isOfUser(type) && domain.equals(domainOf(type.getPackageName()));
    }

    /** Whether the class comes from the function's jar or directory. */
    boolean isBundled(Class<?> type) {
        return KnownClasses.isOfUser(type)
                && type.getProtectionDomain() == function.getClass().getProtectionDomain();
    }

    void spend(Site site) {
        UnknownCode.require(++instructions <= MAX_INSTRUCTIONS && site.depth <= MAX_NESTING);
    }

    void cannotRead(String what) {
        unreadable = unreadable == null ? what : unreadable;
    }

    void races(String what) {
        race = what;
    }
}
