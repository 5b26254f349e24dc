package io.rondo.mapreduce.classes;

import io.rondo.engine.planned.analysis.code.CallGraph;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The methods of a Hadoop program that its driver may run, and those that a job's tasks may. Reflection is not followed. */
public final class ProgramCode {
    private static final Pattern TASK = Pattern.compile("org\\.apache\\.hadoop\\.mapred(uce)?\\.(Mapper|Reducer)");

    /** The methods of formats and tools that only the client calls. */
    private static final Pattern OF_CLIENT =
            Pattern.compile("(getSplits|listStatus|checkOutputSpecs)\\(.*|run\\(\\[Ljava/lang/String;\\)I");

    final JobMethods graph;
    final List<Class<?>> named;
    final Set<MethodCode> driver;
    final Set<MethodCode> tasks;
    /** With the static initialisers that the tasks cause to run. */
    final Set<MethodCode> initialisedTasks;

    /**
     * @param words of the job's configuration, among which are the names of its classes
     * @param stacks the frames of the driver's threads
     */
    public ProgramCode(ClassLoader job, Collection<String> words, Collection<StackTraceElement> stacks) {
        graph = new JobMethods(job);
        named = classes(words.stream());
        List<Class<?>> running = classes(stacks.stream().map(StackTraceElement::getClassName));
        running.forEach(graph::addOwn);
        named.stream().filter(ProgramCode::isTask).forEach(graph::addOwn);

        List<MethodCode> entries = new ArrayList<>();
        named.forEach(type -> entries.addAll(entries(type)));
        // The driver's other methods may have run before, as those that set a test up do.
        Set<MethodCode> ofTasks = graph.reach(entries, type -> true, true);
        Set<String> onStack = new HashSet<>();
        stacks.forEach(frame -> onStack.add(frame.getClassName() + "." + frame.getMethodName()));
        List<MethodCode> roots = running.stream()
                .filter(type -> graph.read(type).isPresent()) // a generated class, as of CGLIB, only passes calls on
                .flatMap(graph::declaredBy)
                .filter(method -> onStack.contains(method.owner.getName() + "." + method.name)
                        || !(ofTasks.contains(method) || method.isSynthetic() || isInitialiser(method)))
                .toList();
        driver = graph.reach(roots, type -> !isFunction(type) && !named.contains(type), false);

        for (MethodCode method : driver) { // frameworks such as Crunch send the driver's functions to tasks
            method.serializableLambdas.forEach(body -> graph.method(body).ifPresent(entries::add));
            classes(method.instantiated.stream()).stream()
                    .filter(type -> graph.isOwn(type) && isFunction(type))
                    .forEach(type -> entries.addAll(entries(type)));
        }
        tasks = graph.reach(entries, type -> true, false);
        initialisedTasks = graph.reach(entries, type -> true, true);
    }

    List<MethodCode> entries(Class<?> type) {
        return graph.instanceMethods(type)
                .filter(method ->
                        !OF_CLIENT.matcher(method.name + method.descriptor).matches())
                .toList();
    }

    /** Leaves out those of libraries. */
    List<MethodCode> own(Set<MethodCode> methods) {
        return methods.stream().filter(method -> graph.isOwn(method.owner)).toList();
    }

    List<Class<?>> classes(Stream<String> names) {
        return names.distinct().flatMap(name -> graph.find(name).stream()).toList();
    }

    /** As {@link #call}, for what the tasks run of the program's own code. */
    public Optional<String> ownCallInTasks(Pattern callees) {
        return call(own(initialisedTasks), callees);
    }

    /** One call of a method whose full name matches, as a clause. */
    static Optional<String> call(Collection<MethodCode> methods, Pattern callees) {
        Predicate<String> wanted = callees.asMatchPredicate();
        return methods.stream()
                .flatMap(method -> method.calls.stream()
                        .map(call -> call.owner() + "." + call.name())
                        .filter(wanted)
                        .map(callee -> method.owner.getName() + " calls " + callee))
                .findFirst();
    }

    private static boolean isInitialiser(MethodCode method) {
        return method.name.equals(CallGraph.INITIALISER);
    }

    private static boolean isFunction(Class<?> type) {
        return Serializable.class.isAssignableFrom(type);
    }

    static boolean isTask(Class<?> type) {
        return type != null
                && (TASK.matcher(type.getName()).matches()
                        || isTask(type.getSuperclass())
                        || Stream.of(type.getInterfaces()).anyMatch(ProgramCode::isTask));
    }
}
