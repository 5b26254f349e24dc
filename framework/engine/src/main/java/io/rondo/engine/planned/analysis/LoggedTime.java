package io.rondo.engine.planned.analysis;

import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.ValueUses;
import io.rondo.engine.planned.analysis.code.Walker;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Follows a reading of the clock through a program's methods, lambdas and fields, to tell whether it is only logged. */
final class LoggedTime {
    private static final Pattern COMPUTING =
            Pattern.compile("java/(time/.*|text/.*|util/(Date|\\w*Calendar|concurrent/TimeUnit)"
                    + "|lang/(String|StringBuilder|Long|Integer|Double|Math|Object))|kotlin/jvm/internal/Intrinsics");

    private final CallGraph calls;
    private final Class<?> program;
    /** The methods in which the readers of a field and the callers of a method are sought. */
    private final Set<Callee> methods;

    private final Set<AbstractInsnNode> followed = new HashSet<>();

    private LoggedTime(CallGraph calls, Class<?> program, Set<Callee> defining) {
        this.calls = calls;
        this.program = program;
        this.methods = new HashSet<>(defining);
        for (Class<?> member : program.getNestMembers()) {
            if (member == program || member.getName().startsWith(program.getName() + "$")) {
                methods.addAll(calls.methodsOf(member));
            }
        }
    }

    /** @param defining the methods that run while the program is created and defined */
    static boolean isOnlyLogged(
            CallGraph calls, Class<?> program, Set<Callee> defining, Callee method, MethodInsnNode reading) {
        try {
            return !new LoggedTime(calls, program, defining).resultEscapes(method, reading);
        } catch (RuntimeException | LinkageError unreadable) {
            return false;
        }
    }

    private boolean escapes(Callee method, AbstractInsnNode value) {
        if (followed.add(value)) {
            for (ValueUses.Use use : calls.usesIn(method).of(value)) {
                if (escapesAt(method, use.instruction(), use.operand())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean escapesAt(Callee method, AbstractInsnNode use, int operand) {
        int opcode = use.getOpcode();
        if (use instanceof MethodInsnNode call) {
            if (COMPUTING.matcher(call.owner).matches()) {
                return resultEscapes(method, call);
            }
            return !KnownClasses.isLogger(call.owner)
                    && !call.owner.equals("java/io/PrintStream")
                    && escapesIn(calls.target(method.owner(), call, isProgram(call.owner) ? program : null), operand);
        } else if (use instanceof InvokeDynamicInsnNode dynamic) {
            LambdaBody body = LambdaBody.madeBy(program, dynamic);
            return body == null
                    ? escapes(method, use)
                    : !body.call().name.contains("lambda")
                            || escapesIn(calls.declared(method.owner(), body.call().name, body.call().desc), operand);
        } else if (use instanceof FieldInsnNode field) {
            return !isProgram(field.owner) || escapesFrom(field.name + field.desc);
        } else if (Walker.isReturn(use)) {
            return escapesFrom(method.code().name + method.code().desc);
        } else if (opcode == Opcodes.AASTORE) {
            return receiverEscapes(method, use);
        }
        boolean computes = (opcode >= Opcodes.IADD && opcode <= Opcodes.DCMPG) || opcode == Opcodes.CHECKCAST;
        return !computes || escapes(method, use);
    }

    private boolean resultEscapes(Callee method, MethodInsnNode call) {
        boolean changesReceiver =
                call.getOpcode() != Opcodes.INVOKESTATIC && (call.desc.endsWith(")V") || call.name.equals("append"));
        return escapes(method, call) || (changesReceiver && receiverEscapes(method, call));
    }

    private boolean receiverEscapes(Callee method, AbstractInsnNode change) {
        for (AbstractInsnNode receiver : calls.usesIn(method).operand(change, 0)) {
            boolean local = receiver.getOpcode() == Opcodes.NEW
                    || receiver.getOpcode() == Opcodes.ANEWARRAY
                    || receiver instanceof MethodInsnNode;
            if (!local || escapes(method, receiver)) {
                return true;
            }
        }
        return false;
    }

    private boolean escapesIn(Callee callee, int parameter) {
        return !methods.contains(callee) || escapes(callee, calls.usesIn(callee).parameter(parameter));
    }

    /** Follows each read of a field or call of a method. If there is none here, other code is taken to have one. */
    private boolean escapesFrom(String member) {
        boolean found = false;
        for (Callee method : methods) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (member.equals(memberRead(instruction))) {
                    found = true;
                    if (escapes(method, instruction)) {
                        return true;
                    }
                }
            }
        }
        return !found;
    }

    private String memberRead(AbstractInsnNode instruction) {
        if (instruction instanceof FieldInsnNode field) {
            return field.getOpcode() == Opcodes.GETFIELD || field.getOpcode() == Opcodes.GETSTATIC
                    ? field.name + field.desc
                    : null;
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            LambdaBody body = LambdaBody.madeBy(program, dynamic);
            return body == null ? null : body.call().name + body.call().desc;
        }
        return instruction instanceof MethodInsnNode call ? call.name + call.desc : null;
    }

    private boolean isProgram(String owner) {
        return owner.equals(Type.getInternalName(program));
    }
}
