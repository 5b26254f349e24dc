package io.rondo.engine.planned.analysis;

import static io.rondo.engine.data.batch.Ranges.EQUAL;
import static io.rondo.engine.data.batch.Ranges.GREATER;
import static io.rondo.engine.data.batch.Ranges.LESS;
import static io.rondo.engine.data.batch.Ranges.NOT_NULL;

import io.rondo.api.Args;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.analysis.Term.Component;
import io.rondo.engine.planned.analysis.Term.Known;
import io.rondo.engine.planned.analysis.Term.Sign;
import io.rondo.engine.planned.analysis.Term.Unknown;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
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
            YearMonth.class,
            Instant.class);

    /** The methods of immutable classes whose results depend on their arguments alone. */
    private static final Pattern PURE = Pattern.compile(
            "(of|at|to|plus|minus)(?!LowerCase|UpperCase)([A-Z].*)?|(parse|with)\\w*|from|valueOf|[a-z]+Value"
                    + "|getYear|negate|equals|isEmpty|trim|strip|truncatedTo|<init>");

    /** The methods of the ordered classes that take no argument and never throw. */
    private static final Pattern TOTAL = Pattern.compile(
            "length|is(Empty|Blank|LeapYear|NaN|Finite|Infinite)|trim|strip|to(Lower|Upper)Case"
                    + "|get(Year|Month|MonthValue|DayOf\\w+|Hour|Minute|Second)|toLocalTime|scale|precision|abs|(int|long|double)Value");

    private final Class<?> record;
    private final Class<?> initialized;
    private final BooleanSupplier settled;
    private final boolean readsClock;
    private final CallGraph calls = new CallGraph();

    /**
     * @param initialized a class whose initializer has run
     * @param settled whether no step of the job changes a field or a collection that another function can reach
     * @param readsClock whether the present time may stand for that of all calls
     */
    Terms(Class<?> record, Class<?> initialized, BooleanSupplier settled, boolean readsClock) {
        this.readsClock = readsClock;
        this.record = record;
        this.initialized = initialized;
        this.settled = settled;
    }

    /** What the body of a lambda is called with: the values that it has captured, and the given ones. */
    List<Term> argumentsOf(SerializedLambda lambda, List<Term> given) {
        Type[] declared = Type.getArgumentTypes(lambda.getInstantiatedMethodType());
        UnknownCode.require(
                lambda.getFunctionalInterfaceMethodName().equals("apply") && declared.length == given.size());
        for (int i = 0; i < declared.length; i++) {
            Class<?> type = typeOf(given.get(i));
            // A value of unknown class has the declared one, as far as the compiler of the program could tell.
            UnknownCode.require(type == null
                    || type == Object.class
                    || Members.load(initialized, declared[i].getInternalName()).isAssignableFrom(type));
        }
        MethodInsnNode body = LambdaBody.callOf(lambda);
        Type[] parameters = Type.getArgumentTypes(body.desc);
        List<Term> arguments = new ArrayList<>();
        if (body.name.equals("<init>")) {
            arguments.add(new Unknown());
        }
        for (int i = 0, at = body.getOpcode() == Opcodes.INVOKESTATIC ? 0 : -1;
                i < lambda.getCapturedArgCount();
                i++, at++) {
            arguments.add(Known.of(lambda.getCapturedArg(i), at < 0 ? "" : parameters[at].getDescriptor()));
        }
        arguments.addAll(given);
        return arguments;
    }

    /** Null for a primitive, and for an object of no class that is known. */
    private Class<?> typeOf(Term term) {
        if (term instanceof Term.Built built) {
            return built.type();
        } else if (term instanceof Term.Foreign foreign) {
            return foreign.type();
        }
        return term instanceof Term.Row ? record : classOf(term);
    }

    static boolean isRecordOrForeign(Term term) {
        return term instanceof Term.Row || term instanceof Term.Built || term instanceof Term.Foreign;
    }

    /** For a call of the canonical constructor of a plain record. */
    Term built(Operation<Term> operation) {
        MethodInsnNode call = (MethodInsnNode) operation.instruction();
        Class<?> type = Members.load(operation.owner(), call.owner);
        UnknownCode.require(PlainRecords.isPlain(type)
                && call.desc.equals(ConstructorUse.callOf(type).desc)
                && mayInitialize(type));
        return new Term.Built(
                type,
                List.copyOf(operation.operands().subList(1, operation.operands().size())));
    }

    /** The method of the program that a call runs. Counters and lookups are not followed, since they change. */
    Callee callee(Operation<Term> operation) {
        MethodInsnNode call = (MethodInsnNode) operation.instruction();
        Term receiver = call.getOpcode() == Opcodes.INVOKESTATIC ? null : operation.operand(0);
        UnknownCode.require(receiver == null
                || receiver instanceof Known
                || receiver instanceof Term.Row
                || (isRecordOrForeign(receiver) && typeOf(receiver).isRecord()));
        Class<?> exact =
                receiver instanceof Known known ? known.value().getClass() : receiver == null ? null : typeOf(receiver);
        Callee callee = calls.target(operation.owner(), call, exact);
        UnknownCode.require(callee != null
                && KnownClasses.isOfUser(callee.owner())
                && (receiver != null || mayInitialize(callee.owner())));
        return callee;
    }

    /** For any instruction but a call, a jump or the return of a value. */
    Term resultOf(Operation<Term> operation) {
        return switch (operation.operands().size()) {
            case 0 -> constant(operation.owner(), operation.instruction());
            case 1 -> unary(operation.owner(), operation.instruction(), operation.operand(0));
            case 2 -> binary(operation.instruction(), operation.operand(0), operation.operand(1));
            default -> throw new UnknownCode();
        };
    }

    private Term constant(Class<?> owner, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
            return new Known(opcode - Opcodes.ICONST_0);
        } else if (instruction instanceof LdcInsnNode constant && ORDERED.contains(constant.cst.getClass())) {
            return new Known(constant.cst);
        } else if (instruction instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
            return new Known(Members.load(owner, type.getInternalName()));
        } else if (instruction instanceof TypeInsnNode created
                && (created.desc.equals("java/math/BigDecimal")
                        || Members.load(owner, created.desc).isRecord())) {
            return new Unknown();
        }
        return switch (opcode) {
            case Opcodes.ACONST_NULL -> new Known(null);
            case Opcodes.LCONST_0, Opcodes.LCONST_1 -> new Known((long) opcode - Opcodes.LCONST_0);
            case Opcodes.FCONST_0, Opcodes.FCONST_1, Opcodes.FCONST_2 -> new Known((float) opcode - Opcodes.FCONST_0);
            case Opcodes.DCONST_0, Opcodes.DCONST_1 -> new Known((double) opcode - Opcodes.DCONST_0);
            case Opcodes.BIPUSH, Opcodes.SIPUSH -> new Known(((IntInsnNode) instruction).operand);
            case Opcodes.GETSTATIC -> field(owner, (FieldInsnNode) instruction, null);
            default -> throw new UnknownCode();
        };
    }

    private Term field(Class<?> owner, FieldInsnNode access, Object of) {
        try {
            Field field = Members.load(owner, access.owner).getDeclaredField(access.name);
            UnknownCode.require((Modifier.isFinal(field.getModifiers())
                            || (!Modifier.isVolatile(field.getModifiers()) && settled.getAsBoolean()))
                    && (of != null || mayInitialize(field.getDeclaringClass())));
            return Known.of(Members.valueOf(field, of), access.desc);
        } catch (NoSuchFieldException inherited) {
            throw new UnknownCode();
        }
    }

    /** Whether nobody can tell when a class is initialized, or if it ever is. */
    private boolean mayInitialize(Class<?> type) {
        // A reader initializes the enums of its rows.
        if (type == initialized
                || type == record
                || isImmutable(type)
                || (type.isEnum() && components().stream().anyMatch(term -> classOf(term) == type))) {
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
                            ? (isImmutable(call.owner)
                                            && PURE.matcher(call.name).matches())
                                    || makesCollection(call)
                            : each.getOpcode() != Opcodes.INVOKEDYNAMIC;
            if (!harmless) {
                return false;
            }
        }
        return true;
    }

    private boolean isImmutable(String internalName) {
        return isImmutable(Members.load(initialized, internalName));
    }

    private static boolean isImmutable(Class<?> type) {
        return ORDERED.contains(type)
                || type == ChronoUnit.class
                || type == RoundingMode.class
                || type.getPackageName().equals("java.time");
    }

    private Term unary(Class<?> owner, AbstractInsnNode instruction, Term term) {
        int opcode = instruction.getOpcode();
        if (opcode == Opcodes.GETFIELD && term instanceof Known known && known.value() != null) {
            return field(owner, (FieldInsnNode) instruction, known.value());
        } else if (opcode == Opcodes.GETFIELD && term instanceof Term.Row) {
            String name = ((FieldInsnNode) instruction).name;
            Component read = components().get(positionOf(name, record));
            return isComparable(read) ? read : Term.Foreign.of(read.type());
        } else if (opcode == Opcodes.GETFIELD && term instanceof Term.Built built) {
            return built.components().get(positionOf(((FieldInsnNode) instruction).name, built.type()));
        } else if (opcode == Opcodes.GETFIELD
                && term instanceof Term.Foreign foreign
                && foreign.type().isRecord()) {
            int position = positionOf(((FieldInsnNode) instruction).name, foreign.type());
            return foreign.part(
                    position, foreign.type().getRecordComponents()[position].getType());
        } else if (opcode == Opcodes.CHECKCAST) {
            Class<?> actual = term instanceof Sign ? Boolean.class : typeOf(term);
            UnknownCode.require(term.equals(new Known(null))
                    || (actual != null
                            && Members.load(owner, ((TypeInsnNode) instruction).desc)
                                    .isAssignableFrom(actual)));
            return term;
        } else if (opcode != Opcodes.I2L && opcode != Opcodes.I2D && opcode != Opcodes.L2D && opcode != Opcodes.F2D) {
            throw new UnknownCode();
        } else if (term instanceof Known known && known.value() instanceof Number number) {
            return opcode == Opcodes.I2L ? new Known(number.longValue()) : new Known(number.doubleValue());
        }
        return term instanceof Component component
                ? component.as(opcode == Opcodes.I2L ? long.class : double.class)
                : new Unknown();
    }

    private static int positionOf(String name, Class<?> type) {
        int position = io.rondo.engine.data.bytecode.Component.allOf(type).stream()
                .map(component -> component.name())
                .toList()
                .indexOf(name);
        UnknownCode.require(position >= 0);
        return position;
    }

    /** Whether the statistics of its column describe a component's values. */
    static boolean isComparable(Component component) {
        return component.type().isEnum()
                || ORDERED.contains(
                        MethodType.methodType(component.type()).wrap().returnType());
    }

    /** The components of the row, in their order. */
    List<Component> components() {
        List<Component> all = new ArrayList<>();
        for (var component : io.rondo.engine.data.bytecode.Component.allOf(record)) {
            all.add(new Component(
                    all.size(),
                    component.name(),
                    component.type(),
                    !component.type().isPrimitive()));
        }
        return all;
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

    private static boolean makesCollection(MethodInsnNode call) {
        return call.name.equals("of") && (call.owner.equals("java/util/Set") || call.owner.equals("java/util/List"));
    }

    /** Whether the call is one of {@link Args}, whose results depend on the job's arguments alone. */
    static boolean readsArguments(MethodInsnNode call) {
        return call.owner.equals(Type.getInternalName(Args.class));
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
        if (call.owner.equals("java/util/Objects") && call.name.equals("requireNonNull")) {
            return first;
        } else if (arguments.stream().allMatch(Known.class::isInstance) || call.name.equals("<init>")) {
            return computed(call, arguments);
        } else if (arguments.size() == 1 && first instanceof Component component) {
            return viewed(call, component);
        } else if (arguments.size() == 1
                && first instanceof Unknown
                && call.name.equals("valueOf")
                && isImmutable(call.owner)
                && Number.class.isAssignableFrom(Members.load(initialized, call.owner))
                && call.owner.startsWith("java/lang/")
                && Type.getArgumentTypes(call.desc)[0].getSort() < Type.ARRAY) {
            return new Term.Derived(Members.load(initialized, call.owner));
        } else if (arguments.size() == 1 && (first instanceof Term.Derived || first instanceof Term.Foreign)) {
            return derived(call);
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
                        : term instanceof Term.Derived derived
                                ? derived.type()
                                : term instanceof Term.Foreign foreign ? foreign.type() : Object.class;
        return ORDERED.contains(type) || type.isEnum() ? type : null;
    }

    private Term computed(MethodInsnNode call, List<Term> arguments) {
        boolean creates = call.name.equals("<init>");
        List<Object> values = new ArrayList<>();
        for (Term argument : arguments.subList(creates ? 1 : 0, arguments.size())) {
            if (!(argument instanceof Known known)
                    || known.value() == null
                    || !(isImmutable(known.value().getClass())
                            || readsArguments(call)
                            || (makesCollection(call) && known.value() instanceof Enum))) {
                throw new UnknownCode();
            }
            values.add(known.value());
        }
        // The rows that a task skips count as tested at its start, when it reads the clock here.
        UnknownCode.require(readsArguments(call)
                || makesCollection(call)
                || (isImmutable(call.owner)
                        && (PURE.matcher(call.name).matches() || (readsClock && call.name.equals("now")))));
        Class<?> owner = Members.load(initialized, call.owner);
        try {
            Class<?>[] parameters = MethodType.fromMethodDescriptorString(call.desc, owner.getClassLoader())
                    .parameterArray();
            if (creates) {
                return new Known(owner.getConstructor(parameters).newInstance(values.toArray()));
            }
            Object receiver = call.getOpcode() == Opcodes.INVOKESTATIC ? null : values.remove(0);
            Object result = owner.getMethod(call.name, parameters).invoke(receiver, values.toArray());
            return Known.of(result, Type.getReturnType(call.desc).getDescriptor());
        } catch (ReflectiveOperationException thrown) {
            throw new UnknownCode();
        }
    }

    private Term viewed(MethodInsnNode call, Component of) {
        Class<?> type = of.type();
        Class<?> box = MethodType.methodType(type).wrap().returnType();
        Class<?> primitive = MethodType.methodType(type).unwrap().returnType();
        if (call.owner.equals("java/time/YearMonth")
                && call.name.equals("from")
                && (type == LocalDate.class || type == LocalDateTime.class)) {
            return new Component(of.index(), "YearMonth.from(" + of.shown() + ")", YearMonth.class, false);
        } else if (!ORDERED.contains(box) || !call.owner.equals(Type.getInternalName(box))) {
            throw new UnknownCode();
        } else if (type.isPrimitive() && call.name.equals("valueOf")) {
            return of.as(box);
        } else if (call.name.equals(primitive.getName() + "Value")) {
            return of.as(primitive);
        } else if (type == BigDecimal.class && call.name.equals("signum")) {
            return new Sign(of, BigDecimal.ZERO, LESS, EQUAL, GREATER);
        } else if (call.name.equals("isEmpty")) {
            return new Sign(of, "", 0, GREATER, EQUAL);
        } else if (call.name.equals("getYear") && type != YearMonth.class) {
            return new Component(of.index(), of.shown() + ".getYear()", int.class, false);
        } else if (call.name.equals("toLocalDate")) {
            return new Component(of.index(), of.shown() + ".toLocalDate()", LocalDate.class, false);
        }
        return derived(call);
    }

    private Term derived(MethodInsnNode call) {
        UnknownCode.require(isImmutable(call.owner) && TOTAL.matcher(call.name).matches());
        Type result = Type.getReturnType(call.desc);
        return result.getSort() == Type.OBJECT
                ? new Term.Derived(Members.load(initialized, result.getInternalName()))
                : new Unknown();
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
