package io.rondo.engine.data.bytecode;

import static io.rondo.engine.data.bytecode.RecordMethods.isOf;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.LDC;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.RETURN;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Tells which beans are nothing but their properties: the constructor gives fields constants or empty collections, each
 * getter only returns its field, and each setter only assigns it. No code can tell how often such a bean is built.
 */
final class PlainBeans {
    /** The calls that make the initial value of a field, as {@code owner.name(descriptor)}. */
    private static final Pattern INITIAL_VALUE = Pattern.compile("java/util/\\w+(List|Set|Map)\\.<init>\\(\\)V"
            + "|java/lang/(Boolean|Character|Byte|Short|Integer|Long|Float|Double)\\.valueOf\\(.\\).*");

    private static final ClassValue<Boolean> PLAIN = new ByClass<>(type -> {
        try {
            return Beans.mayBeOne(type) && examine(type);
        } catch (RuntimeException | LinkageError noBeanOrUnreadable) {
            return false;
        }
    });

    private PlainBeans() {}

    static boolean isPlain(Class<?> type) {
        return PLAIN.get(type);
    }

    private static boolean examine(Class<?> type) {
        List<Component> properties = Beans.properties(type);
        Set<String> names = new HashSet<>();
        for (Class<?> level : Beans.levels(type)) {
            // Instructions are matched with fields by their names alone.
            if (!Arrays.stream(level.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers()))
                            .allMatch(field -> names.add(field.getName()))
                    || !Arrays.stream(code(ClassFile.methodOf(level, "<init>", "()V")))
                            .allMatch(each -> onlyInitialises(each, level))) {
                return false;
            }
        }
        return !properties.isEmpty()
                && properties.stream()
                        .allMatch(property -> !(property.generic() instanceof TypeVariable)
                                && isAccessible(property.reader(), type)
                                && isAccessible(property.writer(), type)
                                && onlyReturns(property)
                                && onlyAssigns(property));
    }

    private static boolean onlyInitialises(AbstractInsnNode instruction, Class<?> level) {
        if (instruction instanceof MethodInsnNode call) {
            String called = call.owner + "." + call.name + call.desc;
            return called.equals(Type.getInternalName(level.getSuperclass()) + ".<init>()V")
                    || INITIAL_VALUE.matcher(called).matches();
        }
        return instruction.getOpcode() <= LDC
                || List.of(ALOAD, PUTFIELD, GETSTATIC, NEW, DUP, RETURN).contains(instruction.getOpcode());
    }

    /** Generated code lies in the bean's package. */
    private static boolean isAccessible(Member member, Class<?> bean) {
        Class<?> owner = member.getDeclaringClass();
        return Modifier.isPublic(member.getModifiers())
                || (owner.getClassLoader() == bean.getClassLoader()
                        && owner.getPackageName().equals(bean.getPackageName()));
    }

    private static boolean onlyReturns(Component property) {
        return !(property.reader() instanceof Method getter)
                || PlainRecords.onlyReturns(ClassFile.methodOf(getter).orElseThrow(), property.name(), property.type());
    }

    /** It may end with {@code return this}. */
    private static boolean onlyAssigns(Component property) {
        if (property.writer() instanceof Field) {
            return true;
        }
        AbstractInsnNode[] code = code(ClassFile.methodOf((Method) property.writer()));
        return (code.length == 4 || (code.length == 5 && isOf(code[3], ALOAD, 0)))
                && isOf(code[0], ALOAD, 0)
                && isOf(code[1], Type.getType(property.type()).getOpcode(ILOAD), 1)
                && accesses(code[2], PUTFIELD, property)
                && code[code.length - 1].getOpcode() == (code.length == 4 ? RETURN : ARETURN);
    }

    private static boolean accesses(AbstractInsnNode instruction, int opcode, Component property) {
        return RecordMethods.accesses(instruction, opcode, property.name())
                && ((FieldInsnNode) instruction).desc.equals(Type.getDescriptor(property.type()));
    }

    private static AbstractInsnNode[] code(Optional<MethodNode> method) {
        return method.orElseThrow().instructions.toArray();
    }
}
