package io.rondo.engine.planned.usage;

import io.rondo.engine.data.bytecode.Component;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/**
 * Follows one record through a method and those that it is passed to, and collects the fields that are read.
 *
 * <p>It is an analysis of data flow that marks each local variable and each place of the operand stack which may hold
 * the record. A few instructions are known to be harmless on a marked value. With any other, such as a store into a
 * field, the record escapes: code that is not seen could read any component. An {@link AnalyzerException} says so.
 *
 * <p>A call is followed once for each argument that is marked. Methods of Object and the JDK have no bytecode here, so
 * that the record escapes into all but a few that are listed.
 */
final class RecordTracer {
    private static final int MAX_DEPTH = 16;
    private static final int MAX_METHODS = 1_000;

    /** A value that may be the record. The types of the two marks only keep them apart from other values. */
    private static final BasicValue RECORD = new BasicValue(Type.getType(Record.class));

    /** A value that is certainly {@code this}, in a method of an object whose exact class is known. */
    private static final BasicValue SELF = new BasicValue(Type.getObjectType("this"));

    /** The methods of {@link java.util.Objects} that only test their first argument for null, and may return it. */
    private static final Set<String> NULL_TESTS = Set.of("requireNonNull", "requireNonNullElse", "isNull", "nonNull");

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
    RecordTracer(Class<?> record) {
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
    boolean follow(Class<?> caller, MethodInsnNode call, int argument, Class<?> receiver) throws AnalyzerException {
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
        try {
            return follow(Callee.of(caller, call, onRecord ? record : receiver), argument, onRecord ? null : receiver);
        } catch (ClassNotFoundException | LinkageError missing) {
            throw new AnalyzerException(call, "a class is missing", missing);
        }
    }

    /** The same for a method that is already found; null stands for one that was not. */
    boolean follow(Callee callee, int argument, Class<?> receiver) throws AnalyzerException {
        if (callee == null || depth == MAX_DEPTH || returning.size() == MAX_METHODS) {
            throw escape();
        }
        List<Object> key = List.of(
                callee.owner(), callee.code().name, callee.code().desc, argument, receiver == null ? "" : receiver);
        // A recursive call reads nothing that the call under way will not find, and is assumed to return the record.
        Boolean known = returning.putIfAbsent(key, true);
        if (known != null) {
            return known;
        }
        Marks marks = new Marks(callee.owner(), localOf(callee, argument), receiver);
        depth++;
        new Analyzer<>(marks).analyze(Type.getInternalName(callee.owner()), callee.code());
        depth--;
        returning.put(key, marks.returned);
        return marks.returned;
    }

    private static int localOf(Callee callee, int argument) {
        int receivers = callee.is(Opcodes.ACC_STATIC) ? 0 : 1;
        Type[] parameters = Type.getArgumentTypes(callee.code().desc);
        int local = 0;
        for (int i = 0; i < argument; i++) {
            local += i < receivers ? 1 : parameters[i - receivers].getSize();
        }
        return local;
    }

    private static AnalyzerException escape() {
        return new AnalyzerException(null, "the record escapes");
    }

    /** Carries the marks through the instructions of one method. The analyzer repeats them until no mark changes. */
    private final class Marks extends BasicInterpreter {
        private final Class<?> owner;
        private final int recordLocal;
        private final Class<?> self;
        private boolean returned;

        Marks(Class<?> owner, int recordLocal, Class<?> self) {
            super(ASM9);
            this.owner = owner;
            this.recordLocal = recordLocal;
            this.self = self;
        }

        @Override
        public BasicValue newParameterValue(boolean ofInstance, int local, Type type) {
            if (local == recordLocal) {
                return RECORD;
            }
            return ofInstance && local == 0 && self != null ? SELF : newValue(type);
        }

        @Override
        public BasicValue merge(BasicValue one, BasicValue other) {
            return RECORD.equals(one) || RECORD.equals(other) ? RECORD : super.merge(one, other);
        }

        @Override
        public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
            if (RECORD.equals(value)) {
                switch (instruction.getOpcode()) {
                    case CHECKCAST -> {
                        return RECORD;
                    }
                    case GETFIELD -> readField((FieldInsnNode) instruction);
                    case ARETURN -> returned = true;
                    case IFNULL, IFNONNULL, INSTANCEOF -> {}
                    default -> throw escape();
                }
            }
            return super.unaryOperation(instruction, value);
        }

        private void readField(FieldInsnNode field) throws AnalyzerException {
            if (owners.contains(field.owner)) { // otherwise the value is another object
                Integer component = fields.get(field.name);
                if (component == null) {
                    throw escape();
                }
                read.set(component);
            }
        }

        @Override
        public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue first, BasicValue second)
                throws AnalyzerException {
            if (RECORD.equals(first) || RECORD.equals(second)) {
                throw escape();
            }
            return super.binaryOperation(instruction, first, second);
        }

        @Override
        public BasicValue ternaryOperation(
                AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue element)
                throws AnalyzerException {
            if (RECORD.equals(element)) {
                throw escape();
            }
            return super.ternaryOperation(instruction, array, index, element);
        }

        @Override
        public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> arguments)
                throws AnalyzerException {
            boolean marked = false;
            for (int i = 0; i < arguments.size(); i++) {
                if (!RECORD.equals(arguments.get(i))) {
                    continue;
                }
                if (instruction instanceof MethodInsnNode call) {
                    boolean onSelf = call.getOpcode() != INVOKESTATIC && SELF.equals(arguments.get(0));
                    marked |= follow(owner, call, i, onSelf ? self : null);
                } else if (!switchesOnTypes(instruction)) {
                    throw escape();
                }
            }
            BasicValue result = super.naryOperation(instruction, arguments);
            return marked && result != null && result.isReference() ? RECORD : result;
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
