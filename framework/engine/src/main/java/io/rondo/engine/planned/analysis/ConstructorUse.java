package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.bytecode.RecordMethods;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.ValueUses;
import java.lang.reflect.RecordComponent;
import java.util.BitSet;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the components that a row's constructor looks at, to validate or to normalise them. It only stores the others, so
 * a reader may leave those out.
 */
public final class ConstructorUse {
    private static final ClassValue<Optional<BitSet>> READ = new ClassValue<>() {
        @Override
        protected Optional<BitSet> computeValue(Class<?> type) {
            if (PlainRecords.isPlainRow(type)) {
                return Optional.of(new BitSet());
            }
            try {
                return PlainRecords.hasPlainAccessors(type) ? Optional.of(find(type)) : Optional.empty();
            } catch (RuntimeException | LinkageError uncertain) {
                return Optional.empty();
            }
        }
    };

    private ConstructorUse() {}

    /** False for what is no row, if an accessor has code, or if the constructor hands the new record to other code. */
    public static boolean isKnown(Class<?> type) {
        return READ.get(type).isPresent();
    }

    /** For a class that {@link #isKnown}. Returns a new set. */
    static BitSet read(Class<?> type) {
        return (BitSet) READ.get(type).orElseThrow().clone();
    }

    /** A call of a record's canonical constructor. */
    static MethodInsnNode callOf(Class<?> record) {
        return new MethodInsnNode(
                Opcodes.INVOKESPECIAL,
                Type.getInternalName(record),
                "<init>",
                RecordMethods.canonicalDescriptor(record));
    }

    private static BitSet find(Class<?> record) {
        ValueUses uses = new ValueUses(new CallGraph().target(record, callOf(record), null), true);
        for (ValueUses.Use use : uses.of(uses.parameter(0))) {
            UnknownCode.require(use.operand() == 0
                    && (use.instruction().getOpcode() == Opcodes.PUTFIELD
                            || (use.instruction() instanceof MethodInsnNode call
                                    && call.owner.equals("java/lang/Record")
                                    && call.name.equals("<init>"))));
        }
        RecordComponent[] components = record.getRecordComponents();
        BitSet read = new BitSet();
        for (int i = 0; i < components.length; i++) {
            for (ValueUses.Use use : uses.of(uses.parameter(1 + i))) {
                boolean stores = use.operand() == 1
                        && use.instruction() instanceof FieldInsnNode field
                        && field.owner.equals(Type.getInternalName(record))
                        && field.name.equals(components[i].getName());
                if (!stores) {
                    read.set(i);
                }
            }
        }
        return read;
    }
}
