package io.rondo.engine.planned.analysis;

import io.rondo.api.Program;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.ValueUses;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The {@linkplain OwnCode own code} of a program that its tasks run: what {@link ReachableCode} finds for the steps, and what
 * {@code define} leads to. It serves only hints, so it passes over whatever it cannot read. For one thread.
 */
public final class TaskCode {
    /** A program of Rondo's that lets the user's lambda define the plan. */
    public interface OfLambda {
        /** Known once the program is defined. */
        Object lambda();
    }

    /** A call of the JDK, or a reference to one of its methods. */
    public record Call(Callee caller, AbstractInsnNode instruction, MethodInsnNode called) {
        /** Such as {@code java/lang/System.getenv(Ljava/lang/String;)Ljava/lang/String;}. */
        public String signature() {
            return called.owner + "." + called.name + called.desc;
        }

        /** Such as {@code System.getenv()} or {@code new FileReader()}. */
        public String shown() {
            return ClockReads.shown(called);
        }

        /** Such as {@code Sales.java:12}, or the caller's class if it was compiled without lines. */
        public String place() {
            return ClassFile.of(caller.owner())
                    .flatMap(file -> file.lineOf(caller.code(), instruction))
                    .orElse(caller.owner().getName());
        }

        /** The first argument, if it is a literal text. */
        public Optional<String> literal() {
            try {
                int first = called.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
                Set<AbstractInsnNode> sources = instruction instanceof MethodInsnNode && !called.desc.startsWith("()")
                        ? new ValueUses(caller, true).operand(instruction, first)
                        : Set.of();
                return sources.size() == 1
                                && sources.iterator().next() instanceof LdcInsnNode load
                                && load.cst instanceof String text
                        ? Optional.of(text)
                        : Optional.empty();
            } catch (UnknownCode unreadable) {
                return Optional.empty();
            }
        }
    }

    private final Program program;
    private final PlanEffects effects;
    private final CallGraph calls = new CallGraph();
    private final OwnCode own = new OwnCode();

    /** The class that holds {@code define}, and its methods for tasks. Both are found when they are first needed. */
    private Class<?> definer;

    private Set<Callee> methods;

    public TaskCode(Program program, PlanEffects effects) {
        this.program = program;
        this.effects = effects;
    }

    /** In the order of the code, beginning with {@code define}. */
    public List<Call> callsOfJdk() {
        List<Call> found = new ArrayList<>();
        for (Callee method : methods()) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (calledBy(method, instruction) instanceof MethodInsnNode call && call.owner.startsWith("java/")) {
                    found.add(new Call(method, instruction, call));
                }
            }
        }
        return found;
    }

    /** The names of the static fields that tasks read, but that only other code assigns or fills, such as {@code main}. */
    public List<String> fieldsSetElsewhere() {
        Set<Field> assigned = new HashSet<>();
        Set<Field> read = new LinkedHashSet<>();
        forEachAccess(
                methods(),
                (method, access, field) -> (access.getOpcode() == Opcodes.GETSTATIC ? read : assigned).add(field));
        Set<Field> changedByTasks = changedBy(methods());
        Set<Field> changedNearby = changedBy(read.stream()
                .flatMap(field -> Stream.of(
                        field.getDeclaringClass(), field.getDeclaringClass().getNestHost(), definer.getNestHost()))
                .distinct()
                .flatMap(type -> calls.methodsOf(type).stream())
                .toList());
        return read.stream()
                .filter(field -> !changedByTasks.contains(field))
                .filter(field -> changedNearby.contains(field)
                        || !(assigned.contains(field) || Modifier.isFinal(field.getModifiers())))
                .map(Members::nameOf)
                .toList();
    }

    /** Initialisers do not count, since they run in each process. */
    private Set<Field> changedBy(Collection<Callee> searched) {
        StaticChanges changes = new StaticChanges(calls, own);
        forEachAccess(searched.stream().filter(method -> !isInitialiser(method)).toList(), changes::add);
        try {
            return changes.seen().keySet();
        } catch (RuntimeException | LinkageError unreadable) {
            return Set.of();
        }
    }

    private static boolean isInitialiser(Callee method) {
        return method.code().name.equals(CallGraph.INITIALISER);
    }

    private interface Accesses {
        void add(Callee method, FieldInsnNode access, Field field);
    }

    /** Visits the instructions that get or assign one of the program's own static fields. */
    private void forEachAccess(Collection<Callee> searched, Accesses accesses) {
        for (Callee method : searched) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (instruction instanceof FieldInsnNode access && access.getOpcode() <= Opcodes.PUTSTATIC) {
                    try {
                        ownClass(method, access.owner)
                                .map(type -> Members.field(type, access.name))
                                .filter(field -> !field.isSynthetic())
                                .ifPresent(field -> accesses.add(method, access, field));
                    } catch (UnknownCode missing) {
                        // A task fails with its own message if it gets there.
                    }
                }
            }
        }
    }

    private Set<Callee> methods() {
        if (methods == null) {
            methods = new LinkedHashSet<>();
            definer = program.getClass();
            try {
                List<Callee> roots = roots();
                own.add(definer);
                methods.addAll(CallGraph.reach(roots, this::usedBy));
                methods.addAll(effects.ownMethods());
            } catch (RuntimeException | LinkageError unreadable) {
                // What was found so far still counts.
            }
            methods.removeIf(method -> isOfRondo(method.owner()));
        }
        return methods;
    }

    private List<Callee> roots() {
        Object defining = program instanceof OfLambda holder ? holder.lambda() : program;
        if (defining.getClass().isHidden()) {
            LambdaBody body = LambdaBody.of(defining, List.of()).get(0);
            definer = body.host();
            return calls.named(Members.load(definer, body.call().owner), body.call().name, body.call().desc).stream()
                    .toList();
        }
        definer = defining.getClass();
        return calls.lineage(definer)
                .flatMap(type -> calls.methodsOf(type).stream())
                .filter(method -> method.code().name.matches("define|<init>"))
                .toList();
    }

    /** The own methods that a method calls or makes lambdas of, and the initialisers of the classes that it uses. */
    private Collection<Callee> usedBy(Callee method) {
        List<Callee> used = new ArrayList<>();
        used.add(calls.declared(method.owner(), CallGraph.INITIALISER, "()V"));
        for (AbstractInsnNode instruction : method.code().instructions) {
            if (calledBy(method, instruction) instanceof MethodInsnNode call) {
                ownClass(method, call.owner)
                        .map(type -> type.isAssignableFrom(definer) && !call.name.startsWith("<") ? definer : type)
                        .flatMap(type -> calls.named(type, call.name, call.desc))
                        .ifPresent(used::add);
            } else if (instruction instanceof FieldInsnNode access) {
                ownClass(method, access.owner)
                        .ifPresent(type -> used.add(calls.declared(type, CallGraph.INITIALISER, "()V")));
            }
        }
        return used;
    }

    private static AbstractInsnNode calledBy(Callee method, AbstractInsnNode instruction) {
        LambdaBody reference = LambdaBody.madeBy(method.owner(), instruction);
        return reference == null ? instruction : reference.call();
    }

    private Optional<Class<?>> ownClass(Callee user, String name) {
        try {
            Class<?> type = name.startsWith("java/") ? Object.class : Members.load(user.owner(), name);
            return own.has(type) && !isOfRondo(type) ? Optional.of(type) : Optional.empty();
        } catch (UnknownCode missing) {
            return Optional.empty();
        }
    }

    /** A program in Rondo's own packages, such as an example, consists only of its source file's classes. */
    private boolean isOfRondo(Class<?> type) {
        return type.getName().startsWith("io.rondo.") && !type.isNestmateOf(definer);
    }
}
