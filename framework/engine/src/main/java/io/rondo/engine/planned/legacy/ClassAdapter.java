package io.rondo.engine.planned.legacy;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Rewrites a class with {@link OldReferences}: moved classes get their new names, and calls that no longer link go to
 * {@link OldCalls}. Each call takes and leaves the same values as before, so the stack frames stay valid.
 */
final class ClassAdapter extends ClassVisitor {
    /** The names and descriptors of the methods of {@link OldCalls}. */
    private static final Set<String> STAND_INS = Arrays.stream(OldCalls.class.getDeclaredMethods())
            .map(method -> method.getName() + Type.getMethodDescriptor(method))
            .collect(Collectors.toUnmodifiableSet());

    private ClassAdapter(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    static byte[] adapt(String name, byte[] code) {
        ClassWriter writer = new ClassWriter(0);
        try {
            new ClassReader(code)
                    .accept(
                            new ClassRemapper(
                                    new ClassAdapter(writer), new SimpleRemapper(Opcodes.ASM9, OldReferences.MOVED)),
                            0);
            return writer.toByteArray();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new LinkageError(
                    name + " was compiled against an earlier io.rondo.api, and cannot be adapted: " + e, e);
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new Calls(super.visitMethod(access, name, descriptor, signature, thrown));
    }

    /** The method that is called in the place of this one; the same object if it still links. */
    private static Handle replacement(Handle method) {
        String owner = method.getOwner();
        String name = method.getName();
        String types = method.getDesc();
        if (OldReferences.RETYPED.contains(List.of(owner, name, types))) {
            return standIn(name, types);
        }
        if (OldReferences.INTERFACES.contains(owner) && method.getTag() == Opcodes.H_INVOKEVIRTUAL) {
            String withReceiver = "(L" + owner + ";" + types.substring(1);
            // The rest are methods of Object, or are gone. The JVM then names the method that it misses.
            return STAND_INS.contains(name + withReceiver)
                    ? standIn(name, withReceiver)
                    : new Handle(Opcodes.H_INVOKEINTERFACE, owner, name, types, true);
        }
        if (OldReferences.MOVED.containsValue(owner)) {
            String current = types.replace("Lio/rondo/api/io/Readable;", "Lio/rondo/api/io/InputFile;");
            return new Handle(method.getTag(), owner, name, current, method.isInterface());
        }
        return method;
    }

    private static Handle standIn(String name, String types) {
        return new Handle(Opcodes.H_INVOKESTATIC, Type.getInternalName(OldCalls.class), name, types, false);
    }

    /** Replaces calls and method references. */
    private static final class Calls extends MethodVisitor {
        /** The instructions, from the kind of handle {@code H_INVOKEVIRTUAL} on. */
        private static final List<Integer> INSTRUCTIONS = List.of(
                Opcodes.INVOKEVIRTUAL,
                Opcodes.INVOKESTATIC,
                Opcodes.INVOKESPECIAL,
                Opcodes.NEW,
                Opcodes.INVOKEINTERFACE);

        Calls(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String types, boolean ofInterface) {
            int kind = Opcodes.H_INVOKEVIRTUAL + INSTRUCTIONS.indexOf(opcode);
            Handle method = replacement(new Handle(kind, owner, name, types, ofInterface));
            super.visitMethodInsn(
                    INSTRUCTIONS.get(method.getTag() - Opcodes.H_INVOKEVIRTUAL),
                    method.getOwner(),
                    method.getName(),
                    method.getDesc(),
                    method.isInterface());
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String types, Handle bootstrap, Object... arguments) {
            super.visitInvokeDynamicInsn(
                    name,
                    types,
                    bootstrap,
                    Arrays.stream(arguments)
                            .map(argument -> argument instanceof Handle method ? replacement(method) : argument)
                            .toArray());
        }
    }
}
