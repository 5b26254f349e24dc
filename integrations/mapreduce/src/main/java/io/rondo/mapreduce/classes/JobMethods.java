package io.rondo.mapreduce.classes;

import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.classloading.Organisations;
import io.rondo.mapreduce.classes.MethodCode.Member;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of the call graph that a Hadoop job is searched in. Code that makes an object is taken to call all its
 * methods. The program's own packages are followed to the end, and libraries for {@value #LIBRARY_DEPTH} calls, below which
 * they mostly have caches. For one thread.
 */
final class JobMethods extends CallGraph {
    private static final int LIBRARY_DEPTH = 2;

    private final JobClasses classes;
    private final Set<String> ownPackages = new HashSet<>();
    private final Map<String, Optional<Class<?>>> found = new HashMap<>();
    private final Map<Class<?>, Optional<ClassFile>> files = new HashMap<>();
    private final Map<Callee, MethodCode> summaries = new HashMap<>();

    /** A method, and the number of calls into libraries that lead to it. */
    private record Reached(MethodCode method, int depth) {}

    JobMethods(ClassLoader job) {
        this.classes = new JobClasses(job);
    }

    /** Empty unless it is one of the job's classes. */
    Optional<Class<?>> find(String name) {
        return found.computeIfAbsent(name, unused -> classes.find(name).filter(classes::includes));
    }

    /** Counts the packages of this class's organisation, such as {@code com.example}, as the program's own. */
    void addOwn(Class<?> type) {
        ownPackages.add(Organisations.of(type.getName()));
    }

    boolean isOwn(Class<?> type) {
        return ownPackages.contains(Organisations.of(type.getName()));
    }

    /** A proxy has no code but its handler's. */
    @Override
    protected boolean includes(Class<?> type) {
        return classes.includes(type) && !type.isArray() && !Proxy.isProxyClass(type);
    }

    /** The bytes from which the tasks' copies are made. Hadoop unpacks a job's jar after the JVM has started. */
    @Override
    protected Optional<ClassFile> read(Class<?> type) {
        return files.computeIfAbsent(type, unused -> {
            try {
                return JobClasses.code(type).map(ClassFile::parse);
            } catch (IOException | IllegalArgumentException unreadable) {
                return Optional.empty();
            }
        });
    }

    private MethodCode summary(Callee method) {
        return summaries.computeIfAbsent(method, MethodCode::new);
    }

    Stream<MethodCode> declaredBy(Class<?> type) {
        return methodsOf(type).stream().map(this::summary);
    }

    /** With its constructors, and with what it inherits. */
    Stream<MethodCode> instanceMethods(Class<?> type) {
        return lineage(type).flatMap(this::declaredBy).filter(method -> !method.isStatic());
    }

    Optional<MethodCode> method(Member call) {
        return find(call.owner())
                .flatMap(type -> named(type, call.name(), call.descriptor()))
                .map(this::summary);
    }

    Optional<Field> field(Member access) {
        return find(access.owner()).stream()
                .flatMap(this::lineage)
                .flatMap(type -> fields(type).stream())
                .filter(field -> field.getName().equals(access.name()))
                .findFirst();
    }

    static List<Field> fields(Class<?> type) {
        try {
            return List.of(type.getDeclaredFields());
        } catch (LinkageError lacksTheTypeOfOne) {
            return List.of();
        }
    }

    Optional<MethodCode> initialiser(Class<?> type) {
        return Optional.ofNullable(declared(type, INITIALISER, "()V")).map(this::summary);
    }

    /**
     * The methods that these lead to, and they themselves.
     *
     * @param used whether the objects of a class are used by the code that makes them
     * @param initialising whether to include the static initialisers of the classes on the way
     */
    Set<MethodCode> reach(Collection<MethodCode> roots, Predicate<Class<?>> used, boolean initialising) {
        List<Reached> first = roots.stream()
                .map(root -> new Reached(root, isOwn(root.owner) ? 0 : 1))
                .toList();
        return reach(first, caller -> callees(caller.method, caller.depth, used, initialising)).stream()
                .map(Reached::method)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<Reached> callees(MethodCode caller, int below, Predicate<Class<?>> used, boolean initialising) {
        List<Reached> callees = new ArrayList<>();
        Stream<MethodCode> next = Stream.concat(
                caller.calls.stream().flatMap(call -> method(call).stream()),
                caller.instantiated.stream()
                        .flatMap(name -> find(name).stream())
                        .filter(type -> isOwn(type) && used.test(type))
                        .flatMap(this::instanceMethods));
        for (MethodCode callee : (initialising ? Stream.concat(next, initialisers(caller)) : next).toList()) {
            boolean ofCaller = callee.owner == caller.owner && callee.name.equals(INITIALISER);
            int depth = isOwn(callee.owner) ? 0 : ofCaller ? below : below + 1;
            if (depth <= LIBRARY_DEPTH) {
                callees.add(new Reached(callee, depth));
            }
        }
        return callees;
    }

    private Stream<MethodCode> initialisers(MethodCode method) {
        Stream<Class<?>> ofFields = Stream.concat(method.reads.stream(), method.assigns.stream())
                .flatMap(field -> find(field.owner()).stream());
        return Stream.concat(Stream.of(method.owner), ofFields)
                .flatMap(this::lineage)
                .flatMap(type -> initialiser(type).stream());
    }
}
