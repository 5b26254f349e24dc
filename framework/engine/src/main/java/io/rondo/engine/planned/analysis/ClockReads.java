package io.rondo.engine.planned.analysis;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.ControlFlow;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.ValueUses;
import io.rondo.engine.planned.classloading.Organisations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Warns of a program that reads the clock while it is created or defined, which happens again in each task. It follows
 * calls within the program's own code, but does not enter lambdas, which run for each record. A reading
 * that is only logged, that this run may not reach, or that gives only a year or a month, gets a notice.
 */
public final class ClockReads {
    private static final String DEFINE =
            Type.getMethodDescriptor(Type.VOID_TYPE, Type.getType(Plan.class), Type.getType(Args.class));

    private static final int MAX_CHAINED_CALLS = 4;

    private final Class<?> program;
    private final CallGraph calls = new CallGraph();
    private final Map<MethodInsnNode, Callee> readings = new LinkedHashMap<>();

    private ClockReads(Class<?> program) {
        this.program = program;
    }

    public static void warn(Class<? extends Program> program) {
        new ClockReads(program).check();
    }

    private void check() {
        List<Callee> roots = Arrays.asList(
                calls.selected(program, "define", DEFINE),
                calls.declared(program, "<init>", "()V"),
                calls.declared(program, CallGraph.INITIALISER, "()V"));
        Set<Callee> defining = CallGraph.reach(roots, this::search);
        readings.forEach((call, method) -> report(call, method, defining));
        if (calls.unreadable().isPresent()) {
            Warnings.notice(program.getName()
                    + ".define was not checked for readings of the clock, since Rondo cannot read the code of "
                    + calls.unreadable().get().getName()
                    + ". For a time that is equal in all tasks, use plan.startTime().");
        }
    }

    /** Notes a method's readings, and returns the program's methods that it calls. */
    private List<Callee> search(Callee method) {
        List<Callee> callees = new ArrayList<>();
        for (AbstractInsnNode instruction : method.code().instructions) {
            if (instruction instanceof MethodInsnNode call) {
                if (readsClock(call)) {
                    readings.put(call, method);
                } else if (isOwn(call.owner.replace('/', '.'))) {
                    callees.add(target(method, call));
                }
            }
        }
        return callees;
    }

    /** Null if it is not known. An object other than the program is taken to have the class that the call names. */
    private Callee target(Callee caller, MethodInsnNode call) {
        try {
            Class<?> named = Members.load(program, call.owner);
            return calls.target(caller.owner(), call, named.isAssignableFrom(program) ? program : named);
        } catch (RuntimeException | LinkageError onlyInTasks) {
            return null;
        }
    }

    private boolean isOwn(String name) {
        if (name.startsWith(program.getName())) {
            return true;
        }
        return !name.startsWith("java.")
                && !name.startsWith("io.rondo.")
                && Organisations.of(name).equals(Organisations.of(program.getName()));
    }

    private static boolean readsClock(MethodInsnNode call) {
        return switch (call.owner) {
            case "java/lang/System" -> call.name.equals("currentTimeMillis") || call.name.equals("nanoTime");
            case "java/util/Date", "java/util/GregorianCalendar" ->
                call.name.equals("<init>") && call.desc.equals("()V");
            case "java/util/Calendar" -> call.name.equals("getInstance");
            case "java/time/Clock", "java/time/InstantSource" -> call.name.startsWith("system");
            default ->
                call.owner.startsWith("java/time/")
                        && call.name.equals("now")
                        && !call.desc.startsWith("(Ljava/time/Clock;");
        };
    }

    /** Whether a condition guards the reading, as for an argument's default, or its object is set to another time. */
    private boolean mayBeUnused(Callee method, MethodInsnNode call) {
        try {
            ValueUses uses = calls.usesIn(method);
            boolean reset = resultsOf(uses, call).stream()
                    .flatMap(result -> uses.of(result).stream())
                    .anyMatch(use -> use.operand() == 0
                            && use.instruction() instanceof MethodInsnNode next
                            && (next.name + next.desc).matches("(clear\\(\\)|setTime(InMillis)?\\(|set\\(III).*"));
            ControlFlow flow = new ControlFlow(method);
            int at = method.code().instructions.indexOf(call);
            return reset
                    || (!flow.isInLoop(at)
                            && flow.forks().stream()
                                    .flatMap(fork -> fork.arms().stream())
                                    .anyMatch(arm -> arm.get(at)));
        } catch (UnknownCode unreadable) {
            return true;
        }
    }

    /** Whether only the year or the month is used, which all tasks almost always agree on. */
    private boolean isCoarse(Callee method, MethodInsnNode call) {
        try {
            ValueUses uses = calls.usesIn(method);
            return call.owner.matches("java/time/Year(Month)?")
                    || givesOnlyYearOrMonth(uses, resultsOf(uses, call), MAX_CHAINED_CALLS);
        } catch (UnknownCode unreadable) {
            return false;
        }
    }

    /** Follows a time through calls such as {@code minusMonths}, which make another time of it. */
    private static boolean givesOnlyYearOrMonth(ValueUses uses, Set<AbstractInsnNode> times, int calls) {
        for (AbstractInsnNode time : times) {
            for (ValueUses.Use use : uses.of(time)) {
                if (use.operand() != 0 || !(use.instruction() instanceof MethodInsnNode next)) {
                    return false;
                }
                boolean derives = calls > 0 && next.name.matches("(plus|minus|at|with)\\w*|toLocalDate");
                if (!next.name.matches("<init>|getYear|getMonth(Value)?")
                        && !getsYearOrMonthOfCalendar(next)
                        && !(derives && givesOnlyYearOrMonth(uses, Set.of(next), calls - 1))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean getsYearOrMonthOfCalendar(MethodInsnNode call) {
        int field = call.getPrevious().getOpcode() - Opcodes.ICONST_0;
        return (call.name + call.desc).equals("get(I)I") && (field == Calendar.YEAR || field == Calendar.MONTH);
    }

    private static Set<AbstractInsnNode> resultsOf(ValueUses uses, MethodInsnNode call) {
        return call.name.equals("<init>") ? uses.operand(call, 0) : Set.of(call);
    }

    static String shown(MethodInsnNode call) {
        String type = call.owner.substring(call.owner.lastIndexOf('/') + 1);
        return (call.name.equals("<init>") ? "new " + type : type + "." + call.name) + "()";
    }

    private void report(MethodInsnNode call, Callee method, Set<Callee> defining) {
        String owner = method.owner().getName();
        Optional<String> line = ClassFile.of(method.owner()).flatMap(file -> file.lineOf(method.code(), call));
        String message =
                (method.code().name.startsWith("<") ? "The initialiser of " + owner : owner + "." + method.code().name)
                        + line.map(" at "::concat).orElse("") + " reads the clock with "
                        + shown(call)
                        + ". Tasks run that code again, and get other times. Use plan.startTime(), or a parameter from args.named(…).";
        if (mayBeUnused(method, call)
                || isCoarse(method, call)
                || LoggedTime.isOnlyLogged(calls, program, defining, method, call)) {
            Warnings.notice(message);
        } else {
            Warnings.give(message);
        }
    }
}
