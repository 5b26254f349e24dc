package io.rondo.engine.planned.analysis;

import io.rondo.api.Mapper;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.ControlFlow;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.ValueUses;
import io.rondo.engine.planned.analysis.code.Walker;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Follows a value through a program's methods, lambdas and fields, to tell whether it can reach a result, or is only logged and
 * counted. A value <em>escapes</em> wherever it cannot be followed. For one question.
 */
final class LoggedValues {
    private static final Pattern COMPUTING = Pattern.compile(
            "java/(time/.*|text/.*|util/(Date|\\w*Calendar|UUID|Objects|concurrent/TimeUnit)"
                    + "|lang/(String|StringBuilder|Boolean|Long|Integer|Double|Math|Object))|kotlin/jvm/internal/Intrinsics");

    private static final int MAX_HELPERS = 2;

    private final CallGraph calls;

    /** The methods in which the readers of a field and the callers of a method are sought. */
    private final Collection<Callee> methods;

    /**
     * Null, or the names of methods. The question is then only whether one of them is called on the value, or an element of an array is
     * taken by its position.
     */
    private final Pattern sought;

    private final Set<AbstractInsnNode> followed = new HashSet<>();

    LoggedValues(CallGraph calls, Collection<Callee> methods, Pattern sought) {
        this.calls = calls;
        this.methods = methods;
        this.sought = sought;
    }

    boolean resultMatters(Callee method, MethodInsnNode call) {
        return unlessUnreadable(() -> resultEscapes(method, call));
    }

    /** @param index of a variable that the lambda has captured */
    boolean variableMatters(Object lambda, int index) {
        return unlessUnreadable(() -> {
            List<LambdaBody> bodies = LambdaBody.of(lambda, List.of());
            return bodies.isEmpty() || bodies.stream().anyMatch(body -> escapesInto(body.host(), body.call(), index));
        });
    }

    /** A field that the methods assign is their state, whatever it begins with. A codec may call a getter, or read a public field. */
    boolean fieldMatters(Field field) {
        return unlessUnreadable(() -> {
            List<Callee> ofClass = calls.methodsOf(field.getDeclaringClass());
            boolean ofObject = !Modifier.isStatic(field.getModifiers());
            if (ofClass.isEmpty() || (ofObject && Modifier.isPublic(field.getModifiers()) && sought == null)) {
                return true;
            }
            Stream<Callee> getters = ofClass.stream()
                    .filter(method ->
                            ofObject && (method.code().name + method.code().desc).matches("(get|is)\\w+\\(\\).*"));
            boolean escapes = false;
            for (Callee method : Stream.concat(methods.stream(), getters).toList()) {
                for (AbstractInsnNode instruction : method.code().instructions) {
                    if (instruction instanceof FieldInsnNode access
                            && access.name.equals(field.getName())
                            && Members.field(method.owner(), access).equals(field)) {
                        if (isRead(access)) {
                            escapes |= escapes(method, access);
                        } else if (!method.code().name.startsWith("<") && (!ofObject || isStateOf(method, field))) {
                            return false;
                        }
                    }
                }
            }
            return escapes;
        });
    }

    /** A setter, or the code of another class, may assign the field of another object. */
    private static boolean isStateOf(Callee method, Field field) {
        return field.getDeclaringClass().isAssignableFrom(method.owner())
                && !method.code().name.matches("set[A-Z].*");
    }

    private static boolean unlessUnreadable(BooleanSupplier matters) {
        try {
            return matters.getAsBoolean();
        } catch (RuntimeException | LinkageError unreadable) {
            return true;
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
            if (sought != null && operand == 0 && sought.matcher(call.name).matches()) {
                return true;
            } else if (sought != null && call.name.equals("clone")) {
                return escapes(method, call);
            }
            return sought == null
                            && (COMPUTING.matcher(call.owner).matches()
                                    || (operand == 0 && isOfPrintedValue(method, call)))
                    ? resultEscapes(method, call)
                    : !logs(call) && escapesInto(method.owner(), call, operand);
        } else if (use instanceof InvokeDynamicInsnNode dynamic) {
            LambdaBody body = LambdaBody.madeBy(method.owner(), dynamic);
            return body == null ? escapes(method, use) : escapesInto(method.owner(), body.call(), operand);
        } else if (opcode == Opcodes.CHECKCAST) {
            return escapes(method, use);
        } else if (Walker.isReturn(use)) {
            return escapesFrom(method.code().name + method.code().desc);
        } else if (sought != null) {
            return opcode == Opcodes.AALOAD && !isOfLoopOverAll(method, use);
        } else if (use instanceof FieldInsnNode access) {
            boolean isOwner = operand == 0 && opcode != Opcodes.PUTSTATIC;
            return !isOwner && (mayBeOfRow(method, access) || escapesFrom(access.name + access.desc));
        } else if (use instanceof JumpInsnNode) {
            return !onlyDecidesOnLogging(method, use);
        } else if (opcode == Opcodes.AASTORE) {
            return receiverEscapes(method, use);
        }
        return opcode < Opcodes.IADD || opcode > Opcodes.DCMPG || escapes(method, use);
    }

    /** Such a value has no slots for its fields, so whatever its methods give is taken to show it. */
    private boolean isOfPrintedValue(Callee method, MethodInsnNode call) {
        Class<?> owner = Members.load(method.owner(), call.owner);
        return call.getOpcode() != Opcodes.INVOKESTATIC
                && KnownClasses.isOfUser(owner)
                && PrintedValues.printsItsValue(owner)
                && methods.stream().noneMatch(own -> own.owner() == owner);
    }

    /** A compiler begins the body of {@code for (String word : words)} by storing the element. */
    private static boolean isOfLoopOverAll(Callee method, AbstractInsnNode load) {
        return load.getNext().getOpcode() == Opcodes.ASTORE
                && load.getPrevious().getOpcode() == Opcodes.ILOAD
                && new ControlFlow(method).isInLoop(method.code().instructions.indexOf(load));
    }

    private static boolean logs(MethodInsnNode call) {
        return KnownClasses.isLogger(call.owner)
                || call.owner.equals("java/io/PrintStream")
                || call.owner.equals("io/rondo/api/Counter");
    }

    private static boolean isRead(FieldInsnNode access) {
        return access.getOpcode() == Opcodes.GETFIELD || access.getOpcode() == Opcodes.GETSTATIC;
    }

    private static boolean mayBeOfRow(Callee method, FieldInsnNode access) {
        Class<?> owner = Members.load(method.owner(), access.owner);
        return access.getOpcode() == Opcodes.PUTFIELD
                && Stream.of(Program.class, Mapper.class, Reducer.class)
                        .noneMatch(type -> type.isAssignableFrom(owner));
    }

    /** As in {@code if (System.nanoTime() - start > LIMIT) LOG.warn(…)}. */
    private boolean onlyDecidesOnLogging(Callee method, AbstractInsnNode jump) {
        InsnList code = method.code().instructions;
        for (ControlFlow.Fork fork : new ControlFlow(method).forks()) {
            if (fork.branch() == code.indexOf(jump)
                    && !fork.leavesValue()
                    && fork.assigned().isEmpty()) {
                List<AbstractInsnNode> arms = fork.arms().stream()
                        .flatMapToInt(BitSet::stream)
                        .filter(at -> at < code.size())
                        .mapToObj(code::get)
                        .toList();
                return arms.stream().anyMatch(next -> next instanceof MethodInsnNode call && logs(call))
                        && arms.stream()
                                .allMatch(next ->
                                        !Walker.isReturn(next) && onlyComputesOrLogs(method, next, MAX_HELPERS));
            }
        }
        return false;
    }

    /** @param helpers how many calls of the program's own methods it may still follow */
    private boolean onlyComputesOrLogs(Callee method, AbstractInsnNode instruction, int helpers) {
        if (!(instruction instanceof MethodInsnNode call)) {
            return instruction instanceof FieldInsnNode access
                    ? isRead(access)
                    : instruction.getOpcode() != Opcodes.ATHROW;
        } else if (logs(call)
                || COMPUTING.matcher(call.owner).matches()
                || call.name.matches("nanoTime|currentTimeMillis")) {
            return true;
        }
        Callee helper = helpers == 0 ? null : calleeOf(method.owner(), call);
        return helper != null
                && Stream.of(helper.code().instructions.toArray())
                        .allMatch(next -> onlyComputesOrLogs(helper, next, helpers - 1));
    }

    /** Null if it has no bytecode. */
    private Callee calleeOf(Class<?> caller, MethodInsnNode call) {
        return calls.named(Members.load(caller, call.owner), call.name, call.desc)
                .filter(found -> !found.is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE))
                .orElse(null);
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
            boolean chained = receiver instanceof MethodInsnNode call && call.name.equals("append");
            if (!local || escapes(method, receiver) || (chained && receiverEscapes(method, receiver))) {
                return true;
            }
        }
        return false;
    }

    private boolean escapesInto(Class<?> caller, MethodInsnNode call, int parameter) {
        Callee callee = calleeOf(caller, call);
        if (callee == null) {
            return sought == null || sought.matcher(call.name).matches();
        }
        return escapes(callee, calls.usesIn(callee).parameter(parameter));
    }

    /** Follows each read of a field or call of a method. If there is none here, other code is taken to have one. */
    private boolean escapesFrom(String member) {
        boolean found = false;
        for (Callee method : methods) {
            for (AbstractInsnNode instruction : method.code().instructions) {
                if (member.equals(memberRead(method, instruction))) {
                    found = true;
                    if (escapes(method, instruction)) {
                        return true;
                    }
                }
            }
        }
        return !found;
    }

    private static String memberRead(Callee method, AbstractInsnNode instruction) {
        if (instruction instanceof FieldInsnNode field) {
            return isRead(field) ? field.name + field.desc : null;
        }
        LambdaBody body = LambdaBody.madeBy(method.owner(), instruction);
        return (body == null ? instruction : body.call()) instanceof MethodInsnNode call ? call.name + call.desc : null;
    }
}
