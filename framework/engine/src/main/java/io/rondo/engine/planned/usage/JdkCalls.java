package io.rondo.engine.planned.usage;

import io.rondo.api.Program;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.usage.code.Callee;
import io.rondo.engine.planned.usage.code.UnknownCode;
import io.rondo.engine.planned.usage.code.ValueUses;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Lists what a program's own code calls of the JDK in a task: in {@code define}, as far as {@link ClockReads} follows it, and in the
 * steps, as far as {@link ReachableCode} does. For one thread.
 */
public record JdkCalls(Class<? extends Program> program, PlanEffects effects) {
    /** A call, or a reference to a method. */
    public static final class Call {
        private final Callee caller;
        private final AbstractInsnNode instruction;
        private final MethodInsnNode called;

        private Call(Callee caller, AbstractInsnNode instruction, MethodInsnNode called) {
            this.caller = caller;
            this.instruction = instruction;
            this.called = called;
        }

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

    /** In the order of the code, beginning with {@code define}. */
    public List<Call> find() {
        Set<Callee> methods = new LinkedHashSet<>(ClockReads.definingMethods(program));
        methods.addAll(effects.ownMethods());
        List<Call> calls = new ArrayList<>();
        for (Callee method : methods) {
            String owner = method.owner().getName();
            if (owner.startsWith(program.getName()) || !owner.startsWith("io.rondo.")) {
                for (AbstractInsnNode instruction : method.code().instructions) {
                    LambdaBody reference = LambdaBody.madeBy(method.owner(), instruction);
                    AbstractInsnNode called = reference == null ? instruction : reference.call();
                    if (called instanceof MethodInsnNode call && call.owner.startsWith("java/")) {
                        calls.add(new Call(method, instruction, call));
                    }
                }
            }
        }
        return calls;
    }
}
