package io.rondo.engine.planned.analysis;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the names that a workflow gives to {@link Args#named}. A workflow may ask for a parameter after its first job has committed, or
 * only in some runs, so they are taken from its bytecode: that of its class, and of each class to which it passes its arguments.
 */
public final class NamedParameters {
    private static final String ARGS = Type.getInternalName(Args.class);

    private final CallGraph calls = new CallGraph();
    private final List<Class<?>> classes = new ArrayList<>();
    private final Set<String> named = new TreeSet<>();

    /** The texts such as {@code --fast}, with which the code may compare its arguments itself. */
    private final Set<String> spelt = new TreeSet<>();

    /** False if a name is computed, or the arguments go where they cannot be followed. */
    private boolean complete = true;

    private NamedParameters() {}

    /** @throws IllegalPlan if the workflow has named parameters, and an argument is certain to be none of them */
    public static void refuseUnknown(Class<?> workflow, List<String> arguments) {
        List<String> options =
                arguments.stream().filter(word -> word.matches("--[A-Za-z].*")).toList();
        if (options.isEmpty()) {
            return;
        }
        Class<?> owner = workflow.isHidden() ? workflow.getNestHost() : workflow;
        NamedParameters found = new NamedParameters();
        found.read(owner);
        for (String option : options) {
            String name = option.replaceFirst("=.*", "");
            if (found.complete
                    && !found.named.isEmpty()
                    && !found.named.contains(name)
                    && !found.spelt.contains(name)) {
                throw new IllegalPlan("The workflow " + owner.getSimpleName() + " has no parameter " + name
                        + ". It takes " + String.join(", ", found.named) + ".");
            }
        }
    }

    private void read(Class<?> workflow) {
        try {
            add(workflow);
            for (int i = 0; i < classes.size(); i++) {
                calls.methodsOf(classes.get(i)).forEach(this::read);
            }
            complete &= calls.unreadable().isEmpty();
        } catch (RuntimeException | LinkageError unreadable) {
            complete = false;
        }
    }

    private void add(Class<?> type) {
        calls.lineage(type).filter(level -> !classes.contains(level)).forEach(classes::add);
    }

    private void read(Callee method) {
        for (AbstractInsnNode instruction : method.code().instructions) {
            LambdaBody lambda = LambdaBody.madeBy(method.owner(), instruction);
            if (instruction instanceof LdcInsnNode load && load.cst instanceof String text && text.startsWith("--")) {
                spelt.add(text.replaceFirst("=.*", ""));
            } else if (lambda != null) {
                complete &=
                        !lambda.call().owner.equals(ARGS) || lambda.call().name.matches("get|optional|number");
                follow(method, lambda.call());
            } else if (instruction instanceof MethodInsnNode call && call.owner.equals(ARGS)) {
                readCallOfArgs(method, call);
            } else if (instruction instanceof MethodInsnNode call) {
                follow(method, call);
            }
        }
    }

    private void readCallOfArgs(Callee method, MethodInsnNode call) {
        if (call.name.equals("named")) {
            for (AbstractInsnNode name : calls.usesIn(method).operand(call, 1)) {
                if (name instanceof LdcInsnNode constant) {
                    named.add("--" + constant.cst);
                } else {
                    complete = false;
                }
            }
        } else if (call.name.equals("words") || (call.name.equals("get") && !followsConstant(call))) {
            // All words may go to a parser or to a job.
            complete &= calls.usesIn(method).operand(call, 0).stream()
                    .allMatch(args -> args instanceof MethodInsnNode source && source.name.equals("positional"));
        }
    }

    private static boolean followsConstant(MethodInsnNode call) {
        int opcode = call.getPrevious().getOpcode();
        return opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.BIPUSH;
    }

    private void follow(Callee caller, MethodInsnNode call) {
        if (!call.owner.equals(ARGS) && call.desc.contains("L" + ARGS + ";")) {
            Class<?> owner = Members.load(caller.owner(), call.owner);
            complete &= calls.named(owner, call.name, call.desc)
                    .filter(callee -> !callee.is(Opcodes.ACC_ABSTRACT))
                    .isPresent();
            add(owner);
        }
    }
}
