package io.rondo.engine.planned.analysis;

import io.rondo.api.Emitter;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.ValueUses;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Refuses code that lets another thread emit. A task refuses such a record too, but the thread may come after the commit, when nothing
 * can fail any more.
 *
 * <p>It looks at the operands of each call that starts work elsewhere. If one is a lambda, a new object or {@code this}, it follows that
 * function through the program's own methods to a call of {@link Emitter#emit}. In a step that has such a call, it follows every
 * {@link Runnable} and {@link Callable} lambda too, since a queue may take it there.
 */
public final class EmittingThreads {
    private static final List<Class<?>> STARTERS =
            List.of(Thread.class, Executor.class, CompletionStage.class, CompletionService.class, Timer.class);

    private static final String EMITTER = Type.getInternalName(Emitter.class);

    private final CallGraph calls = new CallGraph();
    private final Set<Callee> own;

    private EmittingThreads(Collection<Callee> own) {
        this.own = new LinkedHashSet<>(own);
    }

    public static void refuse(JobPlan plan, PlanEffects effects) {
        for (Step step : plan.neededSteps()) {
            new EmittingThreads(effects.ownMethods(step))
                    .refuse(effects.of(step).functions());
        }
    }

    private void refuse(Collection<?> functions) {
        for (Callee method : own) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (emitsElsewhere(method, instruction) && isCertain(functions)) {
                    String place = ClassFile.of(method.owner())
                            .flatMap(file -> file.lineOf(method.code(), instruction))
                            .orElse(method.owner().getName());
                    Warnings.refuse(
                            Finding.EMITTED_ELSEWHERE,
                            "The code at " + place + " lets another thread emit records, and only the task's own may do"
                                    + " that. Use mapConcurrent, or wait for the thread's results and emit them in map or cleanup.");
                    return;
                }
            }
        }
    }

    /** Not if the step has an emitter of its own, which may be the one that the thread uses. */
    private boolean isCertain(Collection<?> functions) {
        return functions.stream().allMatch(EmittingThreads::hasKnownBody)
                && own.stream()
                        .noneMatch(method -> Emitter.class.isAssignableFrom(method.owner())
                                || Stream.of(method.code().instructions.toArray())
                                        .anyMatch(made -> makesLambda(made, Emitter.class)));
    }

    private static boolean makesLambda(AbstractInsnNode instruction, Class<?> type) {
        return instruction instanceof InvokeDynamicInsnNode made && made.desc.endsWith(")" + Type.getDescriptor(type));
    }

    /** The code that was found for any other lambda may be that of its neighbour. */
    private static boolean hasKnownBody(Object function) {
        return !function.getClass().isHidden()
                || LambdaBody.of(function, List.of()).size() == 1;
    }

    private boolean emitsElsewhere(Callee method, AbstractInsnNode instruction) {
        try {
            if (makesLambda(instruction, Runnable.class) || makesLambda(instruction, Callable.class)) {
                return leadToEmit(Collections.singletonList(target(
                                method,
                                LambdaBody.madeBy(method.owner(), instruction).call())))
                        && own.stream().anyMatch(other -> callsIn(other).anyMatch(call -> startsWork(other, call)));
            }
            return instruction instanceof MethodInsnNode call
                    && startsWork(method, call)
                    && leadToEmit(functionsOf(method, call));
        } catch (UnknownCode unreadable) {
            return false; // the task's check remains
        }
    }

    private boolean leadToEmit(List<Callee> functions) {
        return CallGraph.reach(functions, this::calledBy).stream()
                .flatMap(EmittingThreads::callsIn)
                .anyMatch(EmittingThreads::emits);
    }

    private static boolean startsWork(Callee method, MethodInsnNode call) {
        // Spares most calls the loading of their class.
        boolean mayStart = call.name.equals("start")
                || call.desc.contains("Ljava/lang/Runnable;")
                || call.owner.startsWith("java/util/concurrent/")
                || call.owner.equals("java/util/Timer");
        return call.desc.contains("Ljava/util/concurrent/Executor;")
                || (mayStart
                        && STARTERS.stream()
                                .anyMatch(type -> type.isAssignableFrom(Members.load(method.owner(), call.owner))));
    }

    private List<Callee> functionsOf(Callee method, MethodInsnNode call) {
        ValueUses uses = calls.usesIn(method);
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        int operands = Type.getArgumentTypes(call.desc).length + (isStatic ? 0 : 1);
        List<Callee> functions = new ArrayList<>();
        for (int i = 0; i < operands; i++) {
            for (AbstractInsnNode source : uses.operand(call, i)) {
                LambdaBody lambda = LambdaBody.madeBy(method.owner(), source);
                if (lambda != null) {
                    functions.add(target(method, lambda.call()));
                } else if (source.getOpcode() == Opcodes.NEW) {
                    functions.addAll(workOf(Members.load(method.owner(), ((TypeInsnNode) source).desc)));
                } else if (!method.is(Opcodes.ACC_STATIC) && source == uses.parameter(0)) {
                    functions.addAll(workOf(method.owner()));
                }
            }
        }
        return functions;
    }

    private List<Callee> workOf(Class<?> type) {
        return calls.lineage(type)
                .flatMap(owner -> calls.methodsOf(owner).stream())
                .filter(method -> method.code().name.matches("run|call|accept|apply|get"))
                .toList();
    }

    private List<Callee> calledBy(Callee method) {
        return callsIn(method)
                .filter(call -> !call.owner.startsWith("java/"))
                .map(call -> target(method, call))
                .filter(own::contains)
                .toList();
    }

    /** Null if there is no bytecode. */
    private Callee target(Callee caller, MethodInsnNode call) {
        return calls.named(Members.load(caller.owner(), call.owner), call.name, call.desc)
                .orElse(null);
    }

    /** With the bodies of its lambdas. */
    private static Stream<MethodInsnNode> callsIn(Callee method) {
        return Stream.of(method.code().instructions.toArray()).flatMap(instruction -> {
            LambdaBody lambda = LambdaBody.madeBy(method.owner(), instruction);
            return lambda != null
                    ? Stream.of(lambda.call())
                    : instruction instanceof MethodInsnNode call ? Stream.of(call) : Stream.empty();
        });
    }

    private static boolean emits(MethodInsnNode call) {
        return call.owner.equals(EMITTER) && call.name.equals("emit");
    }
}
