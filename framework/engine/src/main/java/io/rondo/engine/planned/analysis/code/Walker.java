package io.rondo.engine.planned.analysis.code;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * The abstract interpreter of all analyses. It moves values through the stack and the local variables, and follows the
 * flow of control. An analysis supplies the values {@code V}, which are never null, and a rule for the result of each
 * {@link Operation}. A rule gives up by throwing {@link UnknownCode}. There are two ways to walk:
 *
 * <ul>
 *   <li>{@link #toFixedPoint} is Kildall's worklist algorithm. It keeps one frame for each instruction, merges frames
 *       where paths meet, and repeats an instruction whenever its frame has changed. It covers loops and handlers, and
 *       tells what a value may be on some path. A rule follows a call by walking the callee.
 *   <li>{@link #eachPath} is symbolic execution. It never merges, so it tells what holds together on one path, through
 *       calls too. Paths multiply, so it has a budget. It enters no handlers.
 * </ul>
 */
public final class Walker {
    /** The rules for {@link #toFixedPoint}. Instructions are numbered by their index in the method. */
    public interface FlowRules<V> {
        /** The value of a caught exception, and of a parameter for which no argument is given. */
        V other();

        /** A value that stands for both. Repeated merging must come to rest, as {@code equals} sees it. */
        V merge(V one, V other);

        /** The operation's result, which is ignored if the instruction has none. */
        V apply(Operation<V> operation);

        /** Called before each instruction, also one that only moves values. It may change the frame. */
        default void before(int at, StackFrame<V> frame) {}

        /** Called for each edge after its instruction. Returns whether facts outside the frame have changed at its end. */
        default boolean edge(int from, int to, boolean toHandler) {
            return false;
        }

        /** An empty worklist. In the order of the code, both arms of a branch are done before what follows them. */
        default Queue<Integer> worklist() {
            return new PriorityQueue<>();
        }
    }

    /** The rules for {@link #eachPath}, which keep facts {@code F} about each path. */
    public interface PathRules<V, F> {
        /** The ways in which a path goes on after its next operation; none if it ends there. */
        List<Path<V, F>> apply(Operation<V> operation, Path<V, F> path);

        /** Called after each jump and call. Returns false once the budget is spent. */
        boolean spend();

        /** The first call has returned. The result is null if there is none. */
        void returned(V result, F facts);

        /** A path cannot be followed further, so anything may happen on it. */
        void lost(F facts);
    }

    private Walker() {}

    public static <V> void toFixedPoint(Callee method, List<V> arguments, FlowRules<V> rules) {
        InsnList code = method.code().instructions;
        UnknownCode.require(code.size() > 0);
        List<StackFrame<V>> frames = new ArrayList<>(Collections.nCopies(code.size(), null));
        frames.set(0, new StackFrame<>(method, arguments, rules.other()));
        Queue<Integer> open = rules.worklist();
        open.add(0);
        while (!open.isEmpty()) {
            int at = open.remove();
            StackFrame<V> frame = new StackFrame<>(frames.get(at));
            rules.before(at, frame);
            Operation<V> operation = frame.take(code.get(at));
            if (operation != null) {
                frame.give(code.get(at), rules.apply(operation));
            }
            List<AbstractInsnNode> targets = successors(code.get(at));
            int firstHandler = targets.size();
            for (TryCatchBlockNode block : method.code().tryCatchBlocks) {
                if (code.indexOf(block.start) <= at && at < code.indexOf(block.end)) {
                    targets.add(block.handler);
                }
            }
            for (int i = 0; i < targets.size(); i++) {
                int to = code.indexOf(targets.get(i));
                StackFrame<V> arriving =
                        i < firstHandler ? frame : frames.get(at).catching(rules.other());
                if (i >= firstHandler) { // as in ASM's analyser, a handler also sees the frame after the instruction
                    arriving.merge(frame.catching(rules.other()), rules);
                }
                boolean changed = rules.edge(at, to, i >= firstHandler);
                if (frames.get(to) == null) {
                    frames.set(to, new StackFrame<>(arriving));
                    open.add(to);
                } else if ((frames.get(to).merge(arriving, rules) || changed) && !open.contains(to)) {
                    open.add(to);
                }
            }
        }
    }

    private static List<AbstractInsnNode> successors(AbstractInsnNode instruction) {
        List<AbstractInsnNode> next = new ArrayList<>();
        int opcode = instruction.getOpcode();
        if (opcode == Opcodes.TABLESWITCH) {
            next.add(((TableSwitchInsnNode) instruction).dflt);
            next.addAll(((TableSwitchInsnNode) instruction).labels);
        } else if (opcode == Opcodes.LOOKUPSWITCH) {
            next.add(((LookupSwitchInsnNode) instruction).dflt);
            next.addAll(((LookupSwitchInsnNode) instruction).labels);
        } else if (opcode != Opcodes.GOTO && opcode != Opcodes.ATHROW && !isReturn(instruction)) {
            next.add(instruction.getNext());
        }
        if (instruction instanceof JumpInsnNode jump) {
            next.add(jump.label);
        }
        return next;
    }

    /** Follows a call, depth first. Each path ends in a rule: it is dropped, returns, or is lost. */
    public static <V, F> void eachPath(
            Class<?> caller, MethodInsnNode call, List<V> arguments, F facts, PathRules<V, F> rules) {
        Operation<V> first = new Operation<>(
                caller, call, arguments, Type.getReturnType(call.desc).getSort() >= Type.ARRAY);
        Deque<Path<V, F>> open = new ArrayDeque<>();
        open.push(new Path<>(null, null, first, null, facts));
        while (!open.isEmpty()) {
            Path<V, F> path = open.pop();
            try {
                if (path.operation == null) {
                    rules.returned(path.result, path.facts);
                    continue;
                }
                AbstractInsnNode at = path.operation.instruction();
                UnknownCode.require(at.getOpcode() != Opcodes.TABLESWITCH && at.getOpcode() != Opcodes.LOOKUPSWITCH);
                List<Path<V, F>> ways = rules.apply(path.operation, path);
                for (int i = ways.size() - 1; i >= 0; i--) {
                    if ((at instanceof JumpInsnNode || at instanceof MethodInsnNode) && !rules.spend()) {
                        rules.lost(ways.get(i).facts);
                    } else {
                        open.push(ways.get(i));
                    }
                }
            } catch (RuntimeException | LinkageError unknown) {
                rules.lost(path.facts);
            }
        }
    }

    public static boolean isReturn(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= Opcodes.IRETURN && instruction.getOpcode() <= Opcodes.RETURN;
    }

    /** A path that has come to an operation. Immutable: each way to go on gives a new path. */
    public static final class Path<V, F> {
        /** Waits at the call of the present method. Null, like the frame, outside the first call. */
        private final Path<V, F> caller;

        private final StackFrame<V> frame;
        /** Null once the first call has returned its result. */
        private final Operation<V> operation;

        private final V result;
        private final F facts;

        private Path(Path<V, F> caller, StackFrame<V> frame, Operation<V> operation, V result, F facts) {
            this.caller = caller;
            this.frame = frame;
            this.operation = operation;
            this.result = result;
            this.facts = facts;
        }

        public F facts() {
            return facts;
        }

        public Path<V, F> with(F newFacts) {
            return new Path<>(caller, frame, operation, result, newFacts);
        }

        /** Goes on with the operation's result, or with null for none. A constructor's result replaces the new object. */
        public Path<V, F> next(V value) {
            AbstractInsnNode at = operation.instruction();
            if (frame == null) {
                return new Path<>(null, null, null, value, facts);
            }
            StackFrame<V> after = new StackFrame<>(frame);
            if (value != null && at instanceof MethodInsnNode call && call.name.equals("<init>")) {
                after.setTop(value);
            }
            after.give(at, value);
            return from(at.getNext(), after, caller);
        }

        /** At a jump: goes on at its target, or after it. */
        public Path<V, F> jump(boolean taken) {
            JumpInsnNode jump = (JumpInsnNode) operation.instruction();
            return from(taken ? jump.label : jump.getNext(), new StackFrame<>(frame), caller);
        }

        /** Whether its method has a handler, which no path enters. */
        public boolean mayCatch() {
            return frame != null && !frame.method.code().tryCatchBlocks.isEmpty();
        }

        /** At a jump: whether it closes a loop. */
        public boolean jumpsBack() {
            InsnList code = frame.method.code().instructions;
            return code.indexOf(((JumpInsnNode) operation.instruction()).label) < code.indexOf(operation.instruction());
        }

        /** At a call: goes on in the callee. */
        public Path<V, F> enter(Callee callee) {
            return enter(callee, operation.operands());
        }

        /** The same with other arguments, as the body of a lambda gets them. */
        public Path<V, F> enter(Callee callee, List<V> arguments) {
            return from(callee.code().instructions.getFirst(), new StackFrame<>(callee, arguments, null), this);
        }

        /** At a return: goes on in the caller. */
        public Path<V, F> leave() {
            return caller.with(facts).next(operation.operand(0));
        }

        private Path<V, F> from(AbstractInsnNode first, StackFrame<V> own, Path<V, F> waiting) {
            for (AbstractInsnNode at = first; ; at = at.getNext()) {
                Operation<V> next = own.take(at);
                if (next != null) {
                    return new Path<>(waiting, own, next, null, facts);
                }
            }
        }
    }
}
