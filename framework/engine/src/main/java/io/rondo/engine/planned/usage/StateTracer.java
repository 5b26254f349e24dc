package io.rondo.engine.planned.usage;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;

/** Interprets one call of a method, to learn the origins of what it returns and writes. */
final class StateTracer extends Interpreter<Traced> implements Opcodes {
    /** Knows the size of each instruction's result. */
    private static final BasicInterpreter TYPES = new BasicInterpreter();

    private final Site call;
    private final StateUse function;
    private final Callee method;
    private final InsnList code;
    private final ControlFlow graph;
    private final Map<Integer, Frame<Traced>> frames = new HashMap<>();
    private final Map<Integer, CellStates> states = new HashMap<>();
    private final BitSet open = new BitSet();
    private boolean locks;
    private Traced result = Traced.NOTHING;

    StateTracer(Site call, Callee method) throws AnalyzerException {
        super(ASM9);
        this.call = call;
        this.function = call.function;
        this.method = method;
        this.code = method.code().instructions;
        this.graph = call.heap.graphOf(method);
        this.locks = method.is(ACC_SYNCHRONIZED);
    }

    Traced run(List<? extends Traced> arguments) throws AnalyzerException {
        CellStates atExit = null;
        flowTo(0, entry(arguments), function.cells);
        for (int at = 0; at >= 0; at = open.nextSetBit(0)) {
            open.clear(at);
            function.spend(call);
            function.cells = states.get(at);
            for (int handler : graph.handlers(at)) {
                Frame<Traced> caught = new Frame<>(frames.get(at));
                caught.clearStack();
                caught.push(Traced.NOTHING);
                flowTo(handler, caught, function.cells);
            }
            Frame<Traced> frame = new Frame<>(frames.get(at));
            join(at, frame);
            if (code.get(at).getOpcode() >= 0) {
                frame.execute(code.get(at), this);
            }
            if (ControlFlow.isReturn(code.get(at))) {
                atExit = atExit == null ? function.cells : atExit.or(function.cells);
            }
            for (int next : graph.successors(at)) {
                flowTo(next, frame, function.cells);
            }
        }
        function.cells = atExit == null ? states.get(0) : atExit;
        return result;
    }

    private Frame<Traced> entry(List<? extends Traced> arguments) {
        Frame<Traced> frame = new Frame<>(method.code().maxLocals, method.code().maxStack);
        for (int local = 0; local < frame.getLocals(); local++) {
            frame.setLocal(local, Traced.NOTHING);
        }
        Type[] types = Type.getArgumentTypes(method.code().desc);
        int receivers = method.is(ACC_STATIC) ? 0 : 1;
        for (int i = 0, local = 0; i < receivers + types.length; i++) {
            int size = i < receivers ? 1 : types[i - receivers].getSize();
            frame.setLocal(local, arguments.get(i).sized(size));
            local += size;
        }
        return frame;
    }

    private void flowTo(int next, Frame<Traced> frame, CellStates cells) throws AnalyzerException {
        CellStates before = states.get(next);
        states.put(next, before == null ? cells : before.or(cells));
        if (before == null) {
            frames.put(next, new Frame<>(frame));
            open.set(next);
        } else if (frames.get(next).merge(frame, this)
                || !cells.overwritten().containsAll(before.overwritten())
                || !before.changed().containsAll(cells.changed())) {
            open.set(next);
        }
    }

    /** Where the arms of a branch meet, what they have assigned depends on its condition. */
    private void join(int at, Frame<Traced> frame) {
        for (ControlFlow.Fork fork : graph.forks()) {
            if (fork.join() == at) {
                Set<Condition> condition = Set.of(conditionOf(fork));
                for (int local : ControlFlow.members(fork.assigned())) {
                    frame.setLocal(local, frame.getLocal(local).from(condition));
                }
                if (fork.leavesValue()) {
                    frame.push(frame.pop().from(condition));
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
            int next =
                    instruction.getNext() == null ? NOP : instruction.getNext().getOpcode();
            site.method = method;
            site.caught = graph.caught(at);
            site.isInLoop |= graph.isInLoop(at);
            site.isLocked |= locks;
            site.usesResult = next != POP && next != POP2;
            site.leadsToFalse = () -> graph.leadsToFalse(at) || call.leadsToFalse.getAsBoolean();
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
    public Traced newValue(Type type) {
        return Traced.NOTHING;
    }

    @Override
    public Traced merge(Traced one, Traced other) {
        return one.or(other);
    }

    @Override
    public Traced copyOperation(AbstractInsnNode instruction, Traced value) {
        return value;
    }

    @Override
    public Traced newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        return execute(instruction, List.of(), TYPES.newOperation(instruction));
    }

    @Override
    public Traced unaryOperation(AbstractInsnNode instruction, Traced value) throws AnalyzerException {
        return execute(instruction, List.of(value), TYPES.unaryOperation(instruction, null));
    }

    @Override
    public Traced binaryOperation(AbstractInsnNode instruction, Traced first, Traced second) throws AnalyzerException {
        return execute(instruction, List.of(first, second), TYPES.binaryOperation(instruction, null, null));
    }

    @Override
    public Traced ternaryOperation(AbstractInsnNode instruction, Traced array, Traced index, Traced element)
            throws AnalyzerException {
        return execute(instruction, List.of(array, index, element), null);
    }

    @Override
    public Traced naryOperation(AbstractInsnNode instruction, List<? extends Traced> operands)
            throws AnalyzerException {
        return execute(instruction, List.copyOf(operands), TYPES.naryOperation(instruction, null));
    }

    @Override
    public void returnOperation(AbstractInsnNode instruction, Traced value, Traced expected) {
        result = result.or(value);
        for (ControlFlow.Fork fork : graph.forks()) {
            if (!fork.returnsAlike() && fork.arms().stream().anyMatch(arm -> arm.get(code.indexOf(instruction)))) {
                result = result.from(Set.of(conditionOf(fork)));
            }
        }
    }

    /** @param type of the result; null if there is none */
    private Traced execute(AbstractInsnNode instruction, List<Traced> operands, BasicValue type)
            throws AnalyzerException {
        try {
            Traced value = evaluate(instruction, operands);
            return type == null
                    ? null
                    : new Traced(
                            type.getSize(),
                            type.isReference() ? value.objects() : Set.of(),
                            value.origins(),
                            value.constant());
        } catch (ReflectiveOperationException e) {
            throw new AnalyzerException(instruction, e.toString(), e);
        }
    }

    private Traced evaluate(AbstractInsnNode instruction, List<Traced> operands)
            throws AnalyzerException, ReflectiveOperationException {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode access) {
            return field(access, operands);
        } else if (instruction instanceof MethodInsnNode called) {
            locks |= called.owner.startsWith("java/util/concurrent/locks/");
            return Dispatch.call(site(instruction), method.owner(), called, operands);
        } else if (opcode == INVOKEDYNAMIC) {
            return dynamic(site(instruction), LambdaBody.madeBy(method.owner(), instruction), operands);
        } else if ((opcode >= IALOAD && opcode <= SALOAD) || (opcode >= IASTORE && opcode <= SASTORE)) {
            return element(site(instruction), operands);
        } else if (opcode == NEW || opcode == NEWARRAY || opcode == ANEWARRAY || opcode == MULTIANEWARRAY) {
            HeapObject made = site(instruction).made;
            made.type = opcode == NEW ? ReachableCode.load(method.owner(), ((TypeInsnNode) instruction).desc) : null;
            return Traced.of(made);
        } else if (opcode == CHECKCAST) {
            return operands.get(0);
        } else if (opcode >= ICONST_0 && opcode <= ICONST_5) {
            return new Traced(1, Set.of(), Set.of(), opcode - ICONST_0);
        } else if (opcode == ACONST_NULL || opcode == LCONST_0 || opcode == FCONST_0 || opcode == DCONST_0) {
            return new Traced(1, Set.of(), Set.of(), 0);
        }
        Traced value = Traced.NOTHING;
        for (Traced operand : operands) {
            value = value.from(operand.origins());
        }
        if (instruction instanceof JumpInsnNode || opcode == TABLESWITCH || opcode == LOOKUPSWITCH) {
            Condition condition = call.inner(instruction).condition;
            condition.origins.addAll(value.origins());
            condition.orders = (opcode >= IFLT && opcode <= IFLE)
                    || (opcode >= IF_ICMPLT && opcode <= IF_ICMPLE)
                    || (instruction.getPrevious() instanceof MethodInsnNode test
                            && test.name.matches("isAfter|isBefore|after|before"));
        } else if (opcode == ATHROW) {
            for (HeapObject exception : operands.get(0).objects()) {
                if (site(instruction).catches(exception)) {
                    function.result.addAll(site(instruction).conditions());
                }
            }
        }
        locks |= opcode == MONITORENTER;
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

    private Traced field(FieldInsnNode access, List<Traced> operands) throws ReflectiveOperationException {
        Site site = site(access);
        Field field = ReachableCode.field(ReachableCode.load(method.owner(), access.owner), access.name);
        Traced owner = Modifier.isStatic(field.getModifiers())
                ? Traced.of(site.heap.staticsOf(field.getDeclaringClass()))
                : operands.get(0);
        Traced value = Traced.NOTHING.from(owner.originsOf(access.name));
        for (HeapObject object : owner.objects()) {
            Cell cell = site.heap.field(object, field);
            if (access.getOpcode() == GETFIELD || access.getOpcode() == GETSTATIC) {
                value = value.or(site.read(cell));
                if (!object.lasts() && object.type == null) {
                    value = value.or(Traced.of(object)); // an object that was made elsewhere stands for its parts too
                }
            } else if (owner.writesTo(object)) {
                Traced written = operands.get(operands.size() - 1);
                boolean counts = site.within(List.of(written)).contains(cell);
                site.write(cell, Cell.Change.ASSIGN, Traced.NOTHING, written, counts || object.isVariable());
            }
        }
        return value;
    }

    /** @param operands an array, an index, and for a store the element */
    private static Traced element(Site site, List<Traced> operands) throws ReflectiveOperationException {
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
                Traced written = operands.get(2);
                // A loop that goes on from a fresh first element fills a table.
                all.isBuffer |= !isSingle
                        && site.isInLoop
                        && !Collections.disjoint(object.cells.values(), site.function.cells.overwritten());
                site.write(
                        cell,
                        isSingle ? Cell.Change.ASSIGN : Cell.Change.PUT,
                        index,
                        written,
                        object.isVariable() || written.origins().contains(cell));
            }
            if (all.isBuffer) {
                object.cells.values().forEach(each -> each.isBuffer = true);
            }
        }
        return value;
    }
}
