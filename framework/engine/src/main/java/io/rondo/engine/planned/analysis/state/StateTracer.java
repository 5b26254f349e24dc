package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.planned.analysis.LambdaBody;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.ControlFlow;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.StackFrame;
import io.rondo.engine.planned.analysis.code.Walker;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Interprets one call of a method, to learn the origins of what it returns and writes. */
final class StateTracer implements Walker.FlowRules<Traced> {
    private final Site call;
    private final StateUse function;
    private final Callee method;
    private final InsnList code;
    private final ControlFlow graph;
    private final Map<Integer, CellStates> states = new HashMap<>();

    /** The receivers of the calls of {@code isEmpty} in loops. */
    private final Map<AbstractInsnNode, Traced> askedIfEmpty = new HashMap<>();

    /** The instructions that run under a lock which all tasks share. */
    private final BitSet locked = new BitSet();

    private CellStates atExit;
    private boolean isSynchronized;
    private Traced result = Traced.NOTHING;

    StateTracer(Site call, Callee method) {
        this.call = call;
        this.function = call.function;
        this.method = method;
        this.code = method.code().instructions;
        this.graph = call.heap.graphOf(method);
    }

    Traced run(List<Traced> arguments) {
        isSynchronized =
                method.is(Opcodes.ACC_SYNCHRONIZED) && (method.is(Opcodes.ACC_STATIC) || isShared(arguments.get(0)));
        states.put(0, function.cells);
        Walker.toFixedPoint(method, arguments, this);
        function.cells = atExit == null ? states.get(0) : atExit;
        return result;
    }

    /** Whether all tasks would lock the same object: a class, or one in a static field. */
    private static boolean isShared(Traced monitor) {
        return monitor.objects().isEmpty() || monitor.objects().stream().anyMatch(object -> object.staticField != null);
    }

    private static boolean takesExclusiveLock(MethodInsnNode call) {
        return call.owner.startsWith("java/util/concurrent/locks/")
                && call.name.startsWith("lock")
                && !(call.getPrevious() instanceof MethodInsnNode before && before.name.equals("readLock"));
    }

    /** A lock is held in the try block that follows at once, whose handler releases it. */
    private void lockAfter(AbstractInsnNode locking) {
        List<TryCatchBlockNode> blocks = method.code().tryCatchBlocks;
        for (AbstractInsnNode next = locking.getNext();
                next != null && next.getOpcode() <= Opcodes.NOP;
                next = next.getNext()) {
            for (TryCatchBlockNode first : blocks) {
                if (first.start == next && first.type == null) {
                    blocks.stream()
                            .filter(part -> part.handler == first.handler)
                            .forEach(part -> locked.set(code.indexOf(part.start), code.indexOf(part.end)));
                }
            }
        }
    }

    @Override
    public boolean edge(int from, int to, boolean toHandler) {
        CellStates cells = toHandler ? states.get(from) : afterDraining(from, to);
        CellStates before = states.get(to);
        states.put(to, before == null ? cells : before.or(cells));
        return before == null || !before.covers(cells);
    }

    /** A loop that goes on until a container is empty leaves it so. */
    private CellStates afterDraining(int from, int to) {
        CellStates cells = function.cells;
        AbstractInsnNode jump = code.get(from);
        Traced container = askedIfEmpty.get(jump.getPrevious());
        if (container != null && jump.getOpcode() == (to == from + 1 ? Opcodes.IFEQ : Opcodes.IFNE)) {
            for (HeapObject object : container.objects()) {
                cells = cells.emptying(call.heap.element(object, Cell.CONTENT));
            }
        }
        return cells;
    }

    /** Where the arms of a branch meet, what they have assigned depends on its condition. */
    @Override
    public void before(int at, StackFrame<Traced> frame) {
        function.spend(call);
        function.cells = states.get(at);
        for (ControlFlow.Fork fork : graph.forks()) {
            if (fork.join() == at) {
                Set<Condition> condition = Set.of(conditionOf(fork));
                for (int local : ControlFlow.members(fork.assigned())) {
                    if (frame.local(local) != null) {
                        frame.setLocal(local, frame.local(local).from(condition));
                    }
                }
                if (fork.leavesValue()) {
                    frame.setTop(frame.top().from(condition));
                }
            }
        }
    }

    private Condition conditionOf(ControlFlow.Fork fork) {
        return call.inner(code.get(fork.branch())).condition;
    }

    private Site site(AbstractInsnNode instruction) {
        Site site = call.inner(instruction);
        if (site.method == null) {
            int at = code.indexOf(instruction);
            int next = instruction.getNext() == null
                    ? Opcodes.NOP
                    : instruction.getNext().getOpcode();
            site.method = method;
            site.index = at;
            site.caught = graph.caught(at);
            site.isInLoop |= graph.isInLoop(at);
            site.isLocked |= isSynchronized || locked.get(at);
            site.usesResult = next != Opcodes.POP && next != Opcodes.POP2;
            site.leadsToFalse = () -> graph.leadsToFalse(at) || call.leadsToFalse.getAsBoolean();
            site.endsLikeOtherArm = call.endsLikeOtherArm.or(test -> graph.forks().stream()
                    .anyMatch(fork -> conditionOf(fork) == test && graph.endsLikeOtherArm(fork, at)));
            for (ControlFlow.Fork fork : graph.forks()) {
                for (int arm = 0; fork.branch() < at && arm < fork.arms().size(); arm++) {
                    if (fork.arms().get(arm).get(at)) {
                        site.enter(conditionOf(fork).arm(arm));
                    }
                }
            }
        }
        return site;
    }

    @Override
    public Traced other() {
        return Traced.NOTHING;
    }

    @Override
    public Traced merge(Traced one, Traced other) {
        return one.or(other);
    }

    @Override
    public Traced apply(Operation<Traced> operation) {
        if (Walker.isReturn(operation.instruction())) {
            atExit = atExit == null ? function.cells : atExit.or(function.cells);
            operation.operands().forEach(value -> returns(operation.instruction(), value));
        }
        Traced value = evaluate(operation.instruction(), operation.operands());
        return operation.givesReference() ? value : new Traced(Set.of(), value.origins(), value.constant());
    }

    private void returns(AbstractInsnNode instruction, Traced value) {
        result = result.or(value);
        for (ControlFlow.Fork fork : graph.forks()) {
            if (!fork.returnsAlike() && fork.arms().stream().anyMatch(arm -> arm.get(code.indexOf(instruction)))) {
                result = result.from(Set.of(conditionOf(fork)));
            }
        }
    }

    private Traced evaluate(AbstractInsnNode instruction, List<Traced> operands) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode access) {
            return field(access, operands);
        } else if (instruction instanceof MethodInsnNode called) {
            if (takesExclusiveLock(called) && isShared(operands.get(0))) {
                lockAfter(called);
            }
            if (called.name.equals("isEmpty") && operands.size() == 1 && graph.isInLoop(code.indexOf(called))) {
                askedIfEmpty.put(called, operands.get(0));
            }
            return Dispatch.call(site(instruction), method.owner(), called, operands);
        } else if (opcode == Opcodes.INVOKEDYNAMIC) {
            return dynamic(site(instruction), LambdaBody.madeBy(method.owner(), instruction), operands);
        } else if ((opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD)
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)) {
            return element(site(instruction), operands);
        } else if (opcode == Opcodes.NEW
                || opcode == Opcodes.NEWARRAY
                || opcode == Opcodes.ANEWARRAY
                || opcode == Opcodes.MULTIANEWARRAY) {
            HeapObject made = site(instruction).made;
            made.type = opcode == Opcodes.NEW ? Members.load(method.owner(), ((TypeInsnNode) instruction).desc) : null;
            return Traced.of(made);
        } else if (opcode == Opcodes.CHECKCAST) {
            return operands.get(0);
        } else if (opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ICONST_5) {
            return new Traced(Set.of(), Set.of(), opcode - Opcodes.ICONST_0);
        } else if (opcode == Opcodes.ACONST_NULL
                || opcode == Opcodes.LCONST_0
                || opcode == Opcodes.FCONST_0
                || opcode == Opcodes.DCONST_0) {
            return new Traced(Set.of(), Set.of(), 0);
        }
        Traced value = Traced.NOTHING;
        for (Traced operand : operands) {
            value = value.from(operand.origins());
        }
        if (instruction instanceof JumpInsnNode || opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
            Condition condition = call.inner(instruction).condition;
            condition.origins.addAll(value.origins());
            condition.orders = (opcode >= Opcodes.IFLT && opcode <= Opcodes.IFLE)
                    || (opcode >= Opcodes.IF_ICMPLT && opcode <= Opcodes.IF_ICMPLE)
                    || (instruction.getPrevious() instanceof MethodInsnNode test
                            && test.name.matches("isAfter|isBefore|after|before"));
            condition.isOutsideLoops = !graph.isInLoop(code.indexOf(instruction));
            condition.isOfLoop = graph.endsLoop(code.indexOf(instruction));
            condition.isLimit = condition.orders
                    && (operands.size() == 2 || instruction.getPrevious().getOpcode() == Opcodes.LCMP);
            if (site(instruction).isInOwnCode()) {
                function.effects.tested.add(condition);
            }
        } else if (opcode == Opcodes.ATHROW) {
            function.effects.failure(site(instruction));
            for (HeapObject exception : operands.get(0).objects()) {
                if (site(instruction).catches(exception)) {
                    function.result.addAll(site(instruction).conditions());
                }
            }
        }
        if (opcode == Opcodes.MONITORENTER && isShared(operands.get(0))) {
            lockAfter(instruction);
        }
        return value;
    }

    private static Traced dynamic(Site site, LambdaBody body, List<Traced> operands) {
        if (body == null) {
            return Traced.NOTHING.from(site.within(operands));
        } else if (site.made.bodies.isEmpty()) {
            site.made.bodies = List.of(body);
        }
        site.made.captured = operands;
        return Traced.of(site.made);
    }

    private Traced field(FieldInsnNode access, List<Traced> operands) {
        Site site = site(access);
        Field field = Members.field(method.owner(), access);
        Traced owner = Modifier.isStatic(field.getModifiers())
                ? Traced.of(site.heap.staticsOf(field.getDeclaringClass()))
                : operands.get(0);
        Traced value = Traced.NOTHING.from(owner.originsOf(access.name));
        for (HeapObject object : owner.objects()) {
            Cell cell = site.heap.field(object, field);
            if (access.getOpcode() == Opcodes.GETFIELD || access.getOpcode() == Opcodes.GETSTATIC) {
                value = value.or(site.read(cell));
                if (!object.lasts() && object.type == null) {
                    value = value.or(Traced.of(object)); // an object that was made elsewhere stands for its parts too
                }
            } else if (owner.writesTo(object)) {
                site.write(cell, Cell.Change.ASSIGN, Traced.NOTHING, operands.get(operands.size() - 1));
            }
        }
        return value;
    }

    /** @param operands an array, an index, and for a store the element */
    private static Traced element(Site site, List<Traced> operands) {
        Traced array = operands.get(0);
        Traced index = operands.get(1);
        boolean isConstant = index.constant() != null && !site.isInLoop;
        Traced value = Traced.NOTHING
                .from(isConstant ? array.originsOf(index.constant().toString()) : array.origins())
                .from(index.origins());
        for (HeapObject object : array.objects()) {
            Cell all = site.heap.element(object, Cell.CONTENT);
            boolean isSingle = isConstant || object.isVariable();
            Cell cell = isConstant && !object.isVariable() ? site.heap.element(object, "[" + index.constant()) : all;
            if (operands.size() == 2) {
                all.isFetched = true;
                for (Cell read : isSingle ? List.of(cell, all) : object.cells.values()) {
                    value = value.or(site.read(read));
                }
            } else if (array.writesTo(object)) {
                // A loop that goes on from a fresh first element fills a table.
                if (!isSingle
                        && site.isInLoop
                        && !Collections.disjoint(object.cells.values(), site.function.cells.overwritten())) {
                    site.caller.refill(all);
                }
                site.write(cell, isSingle ? Cell.Change.ASSIGN : Cell.Change.PUT, index, operands.get(2));
            }
            if (all.isBuffer) {
                object.cells.values().forEach(each -> each.isBuffer = true);
            }
        }
        return value;
    }
}
