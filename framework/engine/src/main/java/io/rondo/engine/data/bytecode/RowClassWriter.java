package io.rondo.engine.data.bytecode;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_RECORD;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.H_GETFIELD;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.V17;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.TypeDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/**
 * Writes the class of rows whose columns are known only at run time: a plain record, or a plain bean if no constructor
 * could take them all. Besides, it has {@code Object get(int)} for a component by its position.
 */
public final class RowClassWriter {
    /** The code of a {@code RowGetter} for more would exceed the size of a method. */
    public static final int MAX_COMPONENTS = 1_000;

    private static final int MAX_OF_RECORD = 250;
    private static final Pattern USABLE_NAME = Pattern.compile("(?!toString$)[^.;\\[/<>$]{1,255}");
    private static final Handle OBJECT_METHODS = new Handle(
            H_INVOKESTATIC,
            "java/lang/runtime/ObjectMethods",
            "bootstrap",
            MethodType.methodType(
                            Object.class,
                            MethodHandles.Lookup.class,
                            String.class,
                            TypeDescriptor.class,
                            Class.class,
                            String.class,
                            MethodHandle[].class)
                    .toMethodDescriptorString(),
            false);

    /**
     * @param signature that of a reference type, with its type arguments
     * @param annotations the elements of each
     */
    public record Part(String column, String signature, Map<Class<?>, Map<String, Object>> annotations) {
        String descriptor() {
            return signature.replaceFirst("<.*>", "");
        }
    }

    private final ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    private final String name;
    private final List<Part> parts;
    private final boolean isRecord;

    private RowClassWriter(String name, List<Part> parts) {
        this.name = name.replace('.', '/');
        this.parts = parts;
        this.isRecord = parts.size() <= MAX_OF_RECORD;
    }

    /** @param methods has static {@code toString}, {@code hashCode} and {@code equals} that take the row as an Object */
    public static byte[] write(String name, List<Class<?>> interfaces, List<Part> parts, Class<?> methods) {
        return new RowClassWriter(name, parts).write(interfaces, Type.getInternalName(methods));
    }

    /** Whether a column gives its component its name. The JVM allows many names that Java does not. */
    public static boolean isComponentName(String column) {
        return USABLE_NAME.matcher(column).matches();
    }

    private String component(int index) {
        String column = parts.get(index).column();
        return isComponentName(column) ? column : "column$" + (index + 1);
    }

    private byte[] write(List<Class<?>> interfaces, String methods) {
        String parent = Type.getInternalName(isRecord ? Record.class : Object.class);
        type.visit(
                V17,
                ACC_PUBLIC | ACC_FINAL | (isRecord ? ACC_RECORD : 0),
                name,
                null,
                parent,
                interfaces.stream().map(Type::getInternalName).toArray(String[]::new));
        for (int i = 0; i < parts.size(); i++) {
            writeComponent(i);
        }
        writeConstructor(parent);
        writeGet();
        writeObjectMethod("toString", "()Ljava/lang/String;", methods, false);
        writeObjectMethod("hashCode", "()I", methods, isRecord);
        writeObjectMethod("equals", "(Ljava/lang/Object;)Z", methods, isRecord);
        return type.toByteArray();
    }

    private void writeComponent(int index) {
        Part part = parts.get(index);
        var field = type.visitField(
                isRecord ? ACC_PRIVATE | ACC_FINAL : 0, component(index), part.descriptor(), part.signature(), null);
        if (isRecord) {
            annotate(
                    part,
                    type.visitRecordComponent(component(index), part.descriptor(), part.signature())::visitAnnotation);
            GeneratorAdapter code = begin(component(index), "()" + part.descriptor());
            load(code, index);
            end(code);
        } else {
            annotate(part, field::visitAnnotation);
        }
    }

    private static void annotate(Part part, BiFunction<String, Boolean, AnnotationVisitor> target) {
        part.annotations().forEach((annotation, elements) -> {
            AnnotationVisitor visitor = target.apply(annotation.descriptorString(), true);
            elements.forEach(visitor::visit);
            visitor.visitEnd();
        });
    }

    private void writeConstructor(String parent) {
        List<Part> parameters = isRecord ? parts : List.of();
        GeneratorAdapter code =
                begin("<init>", parameters.stream().map(Part::descriptor).collect(Collectors.joining("", "(", ")V")));
        code.loadThis();
        code.invokeConstructor(Type.getObjectType(parent), new Method("<init>", "()V"));
        for (int i = 0; i < parameters.size(); i++) {
            code.loadThis();
            code.loadArg(i);
            code.visitFieldInsn(PUTFIELD, name, component(i), parts.get(i).descriptor());
        }
        end(code);
    }

    private void writeGet() {
        GeneratorAdapter code = begin("get", "(I)Ljava/lang/Object;");
        Label[] cases = Stream.generate(Label::new).limit(parts.size()).toArray(Label[]::new);
        Label outside = new Label();
        code.loadArg(0);
        code.visitTableSwitchInsn(0, cases.length - 1, outside, cases);
        for (int i = 0; i < cases.length; i++) {
            code.visitLabel(cases[i]);
            load(code, i);
            code.returnValue();
        }
        Type failure = Type.getType(IndexOutOfBoundsException.class);
        code.visitLabel(outside);
        code.newInstance(failure);
        code.dup();
        code.loadArg(0);
        code.invokeConstructor(failure, new Method("<init>", "(I)V"));
        code.throwException();
        code.endMethod();
    }

    /** @param asJavac whether it is the method that Java's compiler gives a record, which a key must have */
    private void writeObjectMethod(String method, String descriptor, String methods, boolean asJavac) {
        GeneratorAdapter code = begin(method, descriptor);
        code.loadThis();
        code.loadArgs();
        if (asJavac) {
            List<Object> arguments = new ArrayList<>(List.of(Type.getObjectType(name), ""));
            for (int i = 0; i < parts.size(); i++) {
                arguments.add(
                        new Handle(H_GETFIELD, name, component(i), parts.get(i).descriptor(), false));
            }
            code.visitInvokeDynamicInsn(
                    method, "(L" + name + ";" + descriptor.substring(1), OBJECT_METHODS, arguments.toArray());
        } else {
            code.visitMethodInsn(INVOKESTATIC, methods, method, "(Ljava/lang/Object;" + descriptor.substring(1), false);
        }
        end(code);
    }

    private void load(GeneratorAdapter code, int index) {
        code.loadThis();
        code.visitFieldInsn(GETFIELD, name, component(index), parts.get(index).descriptor());
    }

    private GeneratorAdapter begin(String method, String descriptor) {
        int access = method.equals("<init>") ? ACC_PUBLIC : ACC_PUBLIC | ACC_FINAL;
        return new GeneratorAdapter(access, new Method(method, descriptor), null, null, type);
    }

    private static void end(GeneratorAdapter code) {
        code.returnValue();
        code.endMethod();
    }
}
