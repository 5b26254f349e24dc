package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.planned.analysis.code.KnownClasses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.regex.Pattern;
import java.util.zip.Checksum;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A call whose code is not read. Its result depends on all its arguments, and it calls the lambdas among them. Of the
 * objects that outlive a function's call, it changes only the containers of the JDK, and holders with a method {@code set}.
 */
final class LibraryCall {
    private static final Pattern HOLDER =
            Pattern.compile("java\\.util\\.concurrent\\.atomic\\.(?!.*Array).*|java\\.lang\\.ThreadLocal.*");
    private static final List<Class<?>> CONTAINERS = List.of(
            Collection.class,
            Map.class,
            BitSet.class,
            Iterator.class,
            StringBuilder.class,
            StringBuffer.class,
            StringJoiner.class,
            AtomicIntegerArray.class,
            AtomicLongArray.class,
            IntSummaryStatistics.class,
            LongSummaryStatistics.class,
            DoubleSummaryStatistics.class);
    private static final Pattern PRINTING =
            Pattern.compile(".*\\.printStackTrace|scala/(Predef|Console)\\$\\.(print(ln|f)?|out|err)");
    private static final Pattern FILLING = Pattern.compile("fill|setAll|arraycopy|get(Chars|Bytes)?|read\\w*");
    private static final Pattern CHANGING_CONTENT =
            Pattern.compile("add.*|offer.*|push|poll.*|pop|remove.*|set|flip|(in|de)crement"
                    + "|getAnd\\w+|\\w+AndGet|compareAndSet|put|putIfAbsent|merge|compute|computeIfPresent");
    private static final Pattern CHANGING = Pattern.compile(
            "append.*|insert|putAll|replace|retainAll|next(Int|Long|Double)?|previous|accept|accumulate|lazySet");
    private static final Pattern EMPTYING = Pattern.compile("clear|reset|\\w+ThenReset");
    private static final Pattern VIEW =
            Pattern.compile("iterator|stream|values|keySet|entrySet|toString|toArray|clone");

    private final Site site;
    private final Class<?> type;
    private final MethodInsnNode call;
    private final String name;
    private final List<Traced> arguments;
    private final boolean isStatic;
    private final boolean usesResult;

    LibraryCall(Site site, Class<?> type, MethodInsnNode call, List<Traced> arguments) {
        this.site = site;
        this.type = type;
        this.call = call;
        this.name = call.name;
        this.arguments = arguments;
        this.isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        this.usesResult = site.usesResult && !call.desc.endsWith(")V");
    }

    /** Whether calls of this class are understood without its code. */
    static boolean isKnown(Class<?> type) {
        return isContainer(type)
                || type.getName().startsWith("kotlin.")
                || type.getName().startsWith("scala.")
                || KnownClasses.isLogger(type.getName());
    }

    static boolean logs(Class<?> type, MethodInsnNode call, Traced receiver) {
        return KnownClasses.isLogger(type.getName())
                || KnownClasses.isLogger(call.owner)
                || PRINTING.matcher(call.owner + "." + call.name).matches()
                || (!receiver.objects().isEmpty() && receiver.objects().stream().allMatch(object -> object.isConsole));
    }

    static boolean isContainer(Class<?> type) {
        for (Class<?> container : CONTAINERS) {
            if (container.isAssignableFrom(type)) {
                return true;
            }
        }
        return isHolder(type);
    }

    /** Whether this method of a collection, a map or an atomic changes it. */
    static boolean changesContent(String method) {
        return CHANGING_CONTENT.matcher(method).matches();
    }

    private static boolean isHolder(Class<?> type) {
        return HOLDER.matcher(type.getName()).matches();
    }

    Traced result() {
        // The console's format and append return it, as Scala's Console.err does.
        site.made.isConsole =
                call.desc.endsWith(")Ljava/io/PrintStream;") && !isStatic && logs(type, call, arguments.get(0));
        if (arguments.isEmpty()) {
            return Traced.of(site.made);
        }
        Traced first = arguments.get(0);
        boolean lasts = first.lasts();
        if (name.equals("requireNonNull")
                || name.startsWith("checkNotNull")
                || (lasts && type == Arrays.class && name.equals("copyOf"))) {
            return first;
        } else if (!name.equals("<init>") && (isStatic ? name.equals("clear") : isContainer(type))) {
            return ofContainer(first, arguments.subList(1, arguments.size()));
        } else if (type == System.class && name.equals("arraycopy")) {
            return copy(first, arguments.get(2));
        } else if (type == Collections.class && name.equals("addAll")) {
            update(first, site.within(arguments.subList(1, 2)));
        } else if (lasts && !isStatic && name.equals("set") && !KnownClasses.isOfJdk(type)) {
            set(first, Traced.NOTHING.from(site.within(arguments.subList(1, arguments.size()))));
        }
        noteBuffersAndScratch(first);
        noteDraws();
        noteRunningValue(first);
        Traced result = Traced.of(site.made).from(site.within(arguments));
        Traced elements = result;
        for (HeapObject object : first.objects()) {
            if (!object.lasts() && object.cells.containsKey(Cell.CONTENT)) {
                elements = elements.or(object.cells.get(Cell.CONTENT).content);
            }
        }
        result = result.from(site.within(List.of(callBack(elements, result.origins()))));
        if (!usesResult && !logs(type, call, first) && !lasts) {
            update(first, result.origins());
        }
        // A builder returns itself.
        boolean chains =
                !isStatic && !lasts && !KnownClasses.isOfJdk(type) && call.desc.endsWith(")L" + call.owner + ";");
        return chains ? result.or(first) : result;
    }

    private void update(Traced target, Set<Object> origins) {
        for (HeapObject object : target.objects()) {
            Cell content = site.heap.element(object, Cell.CONTENT);
            site.write(content, Cell.Change.UPDATE, Traced.NOTHING, Traced.NOTHING.from(origins));
        }
    }

    /** As with a reused {@code ByteView} or Hadoop's {@code Text}. */
    private void set(Traced holder, Traced value) {
        for (HeapObject object : holder.objects()) {
            if (object.lasts()) {
                site.write(site.heap.element(object, Cell.CONTENT), Cell.Change.ASSIGN, Traced.NOTHING, value);
            }
        }
    }

    /** A copy within one array keeps earlier elements, as a sliding window does. */
    private Traced copy(Traced source, Traced destination) {
        for (HeapObject array : destination.objects()) {
            if (!source.objects().contains(array)) {
                site.refill(site.heap.element(array, Cell.CONTENT));
            }
        }
        update(destination, site.within(List.of(source)));
        return Traced.NOTHING;
    }

    /** A draw changes a generator, also as an argument of {@code shuffle}, and a new seed makes it forget. */
    private void noteDraws() {
        for (int i = 0; i < arguments.size() && !name.equals("<init>"); i++) {
            Traced argument = arguments.get(i);
            Class<?> declared = i == 0 && !isStatic ? type : null;
            if (argument.lasts()
                    && argument.objects().stream()
                            .anyMatch(object -> SeededGenerators.mayBeSeeded(
                                    object.type == null ? declared : object.type, site.function.function()))) {
                if (name.equals("setSeed")) {
                    set(argument, Traced.NOTHING.from(site.within(arguments.subList(1, arguments.size()))));
                } else {
                    update(argument, site.within(arguments));
                }
                if (name.equals("nextBytes")) {
                    update(arguments.get(1), site.within(List.of(argument)));
                }
            }
        }
    }

    /** A calendar and a checksum go on from their earlier value, unless they are set first. */
    private void noteRunningValue(Traced first) {
        if (!isStatic
                && first.lasts()
                && (Calendar.class.isAssignableFrom(type) || Checksum.class.isAssignableFrom(type))) {
            if (name.matches("add|roll|update")) {
                update(first, site.within(arguments));
            } else if (name.matches("set|setTime(InMillis)?|clear|reset")) {
                set(first, Traced.NOTHING.from(site.within(arguments.subList(1, arguments.size()))));
            }
        }
    }

    private void noteBuffersAndScratch(Traced first) {
        if (FILLING.matcher(name).matches() && call.desc.lastIndexOf('[', call.desc.indexOf(')')) >= 0) {
            for (Traced argument : isStatic ? arguments : arguments.subList(1, arguments.size())) {
                for (HeapObject array : argument.objects()) {
                    site.refill(site.heap.element(array, Cell.CONTENT));
                    if (KnownClasses.isOfJdk(type)) {
                        site.function.scratch.fill(site, array);
                    }
                }
            }
        }
        if (KnownClasses.changesFirstOperand(call.owner + "." + name, isStatic)) {
            first.objects().forEach(object -> site.function.scratch.modify(site, object, type == Random.class));
        }
    }

    /**
     * Calls the lambdas among the arguments, and returns their results.
     *
     * @param deciding the origins of whether they are called
     */
    private Traced callBack(Traced given, Set<Object> deciding) {
        Traced results = Traced.NOTHING;
        for (Traced argument : arguments) {
            for (HeapObject lambda : argument.objects()) {
                if (!lambda.bodies.isEmpty()) {
                    Site inner = site.inner(lambda);
                    inner.condition.origins.addAll(deciding);
                    inner.enter(inner.condition.arm(0));
                    inner.usesResult = !name.startsWith("forEach");
                    inner.isInLoop |= !inner.usesResult;
                    CellStates before = site.function.cells;
                    results = results.or(Dispatch.callLambda(inner, lambda, i -> given));
                    site.function.cells = before.or(site.function.cells);
                }
            }
        }
        return results;
    }

    private Traced ofContainer(Traced container, List<Traced> given) {
        List<Cell> cells = new ArrayList<>();
        Traced held = Traced.NOTHING.from(container.origins());
        for (HeapObject object : container.objects()) {
            Cell cell = site.heap.element(object, Cell.CONTENT);
            cells.add(cell);
            held = held.or(site.read(cell));
        }
        boolean isKeyed =
                !given.isEmpty() && (Map.class.isAssignableFrom(type) || (name.equals("set") && given.size() == 2));
        Traced key = isKeyed ? given.get(0) : Traced.NOTHING;
        Traced result = held.from(site.within(given));
        Traced value = callBack(name.equals("computeIfAbsent") ? key : result, result.origins());
        for (Traced argument : given.subList(isKeyed ? 1 : 0, given.size())) {
            value = value.or(
                    argument.objects().stream().allMatch(object -> object.bodies.isEmpty())
                            ? argument
                            : Traced.NOTHING);
        }
        for (Cell cell : cells) {
            if (container.writesTo(cell.owner)) {
                change(cell, name.endsWith("IfAbsent") ? key.from(container.origins()) : key, value);
            }
        }
        if (VIEW.matcher(name).matches()) {
            site.heap.store(site.heap.element(site.made, Cell.CONTENT), held);
            return Traced.of(site.made).from(held.origins());
        }
        return CharSequence.class.isAssignableFrom(type) && call.desc.endsWith(")L" + call.owner + ";")
                ? container
                : result.or(value);
    }

    /** Whether the call cuts a text back to nothing, or to a length that does not depend on the text. */
    private boolean cutsBack(Cell text) {
        return name.equals("setLength")
                ? !arguments.get(1).origins().contains(text)
                : (name.equals("delete") || name.equals("replace"))
                        && arguments.get(1).isZero();
    }

    private static boolean isFilledByRecords(Cell map) {
        return map.writes.values().stream().anyMatch(write -> write.change != Cell.Change.UPDATE);
    }

    private void change(Cell cell, Traced key, Traced value) {
        boolean isMap = Map.class.isAssignableFrom(type);
        boolean isText = CharSequence.class.isAssignableFrom(type);
        cell.isFetched |= name.startsWith("get") || name.equals("computeIfAbsent");
        if ((EMPTYING.matcher(name).matches() && arguments.size() == 1) || (isText && cutsBack(cell))) {
            site.function.cells = site.function.cells.emptying(cell);
            site.heap.store(cell, value);
            site.function.scratch.modify(site, cell.owner, false);
            for (Condition test : site.conditions()) {
                if (isMap && test.isLimit && !Traced.hasArguments(test.tested())) {
                    cell.flushedBy = test;
                }
            }
        } else if (isMap && name.endsWith("IfAbsent")) {
            site.write(cell, Cell.Change.PUT_IF_ABSENT, key, value);
        } else if ((isMap && name.equals("put")) || (name.equals("set") && arguments.size() == 3)) {
            site.write(cell, Cell.Change.PUT, key, value);
        } else if (isMap && name.equals("remove") && !usesResult && isFilledByRecords(cell)) {
            cell.writes.remove(site); // it evicts from a cache
        } else if (changesContent(name) || CHANGING.matcher(name).matches()) {
            boolean assigns = name.equals("set") || name.endsWith("Set");
            cell.isBoolean = type == AtomicBoolean.class;
            cell.isLatch |= cell.isBoolean && name.endsWith("AndSet");
            if (isHolder(type)) {
                cell.isOfAtomic = true;
                site.write(
                        cell,
                        Cell.Change.ASSIGN,
                        key,
                        assigns ? value : value.from(site.read(cell).origins()));
            } else {
                // A second setup leaves such a set or map as the first has left it.
                boolean repeatable = Set.class.isAssignableFrom(type) || name.matches("putAll|remove.*|retainAll");
                site.write(
                        cell,
                        repeatable && !site.function.isAtRecord() ? Cell.Change.PUT : Cell.Change.UPDATE,
                        key,
                        value);
            }
        }
        if (cell.writes.containsKey(site) && !site.isInOwnCode() && !cell.owner.isCaptured) {
            cell.writes.get(site).isLibraryCache = isMap || ThreadLocal.class.isAssignableFrom(type);
        }
    }
}
