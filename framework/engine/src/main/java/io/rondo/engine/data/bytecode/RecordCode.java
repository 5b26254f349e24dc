package io.rondo.engine.data.bytecode;

import static org.objectweb.asm.Opcodes.AALOAD;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.SIPUSH;
import static org.objectweb.asm.Opcodes.V17;

import io.rondo.api.codec.Descending;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Writes the codec of a plain record, as a subclass of one that has the codecs of its components. Each component has a call of its own, which the JIT
 * compiler inlines. For {@code record Sale(long id, String note)} it is:
 *
 * <pre>{@code
 * void write(Object record, ByteOutput out) { write(((Sale) record).id, out); parts[1].write(((Sale) record).note, out); }
 * Object read(ByteInput in) { return new Sale(readLong(in), (String) parts[1].read(in)); }
 * }</pre>
 */
public final class RecordCode {
    private static final String OUT = Type.getDescriptor(ByteOutput.class);
    private static final String IN = Type.getDescriptor(ByteInput.class);
    private static final String WRITE = "(Ljava/lang/Object;" + OUT + ")V";
    private static final String READ = "(" + IN + ")Ljava/lang/Object;";
    private static final Map<Class<?>, String> READERS =
            Map.of(long.class, "readLong", double.class, "readDouble", int.class, "readInt");

    private final String parent;
    private final String codec;
    private final String owner;
    private final RecordComponent[] components;
    private final ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    private MethodVisitor code;

    private RecordCode(Class<?> record, Class<?> parentClass, Class<?> codecInterface) {
        parent = Type.getInternalName(parentClass);
        codec = Type.getInternalName(codecInterface);
        owner = Type.getInternalName(record);
        components = record.getRecordComponents();
        type.visit(V17, ACC_PUBLIC | ACC_FINAL | ACC_SYNTHETIC, owner + "$$Parts", null, parent, null);
        code = type.visitMethod(ACC_PUBLIC, "<init>", "()V", null, null);
        code.visitVarInsn(ALOAD, 0);
        code.visitMethodInsn(INVOKESPECIAL, parent, "<init>", "()V", false);
        end(RETURN);
        writeWrite();
        writeRead(RecordMethods.canonicalDescriptor(record));
    }

    /** Empty if the record is not plain, or is closed to the engine. */
    public static Optional<Class<?>> define(Class<?> record, Class<?> parent, Class<?> codec) {
        Optional<Lookup> nest = PlainRecords.isPlain(record) ? Nestmates.of(record) : Optional.empty();
        if (nest.isEmpty()) {
            return Optional.empty();
        }
        try {
            byte[] code = new RecordCode(record, parent, codec).type.toByteArray();
            return Optional.of(nest.get()
                    .defineHiddenClass(code, true, Lookup.ClassOption.NESTMATE)
                    .lookupClass());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("no class can be defined beside " + record, e);
        }
    }

    private void writeWrite() {
        code = type.visitMethod(ACC_PROTECTED, "write", WRITE, null, null);
        for (int i = 0; i < components.length; i++) {
            Class<?> declared = components[i].getType();
            String descriptor = Type.getDescriptor(declared);
            if (!isDirect(i)) {
                loadPart(i);
            }
            code.visitVarInsn(ALOAD, 1);
            code.visitTypeInsn(CHECKCAST, owner);
            code.visitFieldInsn(GETFIELD, owner, components[i].getName(), descriptor);
            if (declared.isPrimitive() && !isDirect(i)) {
                code.visitMethodInsn(
                        INVOKESTATIC,
                        boxOf(declared),
                        "valueOf",
                        "(" + descriptor + ")L" + boxOf(declared) + ";",
                        false);
            }
            code.visitVarInsn(ALOAD, 2);
            if (isDirect(i)) {
                code.visitMethodInsn(INVOKESTATIC, parent, "write", "(" + descriptor + OUT + ")V", false);
            } else {
                code.visitMethodInsn(INVOKEINTERFACE, codec, "write", WRITE, true);
            }
        }
        end(RETURN);
    }

    private void writeRead(String constructor) {
        code = type.visitMethod(ACC_PROTECTED, "read", READ, null, null);
        code.visitTypeInsn(NEW, owner);
        code.visitInsn(DUP);
        for (int i = 0; i < components.length; i++) {
            Class<?> declared = components[i].getType();
            String descriptor = Type.getDescriptor(declared);
            if (isDirect(i)) {
                code.visitVarInsn(ALOAD, 1);
                code.visitMethodInsn(INVOKESTATIC, parent, READERS.get(declared), "(" + IN + ")" + descriptor, false);
                continue;
            }
            loadPart(i);
            code.visitVarInsn(ALOAD, 1);
            code.visitMethodInsn(INVOKEINTERFACE, codec, "read", READ, true);
            code.visitTypeInsn(CHECKCAST, boxOf(declared));
            if (declared.isPrimitive()) {
                code.visitMethodInsn(INVOKEVIRTUAL, boxOf(declared), declared + "Value", "()" + descriptor, false);
            }
        }
        code.visitMethodInsn(INVOKESPECIAL, owner, "<init>", constructor, false);
        end(ARETURN);
    }

    /** Whether a component has the same encoding in keys and in values, and needs no box for it. */
    private boolean isDirect(int component) {
        return READERS.containsKey(components[component].getType())
                && !components[component].isAnnotationPresent(Descending.class);
    }

    /** The internal name of a primitive's box, or of any other type itself. */
    private static String boxOf(Class<?> declared) {
        return Type.getInternalName(MethodType.methodType(declared).wrap().returnType());
    }

    private void loadPart(int index) {
        code.visitVarInsn(ALOAD, 0);
        code.visitFieldInsn(GETFIELD, parent, "parts", "[L" + codec + ";");
        code.visitIntInsn(SIPUSH, index);
        code.visitInsn(AALOAD);
    }

    private void end(int instruction) {
        code.visitInsn(instruction);
        code.visitMaxs(0, 0);
    }
}
