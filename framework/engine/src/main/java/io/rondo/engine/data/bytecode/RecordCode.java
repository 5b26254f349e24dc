package io.rondo.engine.data.bytecode;

import io.rondo.api.codec.Descending;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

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
    private static final Method CONSTRUCTOR = new Method("<init>", "()V");
    private static final Method WRITE = new Method("write", "(Ljava/lang/Object;" + OUT + ")V");
    private static final Method READ = new Method("read", "(" + IN + ")Ljava/lang/Object;");
    private static final Map<Class<?>, String> READERS =
            Map.of(long.class, "readLong", double.class, "readDouble", int.class, "readInt");

    private final Type parent;
    private final Type codec;
    private final Type owner;
    private final RecordComponent[] components;
    private final ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    private GeneratorAdapter code;

    private RecordCode(Class<?> record, Class<?> parentClass, Class<?> codecInterface) {
        parent = Type.getType(parentClass);
        codec = Type.getType(codecInterface);
        owner = Type.getType(record);
        components = record.getRecordComponents();
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC;
        type.visit(Opcodes.V17, access, owner.getInternalName() + "$$Parts", null, parent.getInternalName(), null);
        begin(CONSTRUCTOR);
        code.loadThis();
        code.invokeConstructor(parent, CONSTRUCTOR);
        end();
        writeWrite();
        writeRead(RecordMethods.canonicalDescriptor(record));
    }

    /** Empty if the record is not plain, or is closed to the engine. */
    public static Optional<Class<?>> define(Class<?> record, Class<?> parent, Class<?> codec) {
        Optional<Lookup> nest = PlainRecords.isPlain(record) ? Nestmates.of(record) : Optional.empty();
        return nest.map(host -> Nestmates.define(host, new RecordCode(record, parent, codec).type.toByteArray()));
    }

    private void writeWrite() {
        begin(WRITE);
        for (int i = 0; i < components.length; i++) {
            Type declared = Type.getType(components[i].getType());
            if (isDirect(i)) {
                loadComponent(i, declared);
                code.loadArg(1);
                code.invokeStatic(parent, new Method("write", "(" + declared + OUT + ")V"));
            } else {
                loadPart(i);
                loadComponent(i, declared);
                code.valueOf(declared);
                code.loadArg(1);
                code.invokeInterface(codec, WRITE);
            }
        }
        end();
    }

    private void writeRead(String constructor) {
        begin(READ);
        code.newInstance(owner);
        code.dup();
        for (int i = 0; i < components.length; i++) {
            Type declared = Type.getType(components[i].getType());
            if (isDirect(i)) {
                code.loadArg(0);
                code.invokeStatic(parent, new Method(READERS.get(components[i].getType()), "(" + IN + ")" + declared));
            } else {
                loadPart(i);
                code.loadArg(0);
                code.invokeInterface(codec, READ);
                code.unbox(declared); // only a cast, unless it is a primitive
            }
        }
        code.invokeConstructor(owner, new Method("<init>", constructor));
        end();
    }

    /** Whether a component has the same encoding in keys and in values, and needs no box for it. */
    private boolean isDirect(int component) {
        return READERS.containsKey(components[component].getType())
                && !components[component].isAnnotationPresent(Descending.class);
    }

    private void loadComponent(int index, Type declared) {
        code.loadArg(0);
        code.checkCast(owner);
        code.getField(owner, components[index].getName(), declared);
    }

    private void loadPart(int index) {
        code.loadThis();
        code.getField(parent, "parts", Type.getType("[" + codec));
        code.push(index);
        code.arrayLoad(codec);
    }

    private void begin(Method method) {
        code = new GeneratorAdapter(Opcodes.ACC_PUBLIC, method, null, null, type);
    }

    private void end() {
        code.returnValue();
        code.endMethod();
    }
}
