package io.rondo.engine.planned.analysis.state;

import io.rondo.api.Combiner;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.recorded.graph.Step;
import java.lang.reflect.Field;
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
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Whether the result of one function, mapper or reducer in one step depends on what earlier calls have left behind.
 *
 * <p>It is an analysis of data and control dependence. So state that reaches only a logger or a counter is no part of
 * the result, wherever that call stands. Nor is a cell that is overwritten before it is read, emptied before the call
 * ends, or {@linkplain Cell#isMemo a memo} whose hits cannot be told from its misses.
 *
 * <p>{@link StateTracer} walks each function, and each method once for every chain of calls. A value carries the objects
 * that it may refer to and the origins that it was computed from. A write adds both to a {@link Cell} of the shared
 * {@link Heap}, and all functions are walked again until no cell grows. The state behind a result or the
 * {@link SideEffects} is then the written cells in the transitive closure of their origins.
 *
 * <p>The results of a mapper or reducer are what it emits. Its constructor and {@code setup} are walked before the call
 * for a record, and {@code cleanup} after it. They tell what its fields hold, but their writes are no state.
 */
public final class StateUse {
    private static final int MAX_INSTRUCTIONS = 100_000;
    private static final int MAX_NESTING = 200;

    /** The origin of what only one task gets from its context. It counts as an argument, since another task gets something else. */
    private static final String OF_TASK = "task.";

    private static final String CALL = "(Ljava/lang/Object;L%s;" + Type.getDescriptor(Emitter.class) + ")V";

    /**
     * State that the function depends on.
     *
     * @param name such as {@code the field Sales.previous}
     * @param isCertain false if it may only save work, or if the code is not known for certain
     * @param isStatic whether it is reached through a static field
     * @param keptIn gives the static field that holds it, also if the function has captured that field's object
     * @param writer the function that changes it
     */
    public record State(
            String name, boolean isCertain, boolean isStatic, StateUse writer, Supplier<Optional<Field>> keptIn) {}

    private enum Phase {
        SETUP,
        RECORD,
        CLEANUP
    }

    private final Step step;
    private final Object function;
    private final Class<?> type;
    private final String domain;
    private final Site entry;
    private final List<Traced> parameters = new ArrayList<>();
    private final Cell counter = new Cell(new HeapObject("a counter"), "the value of a counter");

    /** The origins of what each instruction emits in the call for a record. */
    private final Map<Site, Set<Object>> emitted = new LinkedHashMap<>();

    /** The same for all of {@code cleanup}, with what decides it; null if it emits nothing. */
    private Set<Object> emittedInCleanup;

    private Traced self;
    private Phase phase = Phase.RECORD;
    private boolean asksForInputInSetup;
    private boolean isCutShort;
    private String unreadable;
    private int instructions;

    final StaticScratch scratch = new StaticScratch();
    final Set<Cell> written = new LinkedHashSet<>();
    final CallGraph calls = new CallGraph();
    final SideEffects effects = new SideEffects();

    /** The origins of its result. */
    final Set<Object> result = new LinkedHashSet<>();

    /** At the instruction that is being interpreted. */
    CellStates cells;

    private StateUse(Step step, Object function, Heap heap) {
        this.step = step;
        this.function = function;
        this.type = function instanceof Class<?> named ? named : function.getClass();
        this.domain = domainOf(type);
        this.entry = new Site(this, heap, null);
    }

    /**
     * Reads the functions of some steps together, since one may change what another reads.
     *
     * @param steps each after its inputs
     * @param functions gives a step's objects, or the class of its mapper or reducer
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
        try {
            self = self == null ? entry.heap.holdFunction(function) : self;
            if (isMapperOrReducer()) {
                begin(Phase.SETUP, Set.of());
                if (function == type) {
                    callOwn(Opcodes.INVOKESPECIAL, "<init>", "()V", 0);
                }
                callIfOverridden("setup", TaskContext.class);
            }
            begin(Phase.RECORD, overwritten);
            if (isMapperOrReducer()) {
                boolean reduces = !step.hasMapperClass();
                String values = Type.getInternalName(reduces ? Iterable.class : Object.class);
                callOwn(Opcodes.INVOKEVIRTUAL, reduces ? "reduce" : "map", CALL.replace("%s", values), 3);
            } else {
                result.addAll(entry.withinResults(List.of(call(self))));
                result.addAll(entry.within(parameters)); // which it may have modified
            }
            Set<Cell> afterRecord = cells.overwritten();
            begin(Phase.CLEANUP, Set.of());
            if (isMapperOrReducer()) {
                callIfOverridden("cleanup", Emitter.class);
            }
            begin(Phase.RECORD, Set.of());
            return afterRecord;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError | StackOverflowError e) {
            cannotRead("all the code that it calls");
            isCutShort = true;
            return overwritten;
        } finally {
            cells = null;
        }
    }

    private void begin(Phase next, Set<Cell> overwritten) {
        if (cells != null) {
            cells.changed().forEach(cell -> cell.isLeftChanged = true);
        }
        phase = next;
        cells = new CellStates(overwritten, Set.of());
    }

    private void callIfOverridden(String name, Class<?> parameter) throws NoSuchMethodException {
        Method method = type.getMethod(name, parameter);
        if (KnownClasses.isOfUser(method.getDeclaringClass())) {
            var call = new MethodInsnNode(
                    Opcodes.INVOKEVIRTUAL, Type.getInternalName(type), name, Type.getMethodDescriptor(method));
            Dispatch.call(entry.inner(phase), type, call, List.of(self, Traced.NOTHING));
        }
    }

    private Traced callOwn(int opcode, String name, String descriptor, int count) {
        List<Traced> arguments = new ArrayList<>(List.of(self));
        IntStream.range(0, count).forEach(i -> arguments.add(parameter(i)));
        return Dispatch.call(
                entry, type, new MethodInsnNode(opcode, Type.getInternalName(type), name, descriptor), arguments);
    }

    private Traced call(Traced held) {
        HeapObject object = held.objects().iterator().next();
        if (type.isHidden()) {
            if (object.bodies.isEmpty()) {
                cannotRead("its code");
            }
            return Dispatch.callLambda(entry, object, this::parameter);
        }
        Traced returned = Traced.NOTHING;
        for (Method method : type.getMethods()) {
            if (method.getName().equals(function instanceof Combiner ? "combine" : "apply")
                    && !method.isBridge()
                    && !Modifier.isStatic(method.getModifiers())) {
                returned = returned.or(callOwn(
                        Opcodes.INVOKEVIRTUAL,
                        method.getName(),
                        Type.getMethodDescriptor(method),
                        method.getParameterCount()));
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

    /** Whether it is an object of a class that implements {@code Mapper} or {@code Reducer}, and so has a task's life cycle. */
    public boolean isMapperOrReducer() {
        return step.callsMapperOrReducer()
                && !type.isHidden()
                && (step.hasMapperClass() ? Mapper.class : Reducer.class).isAssignableFrom(type);
    }

    public boolean asksForInputInSetup() {
        return asksForInputInSetup;
    }

    public boolean emitsInCleanup() {
        return emittedInCleanup != null;
    }

    /**
     * The static fields that two tasks must not use at once, if they run these functions.
     *
     * @param unsafe the fields that their code is seen to change and not to be thread-safe, also where only the JDK calls that code
     */
    public static Set<Field> staticScratch(List<StateUse> uses, Set<Field> unsafe) {
        Set<Field> races = new LinkedHashSet<>(unsafe);
        races.removeIf(field -> uses.stream().anyMatch(use -> !use.isCutShort && use.scratch.changes(field)));
        uses.forEach(use -> use.scratch.addRaces(unsafe, races));
        return races;
    }

    /** The state on which the result for a record depends. If its code was not read to the end, that may be all that it changes. */
    public List<State> inResult() {
        Set<Object> origins = new LinkedHashSet<>(result);
        emitted.forEach((site, values) -> {
            if (!isFlush(site, values)) {
                origins.addAll(values);
                origins.addAll(site.conditions());
            }
        });
        List<State> found = stateIn(origins, isMapperOrReducer() ? observed() : origins, (cell, write) -> true);
        for (Cell cell : isCutShort ? written : Set.<Cell>of()) {
            found.add(stateOf(cell, false, this));
        }
        return found;
    }

    /** Whether an instruction only emits early what {@code cleanup} would emit, since a table has reached its limit. */
    private boolean isFlush(Site site, Set<Object> values) {
        Set<Object> atEnd = Cell.closure(inCleanupOrNothing(), origin -> true);
        return !Traced.hasArguments(values)
                && values.stream()
                        .anyMatch(origin -> origin instanceof Cell cell
                                && cell.flushedBy != null
                                && site.conditions().contains(cell.flushedBy)
                                && atEnd.contains(cell));
    }

    /** The state on which the records of {@code cleanup} depend. */
    public List<State> inCleanup() {
        return stateIn(inCleanupOrNothing(), observed(), (cell, write) -> true);
    }

    private Set<Object> inCleanupOrNothing() {
        return emittedInCleanup == null ? Set.of() : emittedInCleanup;
    }

    /**
     * The state that decides whether it fails, or for which records it has a side effect. A variable or a count that decides
     * any other branch is state too, unless it serves a log, as one for the progress does.
     */
    public List<State> inSideEffects() {
        Set<Object> logged = Cell.closure(effects.logged, origin -> true);
        List<State> found = stateIn(effects.ofRecord, observed(), (cell, write) -> true);
        found.addAll(inChoiceOfEffects());
        found.addAll(stateIn(
                effects.tested,
                observed(),
                (cell, write) -> !logged.contains(cell)
                        && (cell.isCapturedVariable()
                                || (cell.accumulates(write) && !cell.isLatch && !cell.isMemo(write)))));
        return found;
    }

    /** The collections of earlier records that decide whether a side effect takes place. */
    public List<State> inChoiceOfEffects() {
        return stateIn(effects.certain, observed(), (cell, write) -> write.collectsRecords());
    }

    private Set<Object> observed() {
        Set<Object> all = new LinkedHashSet<>(result);
        emitted.forEach((site, values) -> {
            all.addAll(values);
            all.addAll(site.conditions());
        });
        all.addAll(inCleanupOrNothing());
        all.addAll(effects.possible);
        all.addAll(effects.arguments);
        return all;
    }

    /** @param observed where the values of a cache are used */
    private List<State> stateIn(Set<Object> origins, Set<Object> observed, BiPredicate<Cell, Cell.Write> counts) {
        Set<Object> all = Cell.closure(origins, origin -> true);
        Set<Object> besideCaches =
                Cell.closure(origins, origin -> !(origin instanceof Cell cell && cell.mayCacheOneEntry()));
        List<State> found = new ArrayList<>();
        for (Object origin : all) {
            if (origin instanceof Cell cell && cell.outlivesCall() && !isNegativeCache(cell, origins)) {
                boolean cachesOneEntry = !cell.isCapturedVariable()
                        && (cell.mayCacheOneEntry() || (cell.holdsPartOfLastRecord() && !besideCaches.contains(cell)));
                for (Cell.Write write : cell.writes.values()) {
                    if (write.isLibraryCache || cachesOneEntry || !counts.test(cell, write)) {
                        continue;
                    }
                    boolean isMemo = cell.isLatch || cell.isMemo(write);
                    boolean mayBeMemo = !isMemo && cell.fillsMissingKey(write);
                    boolean shows = isMemo || mayBeMemo || write.growsBuffer()
                            ? showsMisses(cell, all, observed) || emitsOnlyWithout(cell, write)
                            : !isHandedOn(write);
                    if (shows || mayBeMemo) {
                        found.add(stateOf(cell, shows && !write.isGuess, write.function));
                    }
                }
            }
        }
        return found;
    }

    private State stateOf(Cell cell, boolean isCertain, StateUse writer) {
        return new State(
                cell.name,
                isCertain,
                cell.staticField != null,
                writer,
                () -> Optional.ofNullable(cell.staticField).or(() -> entry.heap.staticFieldOf(cell.owner)));
    }

    /** Whether a cell is only asked for shortcuts. */
    private static boolean isNegativeCache(Cell cell, Set<Object> origins) {
        Set<Object> tests = new HashSet<>();
        for (Cell.Write write : cell.writes.values()) {
            Optional<Condition> test = cell.shortcutFor(write);
            if (cell.isCapturedVariable() || test.isEmpty()) {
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

    /** Whether the record that fills a memo is not emitted as the later ones are, so that it serves as a header. */
    private boolean emitsOnlyWithout(Cell memo, Cell.Write write) {
        for (Condition.Arm miss : write.control) {
            if (miss.condition().tested().contains(memo)
                    && emitted.keySet().stream().noneMatch(site -> site.control.contains(miss))
                    && emitted.keySet().stream()
                            .anyMatch(site -> site.conditions().contains(miss.condition()))) {
                return true;
            }
        }
        return false;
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

    /** The first two parts of a class's package. */
    private static String domainOf(Class<?> type) {
        String name = type.getPackageName();
        int end = name.indexOf('.', name.indexOf('.') + 1);
        return end < 0 ? name : name.substring(0, end);
    }

    /** Whether the class's package begins like the function's, or the function inherits from it. */
    boolean isOwn(Class<?> other) {
        return KnownClasses.isOfUser(other) && (domain.equals(domainOf(other)) || other.isAssignableFrom(type));
    }

    /** Whether the class comes from the function's jar or directory. */
    boolean isBundled(Class<?> other) {
        return KnownClasses.isOfUser(other) && other.getProtectionDomain() == type.getProtectionDomain();
    }

    boolean isAtRecord() {
        return phase == Phase.RECORD;
    }

    void emit(Site site, Traced emitter, List<Traced> arguments) {
        Set<Object> values = site.withinResults(arguments);
        // Which emitter it is may depend on state, but that it is a parameter says nothing.
        emitter.origins().stream().filter(origin -> !(origin instanceof String)).forEach(values::add);
        if (phase == Phase.RECORD) {
            emitted.computeIfAbsent(site, first -> new LinkedHashSet<>()).addAll(values);
        } else if (phase == Phase.CLEANUP) {
            emittedInCleanup = Traced.union(Traced.union(inCleanupOrNothing(), values), site.conditions());
        }
    }

    /** Returns the answer to a call of the {@link TaskContext}, with its origins. */
    Traced ask(String method, Traced answer) {
        boolean isInput = method.equals("input");
        asksForInputInSetup |= isInput && phase == Phase.SETUP;
        return isInput || (phase == Phase.SETUP && method.matches("task|attempt|counter|output"))
                ? answer.from(Set.of(OF_TASK))
                : answer;
    }

    Traced readCounter(Site site) {
        site.write(counter, Cell.Change.UPDATE, Traced.NOTHING, Traced.NOTHING);
        return site.read(counter);
    }

    void spend(Site site) {
        UnknownCode.require(++instructions <= MAX_INSTRUCTIONS && site.depth <= MAX_NESTING);
    }

    void cannotRead(String what) {
        unreadable = unreadable == null ? what : unreadable;
    }
}
