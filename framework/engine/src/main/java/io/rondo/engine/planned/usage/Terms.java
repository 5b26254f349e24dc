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
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Interpreter;

/** Computes the {@link Term} that an instruction leaves. Throws for each that might have an effect or throw. */
final class Terms extends Interpreter<Term> implements Opcodes {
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
        super(ASM9);
        this.record = record;
        this.owner = owner;
        this.initialized = initialized;
    }

    static AnalyzerException uncertain(AbstractInsnNode instruction) {
        return new AnalyzerException(instruction, "uncertain");
    }

    @Override
    public Term newValue(Type type) {
        return new Unknown(1);
    }

    @Override
    public Term newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        int opcode = instruction.getOpcode();
        if (opcode >= ICONST_M1 && opcode <= ICONST_5) {
            return new Known(opcode - ICONST_0, 1);
        } else if (instruction instanceof LdcInsnNode constant && ORDERED.contains(constant.cst.getClass())) {
            return new Known(constant.cst, constant.cst instanceof Long || constant.cst instanceof Double ? 2 : 1);
        } else if (instruction instanceof TypeInsnNode created && created.desc.equals("java/math/BigDecimal")) {
            return new Unknown(1);
        }
        return switch (opcode) {
            case LCONST_0, LCONST_1 -> new Known((long) opcode - LCONST_0, 2);
            case FCONST_0, FCONST_1, FCONST_2 -> new Known((float) opcode - FCONST_0, 1);
            case DCONST_0, DCONST_1 -> new Known((double) opcode - DCONST_0, 2);
            case BIPUSH, SIPUSH -> new Known(((IntInsnNode) instruction).operand, 1);
            case GETSTATIC -> finalField((FieldInsnNode) instruction, null);
            default -> throw uncertain(instruction);
        };
    }

    private Term finalField(FieldInsnNode access, Object of) throws AnalyzerException {
        try {
            Field field = named(access.owner).getDeclaredField(access.name);
            if (Modifier.isFinal(field.getModifiers())
                    && (of != null || mayInitialize(field.getDeclaringClass()))
                    && field.trySetAccessible()) {
                return Known.of(field.get(of), access.desc);
            }
        } catch (ReflectiveOperationException inherited) {
            throw uncertain(access);
        }
        throw uncertain(access);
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
                            : each.getOpcode() != INVOKEDYNAMIC;
            if (!harmless) {
                return false;
            }
        }
        return true;
    }

    private Class<?> named(String internalName) throws ClassNotFoundException {
        return Class.forName(internalName.replace('/', '.'), false, owner.getClassLoader());
    }

    private boolean isImmutable(String internalName) {
        try {
            return isImmutable(named(internalName));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static boolean isImmutable(Class<?> type) {
        return ORDERED.contains(type)
                || type == ChronoUnit.class
                || type.getPackageName().equals("java.time");
    }

    @Override
    public Term copyOperation(AbstractInsnNode instruction, Term term) {
        return term;
    }

    @Override
    public Term unaryOperation(AbstractInsnNode instruction, Term term) throws AnalyzerException {
        int opcode = instruction.getOpcode();
        if (opcode == GETFIELD && term instanceof Known known && known.value() != null) {
            return finalField((FieldInsnNode) instruction, known.value());
        } else if (opcode == GETFIELD && term instanceof Term.Row) {
            return component(((FieldInsnNode) instruction).name, instruction);
        } else if (opcode != I2L && opcode != I2D && opcode != L2D && opcode != F2D) {
            throw uncertain(instruction);
        } else if (term instanceof Known known && known.value() instanceof Number number) {
            return opcode == I2L ? new Known(number.longValue(), 2) : new Known(number.doubleValue(), 2);
        }
        return term instanceof Component component
                ? component.as(opcode == I2L ? long.class : double.class)
                : new Unknown(2);
    }

    private Term component(String name, AbstractInsnNode access) throws AnalyzerException {
        var components = io.rondo.engine.data.bytecode.Component.allOf(record);
        for (int i = 0; i < components.size(); i++) {
            Class<?> type = components.get(i).type();
            if (components.get(i).name().equals(name)
                    && ORDERED.contains(MethodType.methodType(type).wrap().returnType())) {
                return new Component(i, name, type, !type.isPrimitive());
            }
        }
        throw uncertain(access);
    }

    @Override
    public Term binaryOperation(AbstractInsnNode instruction, Term one, Term other) throws AnalyzerException {
        int opcode = instruction.getOpcode();
        if (one instanceof Known left && other instanceof Known right && (opcode == LADD || opcode == LSUB)) {
            return new Known((Long) left.value() + (opcode == LADD ? 1 : -1) * (Long) right.value(), 2);
        } else if (one instanceof Known left && other instanceof Known right && (opcode == IADD || opcode == ISUB)) {
            return new Known((Integer) left.value() + (opcode == IADD ? 1 : -1) * (Integer) right.value(), 1);
        } else if (opcode == IDIV || opcode == LDIV || opcode == IREM || opcode == LREM) {
            if (other instanceof Known divisor && ((Number) divisor.value()).longValue() != 0) {
                return new Unknown(one.getSize());
            }
        } else if (opcode >= IADD && opcode <= LXOR) {
            return new Unknown(one.getSize());
        } else if (opcode >= LCMP && opcode <= DCMPG) {
            return Sign.ofNumbers(one, other, opcode == LCMP ? 0 : opcode == FCMPL || opcode == DCMPL ? -1 : 1);
        }
        throw uncertain(instruction);
    }

    /** Whether a method of the JDK throws for a null argument, and not only for a null receiver. */
    static boolean refusesNull(MethodInsnNode call) {
        return !call.name.equals("equals");
    }

    /** A call of the JDK, whose receiver is the first argument. No argument is null that it would refuse. */
    @Override
    public Term naryOperation(AbstractInsnNode instruction, List<? extends Term> arguments) throws AnalyzerException {
        MethodInsnNode call = (MethodInsnNode) instruction;
        Term first = arguments.isEmpty() ? null : arguments.get(0);
        if (call.owner.equals("java/lang/Boolean")
                && (call.desc.startsWith("(Z)L") || call.name.equals("booleanValue"))) {
            if (first instanceof Known known && known.value() instanceof Integer flag) {
                return new Known(flag != 0, 1);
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
        throw uncertain(call);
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

    private Term computed(MethodInsnNode call, List<? extends Term> arguments) throws AnalyzerException {
        boolean creates = call.name.equals("<init>");
        List<Object> values = new ArrayList<>();
        for (Term argument : arguments.subList(creates ? 1 : 0, arguments.size())) {
            if (!(argument instanceof Known known)
                    || known.value() == null
                    || !isImmutable(known.value().getClass())) {
                throw uncertain(call);
            }
            values.add(known.value());
        }
        if (!isImmutable(call.owner) || !PURE.matcher(call.name).matches()) {
            throw uncertain(call);
        }
        try {
            Class<?>[] parameters =
                    MethodType.fromMethodDescriptorString(call.desc, null).parameterArray();
            if (creates) {
                return new Known(named(call.owner).getConstructor(parameters).newInstance(values.toArray()), 1);
            }
            Object receiver = call.getOpcode() == INVOKESTATIC ? null : values.remove(0);
            Object result = named(call.owner).getMethod(call.name, parameters).invoke(receiver, values.toArray());
            return Known.of(result, Type.getReturnType(call.desc).getDescriptor());
        } catch (ReflectiveOperationException thrown) {
            throw uncertain(call);
        }
    }

    private static Term viewed(MethodInsnNode call, Component of) throws AnalyzerException {
        Class<?> type = of.type();
        Class<?> box = MethodType.methodType(type).wrap().returnType();
        Class<?> primitive = MethodType.methodType(type).unwrap().returnType();
        if (!call.owner.equals(Type.getInternalName(box))) {
            throw uncertain(call);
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
        throw uncertain(call);
    }

    private static Term compared(MethodInsnNode call, Term one, Term other) throws AnalyzerException {
        Class<?> type = classOf(one);
        boolean real = type == Double.class || type == Float.class;
        if (call.name.equals("equals")) {
            // Decimals of two scales, and 0.0 and -0.0, lie at one place and are not equal.
            int unequal = (NOT_NULL | Ranges.NULL) & ~(real || type == BigDecimal.class ? 0 : EQUAL);
            return Sign.of(one, other, 0, unequal, EQUAL);
        } else if (real) {
            throw uncertain(call);
        }
        return switch (call.name) {
            case "compareTo" -> Sign.of(one, other, LESS, EQUAL, GREATER);
            case "isBefore" -> Sign.of(one, other, 0, EQUAL | GREATER, LESS);
            case "isAfter" -> Sign.of(one, other, 0, LESS | EQUAL, GREATER);
            case "isEqual" -> Sign.of(one, other, 0, LESS | GREATER, EQUAL);
            case "startsWith", "endsWith", "contains", "equalsIgnoreCase" -> new Unknown(1);
            default -> throw uncertain(call);
        };
    }

    @Override
    public Term ternaryOperation(AbstractInsnNode instruction, Term array, Term index, Term value)
            throws AnalyzerException {
        throw uncertain(instruction);
    }

    @Override
    public void returnOperation(AbstractInsnNode instruction, Term term, Term expected) throws AnalyzerException {
        throw uncertain(instruction);
    }

    @Override
    public Term merge(Term one, Term other) {
        throw new UnsupportedOperationException("each path is followed alone");
    }
}
