package io.rondo.mapreduce.classes;

import io.rondo.engine.planned.loading.Organisations;
import io.rondo.mapreduce.classes.MethodCode.Member;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The methods of a job's classes, and which of them lead to which. Code that makes an object is taken to call all its
 * methods. The program's own packages are followed to the end, and libraries for {@value #LIBRARY_DEPTH} calls, below which
 * they mostly have caches. For one thread.
 */
final class CallGraph {
    private static final int LIBRARY_DEPTH = 2;

    private final JobClasses classes;
    private final Set<String> ownPackages = new HashSet<>();
    private final Map<String, Optional<Class<?>>> found = new HashMap<>();
    private final Map<Class<?>, Map<String, MethodCode>> parsed = new HashMap<>();

    CallGraph(ClassLoader job) {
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

    Collection<MethodCode> declared(Class<?> type) {
        return methods(type).values();
    }

    private Map<String, MethodCode> methods(Class<?> type) {
        return parsed.computeIfAbsent(type, unused -> {
            try {
                return JobClasses.code(type)
                        .map(code -> MethodCode.of(type, code))
                        .orElse(Map.of());
            } catch (IOException | IllegalArgumentException unreadable) {
                return Map.of();
            }
        });
    }

    /** The class, and those of the job's that it extends or implements. */
    private Stream<Class<?>> lineage(Class<?> type) {
        return type == null || !classes.includes(type)
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(type),
                        Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                                .flatMap(this::lineage));
    }

    /** With its constructors, and with what it inherits. */
    Stream<MethodCode> instanceMethods(Class<?> type) {
        return lineage(type).flatMap(each -> declared(each).stream()).filter(method -> !method.isStatic());
    }

    Optional<MethodCode> method(Member call) {
        return find(call.owner()).stream()
                .flatMap(this::lineage)
                .flatMap(type -> Stream.ofNullable(methods(type).get(call.name() + call.descriptor())))
                .findFirst();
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
        return Optional.ofNullable(methods(type).get(MethodCode.INITIALISER + "()V"));
    }

    /**
     * The methods that these lead to, and they themselves.
     *
     * @param used whether the objects of a class are used by the code that makes them
     * @param initialising whether to include the static initialisers of the classes on the way
     */
    Set<MethodCode> reach(Collection<MethodCode> roots, Predicate<Class<?>> used, boolean initialising) {
        Map<MethodCode, Integer> depths = new LinkedHashMap<>();
        roots.forEach(root -> depths.put(root, isOwn(root.owner) ? 0 : 1));
        Deque<MethodCode> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            MethodCode caller = open.remove();
            int below = depths.get(caller);
            Stream<MethodCode> next = Stream.concat(
                    caller.calls.stream().flatMap(call -> method(call).stream()),
                    caller.instantiated.stream()
                            .flatMap(name -> find(name).stream())
                            .filter(type -> isOwn(type) && used.test(type))
                            .flatMap(this::instanceMethods));
            for (MethodCode callee : (initialising ? Stream.concat(next, initialisers(caller)) : next).toList()) {
                boolean ofCaller = callee.owner == caller.owner && callee.name.equals(MethodCode.INITIALISER);
                int depth = isOwn(callee.owner) ? 0 : ofCaller ? below : below + 1;
                if (depth < depths.getOrDefault(callee, LIBRARY_DEPTH + 1)) {
                    depths.put(callee, depth);
                    open.add(callee);
                }
            }
        }
        return depths.keySet();
    }

    private Stream<MethodCode> initialisers(MethodCode method) {
        Stream<Class<?>> ofFields = Stream.concat(method.reads.stream(), method.assigns.stream())
                .flatMap(field -> find(field.owner()).stream());
        return Stream.concat(Stream.of(method.owner), ofFields)
                .flatMap(this::lineage)
                .flatMap(type -> initialiser(type).stream());
    }
}
