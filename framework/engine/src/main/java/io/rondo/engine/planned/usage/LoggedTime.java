package io.rondo.engine.planned.usage;

import io.rondo.engine.data.bytecode.ClassFile;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** Follows a reading of the clock through a program's methods, lambdas and fields, to tell whether it is only logged. */
final class LoggedTime {
    private static final Pattern LOGGER = Pattern.compile(".*(Logger|/Log|LoggingEventBuilder)|java/io/PrintStream");
    private static final Pattern COMPUTING =
            Pattern.compile("java/(time/.*|text/.*|util/(Date|\\w*Calendar|concurrent/TimeUnit)"
                    + "|lang/(String|StringBuilder|Long|Integer|Double|Math|Object))|kotlin/jvm/internal/Intrinsics");

    private final Class<?> program;
    /** The methods in which the readers of a field and the callers of a method are sought. */
    private final Set<Callee> methods;

    private final Map<Callee, ValueUses> uses = new HashMap<>();
    private final Set<AbstractInsnNode> followed = new HashSet<>();

    private LoggedTime(Class<?> program, Set<Callee> defining) {
        this.program = program;
        this.methods = new HashSet<>(defining);
        for (Class<?> member : program.getNestMembers()) {
            if (member == program || member.getName().startsWith(program.getName() + "$")) {
                for (Method method : member.getDeclaredMethods()) {
                    methods.add(declared(member, method.getName(), Type.getMethodDescriptor(method)));
                }
                Arrays.stream(member.getDeclaredConstructors())
                        .forEach(one -> methods.add(declared(member, "<init>", Type.getConstructorDescriptor(one))));
            }
        }
        methods.removeIf(Objects::isNull);
    }

    /** @param defining the methods that run while the program is created and defined */
    static boolean isOnlyLogged(Class<?> program, Set<Callee> defining, Callee method, MethodInsnNode reading) {
        try {
            return !new LoggedTime(program, defining).resultEscapes(method, reading);
        } catch (AnalyzerException | ClassNotFoundException | LinkageError unreadable) {
            return false;
        }
    }

    private static Callee declared(Class<?> type, String name, String descriptor) {
        return ClassFile.of(type)
                .map(file -> file.method(name, descriptor))
                .map(code -> new Callee(type, code))
                .orElse(null);
    }

    private ValueUses uses(Callee method) throws AnalyzerException {
        if (!uses.containsKey(method)) {
            uses.put(method, new ValueUses(method));
        }
        return uses.get(method);
    }

    private boolean escapes(Callee method, AbstractInsnNode value) throws AnalyzerException, ClassNotFoundException {
        if (followed.add(value)) {
            for (ValueUses.Use use : uses(method).of(value)) {
                if (escapesAt(method, use.instruction(), use.operand())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean escapesAt(Callee method, AbstractInsnNode use, int operand)
            throws AnalyzerException, ClassNotFoundException {
        int opcode = use.getOpcode();
        if (use instanceof MethodInsnNode call) {
            if (COMPUTING.matcher(call.owner).matches()) {
                return resultEscapes(method, call);
            }
            return !LOGGER.matcher(call.owner).matches()
                    && escapesIn(Callee.of(method.owner(), call, isProgram(call.owner) ? program : null), operand);
        } else if (use instanceof InvokeDynamicInsnNode dynamic) {
            Handle body = lambdaBody(dynamic);
            return body == null
                    ? escapes(method, use)
                    : !body.getName().contains("lambda")
                            || escapesIn(declared(method.owner(), body.getName(), body.getDesc()), operand);
        } else if (use instanceof FieldInsnNode field) {
            return !isProgram(field.owner) || escapesFrom(field.name + field.desc);
        } else if (ControlFlow.isReturn(use)) {
            return escapesFrom(method.code().name + method.code().desc);
        } else if (opcode == Opcodes.AASTORE) {
            return receiverEscapes(method, use);
        }
        boolean computes = (opcode >= Opcodes.IADD && opcode <= Opcodes.DCMPG) || opcode == Opcodes.CHECKCAST;
        return !computes || escapes(method, use);
    }

    private boolean resultEscapes(Callee method, MethodInsnNode call) throws AnalyzerException, ClassNotFoundException {
        boolean changesReceiver =
                call.getOpcode() != Opcodes.INVOKESTATIC && (call.desc.endsWith(")V") || call.name.equals("append"));
        return escapes(method, call) || (changesReceiver && receiverEscapes(method, call));
    }

    private boolean receiverEscapes(Callee method, AbstractInsnNode change)
            throws AnalyzerException, ClassNotFoundException {
        for (AbstractInsnNode receiver : uses(method).firstOperand(change)) {
            boolean local = receiver.getOpcode() == Opcodes.NEW
                    || receiver.getOpcode() == Opcodes.ANEWARRAY
                    || receiver instanceof MethodInsnNode;
            if (!local || escapes(method, receiver)) {
                return true;
            }
        }
        return false;
    }

    private boolean escapesIn(Callee callee, int parameter) throws AnalyzerException, ClassNotFoundException {
        return !methods.contains(callee) || escapes(callee, uses(callee).parameter(parameter));
    }

    /** Follows each read of a field or call of a method. If there is none here, other code is taken to have one. */
    private boolean escapesFrom(String member) throws AnalyzerException, ClassNotFoundException {
        boolean found = false;
        for (Callee method : methods) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (member.equals(memberRead(instruction))
                        && !method.code().name.equals("$deserializeLambda$")) {
                    found = true;
                    if (escapes(method, instruction)) {
                        return true;
                    }
                }
            }
        }
        return !found;
    }

    private static String memberRead(AbstractInsnNode instruction) {
        if (instruction instanceof FieldInsnNode field) {
            return field.getOpcode() == Opcodes.GETFIELD || field.getOpcode() == Opcodes.GETSTATIC
                    ? field.name + field.desc
                    : null;
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            Handle body = lambdaBody(dynamic);
            return body == null ? null : body.getName() + body.getDesc();
        }
        return instruction instanceof MethodInsnNode call ? call.name + call.desc : null;
    }

    private static Handle lambdaBody(InvokeDynamicInsnNode dynamic) {
        return dynamic.bsmArgs.length > 1 && dynamic.bsmArgs[1] instanceof Handle body ? body : null;
    }

    private boolean isProgram(String owner) {
        return owner.equals(Type.getInternalName(program));
    }
}
