package io.rondo.mapreduce.classes;

import io.rondo.engine.planned.analysis.code.Callee;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** What one method's bytecode refers to. Classes are named with dots. */
final class MethodCode extends MethodVisitor {
    private static final Pattern CHANGING = Pattern.compile(
            "(add|put|set|remove|offer|push|merge|compute|append|(in|de)crement|getAnd|accumulate|update).*");

    private static final Set<Object> OUTPUT_KEYS =
            Set.of("mapreduce.output.fileoutputformat.outputdir", "mapred.output.dir");

    /** A field or method as an instruction names it. */
    record Member(String owner, String name, String descriptor) {
        Member {
            owner = owner.replace('/', '.');
        }
    }

    final Class<?> owner;
    final String name;
    final String descriptor;
    final Set<Member> calls = new LinkedHashSet<>();
    final Set<Member> serializableLambdas = new LinkedHashSet<>();
    final Set<String> instantiated = new LinkedHashSet<>();
    final Set<String> classLiterals = new LinkedHashSet<>();
    final Set<Member> reads = new LinkedHashSet<>();
    final Set<Member> assigns = new LinkedHashSet<>();
    /** The fields that it assigns before it reads them. */
    final Set<Member> resets = new LinkedHashSet<>();

    boolean asksForOutputPath;

    private final int access;
    /** The descriptors of the types on which it calls such methods as {@code add}. */
    private final Set<String> changedTypes = new HashSet<>();

    private boolean storesInArray;

    MethodCode(Callee method) {
        super(Opcodes.ASM9);
        this.owner = method.owner();
        this.access = method.code().access;
        this.name = method.code().name;
        this.descriptor = method.code().desc;
        method.code().instructions.accept(this);
    }

    boolean isStatic() {
        return (access & Opcodes.ACC_STATIC) != 0;
    }

    boolean isSynthetic() {
        return (access & Opcodes.ACC_SYNTHETIC) != 0;
    }

    /** Whether it assigns the field, or seems to change the array, collection or counter in it. */
    boolean changes(Member field) {
        return assigns.contains(field)
                || (field.descriptor().startsWith("[") ? storesInArray : changedTypes.contains(field.descriptor()));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        Member field = new Member(owner, name, descriptor);
        if (opcode == Opcodes.GETSTATIC) {
            reads.add(field);
        } else if (opcode == Opcodes.PUTSTATIC) {
            assigns.add(field);
            if (!reads.contains(field)) {
                resets.add(field);
            }
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        calls.add(new Member(owner, name, descriptor));
        asksForOutputPath |= name.equals("getOutputPath");
        if (owner.startsWith("java/util/") && CHANGING.matcher(name).matches()) {
            changedTypes.add("L" + owner + ";");
        }
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        for (Object argument : arguments) {
            if (argument instanceof Handle body) {
                (bootstrap.getName().equals("altMetafactory") ? serializableLambdas : calls)
                        .add(new Member(body.getOwner(), body.getName(), body.getDesc()));
            }
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.NEW) {
            instantiated.add(type.replace('/', '.'));
        }
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof Type type && type.getSort() == Type.OBJECT) {
            classLiterals.add(type.getClassName());
        }
        asksForOutputPath |= OUTPUT_KEYS.contains(value);
    }

    @Override
    public void visitInsn(int opcode) {
        storesInArray |= opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
    }
}
