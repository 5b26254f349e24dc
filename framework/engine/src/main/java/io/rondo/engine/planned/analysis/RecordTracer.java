package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.data.bytecode.RowClassWriter;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.Walker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Follows one record through a method and those that it is passed to, and collects the fields that are read.
 *
 * <p>It is an analysis of data flow that marks each local variable and each place of the operand stack which may hold
 * the record. A few instructions are known to be harmless on a marked value. With any other, such as a store into a
 * field, the record escapes: code that is not seen could read any component. {@link UnknownCode} says so.
 *
 * <p>A call is followed once for each argument that is marked. Methods of Object and the JDK have no bytecode here, so
 * that the record escapes into all but a few that are listed.
 */
final class RecordTracer {
    private static final int MAX_DEPTH = 16;
    private static final int MAX_METHODS = 1_000;

    /** @param level of the {@linkplain Subject#typeAt record or holder} that it may be; negative if it is neither */
    private record Kind(int level) {
        static final Kind RECORD = new Kind(0);
        /** It is certainly {@code this}, in a method of an object whose exact class is known. */
        static final Kind SELF = new Kind(-1);

        static final Kind OTHER = new Kind(-2);

        boolean isMarked() {
            return level >= 0;
        }
    }

    /** The methods of {@link java.util.Objects} that only test their first argument for null, and may return it. */
    private static final Set<String> NULL_TESTS = Set.of("requireNonNull", "requireNonNullElse", "isNull", "nonNull");

    private final CallGraph calls;
    private final Subject subject;
    private final AskedColumns asked;
    private final Class<?> record;
    private final String recordName;
    private final Map<String, Integer> fields = new HashMap<>();
    private final BitSet read = new BitSet();
    private final BitSet wrapped = new BitSet();

    /** The classes by which an instruction may name its fields. */
    private final Set<String> owners = new HashSet<>();

    /** What a method may return, by the method, the argument with its kind, and the class of its receiver. */
    private final Map<List<Object>, Kind> returning = new HashMap<>();

    private final Set<List<Object>> underWay = new HashSet<>();
    private int depth;
    private boolean hasHandlers;
    private boolean hasIgnored;

    RecordTracer(CallGraph calls, Subject subject, AskedColumns asked) {
        this.asked = asked;
        this.calls = calls;
        this.subject = subject;
        this.record = subject.record();
        this.recordName = Type.getInternalName(record);
        for (Component component : Component.allOf(record)) {
            fields.put(component.name(), fields.size());
        }
        for (Class<?> owner = record; owner != null; owner = owner.getSuperclass()) {
            owners.add(Type.getInternalName(owner));
        }
    }

    /** The components that the methods followed so far read. */
    BitSet read() {
        return read;
    }

    /** The components of the {@linkplain Subject#result result} that may be the record. */
    BitSet wrapped() {
        return wrapped;
    }

    /**
     * Follows the subject into a call, and returns whether the result may be the record or its holder.
     *
     * @param argument which one may be the record; a receiver is number 0
     * @param receiver the exact class of the receiver; null if it is not known
     */
    boolean follow(Class<?> caller, MethodInsnNode call, int argument, Class<?> receiver) {
        return finish(follow(caller, call, argument, given(), receiver));
    }

    /** The same for a method that is already found; null stands for one that was not. */
    boolean follow(Callee callee, int argument, Class<?> receiver) {
        return finish(follow(callee, argument, given(), receiver));
    }

    private Kind follow(Class<?> caller, MethodInsnNode call, int argument, Kind kind, Class<?> receiver) {
        boolean onRecord = argument == 0 && call.getOpcode() != Opcodes.INVOKESTATIC;
        if (argument == 0 && call.owner.equals("java/util/Objects") && NULL_TESTS.contains(call.name)) {
            return call.desc.endsWith(")Z") ? Kind.OTHER : kind;
        }
        if (onRecord && asked != null) {
            asked.note(call);
            return Kind.OTHER;
        }
        if (onRecord && call.name.equals("getClass") && call.desc.equals("()Ljava/lang/Class;")) {
            return Kind.OTHER;
        }
        if (onRecord
                && record.isRecord()
                && call.owner.equals(recordName)
                && call.desc.startsWith("()")
                && fields.containsKey(call.name)) {
            read.set(fields.get(call.name)); // an accessor
            return Kind.OTHER;
        }
        if (onRecord && kind.equals(Kind.RECORD) && GeneratedClass.of(record).isPresent()) {
            read.set(askedColumn(call));
            return Kind.OTHER;
        }
        if (makesResult(call)) {
            wrapped.set(argument - 1);
            return Kind.OTHER;
        }
        Class<?> exact = subject.typeAt(kind.level);
        return follow(
                calls.target(caller, call, onRecord ? exact : receiver), argument, kind, onRecord ? null : receiver);
    }

    private Kind follow(Callee callee, int argument, Kind kind, Class<?> receiver) {
        UnknownCode.require(callee != null && depth < MAX_DEPTH && returning.size() < MAX_METHODS);
        List<Object> key = List.of(callee, argument, kind, receiver == null ? "" : receiver);
        // A recursive call reads nothing that the call under way will not find, and is assumed to return the record.
        // One that is given a holder could return any level.
        Kind known = returning.putIfAbsent(key, kind);
        if (known != null) {
            UnknownCode.require(kind.level == 0 || !underWay.contains(key));
            return known;
        }
        List<Kind> arguments = new ArrayList<>(Collections.nCopies(argument + 1, Kind.OTHER));
        arguments.set(0, receiver == null || callee.is(Opcodes.ACC_STATIC) ? Kind.OTHER : Kind.SELF);
        arguments.set(argument, kind);
        Marks marks = new Marks(receiver);
        hasHandlers |= !callee.code().tryCatchBlocks.isEmpty();
        depth++;
        underWay.add(key);
        Walker.toFixedPoint(callee, arguments, marks);
        underWay.remove(key);
        depth--;
        returning.put(key, marks.returned);
        return marks.returned;
    }

    /** The component of a generated row that {@code get("name")} or {@code get("name", Type.class)} reads. */
    private int askedColumn(MethodInsnNode call) {
        UnknownCode.require(call.name.equals("get"));
        Object first = AskedColumns.firstOfConstants(call);
        UnknownCode.require(
                first instanceof String name && RowClassWriter.isComponentName(name) && fields.containsKey(name));
        return fields.get((String) first);
    }

    private Kind given() {
        return new Kind(subject.holders().size());
    }

    /** An exception that was ignored must not be caught, since its message could then reach a result. */
    private boolean finish(Kind returned) {
        UnknownCode.require(!(hasIgnored && hasHandlers));
        return returned.isMarked();
    }

    /** Whether the function is this constructor of its result, or ends with it. */
    private boolean makesResult(MethodInsnNode call) {
        return subject.result() != null
                && call.name.equals("<init>")
                && call.owner.equals(Type.getInternalName(subject.result()))
                && call.desc.equals(ConstructorUse.callOf(subject.result()).desc)
                && (depth == 0
                        || (depth == 1
                                && !hasHandlers
                                && call.getNext() != null
                                && call.getNext().getOpcode() == Opcodes.ARETURN));
    }

    /** Whether the code goes straight on to a {@code throw}, or makes the argument of {@code orElseThrow}. */
    private static boolean preparesThrow(AbstractInsnNode instruction) {
        if (instruction instanceof InvokeDynamicInsnNode
                && instruction.getNext() instanceof MethodInsnNode call
                && call.owner.startsWith("java/util/Optional")
                && call.name.equals("orElseThrow")) {
            return true;
        }
        AbstractInsnNode at = instruction;
        while (at.getOpcode() != Opcodes.ATHROW
                && !(at instanceof JumpInsnNode)
                && !Walker.isReturn(at)
                && at.getOpcode() != Opcodes.TABLESWITCH
                && at.getOpcode() != Opcodes.LOOKUPSWITCH) {
            at = at.getNext();
        }
        return at.getOpcode() == Opcodes.ATHROW;
    }

    /** The rules for one method. */
    private final class Marks implements Walker.FlowRules<Kind> {
        private final Class<?> self;
        private Kind returned = Kind.OTHER;

        Marks(Class<?> self) {
            this.self = self;
        }

        /** Depth first. The order decides where a cycle of calls is entered, and at which depth a method is first met. */
        @Override
        public Queue<Integer> worklist() {
            return Collections.asLifoQueue(new ArrayDeque<>());
        }

        @Override
        public Kind other() {
            return Kind.OTHER;
        }

        @Override
        public Kind merge(Kind one, Kind other) {
            UnknownCode.require(one.equals(other) || !one.isMarked() || !other.isMarked());
            return one.isMarked() || one.equals(other) ? one : other.isMarked() ? other : Kind.OTHER;
        }

        @Override
        public Kind apply(Operation<Kind> operation) {
            Kind result = Kind.OTHER;
            for (int i = 0; i < operation.operands().size(); i++) {
                if (operation.operand(i).isMarked()) {
                    result = merge(result, takes(operation, i));
                }
            }
            return operation.givesReference() ? result : Kind.OTHER;
        }

        /** For a marked operand. Returns what the result may be. */
        private Kind takes(Operation<Kind> operation, int operand) {
            Kind kind = operation.operand(operand);
            if (subject.unlessThrown() && preparesThrow(operation.instruction())) {
                hasIgnored = true;
                return Kind.OTHER;
            }
            if (operation.instruction() instanceof MethodInsnNode call) {
                boolean onSelf = call.getOpcode() != Opcodes.INVOKESTATIC
                        && operation.operand(0).equals(Kind.SELF);
                return follow(operation.owner(), call, operand, kind, onSelf ? self : null);
            }
            if (operand == 0 && operation.opcode() >= Opcodes.IASTORE && operation.opcode() <= Opcodes.SASTORE) {
                return Kind.OTHER; // an array is not the record
            }
            switch (operation.opcode()) {
                case Opcodes.GETFIELD -> {
                    return readField((FieldInsnNode) operation.instruction(), kind);
                }
                case Opcodes.ARETURN -> returned = merge(returned, kind);
                case Opcodes.CHECKCAST, Opcodes.IFNULL, Opcodes.IFNONNULL, Opcodes.INSTANCEOF -> {}
                default ->
                    UnknownCode.require(
                            switchesOnTypes(operation.instruction()) || onlyReadsInLambda(operation, operand));
            }
            return operation.opcode() == Opcodes.CHECKCAST ? kind : Kind.OTHER;
        }

        /** A lambda can only give what it captures to its body, unless it is serializable. A bean could change meanwhile. */
        private boolean onlyReadsInLambda(Operation<Kind> operation, int operand) {
            LambdaBody body = LambdaBody.madeBy(operation.owner(), operation.instruction());
            if (body == null
                    || !record.isRecord()
                    || body.call().name.equals("<init>")
                    || !((InvokeDynamicInsnNode) operation.instruction())
                            .bsm
                            .getName()
                            .equals("metafactory")) {
                return false;
            }
            hasHandlers = true; // whoever calls the lambda may have some
            return !follow(body.host(), body.call(), operand, operation.operand(operand), null)
                    .isMarked();
        }

        private Kind readField(FieldInsnNode field, Kind of) {
            if (owners.contains(field.owner)) { // otherwise the value is another object
                UnknownCode.require(fields.containsKey(field.name));
                read.set(fields.get(field.name));
            }
            Subject.Holder holder = of.level == 0 ? null : subject.holders().get(of.level - 1);
            return holder != null
                            && field.owner.equals(Type.getInternalName(holder.type()))
                            && field.name.equals(holder.type()
                                    .getRecordComponents()[holder.place()]
                                    .getName())
                    ? new Kind(of.level - 1)
                    : Kind.OTHER;
        }

        /** Whether this is the start of a {@code switch} whose cases are all patterns. */
        private boolean switchesOnTypes(AbstractInsnNode instruction) {
            return instruction instanceof InvokeDynamicInsnNode dynamic
                    && dynamic.bsm.getOwner().equals("java/lang/runtime/SwitchBootstraps")
                    && dynamic.bsm.getName().equals("typeSwitch")
                    && Arrays.stream(dynamic.bsmArgs).allMatch(Type.class::isInstance);
        }
    }
}
