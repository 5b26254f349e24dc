package io.rondo.engine.planned.usage;

import static io.rondo.engine.data.batch.Ranges.EQUAL;
import static io.rondo.engine.data.batch.Ranges.GREATER;
import static io.rondo.engine.data.batch.Ranges.LESS;
import static io.rondo.engine.data.batch.Ranges.NOT_NULL;

import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.planned.usage.Term.Component;
import io.rondo.engine.planned.usage.Term.Known;
import io.rondo.engine.planned.usage.Term.Sign;
import io.rondo.engine.planned.usage.Term.Unknown;
import io.rondo.engine.planned.usage.code.Members;
import io.rondo.engine.planned.usage.code.Operation;
import io.rondo.engine.planned.usage.code.UnknownCode;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Computes the {@link Term} that an instruction leaves. Throws for each that might have an effect or throw. */
final class Terms {
    /** The classes whose values are compared. */
    private static final Set<Class<?>> ORDERED = Set.of(
            Boolean.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            String.class,
            BigDecimal.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            Instant.class);

    /** The methods of immutable classes whose results depend on their arguments alone. */
    private static final Pattern PURE = Pattern.compile(
            "(of|at|to|plus|minus)(?!LowerCase|UpperCase)([A-Z].*)?|parse|valueOf|[a-z]+Value|getYear|negate|equals|isEmpty|<init>");

    private final Class<?> record;
    private final Class<?> owner;
    private final Class<?> initialized;

    /**
     * @param owner the class in which the instructions stand
     * @param initialized a class whose initializer has run
     */
    Terms(Class<?> record, Class<?> owner, Class<?> initialized) {
        this.record = record;
        this.owner = owner;
        this.initialized = initialized;
    }

    /** For any instruction but a call, a jump or the return of a value. */
    Term resultOf(Operation<Term> operation) {
        return switch (operation.operands().size()) {
            case 0 -> constant(operation.instruction());
            case 1 -> unary(operation.instruction(), operation.operand(0));
            case 2 -> binary(operation.instruction(), operation.operand(0), operation.operand(1));
            default -> throw new UnknownCode();
        };
    }

    private Term constant(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
            return new Known(opcode - Opcodes.ICONST_0);
        } else if (instruction instanceof LdcInsnNode constant && ORDERED.contains(constant.cst.getClass())) {
            return new Known(constant.cst);
        } else if (instruction instanceof TypeInsnNode created && created.desc.equals("java/math/BigDecimal")) {
            return new Unknown();
        }
        return switch (opcode) {
            case Opcodes.LCONST_0, Opcodes.LCONST_1 -> new Known((long) opcode - Opcodes.LCONST_0);
            case Opcodes.FCONST_0, Opcodes.FCONST_1, Opcodes.FCONST_2 -> new Known((float) opcode - Opcodes.FCONST_0);
            case Opcodes.DCONST_0, Opcodes.DCONST_1 -> new Known((double) opcode - Opcodes.DCONST_0);
            case Opcodes.BIPUSH, Opcodes.SIPUSH -> new Known(((IntInsnNode) instruction).operand);
            case Opcodes.GETSTATIC -> finalField((FieldInsnNode) instruction, null);
            default -> throw new UnknownCode();
        };
    }

    private Term finalField(FieldInsnNode access, Object of) {
        try {
            Field field = Members.load(owner, access.owner).getDeclaredField(access.name);
            if (Modifier.isFinal(field.getModifiers())
                    && (of != null || mayInitialize(field.getDeclaringClass()))
                    && field.trySetAccessible()) {
                return Known.of(field.get(of), access.desc);
            }
        } catch (ReflectiveOperationException inherited) {
            throw new UnknownCode();
        }
        throw new UnknownCode();
    }

    /** Whether nobody can tell when a class is initialized, or if it ever is. */
    boolean mayInitialize(Class<?> type) {
        if (type == initialized || type == record || isImmutable(type)) {
            return true;
        }
        Optional<ClassFile> file = ClassFile.of(type);
        Class<?> parent = type.getSuperclass();
        if (file.isEmpty() || (parent != null && parent.getClassLoader() != null)) {
            return false;
        }
        MethodNode initializer = file.get().method("<clinit>", "()V");
        for (AbstractInsnNode each :
                initializer == null ? new AbstractInsnNode[0] : initializer.instructions.toArray()) {
            boolean harmless = each instanceof FieldInsnNode field
                    ? field.owner.equals(Type.getInternalName(type)) || isImmutable(field.owner)
                    : each instanceof MethodInsnNode call
                            ? isImmutable(call.owner) && PURE.matcher(call.name).matches()
                            : each.getOpcode() != Opcodes.INVOKEDYNAMIC;
            if (!harmless) {
                return false;
            }
        }
        return true;
    }

    private boolean isImmutable(String internalName) {
        return isImmutable(Members.load(owner, internalName));
    }

    private static boolean isImmutable(Class<?> type) {
        return ORDERED.contains(type)
                || type == ChronoUnit.class
                || type.getPackageName().equals("java.time");
    }

    private Term unary(AbstractInsnNode instruction, Term term) {
        int opcode = instruction.getOpcode();
        if (opcode == Opcodes.GETFIELD && term instanceof Known known && known.value() != null) {
            return finalField((FieldInsnNode) instruction, known.value());
        } else if (opcode == Opcodes.GETFIELD && term instanceof Term.Row) {
            return component(((FieldInsnNode) instruction).name);
        } else if (opcode != Opcodes.I2L && opcode != Opcodes.I2D && opcode != Opcodes.L2D && opcode != Opcodes.F2D) {
            throw new UnknownCode();
        } else if (term instanceof Known known && known.value() instanceof Number number) {
            return opcode == Opcodes.I2L ? new Known(number.longValue()) : new Known(number.doubleValue());
        }
        return term instanceof Component component
                ? component.as(opcode == Opcodes.I2L ? long.class : double.class)
                : new Unknown();
    }

    private Term component(String name) {
        var components = io.rondo.engine.data.bytecode.Component.allOf(record);
        for (int i = 0; i < components.size(); i++) {
            Class<?> type = components.get(i).type();
            if (components.get(i).name().equals(name)
                    && ORDERED.contains(MethodType.methodType(type).wrap().returnType())) {
                return new Component(i, name, type, !type.isPrimitive());
            }
        }
        throw new UnknownCode();
    }

    private static Term binary(AbstractInsnNode instruction, Term one, Term other) {
        int opcode = instruction.getOpcode();
        if (one instanceof Known left
                && other instanceof Known right
                && (opcode == Opcodes.LADD || opcode == Opcodes.LSUB)) {
            return new Known((Long) left.value() + (opcode == Opcodes.LADD ? 1 : -1) * (Long) right.value());
        } else if (one instanceof Known left
                && other instanceof Known right
                && (opcode == Opcodes.IADD || opcode == Opcodes.ISUB)) {
            return new Known((Integer) left.value() + (opcode == Opcodes.IADD ? 1 : -1) * (Integer) right.value());
        } else if (opcode == Opcodes.IDIV
                || opcode == Opcodes.LDIV
                || opcode == Opcodes.IREM
                || opcode == Opcodes.LREM) {
            if (other instanceof Known divisor && ((Number) divisor.value()).longValue() != 0) {
                return new Unknown();
            }
        } else if (opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR) {
            return new Unknown();
        } else if (opcode >= Opcodes.LCMP && opcode <= Opcodes.DCMPG) {
            return Sign.ofNumbers(
                    one,
                    other,
                    opcode == Opcodes.LCMP ? 0 : opcode == Opcodes.FCMPL || opcode == Opcodes.DCMPL ? -1 : 1);
        }
        throw new UnknownCode();
    }

    /** Whether a method of the JDK throws for a null argument, and not only for a null receiver. */
    static boolean refusesNull(MethodInsnNode call) {
        return !call.name.equals("equals");
    }

    /** A call of the JDK, whose receiver is the first argument. No argument is null that it would refuse. */
    Term call(MethodInsnNode call, List<Term> arguments) {
        Term first = arguments.isEmpty() ? null : arguments.get(0);
        if (call.owner.equals("java/lang/Boolean")
                && (call.desc.startsWith("(Z)L") || call.name.equals("booleanValue"))) {
            if (first instanceof Known known && known.value() instanceof Integer flag) {
                return new Known(flag != 0);
            } else if (first instanceof Sign || first instanceof Unknown) {
                return first; // which stands for its box too
            }
        }
        if (arguments.stream().allMatch(Known.class::isInstance) || call.name.equals("<init>")) {
            return computed(call, arguments);
        } else if (arguments.size() == 1 && first instanceof Component component) {
            return viewed(call, component);
        } else if (arguments.size() == 2 && classOf(first) != null && classOf(first) == classOf(arguments.get(1))) {
            return compared(call, first, arguments.get(1));
        }
        throw new UnknownCode();
    }

    /** Null unless it is one of the ordered objects. */
    static Class<?> classOf(Term term) {
        Class<?> type = term instanceof Component component
                ? component.type()
                : term instanceof Known known && known.value() != null
                        ? known.value().getClass()
                        : Object.class;
        return ORDERED.contains(type) ? type : null;
    }

    private Term computed(MethodInsnNode call, List<Term> arguments) {
        boolean creates = call.name.equals("<init>");
        List<Object> values = new ArrayList<>();
        for (Term argument : arguments.subList(creates ? 1 : 0, arguments.size())) {
            if (!(argument instanceof Known known)
                    || known.value() == null
                    || !isImmutable(known.value().getClass())) {
                throw new UnknownCode();
            }
            values.add(known.value());
        }
        if (!isImmutable(call.owner) || !PURE.matcher(call.name).matches()) {
            throw new UnknownCode();
        }
        try {
            Class<?>[] parameters =
                    MethodType.fromMethodDescriptorString(call.desc, null).parameterArray();
            if (creates) {
                return new Known(Members.load(owner, call.owner)
                        .getConstructor(parameters)
                        .newInstance(values.toArray()));
            }
            Object receiver = call.getOpcode() == Opcodes.INVOKESTATIC ? null : values.remove(0);
            Object result = Members.load(owner, call.owner)
                    .getMethod(call.name, parameters)
                    .invoke(receiver, values.toArray());
            return Known.of(result, Type.getReturnType(call.desc).getDescriptor());
        } catch (ReflectiveOperationException thrown) {
            throw new UnknownCode();
        }
    }

    private static Term viewed(MethodInsnNode call, Component of) {
        Class<?> type = of.type();
        Class<?> box = MethodType.methodType(type).wrap().returnType();
        Class<?> primitive = MethodType.methodType(type).unwrap().returnType();
        if (!call.owner.equals(Type.getInternalName(box))) {
            throw new UnknownCode();
        } else if (type.isPrimitive() && call.name.equals("valueOf")) {
            return of.as(box);
        } else if (call.name.equals(primitive.getName() + "Value")) {
            return of.as(primitive);
        } else if (type == BigDecimal.class && call.name.equals("signum")) {
            return new Sign(of, BigDecimal.ZERO, LESS, EQUAL, GREATER);
        } else if (call.name.equals("getYear")) {
            return new Component(of.index(), of.shown() + ".getYear()", int.class, false);
        } else if (call.name.equals("toLocalDate")) {
            return new Component(of.index(), of.shown() + ".toLocalDate()", LocalDate.class, false);
        }
        throw new UnknownCode();
    }

    private static Term compared(MethodInsnNode call, Term one, Term other) {
        Class<?> type = classOf(one);
        boolean real = type == Double.class || type == Float.class;
        if (call.name.equals("equals")) {
            // Decimals of two scales, and 0.0 and -0.0, lie at one place and are not equal.
            int unequal = (NOT_NULL | Ranges.NULL) & ~(real || type == BigDecimal.class ? 0 : EQUAL);
            return Sign.of(one, other, 0, unequal, EQUAL);
        } else if (real) {
            throw new UnknownCode();
        }
        return switch (call.name) {
            case "compareTo" -> Sign.of(one, other, LESS, EQUAL, GREATER);
            case "isBefore" -> Sign.of(one, other, 0, EQUAL | GREATER, LESS);
            case "isAfter" -> Sign.of(one, other, 0, LESS | EQUAL, GREATER);
            case "isEqual" -> Sign.of(one, other, 0, LESS | GREATER, EQUAL);
            case "startsWith", "endsWith", "contains", "equalsIgnoreCase" -> new Unknown();
            default -> throw new UnknownCode();
        };
    }
}
