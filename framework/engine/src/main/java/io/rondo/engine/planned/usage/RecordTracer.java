package io.rondo.engine.planned.usage;

import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.planned.usage.code.CallGraph;
import io.rondo.engine.planned.usage.code.Callee;
import io.rondo.engine.planned.usage.code.Operation;
import io.rondo.engine.planned.usage.code.UnknownCode;
import io.rondo.engine.planned.usage.code.Walker;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
 *
 * <p>Workers of different releases share a job, so the answers must not change, not even for the better.
 */
final class RecordTracer {
    private static final int MAX_DEPTH = 16;
    private static final int MAX_METHODS = 1_000;

    private enum Kind {
        /** It may be the record. */
        RECORD,
        /** It is certainly {@code this}, in a method of an object whose exact class is known. */
        SELF,
        OTHER
    }

    /** The methods of {@link java.util.Objects} that only test their first argument for null, and may return it. */
    private static final Set<String> NULL_TESTS = Set.of("requireNonNull", "requireNonNullElse", "isNull", "nonNull");

    private final CallGraph calls;
    private final Class<?> record;
    private final String recordName;
    private final Map<String, Integer> fields = new HashMap<>();
    private final BitSet read = new BitSet();

    /** The classes by which an instruction may name its fields. */
    private final Set<String> owners = new HashSet<>();

    /** Whether a method may return the record, by the method, the argument and the class of its receiver. */
    private final Map<List<Object>, Boolean> returning = new HashMap<>();

    private int depth;

    /** @param record a plain one, or the exact class of a plain bean */
    RecordTracer(CallGraph calls, Class<?> record) {
        this.calls = calls;
        this.record = record;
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

    /**
     * Follows the record into a call, and returns whether the result may be the record.
     *
     * @param argument which one may be the record; a receiver is number 0
     * @param receiver the exact class of the receiver; null if it is not known
     */
    boolean follow(Class<?> caller, MethodInsnNode call, int argument, Class<?> receiver) {
        boolean onRecord = argument == 0 && call.getOpcode() != Opcodes.INVOKESTATIC;
        if (argument == 0 && call.owner.equals("java/util/Objects") && NULL_TESTS.contains(call.name)) {
            return !call.desc.endsWith(")Z");
        }
        if (onRecord && call.name.equals("getClass") && call.desc.equals("()Ljava/lang/Class;")) {
            return false;
        }
        if (onRecord
                && record.isRecord()
                && call.owner.equals(recordName)
                && call.desc.startsWith("()")
                && fields.containsKey(call.name)) {
            read.set(fields.get(call.name)); // an accessor
            return false;
        }
        return follow(calls.target(caller, call, onRecord ? record : receiver), argument, onRecord ? null : receiver);
    }

    /** The same for a method that is already found; null stands for one that was not. */
    boolean follow(Callee callee, int argument, Class<?> receiver) {
        UnknownCode.require(callee != null && depth < MAX_DEPTH && returning.size() < MAX_METHODS);
        List<Object> key = List.of(callee, argument, receiver == null ? "" : receiver);
        // A recursive call reads nothing that the call under way will not find, and is assumed to return the record.
        Boolean known = returning.putIfAbsent(key, true);
        if (known != null) {
            return known;
        }
        List<Kind> arguments = new ArrayList<>(Collections.nCopies(argument + 1, Kind.OTHER));
        arguments.set(0, receiver == null || callee.is(Opcodes.ACC_STATIC) ? Kind.OTHER : Kind.SELF);
        arguments.set(argument, Kind.RECORD);
        Marks marks = new Marks(receiver);
        depth++;
        Walker.toFixedPoint(callee, arguments, marks);
        depth--;
        returning.put(key, marks.returned);
        return marks.returned;
    }

    /** The rules for one method. */
    private final class Marks implements Walker.FlowRules<Kind> {
        private final Class<?> self;
        private boolean returned;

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
            return one == Kind.RECORD || other == Kind.RECORD ? Kind.RECORD : one == other ? one : Kind.OTHER;
        }

        @Override
        public Kind apply(Operation<Kind> operation) {
            boolean marked = false;
            for (int i = 0; i < operation.operands().size(); i++) {
                marked |= operation.operand(i) == Kind.RECORD && takes(operation, i);
            }
            return marked && operation.givesReference() ? Kind.RECORD : Kind.OTHER;
        }

        /** For an operand that may be the record. Returns whether the result may be it too. */
        private boolean takes(Operation<Kind> operation, int operand) {
            if (operation.instruction() instanceof MethodInsnNode call) {
                boolean onSelf = call.getOpcode() != Opcodes.INVOKESTATIC && operation.operand(0) == Kind.SELF;
                return follow(operation.owner(), call, operand, onSelf ? self : null);
            }
            if (operand == 0 && operation.opcode() >= Opcodes.IASTORE && operation.opcode() <= Opcodes.SASTORE) {
                return false; // an array is not the record
            }
            switch (operation.opcode()) {
                case Opcodes.GETFIELD -> readField((FieldInsnNode) operation.instruction());
                case Opcodes.ARETURN -> returned = true;
                case Opcodes.CHECKCAST, Opcodes.IFNULL, Opcodes.IFNONNULL, Opcodes.INSTANCEOF -> {}
                default -> UnknownCode.require(switchesOnTypes(operation.instruction()));
            }
            return operation.opcode() == Opcodes.CHECKCAST;
        }

        private void readField(FieldInsnNode field) {
            if (owners.contains(field.owner)) { // otherwise the value is another object
                UnknownCode.require(fields.containsKey(field.name));
                read.set(fields.get(field.name));
            }
        }

        /** Whether this is the start of a {@code switch} whose cases are all patterns. */
        private boolean switchesOnTypes(AbstractInsnNode instruction) {
            if (!(instruction instanceof InvokeDynamicInsnNode dynamic)
                    || !dynamic.bsm.getOwner().equals("java/lang/runtime/SwitchBootstraps")
                    || !dynamic.bsm.getName().equals("typeSwitch")) {
                return false;
            }
            for (Object label : dynamic.bsmArgs) {
                if (!(label instanceof Type)) {
                    return false;
                }
            }
            return true;
        }
    }
}
