package io.rondo.engine.planned.analysis;

import io.rondo.api.Program;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.ValueUses;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The {@linkplain OwnCode own code} of a program that its tasks run: what {@link ReachableCode} finds for the steps, and what
 * {@code define} leads to. Checks rest on what it finds, so it passes over whatever it cannot read. For one thread.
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

        /** Such as {@code Sales.java:12}, or the caller's class if it was compiled without lines. */
        public String place() {
            return placeOf(caller, instruction);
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

    /** A connector's password is a {@code Callable}, which is meant to find it wherever it runs. A step's own are found with the step. */
    private static final String FETCHES_SECRET = ")Ljava/util/concurrent/Callable;";

    private static final Pattern HARMLESS = Pattern.compile("java/lang/System\\.(get.*|nanoTime|currentTimeMillis)"
            + "|java/security/SecureRandom\\..*|kotlin/(jvm|collections|text|random)/.*|.*\\.getLog(ger)?");

    private final Program program;
    private final PlanEffects effects;
    private final CallGraph calls = new CallGraph();
    private final OwnCode own = new OwnCode();

    /** The class that holds {@code define}. It and the methods are found when they are first needed. */
    private Class<?> definer;

    private List<Callee> roots;
    private Set<Callee> ofSteps;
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

    /** Whether the result of a call is more than logged. */
    public boolean matters(Call call) {
        return !(call.instruction() instanceof MethodInsnNode direct)
                || new LoggedValues(calls, methods(), null).resultMatters(call.caller(), direct);
    }

    /** @param sought as in {@link LoggedValues} */
    LoggedValues inSteps(Pattern sought) {
        return new LoggedValues(calls, ofSteps(), sought);
    }

    /** The texts that the code spells out, also between the values of a concatenation. */
    public List<String> literals() {
        List<String> texts = new ArrayList<>();
        for (Callee method : methods()) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (instruction instanceof LdcInsnNode load && load.cst instanceof String text) {
                    texts.add(text);
                } else if (instruction instanceof InvokeDynamicInsnNode joined
                        && joined.name.equals("makeConcatWithConstants")) {
                    texts.addAll(List.of(((String) joined.bsmArgs[0]).split("[\\x01\\x02]", -1)));
                }
            }
        }
        return texts;
    }

    private static String placeOf(Callee method, AbstractInsnNode instruction) {
        return ClassFile.of(method.owner())
                .flatMap(file -> file.lineOf(method.code(), instruction))
                .orElse(method.owner().getName());
    }

    /**
     * The static fields that steps read, and whose values are settled once the program is defined, each with the place of a read. The
     * client can get these values without harm.
     */
    public Map<Field, String> settledStaticFields() {
        Map<Field, String> read = new LinkedHashMap<>();
        forEachAccess(withoutInitialisers(ofSteps()), (method, access, field) -> {
            if (!field.isEnumConstant() && !(Modifier.isFinal(field.getModifiers()) && isOpaque(field.getType()))) {
                read.computeIfAbsent(field, first -> placeOf(method, access));
            }
        });
        if (!read.isEmpty()) {
            read.keySet().removeAll(changedBy(ofSteps()));
            // One task's define may fill a table while another looks at it.
            read.keySet()
                    .removeIf(field -> !KnownClasses.isConstant(field.getType())
                            && changedBy(methods()).contains(field));
            read.keySet().removeIf(field -> !mayInitialise(field));
        }
        return read;
    }

    private boolean isOpaque(Class<?> type) {
        return type == Pattern.class
                || KnownClasses.isLogger(type.getName())
                || (KnownClasses.isOfUser(type)
                        && !own.has(type)
                        && !PrintedValues.printsItsValue(type)
                        && !Iterable.class.isAssignableFrom(type)
                        && !Map.class.isAssignableFrom(type));
    }

    /**
     * An initialiser that only tasks were meant to run may load a model or open a connection. So the client runs it only if it does no
     * more than compute, or if other code, such as {@code main}, sets the field.
     */
    private boolean mayInitialise(Field field) {
        Class<?> type = field.getDeclaringClass();
        if (type == definer || (type.isAssignableFrom(definer) && !type.isInterface())) {
            return true;
        }
        List<Callee> initialisers = calls.lineage(type)
                .map(above -> calls.declared(above, CallGraph.INITIALISER, "()V"))
                .toList();
        return CallGraph.reach(initialisers, this::usedBy).stream().allMatch(this::onlyComputes)
                || changedBy(Stream.of(type, type.getNestHost(), definer.getNestHost())
                                .distinct()
                                .flatMap(near -> calls.methodsOf(near).stream())
                                .toList())
                        .contains(field);
    }

    private boolean onlyComputes(Callee method) {
        for (AbstractInsnNode instruction : method.code().instructions) {
            if (instruction instanceof MethodInsnNode call
                    && !KnownClasses.isConfined(call)
                    && !HARMLESS.matcher(call.owner + "." + call.name).matches()
                    && ownClass(method, call.owner).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private static List<Callee> withoutInitialisers(Collection<Callee> all) {
        List<Callee> others = new ArrayList<>(all);
        others.removeIf(TaskCode::isInitialiser);
        return others;
    }

    /** Initialisers do not count, since they run in each process. */
    private Set<Field> changedBy(Collection<Callee> searched) {
        StaticChanges changes = new StaticChanges(calls, own);
        forEachAccess(withoutInitialisers(searched), changes::add);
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

    private Set<Callee> ofSteps() {
        if (ofSteps == null) {
            ofSteps = new LinkedHashSet<>();
            definer = program.getClass();
            roots = List.of();
            try {
                roots = roots();
                own.add(definer);
                ofSteps.addAll(effects.ownMethods());
            } catch (RuntimeException | LinkageError unreadable) {
                // What was found so far still counts.
            }
            ofSteps.removeIf(method -> isOfRondo(method.owner()));
        }
        return ofSteps;
    }

    private Set<Callee> methods() {
        if (methods == null) {
            Set<Callee> steps = ofSteps();
            methods = new LinkedHashSet<>();
            try {
                methods.addAll(CallGraph.reach(roots, this::usedBy));
            } catch (RuntimeException | LinkageError unreadable) {
                // The steps still count.
            }
            methods.removeIf(method -> isOfRondo(method.owner()));
            methods.addAll(steps);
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
        return reference == null || ((InvokeDynamicInsnNode) instruction).desc.endsWith(FETCHES_SECRET)
                ? instruction
                : reference.call();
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
