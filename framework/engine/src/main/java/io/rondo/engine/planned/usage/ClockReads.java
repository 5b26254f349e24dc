package io.rondo.engine.planned.usage;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.loading.Organisations;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Warns of a program that reads the clock while it is created or defined, which happens again in each task. It follows
 * calls within the program's own code, but does not enter lambdas, which run for each record.
 */
public final class ClockReads {
    private static final String DEFINE =
            Type.getMethodDescriptor(Type.VOID_TYPE, Type.getType(Plan.class), Type.getType(Args.class));

    private final Class<?> program;
    private final Set<MethodNode> seen = new HashSet<>();

    private ClockReads(Class<?> program) {
        this.program = program;
    }

    public static void warn(Class<? extends Program> program) {
        Optional<ClassFile> file = ClassFile.of(program);
        if (file.isPresent()) {
            ClockReads reads = new ClockReads(program);
            reads.search(Callee.selected(program, "define", DEFINE));
            reads.search(new Callee(program, file.get().method("<init>", "()V")));
            reads.search(new Callee(program, file.get().method("<clinit>", "()V")));
        }
    }

    private void search(Callee method) {
        if (method == null || method.code() == null || !seen.add(method.code())) {
            return;
        }
        for (AbstractInsnNode instruction : method.code().instructions) {
            if (instruction instanceof MethodInsnNode call) {
                if (readsClock(call)) {
                    report(method, call);
                } else if (isOwn(call.owner.replace('/', '.'))) {
                    search(target(method, call));
                }
            }
        }
    }

    /** Null if it is not known. An object other than the program is taken to have the class that the call names. */
    private Callee target(Callee caller, MethodInsnNode call) {
        try {
            Class<?> named = Class.forName(call.owner.replace('/', '.'), false, program.getClassLoader());
            return Callee.of(caller.owner(), call, named.isAssignableFrom(program) ? program : named);
        } catch (ClassNotFoundException | LinkageError onlyInTasks) {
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

    private static void report(Callee method, MethodInsnNode call) {
        String type = call.owner.substring(call.owner.lastIndexOf('/') + 1);
        String owner = method.owner().getName();
        Warnings.give(
                (method.code().name.startsWith("<") ? "The initialiser of " + owner : owner + "." + method.code().name)
                        + " reads the clock with "
                        + (call.name.equals("<init>") ? "new " + type : type + "." + call.name)
                        + "(). Tasks run that code again, and get other times. Use plan.startTime(), or a parameter from args.named(…).");
    }
}
