package io.rondo.engine.planned.analysis.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The control flow graph of a method, and the instructions that each branch controls. Nodes are instruction indexes. */
public final class ControlFlow {
    /**
     * What lies between a branch and its immediate post-dominator.
     *
     * @param arms for each successor, the instructions that it leads to before the join
     * @param assigned the local variables that the arms assign
     * @param leavesValue whether the arms leave a value on the stack, as those of {@code ?:} do
     * @param returnsAlike whether all returns in the arms name the same variable or constant
     */
    public record Fork(
            int branch, int join, List<BitSet> arms, BitSet assigned, boolean leavesValue, boolean returnsAlike) {}

    private static final String CONSTANT = "constant ";
    private static final Pattern EMPTY = Pattern.compile("java/util/\\w+\\.(of|empty\\w*)\\(\\)");

    private final InsnList code;
    private final int exit;
    private final BitSet[] successors;
    private final BitSet[] handlers;

    /** The successors, and an edge from the start of each try block to its handler. */
    private final BitSet[] edges;

    /** Of the operand stack before each instruction. */
    private final int[] heights;

    private final BitSet inLoop = new BitSet();
    private final List<Fork> forks = new ArrayList<>();

    /** The try blocks whose handlers may return, unlike those that only clean up or wrap the exception. */
    private final List<TryCatchBlockNode> recovering = new ArrayList<>();

    public ControlFlow(Callee method) {
        code = method.code().instructions;
        exit = code.size();
        successors = emptySets();
        handlers = emptySets();
        edges = emptySets();
        heights = new int[exit];
        Walker.toFixedPoint(method, List.of(), new Edges());
        for (TryCatchBlockNode block : method.code().tryCatchBlocks) {
            edges[code.indexOf(block.start)].set(code.indexOf(block.handler));
        }
        BitSet[] postDominators = postDominators();
        for (TryCatchBlockNode block : method.code().tryCatchBlocks) {
            if (block.type != null
                    && reached(successors, code.indexOf(block.handler), exit).stream()
                            .anyMatch(at -> Walker.isReturn(code.get(at)))) {
                recovering.add(block);
            }
        }
        for (int at = 0; at < exit; at++) {
            if (successors[at].cardinality() > 1) {
                forks.add(fork(at, nearest(at, postDominators)));
            }
        }
    }

    /** Notes the edges and the heights, for which all values are alike. */
    private final class Edges implements Walker.FlowRules<Boolean> {
        @Override
        public Boolean other() {
            return true;
        }

        @Override
        public Boolean merge(Boolean one, Boolean other) {
            return true;
        }

        @Override
        public Boolean apply(Operation<Boolean> operation) {
            return true;
        }

        @Override
        public void before(int at, StackFrame<Boolean> frame) {
            heights[at] = frame.height();
        }

        @Override
        public boolean edge(int from, int to, boolean toHandler) {
            (toHandler ? handlers : successors)[from].set(to);
            edges[from].or(successors[from]);
            if (!toHandler && to <= from) {
                inLoop.set(to, from + 1);
            }
            return false;
        }
    }

    private BitSet[] emptySets() {
        BitSet[] sets = new BitSet[exit];
        Arrays.setAll(sets, at -> new BitSet());
        return sets;
    }

    /** Paths that throw do not count, so a precondition does not control the rest of its method. */
    private BitSet[] postDominators() {
        BitSet[] sets = emptySets();
        for (int at = 0; at < exit; at++) {
            boolean returns = Walker.isReturn(code.get(at));
            sets[at].set(returns ? at : 0, returns ? at + 1 : exit + 1);
        }
        for (boolean changed = true; changed; ) {
            changed = false;
            for (int at = exit - 1; at >= 0; at--) {
                int before = sets[at].cardinality();
                for (int next : members(edges[at])) {
                    sets[at].and(sets[next]);
                }
                sets[at].set(at);
                changed |= sets[at].cardinality() != before;
            }
        }
        return sets;
    }

    private int nearest(int branch, BitSet[] postDominators) {
        for (int at : members(postDominators[branch])) {
            if (at < exit && postDominators[at].cardinality() == postDominators[branch].cardinality() - 1) {
                return at;
            }
        }
        return exit;
    }

    private Fork fork(int branch, int join) {
        List<BitSet> arms = new ArrayList<>();
        BitSet assigned = new BitSet();
        Set<Object> returned = new HashSet<>();
        for (int first : members(successors[branch])) {
            BitSet arm = reached(edges, first, join);
            arms.add(arm);
            for (int at : members(arm)) {
                AbstractInsnNode instruction = code.get(at);
                if (instruction instanceof VarInsnNode store && store.getOpcode() >= Opcodes.ISTORE) {
                    assigned.set(store.var);
                } else if (instruction instanceof IincInsnNode increment) {
                    assigned.set(increment.var);
                } else if (Walker.isReturn(instruction)) {
                    AbstractInsnNode operand = operandOf(instruction);
                    returned.add(operand instanceof VarInsnNode load ? (Object) load.var : constantOr(operand));
                }
            }
        }
        boolean alike =
                returned.size() == 1 && !(returned.iterator().next() instanceof Integer local && assigned.get(local));
        // Kotlin's ?: keeps the tested value on the stack, and replaces it in one arm.
        int kept = code.get(branch).getPrevious().getOpcode() == Opcodes.DUP ? 1 : 0;
        int height = heights[successors[branch].nextSetBit(0)] - kept;
        return new Fork(branch, join, arms, assigned, join < exit && heights[join] > height, alike);
    }

    /** A string that names the constant which an instruction gives, or else the instruction. */
    private static Object constantOr(AbstractInsnNode operand) {
        int opcode = operand.getOpcode();
        if (operand instanceof LdcInsnNode literal) {
            return literal.cst.getClass() + " " + literal.cst;
        } else if (operand instanceof IntInsnNode small && opcode != Opcodes.NEWARRAY) {
            return "int " + small.operand;
        } else if (operand instanceof MethodInsnNode call
                && opcode == Opcodes.INVOKESTATIC
                && EMPTY.matcher(call.owner + "." + call.name + call.desc).lookingAt()) {
            return call.owner + "." + call.name;
        }
        return opcode > Opcodes.NOP && opcode <= Opcodes.DCONST_1 ? CONSTANT + opcode : operand;
    }

    private static AbstractInsnNode operandOf(AbstractInsnNode returning) {
        AbstractInsnNode operand = returning.getPrevious();
        boolean boxes = operand instanceof MethodInsnNode call
                && call.name.equals("valueOf")
                && call.desc.startsWith(")Ljava/lang/", 2);
        return boxes ? operand.getPrevious() : operand;
    }

    private static BitSet reached(BitSet[] edges, int first, int join) {
        BitSet reached = new BitSet();
        BitSet open = new BitSet();
        for (int at = first; at >= 0 && at != join; at = open.nextSetBit(0)) {
            reached.set(at);
            open.or(edges[at]);
            open.andNot(reached);
            open.clear(join);
        }
        return reached;
    }

    public static int[] members(BitSet set) {
        int[] members = new int[set.cardinality()];
        for (int i = 0, at = -1; i < members.length; i++) {
            at = set.nextSetBit(at + 1);
            members[i] = at;
        }
        return members;
    }

    /** In the order of the code, so that an outer one precedes those within it. */
    public List<Fork> forks() {
        return forks;
    }

    /** The exception classes from which the method recovers at an instruction. */
    public List<String> caught(int at) {
        return recovering.stream()
                .filter(block -> handlers[at].get(code.indexOf(block.handler)))
                .map(block -> block.type)
                .toList();
    }

    public boolean isInLoop(int at) {
        return inLoop.get(at);
    }

    /** Whether a branch decides if it runs again. */
    public boolean endsLoop(int branch) {
        return forks.stream()
                .anyMatch(fork -> fork.branch == branch && fork.arms.stream().anyMatch(arm -> arm.get(branch)));
    }

    /** Whether the method can only return false from here on. */
    public boolean leadsToFalse(int from) {
        return resultsFrom(from).equals(Set.of(CONSTANT + Opcodes.ICONST_0));
    }

    /** Whether an instruction in one arm leads only to the constant that the other arm returns, unlike the rest of its arm. */
    public boolean endsLikeOtherArm(Fork fork, int at) {
        Set<Object> results = resultsFrom(at);
        int[] firsts = members(successors[fork.branch]);
        int own = fork.arms.get(0).get(at) ? 0 : 1;
        return firsts.length == 2
                && results.size() == 1
                && results.iterator().next() instanceof String
                && results.equals(resultsFrom(firsts[1 - own]))
                && !results.equals(resultsFrom(firsts[own]));
    }

    private Set<Object> resultsFrom(int from) {
        Set<Object> results = new HashSet<>();
        for (int at : members(reached(edges, from, exit))) {
            if (Walker.isReturn(code.get(at))) {
                AbstractInsnNode operand = operandOf(code.get(at));
                results.add(
                        operand instanceof VarInsnNode load && isNull(load.var, from)
                                ? CONSTANT + Opcodes.ACONST_NULL
                                : constantOr(operand));
            }
        }
        return results;
    }

    /** Whether an instruction runs only after a test has found a local variable to be null. */
    private boolean isNull(int local, int at) {
        return forks.stream().anyMatch(fork -> {
            AbstractInsnNode test = code.get(fork.branch);
            int arm = test.getOpcode() == Opcodes.IFNONNULL ? 0 : 1;
            return (arm == 0 || test.getOpcode() == Opcodes.IFNULL)
                    && test.getPrevious() instanceof VarInsnNode load
                    && load.var == local
                    && !fork.assigned.get(local)
                    && fork.arms.get(arm).get(at)
                    && !fork.arms.get(1 - arm).get(at);
        });
    }
}
