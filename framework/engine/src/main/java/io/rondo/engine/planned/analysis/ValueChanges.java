package io.rondo.engine.planned.analysis;

import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.ValueUses;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Follows an object through the program's own methods, and looks for an instruction that changes the object or a part of it. It
 * finds evidence and proves nothing: what a library does with the object, it takes for reading. For one thread.
 */
final class ValueChanges {
    /** What was seen, from the least to the most dangerous. */
    enum Change {
        NONE,
        /** A change to a concurrent collection or an atomic. */
        CONCURRENT,
        PLAIN;

        Change or(Change other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    private static final String CONCURRENT_PACKAGE = "java/util/concurrent/";

    /** The JDK's calls, as {@code owner.name}. Most programs never need these patterns compiled. */
    private static final class Calls {
        /** These return a part or a view of their receiver. */
        static final Pattern OPENING = Pattern.compile(
                "(java/util/(?!function/|stream/)[\\w/$]+|java/lang/Iterable)"
                        + "\\.(get\\w*|computeIfAbsent|next|peek\\w*|(?<view>values|keySet|entrySet|iterator|listIterator|subList))");
    }

    private final CallGraph calls;
    private final OwnCode own;
    private final Set<AbstractInsnNode> followed = new HashSet<>();

    ValueChanges(CallGraph calls, OwnCode own) {
        this.calls = calls;
        this.own = own;
    }

    /** What happens to the result of an instruction. */
    Change ofResult(Callee method, AbstractInsnNode value) {
        followed.clear();
        return follow(method, value, false);
    }

    /** The same if the result is the object in a field. */
    Change ofField(Callee method, AbstractInsnNode value, Field field) {
        followed.clear();
        return follow(method, value, isConcurrent(field));
    }

    /** @param concurrent whether the value is a concurrent collection or a view of one, whatever its declared type */
    private Change follow(Callee method, AbstractInsnNode value, boolean concurrent) {
        Change found = Change.NONE;
        if (followed.add(value)) {
            for (ValueUses.Use use : calls.usesIn(method).of(value)) {
                found = found.or(by(method, use.instruction(), use.operand(), concurrent));
            }
        }
        return found;
    }

    private Change by(Callee method, AbstractInsnNode use, int operand, boolean concurrent) {
        int opcode = use.getOpcode();
        LambdaBody lambda = LambdaBody.madeBy(method.owner(), use);
        if (lambda != null) { // what it captures is its first arguments
            return byCall(method.owner(), lambda.call(), operand, concurrent);
        } else if (use instanceof MethodInsnNode call) {
            Change direct = byCall(method.owner(), call, operand, concurrent);
            return operand == 0 && opcode != Opcodes.INVOKESTATIC
                    ? direct.or(byResult(method, call, concurrent))
                    : direct;
        } else if (opcode == Opcodes.PUTFIELD && operand == 1) {
            return byAlias(Members.field(method.owner(), (FieldInsnNode) use), concurrent);
        } else if (operand != 0) {
            return Change.NONE;
        } else if (opcode == Opcodes.PUTFIELD || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)) {
            return Change.PLAIN;
        } else if (opcode == Opcodes.GETFIELD) {
            return follow(method, use, isConcurrent(Members.field(method.owner(), (FieldInsnNode) use)));
        }
        return opcode == Opcodes.CHECKCAST || opcode == Opcodes.AALOAD ? follow(method, use, concurrent) : Change.NONE;
    }

    /** The value was stored in an instance's field, so what the class does to that field's object, it does to the value. */
    private Change byAlias(Field field, boolean concurrent) {
        Change found = Change.NONE;
        for (Callee method :
                own.has(field.getDeclaringClass()) ? calls.methodsOf(field.getDeclaringClass()) : List.<Callee>of()) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (instruction.getOpcode() == Opcodes.GETFIELD
                        && ((FieldInsnNode) instruction).name.equals(field.getName())) {
                    found = found.or(follow(method, instruction, concurrent));
                }
            }
        }
        return found;
    }

    /** Of the program's methods only a getter returns a part. Any other may return a new object, which its caller is free to change. */
    private Change byResult(Callee method, MethodInsnNode call, boolean concurrent) {
        Class<?> named = Members.load(method.owner(), call.owner);
        Callee callee =
                own.has(named) ? calls.named(named, call.name, call.desc).orElse(null) : null;
        FieldInsnNode returned = callee == null ? null : returnedField(callee, Opcodes.GETFIELD);
        if (returned != null) {
            return follow(method, call, isConcurrent(Members.field(callee.owner(), returned)));
        }
        Matcher opening = Calls.OPENING.matcher(call.owner + "." + call.name);
        return opening.matches() ? follow(method, call, concurrent && opening.group("view") != null) : Change.NONE;
    }

    /** The instruction with this opcode whose field a method returns; null if there is none. */
    static FieldInsnNode returnedField(Callee method, int opcode) {
        for (AbstractInsnNode instruction : method.code().instructions) {
            if (instruction.getOpcode() == Opcodes.ARETURN
                    && instruction.getPrevious() instanceof FieldInsnNode access
                    && access.getOpcode() == opcode) {
                return access;
            }
        }
        return null;
    }

    private Change byCall(Class<?> caller, MethodInsnNode call, int operand, boolean concurrent) {
        Class<?> named = Members.load(caller, call.owner);
        Callee callee =
                own.has(named) ? calls.named(named, call.name, call.desc).orElse(null) : null;
        if (callee != null) {
            return callee.is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)
                    ? Change.NONE
                    : follow(callee, calls.usesIn(callee).parameter(operand), concurrent);
        }
        while (named != null && !KnownClasses.isOfJdk(named)) { // the method may be inherited, as from a HashMap
            named = own.has(named) ? named.getSuperclass() : null;
        }
        String name = named == null ? "" : named.getName().replace('.', '/') + "." + call.name;
        if (name.equals("java/lang/System.arraycopy")
                ? operand != 2
                : operand != 0 || !KnownClasses.changesFirstOperand(name, call.getOpcode() == Opcodes.INVOKESTATIC)) {
            return Change.NONE;
        }
        return concurrent || name.startsWith(CONCURRENT_PACKAGE) ? Change.CONCURRENT : Change.PLAIN;
    }

    /** A field that is declared as a {@code Map} may be given a concurrent one. */
    private boolean isConcurrent(Field field) {
        boolean isConcurrent = field.getType().getName().replace('.', '/').startsWith(CONCURRENT_PACKAGE);
        for (Callee method : calls.methodsOf(field.getDeclaringClass())) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                isConcurrent |=
                        (instruction.getOpcode() == Opcodes.PUTSTATIC || instruction.getOpcode() == Opcodes.PUTFIELD)
                                && ((FieldInsnNode) instruction).name.equals(field.getName())
                                && makerBefore(instruction).startsWith(CONCURRENT_PACKAGE);
            }
        }
        return isConcurrent;
    }

    /** The class whose constructor or factory has left the value for a store; empty if it came from elsewhere. A synchronized view counts as concurrent. */
    private static String makerBefore(AbstractInsnNode store) {
        AbstractInsnNode before = store.getPrevious();
        while (before.getOpcode() < 0 || before.getOpcode() == Opcodes.CHECKCAST) {
            before = before.getPrevious();
        }
        if (before instanceof MethodInsnNode call) {
            return call.name.startsWith("synchronized") ? CONCURRENT_PACKAGE : call.owner;
        }
        return "";
    }
}
