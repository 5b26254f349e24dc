package io.rondo.engine.planned.analysis;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.DataType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * What the functions of a step may do besides computing their results. These are the ways in which a function could
 * tell that the engine has rebuilt its argument, changed the order of the calls, or made a call twice. Code that cannot
 * be seen is assumed to do all of it.
 */
public final class Effects {
    /** One thing that the functions may do. */
    public enum Effect {
        /** Change anything, be it only an object of their own. */
        CHANGE,
        LOG,
        /** Use one of the job's counters. */
        COUNT,
        /** Ask for a counter's value, which tells how far the task has come. */
        READ_COUNTER,
        /** Keep a view, a buffer or a codec of Rondo's, whose changes are not traced. */
        HOLD_BUFFER,
        /** Tell two equal records, or two equal boxes, apart. */
        COMPARE_REFERENCES,
        /** Ask where in which file a record stood. */
        ASK_FOR_INPUT,
        /** Do so in code that was read. */
        SEEN_TO_ASK_FOR_INPUT,
        /** Ask for an object of {@code TaskContext.shared}. */
        USE_SHARED_OBJECT,
        /** Change such an object in a way that is seen not to be thread-safe. */
        RACE_ON_SHARED_OBJECT
    }

    private final Set<Effect> possible = EnumSet.noneOf(Effect.class);
    private final Set<Constant> constantsCompared = new LinkedHashSet<>();
    private final Set<Constant> constantsPassed = new LinkedHashSet<>();
    private final List<Object> functions = new ArrayList<>();
    private final Set<Class<?>> mappersAndReducers = new LinkedHashSet<>();
    private final Set<Field> staticFieldsSeenToChange = new LinkedHashSet<>();
    private String shared;
    private String useOfTask;
    private boolean seen = true;

    Effects() {}

    /** @param functions the user's objects, the engine's that hold such, or the class of a mapper or reducer */
    public static Effects of(Iterable<Object> functions) {
        return new ReachableCode(List.of()).followCalls(functions);
    }

    /** The effects of one call, such as that of a row's constructor. */
    static Effects ofCall(Class<?> caller, MethodInsnNode call) {
        ReachableCode code = new ReachableCode(List.of());
        code.attempt(() -> {
            code.call(caller, call);
            code.follow();
        });
        return code.effects();
    }

    /** The effects of all that a codec or the JDK may call on the objects of a type. */
    static Effects ofRows(DataType type) {
        return new ReachableCode(List.of()).followCallbacks(List.of(type), new Products());
    }

    Effects copy() {
        Effects copy = new Effects();
        copy.constantsCompared.addAll(constantsCompared);
        copy.constantsPassed.addAll(constantsPassed);
        copy.functions.addAll(functions);
        copy.mappersAndReducers.addAll(mappersAndReducers);
        copy.shared = shared;
        copy.useOfTask = useOfTask;
        copy.possible.addAll(possible);
        copy.seen = seen;
        return copy;
    }

    /** Names something outside the record that can change and that other steps may reach too, such as a static field. */
    public Optional<String> shared() {
        return Optional.ofNullable(shared);
    }

    public boolean may(Effect effect) {
        return possible.contains(effect);
    }

    void add(Effect effect) {
        possible.add(effect);
    }

    /** Whether a call may leave a trace, so that it must not be made twice. */
    public boolean leavesTrace() {
        return may(Effect.LOG) || changesSharedState();
    }

    /** Whether they may change something that another function reads. No function reads a log. */
    public boolean changesSharedState() {
        return shared != null && may(Effect.CHANGE);
    }

    /** Whether all their code was seen. */
    public boolean isCertain() {
        return seen;
    }

    /** The constants of the program's classes with which they compare something by {@code ==}. */
    Set<Constant> constantsCompared() {
        return Collections.unmodifiableSet(constantsCompared);
    }

    /** Those that they use otherwise, and may return. */
    Set<Constant> constantsPassed() {
        return Collections.unmodifiableSet(constantsPassed);
    }

    /** The user's objects that the engine itself calls. */
    public List<Object> functions() {
        return Collections.unmodifiableList(functions);
    }

    /** The user's classes of mappers and reducers that the engine calls, whether it makes their instances or is given them. */
    public Set<Class<?>> mappersAndReducers() {
        return Collections.unmodifiableSet(mappersAndReducers);
    }

    /** Whether the engine calls any code of the user. */
    public boolean callsUser() {
        return !functions.isEmpty() || !mappersAndReducers.isEmpty();
    }

    void callsMapperOrReducer(Class<?> type) {
        mappersAndReducers.add(type);
    }

    /**
     * The program's static fields that the functions are seen to assign or to change, except for the concurrent collections and
     * atomics that they change outside {@code setup}. Only {@link PlanEffects#withCallbacks} looks for them.
     */
    public Set<Field> staticFieldsSeenToChange() {
        return Collections.unmodifiableSet(staticFieldsSeenToChange);
    }

    void seenToChange(Field staticField) {
        staticFieldsSeenToChange.add(staticField);
    }

    /** Says, as a clause, what they do through their {@code TaskContext} that a stateless step must not. */
    public Optional<String> useOfTask() {
        return Optional.ofNullable(useOfTask);
    }

    void seesTask(String how) {
        useOfTask = useOfTask == null ? how : useOfTask;
    }

    void calls(Object function) {
        functions.add(function);
    }

    void shares(String what) {
        shared = shared == null ? what : shared;
    }

    void holds(Class<?> type) {
        if (type.getPackageName().equals(ByteView.class.getPackageName()) || Codec.class.isAssignableFrom(type)) {
            add(Effect.HOLD_BUFFER);
        }
    }

    void uses(Constant constant, boolean inComparison) {
        (inComparison ? constantsCompared : constantsPassed).add(constant);
    }

    void unseen(String what) {
        shares(what);
        Collections.addAll(possible, Effect.CHANGE, Effect.COMPARE_REFERENCES, Effect.ASK_FOR_INPUT);
        seen = false;
    }
}
