package io.rondo.mapreduce.classes;

import io.rondo.mapreduce.classes.MethodCode.Member;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds in a Hadoop program's bytecode why its tasks cannot run on {@link SlotClassLoader copies} of its classes. Finding
 * too much only costs speed, so a doubt counts as a reason. For one thread.
 */
public final class SharedStatics {
    /** A second copy of a class fails in these calls, or takes their effect from the first. */
    private static final Pattern ONCE_IN_A_PROCESS = Pattern.compile("java\\.lang\\.(System|Runtime)\\.load(Library)?"
            + "|java\\.net\\.URL\\.setURLStreamHandlerFactory|javax\\.management\\.MBeanServer\\.registerMBean"
            + "|org\\.apache\\.hadoop\\.io\\.WritableName\\.(set|add)Name");

    /** They tell Hadoop something about a class, which does not hold for its copies. */
    private static final Pattern REGISTERING = Pattern.compile("org\\.apache\\.hadoop\\.io\\.(WritableComparator"
            + "\\.define|WritableFactories\\.setFactory|WritableName\\.(set|add)Name)");

    /** They may assign any static field. */
    private static final Pattern UNSEEN = Pattern.compile("java\\.lang\\.reflect\\.Field\\.set(?!Accessible)\\w*");

    /** An initialiser with such a call gives each copy of its class other constants. */
    private static final Pattern UNREPEATABLE = Pattern.compile(
            "java\\..*\\.(currentTimeMillis|nanoTime|now|random|randomUUID|createTemp\\w+|Random\\.next\\w+)");

    private static final Pattern IMMUTABLE = Pattern.compile(
            "java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer"
                    + "|Long|Float|Double|Class|Object|ThreadLocal)|java\\.(math|time|nio\\.charset|nio\\.file)\\..*"
                    + "|java\\.io\\.File|java\\.net\\.URI|java\\.util\\.(Locale|UUID|regex\\.Pattern)|.*\\.(Logger|Log)"
                    + "|org\\.apache\\.hadoop\\.(fs\\.Path|io\\.NullWritable)|org\\.apache\\.(avro\\.Schema|commons\\.cli\\.Option)");

    private final ProgramCode code;
    private final JobMethods graph;

    public SharedStatics(ProgramCode code) {
        this.code = code;
        this.graph = code.graph;
    }

    /** Why a process can have only one copy of the job's classes, as a clause. */
    public Optional<String> onceInAProcess() {
        return ProgramCode.call(code.initialisedTasks, ONCE_IN_A_PROCESS)
                .map(call -> call + ", which works only once in a process");
    }

    /** What reaches a task, or leaves it, only if it has the driver's classes, as a clause. */
    public Optional<String> passedInStatics() {
        return sharedWithDriver()
                .map(field -> "they and the driver use the static field " + name(field))
                .or(() -> passedBetweenTasks()
                        .map(field ->
                                "one kind of task reads the static field " + name(field) + ", which another changes"))
                .or(() -> ProgramCode.call(code.own(code.driver), UNSEEN))
                .or(() -> ProgramCode.call(
                        code.driver.stream()
                                .filter(method -> !code.initialisedTasks.contains(method))
                                .toList(),
                        REGISTERING))
                .or(() -> graph.unreadable()
                        .map(type ->
                                "Rondo cannot read the code of " + type.getName() + ", which may use static fields"));
    }

    /** Whether a task may leave something in a static field of the program's own classes. */
    public boolean mayChangeInTasks() {
        return uses(code.tasks).entrySet().stream()
                .filter(uses -> graph.isOwn(uses.getKey().getDeclaringClass()))
                .anyMatch(uses -> uses.getValue().stream().anyMatch(use -> mayChange(uses.getKey(), use)));
    }

    /** Nearly every job has a {@code static IntWritable ONE}, so a Writable counts only where it is set. */
    private boolean mayChange(Field field, Use use) {
        String type = field.getType().getName();
        return use.assigns()
                || (type.startsWith("org.apache.hadoop.io.")
                        ? use.method.calls.stream()
                                .anyMatch(call -> call.owner().equals(type)
                                        && !call.name().matches("<init>|get.*|toString|equals|compareTo"))
                        : field.getType() == ThreadLocal.class || !isImmutable(field.getType(), new HashSet<>()));
    }

    /** The name of a field that the driver assigns, and that tasks read but never assign. */
    public Optional<String> setOnlyByDriver() {
        Map<Field, List<Use>> ofTasks = uses(code.tasks);
        return uses(code.driver).entrySet().stream()
                .filter(uses -> graph.isOwn(uses.getKey().getDeclaringClass())
                        && uses.getValue().stream().anyMatch(Use::assigns))
                .map(Map.Entry::getKey)
                .filter(field -> ofTasks.containsKey(field)
                        && ofTasks.get(field).stream().noneMatch(Use::assigns))
                .map(SharedStatics::name)
                .findFirst();
    }

    private Optional<Field> sharedWithDriver() {
        Map<Field, List<Use>> ofTasks = uses(code.tasks);
        for (Map.Entry<Field, List<Use>> ofDriver : uses(code.driver).entrySet()) {
            Field field = ofDriver.getKey();
            if (ofTasks.containsKey(field) && ofDriver.getValue().stream().anyMatch(this::isDeliberate)) {
                boolean assigned = Stream.concat(ofDriver.getValue().stream(), ofTasks.get(field).stream())
                        .anyMatch(Use::assigns);
                if (assigned || !isImmutable(field.getType(), new HashSet<>()) || differsAmongCopies(field)) {
                    return Optional.of(field);
                }
            }
        }
        return Optional.empty();
    }

    /** A library reads its caches and constants for any caller. It is configured by setters, or by static commands. */
    private boolean isDeliberate(Use use) {
        return graph.isOwn(use.method.owner)
                || (use.method.descriptor.endsWith(")V")
                        && (use.assigns() || (use.method.isStatic() && use.method.changes(use.field))));
    }

    private boolean differsAmongCopies(Field field) {
        return graph.initialiser(field.getDeclaringClass())
                .flatMap(initialiser -> ProgramCode.call(List.of(initialiser), UNREPEATABLE))
                .isPresent();
    }

    /** Also between the mappers and reducers of the driver's other jobs, since the first job must know of it too. */
    private Optional<Field> passedBetweenTasks() {
        List<Map<Field, List<Use>>> kinds = Stream.concat(
                        code.named.stream(),
                        code.classes(code.driver.stream().flatMap(method -> method.classLiterals.stream())).stream())
                .distinct()
                .filter(ProgramCode::isTask)
                .map(type -> uses(graph.reach(code.entries(type), made -> true, false)))
                .toList();
        for (Map<Field, List<Use>> writer : kinds) {
            for (Map<Field, List<Use>> reader : kinds) {
                for (Field field : writer.keySet()) {
                    if (graph.isOwn(field.getDeclaringClass())
                            && reader.containsKey(field)
                            && passes(writer.get(field), reader.get(field))) {
                        return Optional.of(field);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Not if both change the field with the same code, or if the reader sets it for itself. */
    private static boolean passes(List<Use> writer, List<Use> reader) {
        return writer.stream().anyMatch(use -> use.method.changes(use.field) && !reader.contains(use))
                && reader.stream().anyMatch(use -> !writer.contains(use) || !use.method.changes(use.field))
                && reader.stream()
                        .noneMatch(use ->
                                use.method.resets.contains(use.field) && !use.method.name.matches("cleanup|close"));
    }

    private record Use(MethodCode method, Member field) {
        boolean assigns() {
            return method.assigns.contains(field);
        }
    }

    private Map<Field, List<Use>> uses(Set<MethodCode> methods) {
        Map<Field, List<Use>> uses = new LinkedHashMap<>();
        for (MethodCode method : methods) {
            Set<Member> accessed = new LinkedHashSet<>(method.reads);
            accessed.addAll(method.assigns);
            for (Member access : accessed) {
                graph.field(access)
                        .filter(field -> !field.isSynthetic())
                        .ifPresent(field -> uses.computeIfAbsent(field, unused -> new ArrayList<>())
                                .add(new Use(method, access)));
            }
        }
        return uses;
    }

    private boolean isImmutable(Class<?> type, Set<Class<?>> seen) {
        if (type.isPrimitive() || IMMUTABLE.matcher(type.getName()).matches() || !seen.add(type)) {
            return true;
        } else if (type.isArray() || graph.find(type.getName()).isEmpty()) {
            return type.isEnum() || type == Enum.class;
        }
        return !type.isInterface()
                && isImmutable(type.getSuperclass(), seen)
                && JobMethods.fields(type).stream()
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .allMatch(
                                field -> Modifier.isFinal(field.getModifiers()) && isImmutable(field.getType(), seen));
    }

    private static String name(Field field) {
        return field.getDeclaringClass().getName() + "." + field.getName();
    }
}
