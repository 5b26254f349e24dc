package io.rondo.engine.data.loop;

import static org.objectweb.asm.Opcodes.*;
import static org.objectweb.asm.Opcodes.POP;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.bytecode.Beans;
import io.rondo.engine.data.bytecode.Component;
import java.lang.invoke.MethodType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Writes the bytecode of getters and setters. For {@code record Sale(long id, String note, Double price)}, of which
 * the note is not needed, they are:
 *
 * <pre>{@code
 * Object get(int row) {
 *     if (array3 != null && array3[row] != 0) return null;
 *     return new Sale(array0[row], null, nulls2 != null && nulls2[row] ? null : longBitsToDouble(array2[row]));
 * }
 *
 * void set(int row, Object value) {
 *     if (value == null) { absent(row); return; }
 *     present(row);
 *     array0[row] = ((Sale) value).id;
 *     Double price = ((Sale) value).price;
 *     if (price == null) column2.setNull(row); else column2.setNumber(row, doubleToLongBits(price));
 * }
 * }</pre>
 *
 * Tests for null are written out and not called, so that the JIT compiler has a profile of each, and drops those that
 * never succeed. All NaNs are stored with the same bits, so that equal keys have equal numbers.
 */
final class RowCode {
    private static final String COLUMN = Type.getInternalName(Column.class);
    private static final String COLUMN_FIELD = Type.getDescriptor(Column.class);
    private static final String TAKES_COLUMNS = "([" + COLUMN_FIELD + ")V";
    private static final String NUMBERS = "[J";
    private static final String OBJECTS = "[Ljava/lang/Object;";
    private static final String NULLS = "[Z";

    // The local variables.
    private static final int THIS = 0;
    private static final int COLUMNS = 1;
    private static final int ROW = 1;
    private static final int VALUE = 2;
    private static final int COMPONENT = 3;

    private final Shape shape;

    /** Null for ordinary columns. */
    private final StateRows.Offsets place;

    private final String name;
    private final String parent;
    private final ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    private MethodVisitor code;

    private RowCode(Shape shape, StateRows.Offsets place, Class<?> parent) {
        this.place = place;
        this.shape = shape;
        this.parent = Type.getInternalName(parent);
        this.name =
                Type.getInternalName(shape.isRecord() ? shape.type() : RowCode.class) + "$$" + parent.getSimpleName();
        type.visit(V17, ACC_PUBLIC | ACC_FINAL | ACC_SYNTHETIC, name, null, this.parent, null);
        begin("<init>", "()V");
        code.visitVarInsn(ALOAD, THIS);
        code.visitMethodInsn(INVOKESPECIAL, this.parent, "<init>", "()V", false);
        end(RETURN);
    }

    /** Whether the code differs from that for a column of any objects. */
    static boolean namesType(Shape shape) {
        return shape.isRecord()
                || shape.width() == 0
                || Column.holdsNumbers(shape.type())
                || Compact.of(shape.type()) != null;
    }

    static byte[] getter(Shape shape, StateRows.Offsets place) {
        RowCode getter = new RowCode(shape, place, RowGetter.class);
        getter.writeBind("bind", true);
        getter.writeIsNull();
        getter.writeGet();
        return getter.type.toByteArray();
    }

    static byte[] setter(Shape shape, StateRows.Offsets place) {
        RowCode setter = new RowCode(shape, place, RowSetter.class);
        setter.writeBind("bindArrays", false);
        setter.writeSet();
        return setter.type.toByteArray();
    }

    private void writeBind(String method, boolean reads) {
        begin(method, TAKES_COLUMNS);
        for (int i = 0; i < shape.width(); i++) {
            if (isMarker(i)) {
                if (reads) {
                    bindMarker(i);
                }
            } else if (shape.has(i) && isBox(i) && !reads) {
                bindField(i, "column", null, COLUMN_FIELD);
            } else if (shape.has(i)) {
                bindField(i, "array", holdsNumbers(i) ? "numbers" : "objects", arrayType(i));
                if (isBox(i)) {
                    bindField(i, "nulls", "nulls", NULLS);
                } else if (reads && mayBeCompact(i)) {
                    bindField(i, "column", null, COLUMN_FIELD);
                }
            }
        }
        end(RETURN);
    }

    /** {@code this.field = columns[column].member}, or the column itself if there is no member. */
    private void bindField(int column, String field, String member, String descriptor) {
        type.visitField(ACC_PRIVATE, field + column, descriptor, null, null);
        code.visitVarInsn(ALOAD, THIS);
        loadColumn(column);
        if (member != null) {
            code.visitFieldInsn(GETFIELD, COLUMN, member, descriptor);
        }
        code.visitFieldInsn(PUTFIELD, name, field + column, descriptor);
    }

    private void bindMarker(int column) {
        Label missing = new Label();
        code.visitVarInsn(ALOAD, THIS);
        code.visitInsn(ACONST_NULL);
        code.visitFieldInsn(PUTFIELD, name, "array" + column, NUMBERS);
        loadColumn(column);
        code.visitJumpInsn(IFNULL, missing);
        bindField(column, "array", "numbers", NUMBERS);
        code.visitLabel(missing);
    }

    private void writeIsNull() {
        begin("isNull", "(I)Z");
        Label present = new Label();
        if (shape.width() > 0) {
            jumpUnlessNull(shape.width() - 1, present);
        }
        code.visitInsn(ICONST_1);
        if (shape.width() > 0) {
            code.visitInsn(IRETURN);
            code.visitLabel(present);
            code.visitInsn(ICONST_0);
        }
        end(IRETURN);
    }

    private void jumpUnlessNull(int column, Label target) {
        if (mayBeCompact(column)) {
            loadField("column", column, COLUMN_FIELD);
            code.visitVarInsn(ILOAD, ROW);
            code.visitMethodInsn(INVOKEVIRTUAL, COLUMN, "isNull", "(I)Z", false);
            code.visitJumpInsn(IFEQ, target);
        } else if (!holdsNumbers(column)) {
            loadElement("array", column, OBJECTS, AALOAD);
            code.visitJumpInsn(IFNONNULL, target);
        } else if (isMarker(column)) {
            loadField("array", column, NUMBERS);
            code.visitJumpInsn(IFNULL, target);
            loadElement("array", column, NUMBERS, LALOAD);
            code.visitInsn(L2I);
            code.visitJumpInsn(IFEQ, target);
        } else {
            loadField("nulls", column, NULLS);
            code.visitJumpInsn(IFNULL, target);
            loadElement("nulls", column, NULLS, BALOAD);
            code.visitJumpInsn(IFEQ, target);
        }
    }

    private void writeGet() {
        begin("get", "(I)Ljava/lang/Object;");
        if (shape.isRecord()) {
            Label present = new Label();
            jumpUnlessNull(shape.width() - 1, present);
            code.visitInsn(ACONST_NULL);
            code.visitInsn(ARETURN);
            code.visitLabel(present);
            String record = Type.getInternalName(shape.type());
            code.visitTypeInsn(NEW, record);
            code.visitInsn(DUP);
            if (shape.type().isRecord()) {
                construct(record);
            } else {
                fill(record);
            }
        } else if (shape.width() == 0) {
            code.visitInsn(ACONST_NULL);
        } else {
            loadComponent(0);
        }
        end(ARETURN);
    }

    private void construct(String record) {
        for (int i = 0; i < shape.width() - 1; i++) {
            loadComponent(i);
        }
        MethodType constructor =
                MethodType.methodType(void.class, shape.columns().subList(0, shape.width() - 1));
        code.visitMethodInsn(INVOKESPECIAL, record, "<init>", constructor.toMethodDescriptorString(), false);
    }

    /** The properties that the shape leaves out keep their initial values. */
    private void fill(String bean) {
        code.visitMethodInsn(INVOKESPECIAL, bean, "<init>", "()V", false);
        for (int i = 0; i < shape.width() - 1; i++) {
            if (shape.has(i)) {
                Component property = Beans.properties(shape.type()).get(i);
                code.visitInsn(DUP);
                loadComponent(i);
                access(property, property.writer(), PUTFIELD);
                if (property.writer() instanceof Method setter && setter.getReturnType() != void.class) {
                    code.visitInsn(POP);
                }
            }
        }
    }

    /** @param ofField the instruction if the member is no method */
    private void access(Component property, Member member, int ofField) {
        String bean = Type.getInternalName(shape.type());
        if (member instanceof Method method) {
            code.visitMethodInsn(INVOKEVIRTUAL, bean, method.getName(), Type.getMethodDescriptor(method), false);
        } else {
            code.visitFieldInsn(ofField, bean, property.name(), Type.getDescriptor(property.type()));
        }
    }

    private void loadComponent(int column) {
        Class<?> declared = shape.columns().get(column);
        if (!shape.has(column)) {
            code.visitInsn(zeroOf(declared));
        } else if (mayBeCompact(column)) {
            loadEitherForm(column, declared);
        } else if (!holdsNumbers(column)) {
            loadElement("array", column, OBJECTS, AALOAD);
            if (shape.isRecord()) {
                code.visitTypeInsn(CHECKCAST, Type.getInternalName(declared));
            }
        } else if (declared.isPrimitive()) {
            loadNumber(column);
        } else {
            Label present = new Label();
            Label done = new Label();
            jumpUnlessNull(column, present);
            code.visitInsn(ACONST_NULL);
            code.visitJumpInsn(GOTO, done);
            code.visitLabel(present);
            loadNumber(column);
            callStatic(declared, "valueOf", declared, primitive(column));
            code.visitLabel(done);
        }
    }

    /** {@code array != null ? (String) array[row] : Compact.getString(column, row)} */
    private void loadEitherForm(int column, Class<?> declared) {
        Label compact = new Label();
        Label done = new Label();
        loadField("array", column, OBJECTS);
        code.visitJumpInsn(IFNULL, compact);
        loadElement("array", column, OBJECTS, AALOAD);
        code.visitTypeInsn(CHECKCAST, Type.getInternalName(declared));
        code.visitJumpInsn(GOTO, done);
        code.visitLabel(compact);
        loadField("column", column, COLUMN_FIELD);
        code.visitVarInsn(ILOAD, ROW);
        code.visitMethodInsn(
                INVOKESTATIC,
                Type.getInternalName(Compact.class),
                "get" + declared.getSimpleName(),
                "(" + COLUMN_FIELD + "I)" + Type.getDescriptor(declared),
                false);
        code.visitLabel(done);
    }

    private boolean mayBeCompact(int column) {
        return Compact.of(shape.columns().get(column)) != null;
    }

    private static int zeroOf(Class<?> type) {
        if (type == long.class) {
            return LCONST_0;
        } else if (type == double.class) {
            return DCONST_0;
        } else if (type == float.class) {
            return FCONST_0;
        }
        return type.isPrimitive() ? ICONST_0 : ACONST_NULL;
    }

    private void loadNumber(int column) {
        Class<?> primitive = primitive(column);
        loadElement("array", column, NUMBERS, LALOAD);
        if (primitive == double.class) {
            callStatic(Double.class, "longBitsToDouble", double.class, long.class);
        } else if (primitive != long.class) {
            code.visitInsn(L2I);
        }
        if (primitive == float.class) {
            callStatic(Float.class, "intBitsToFloat", float.class, int.class);
        }
    }

    private void writeSet() {
        begin("set", "(ILjava/lang/Object;)V");
        if (shape.isRecord()) {
            Label present = new Label();
            code.visitVarInsn(ALOAD, VALUE);
            code.visitJumpInsn(IFNONNULL, present);
            callWithRow("absent");
            code.visitInsn(RETURN);
            code.visitLabel(present);
            callWithRow("present");
        }

        for (int i = 0; i < shape.width(); i++) {
            if (shape.has(i) && !isMarker(i)) {
                storeComponent(i);
            }
        }
        end(RETURN);
    }

    private void callWithRow(String method) {
        code.visitVarInsn(ALOAD, THIS);
        code.visitVarInsn(ILOAD, ROW);
        code.visitMethodInsn(INVOKESPECIAL, parent, method, "(I)V", false);
    }

    private void storeComponent(int column) {
        if (isBox(column)) {
            loadValue(column);
            code.visitVarInsn(ASTORE, COMPONENT);
            storeBox(column);
            return;
        }
        loadField("array", column, arrayType(column));
        loadIndex(column);
        loadValue(column);
        if (holdsNumbers(column)) {
            toNumber(primitive(column));
        }
        code.visitInsn(holdsNumbers(column) ? LASTORE : AASTORE);
    }

    private void storeBox(int column) {
        Label present = new Label();
        Label done = new Label();
        Class<?> primitive = primitive(column);
        loadField("column", column, COLUMN_FIELD);
        code.visitVarInsn(ILOAD, ROW);
        code.visitVarInsn(ALOAD, COMPONENT);
        code.visitJumpInsn(IFNONNULL, present);
        code.visitMethodInsn(INVOKEVIRTUAL, COLUMN, "setNull", "(I)V", false);
        code.visitJumpInsn(GOTO, done);
        code.visitLabel(present);
        code.visitVarInsn(ALOAD, COMPONENT);
        String box = Type.getInternalName(shape.columns().get(column));
        code.visitMethodInsn(INVOKEVIRTUAL, box, primitive + "Value", "()" + Type.getDescriptor(primitive), false);
        toNumber(primitive);
        code.visitMethodInsn(INVOKEVIRTUAL, COLUMN, "setNumber", "(IJ)V", false);
        code.visitLabel(done);
    }

    private void loadValue(int column) {
        String owner = Type.getInternalName(shape.type());
        code.visitVarInsn(ALOAD, VALUE);
        if (namesType(shape)) {
            code.visitTypeInsn(CHECKCAST, owner);
        }
        if (shape.isRecord() && !shape.type().isRecord()) {
            Component property = Beans.properties(shape.type()).get(column);
            access(property, property.reader(), GETFIELD);
        } else if (shape.isRecord()) {
            RecordComponent component = shape.type().getRecordComponents()[column];
            code.visitFieldInsn(GETFIELD, owner, component.getName(), Type.getDescriptor(component.getType()));
        }
    }

    private void toNumber(Class<?> primitive) {
        if (primitive == float.class) {
            callStatic(Float.class, "floatToIntBits", int.class, float.class);
        }
        if (primitive == double.class) {
            callStatic(Double.class, "doubleToLongBits", long.class, double.class);
        } else if (primitive != long.class) {
            code.visitInsn(I2L);
        }
    }

    private boolean isMarker(int column) {
        return shape.isRecord() && column == shape.width() - 1;
    }

    private boolean holdsNumbers(int column) {
        return Column.holdsNumbers(shape.columns().get(column));
    }

    private boolean isBox(int column) {
        return holdsNumbers(column) && !shape.columns().get(column).isPrimitive();
    }

    private Class<?> primitive(int column) {
        return MethodType.methodType(shape.columns().get(column)).unwrap().returnType();
    }

    private String arrayType(int column) {
        return holdsNumbers(column) ? NUMBERS : OBJECTS;
    }

    private void loadColumn(int column) {
        code.visitVarInsn(ALOAD, COLUMNS);
        code.visitIntInsn(SIPUSH, column);
        code.visitInsn(AALOAD);
    }

    private void loadField(String field, int column, String descriptor) {
        code.visitVarInsn(ALOAD, THIS);
        code.visitFieldInsn(GETFIELD, name, field + column, descriptor);
    }

    private void loadElement(String field, int column, String descriptor, int load) {
        loadField(field, column, descriptor);
        loadIndex(column);
        code.visitInsn(load);
    }

    private void loadIndex(int column) {
        code.visitVarInsn(ILOAD, ROW);
        if (place != null && StateRows.holds(shape, column)) {
            code.visitLdcInsn(place.stride());
            code.visitInsn(IMUL);
            code.visitLdcInsn(place.first() + StateRows.primitivesBefore(shape, column));
            code.visitInsn(IADD);
        }
    }

    private void callStatic(Class<?> owner, String method, Class<?> result, Class<?> parameter) {
        String descriptor = Type.getMethodDescriptor(Type.getType(result), Type.getType(parameter));
        code.visitMethodInsn(INVOKESTATIC, Type.getInternalName(owner), method, descriptor, false);
    }

    private void begin(String method, String descriptor) {
        code = type.visitMethod(ACC_PUBLIC, method, descriptor, null, null);
    }

    private void end(int instruction) {
        code.visitInsn(instruction);
        code.visitMaxs(0, 0);
    }
}
