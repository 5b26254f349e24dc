package io.rondo.engine.data.codec;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.Descending;
import io.rondo.api.codec.NoCodecException;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.ByClass;
import io.rondo.engine.data.bytecode.FieldCode;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.bytecode.RecordMethods;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Date;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The components of a class whose equality is that of its components: a record, a Kotlin data class or a Scala case
 * class. No Kotlin or Scala library is needed: their compilers store the components in methods and fields with known
 * names.
 *
 * @param constructor takes the components as an {@code Object[]}
 * @param assigned the positions of those that the constructor may replace or change, and whose values can be compared
 * @param changesArguments whether the constructor may change a component in place
 * @param hidden the fields that the components may not show: one behind an accessor with code, or a collection in a class's body
 */
public record Properties(
        Class<?> owner,
        List<Property> all,
        MethodHandle constructor,
        List<Integer> assigned,
        boolean changesArguments,
        List<Field> hidden) {
    /** Ends the name of the field of a delegated property in Kotlin. */
    private static final String DELEGATE = "$delegate";

    private static final int ROUNDING_ULPS = 16;

    /** The most slots of parameters that a constructor's method handle can have. A long or a double takes two. */
    private static final int MAX_SLOTS = 253;

    /** Each task asks again, and new method handles would have to be compiled again too. */
    private static final ClassValue<Optional<Properties>> KNOWN = new ByClass<>(Properties::find);

    /** @param get reads the component: takes an Object and returns an Object */
    public record Property(String name, Type type, boolean primitive, boolean descending, MethodHandle get) {
        /** The component of a value. */
        public Object of(Object value) {
            try {
                return (Object) get.invokeExact(value);
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /**
     * Makes a value again of the components that it had. The constructor runs, since it may make a list unmodifiable. If
     * it changes a component again, as by adding tax to a price, or refuses its own result, the fields get the components.
     */
    public Object build(Object[] components) {
        return build(components, changesArguments ? (Object[]) UntypedCopies.of(components) : components);
    }

    /** @param arguments for the constructor: copies of the components if it {@link #changesArguments} */
    Object build(Object[] components, Object[] arguments) {
        Object value;
        try {
            value = construct(arguments);
        } catch (RuntimeException e) {
            if (assigned.isEmpty()) {
                throw e;
            }
            try {
                value = RecordFields.of(owner).fill(null, components, position -> true);
            } catch (IllegalPlan refusal) {
                refusal.addSuppressed(e);
                throw refusal;
            }
        }
        for (int i = 0; i < assigned.size(); i++) {
            if (!same(components[assigned.get(i)], all.get(assigned.get(i)).of(value))) {
                restore(value, components, assigned.get(i));
            }
        }
        return value;
    }

    /** A value for a trial, whose components need not be valid. */
    Object madeUp(Object[] components) {
        return owner.isRecord() && !PlainRecords.isPlain(owner) && hidden.isEmpty()
                ? RecordFields.of(owner).fill(null, components, position -> true)
                : construct(components);
    }

    /** Refuses a value that {@link #build} would not make again of its components. */
    public void requireRebuildable(Object value) {
        for (int i = 0; i < hidden.size(); i++) {
            Field field = hidden.get(i);
            Object held = get(field, value);
            if (held == null) {
                continue;
            }
            if (!owner.isRecord()
                    && !(held instanceof Map<?, ?> map ? map.isEmpty() : ((Collection<?>) held).isEmpty())) {
                Warnings.refuse(
                        Finding.CHANGED_VALUE,
                        "What was added to the property " + field.getName() + " of " + owner.getName()
                                + " is lost when the object is copied or shuffled. Move the property into the primary"
                                + " constructor, or mark it @Transient.");
            } else if (owner.isRecord() && !comesBack(field, held, value)) {
                Warnings.refuse(
                        Finding.CHANGED_VALUE,
                        "The accessor " + field.getName() + "() of " + owner.getName()
                                + " gives another value than the record holds, which would replace it when the record is"
                                + " copied or shuffled. Give that method another name, or compute the component in a static"
                                + " factory method and let the constructor store it.");
            }
        }
    }

    /** Whether the accessor shows what a field holds, or the constructor undoes what the accessor does to it. */
    private boolean comesBack(Field field, Object held, Object record) {
        Object[] components = all.stream().map(part -> part.of(record)).toArray();
        int position = all.stream().map(Property::name).toList().indexOf(field.getName());
        try {
            return same(held, components[position])
                    || isClose(held, get(field, construct((Object[]) UntypedCopies.of(components))));
        } catch (RuntimeException refused) {
            return false;
        }
    }

    private static Object get(Field field, Object value) {
        try {
            return field.get(value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether two values are the same, or are numbers that differ only in their last digits. */
    private static boolean isClose(Object one, Object other) {
        return same(one, other)
                || ((one instanceof Double || one instanceof Float)
                        && other instanceof Number number
                        && Math.abs(((Number) one).doubleValue() / number.doubleValue() - 1)
                                <= ROUNDING_ULPS * (one instanceof Float ? Math.ulp(1f) : Math.ulp(1.0)));
    }

    private void restore(Object value, Object[] components, int position) {
        Object given = components[position];
        if (cancelsOut(value, all.get(position), given)) {
            return;
        }
        RecordFields.of(owner).fill(value, components, i -> i == position);
        // An accessor may copy a collection's elements, which need not be equal to their copies.
        if (!same(given, all.get(position).of(value))
                && !(given instanceof Collection || given instanceof Map || given instanceof Optional)) {
            throw new IllegalPlan("The constructor of " + owner.getName() + " changes its component "
                    + all.get(position).name()
                    + " whenever the record is copied or moved, and its accessor keeps Rondo from undoing that."
                    + " Compute the value in a static factory method, and let the constructor store it.");
        }
    }

    /** Whether an accessor undoes what the constructor does to a number, but for its last digits. */
    private boolean cancelsOut(Object value, Property part, Object given) {
        try {
            Object made = part.of(value);
            return isClose(given, made) && !made.equals(field(part).get(value));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private Field field(Property part) throws NoSuchFieldException {
        return accessible(owner.getDeclaredField(part.name()));
    }

    /** A key loses the scales of its decimals, which a constructor may restore. */
    private static boolean same(Object one, Object other) {
        if (one instanceof Optional<?> left && other instanceof Optional<?> right) {
            return same(left.orElse(null), right.orElse(null));
        } else if (Objects.deepEquals(one, other)) {
            return true;
        } else if (one instanceof List<?> left && other instanceof List<?> right) {
            Iterator<?> rights = right.iterator();
            return left.size() == right.size() && left.stream().allMatch(element -> same(element, rights.next()));
        } else if (one instanceof Record && one.getClass().isInstance(other)) {
            return of(one.getClass()).orElseThrow().all.stream().allMatch(part -> same(part.of(one), part.of(other)));
        }
        return one instanceof BigDecimal left && other instanceof BigDecimal right && left.compareTo(right) == 0;
    }

    private Object construct(Object[] components) {
        try {
            return (Object) constructor.invokeExact(components);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a constructor failed", e);
        }
    }

    /** Empty if the class is none of these, or if its components are not all of its state. */
    public static Optional<Properties> of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static Optional<Properties> find(Class<?> type) {
        try {
            if (type.isRecord()) {
                return Optional.of(ofRecord(type));
            }
            if (isKotlin(type)
                    && Arrays.stream(type.getDeclaredMethods())
                            .anyMatch(method -> method.getName().equals("component1"))) {
                return ofDataClass(type);
            }
            return ScalaTypes.isCaseClass(type) ? ofCaseClass(type) : Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new NoCodecException("The class " + type.getName()
                    + " cannot be encoded, since its components are not accessible: " + e);
        }
    }

    /**
     * Whether the author of a record or a case class has written its {@code equals}. That of Java's compiler is final,
     * but so may the author's be. One that compares an array's content gives what the bytes give, so it does not count.
     */
    boolean ownEquals(Class<?> type) {
        return !hasArray() && declaresEquals(type);
    }

    boolean hasArray() {
        return all.stream().anyMatch(one -> ArrayKeyCodec.isArrayOfPrimitives(one.type()));
    }

    static boolean declaresEquals(Class<?> type) {
        if (!type.isRecord()) {
            return ScalaTypes.isCaseClass(type) && ScalaTypes.ownEquals(type);
        }
        try {
            return !Modifier.isFinal(
                            type.getDeclaredMethod("equals", Object.class).getModifiers())
                    || (!isKotlin(type) && RecordMethods.hasWrittenEquals(type));
        } catch (NoSuchMethodException e) {
            return false; // every record has one
        }
    }

    public static boolean isKotlin(Class<?> type) {
        return Arrays.stream(type.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    /**
     * Whether a class has variables besides the parameters of its constructor, which would be lost. Final fields are
     * computed by the constructor, and lazy ones again when they are needed.
     *
     * @param parameters the fields that hold the parameters
     */
    private static boolean hasFurtherState(Class<?> type, List<Field> parameters) {
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            if (fields(at).stream().anyMatch(field -> !parameters.contains(field) && isVariable(field))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isVariable(Field field) {
        String name = field.getName();
        if (name.endsWith(DELEGATE)) { // the field is final also for a var
            String setter =
                    "set" + name.substring(0, name.length() - DELEGATE.length()).replaceFirst("^is(?=[^a-z])", "");
            return !Modifier.isTransient(field.getModifiers())
                    && Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                            .anyMatch(method ->
                                    method.getName().replaceFirst("[$-].*", "").equalsIgnoreCase(setter));
        }
        boolean lazy = name.contains("bitmap$")
                || name.contains("$lzy")
                || Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(name + "$lzycompute"));
        return !lazy && (field.getModifiers() & (Modifier.FINAL | Modifier.TRANSIENT)) == 0;
    }

    /**
     * A component is read from its field, since its accessor may give something else. But where the constructor may
     * replace its argument, the field's value is not one to pass to it, and the accessor's is.
     */
    private static Properties ofRecord(Class<?> type) throws ReflectiveOperationException {
        List<Property> all = new ArrayList<>();
        RecordComponent[] components = type.getRecordComponents();
        BitSet stored = RecordMethods.storedAsGiven(type);
        boolean plainAccessors = stored.cardinality() == components.length || PlainRecords.hasPlainAccessors(type);
        boolean changesArguments = !ImmutableTypes.isImmutableType(type) && RecordMethods.mayChangeArguments(type);
        List<Integer> assigned = new ArrayList<>();
        List<Field> hidden = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            RecordComponent component = components[i];
            boolean comparable = hasEquals(component.getType());
            if (stored.get(i)
                    ? changesArguments && !ImmutableTypes.isImmutableType(component.getType())
                    : comparable || plainAccessors) {
                assigned.add(i);
            }
            if (!stored.get(i) && comparable && !plainAccessors && !PlainRecords.hasPlainAccessor(component)) {
                hidden.add(accessible(type.getDeclaredField(component.getName())));
            }
            all.add(new Property(
                    component.getName(),
                    component.getGenericType(),
                    component.getType().isPrimitive(),
                    component.isAnnotationPresent(Descending.class),
                    stored.get(i)
                            ? getter(type.getDeclaredField(component.getName()))
                            : getter(component.getAccessor())));
        }
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        return new Properties(
                type,
                all,
                builder(type.getDeclaredConstructor(types)),
                List.copyOf(assigned),
                changesArguments,
                List.copyOf(hidden));
    }

    private static boolean hasEquals(Class<?> type) {
        return ImmutableTypes.isImmutableType(type.isArray() ? type.componentType() : type)
                || List.of(List.class, Set.class, Map.class, Optional.class, Date.class)
                        .contains(type);
    }

    private static Field accessible(Field field) {
        field.setAccessible(true);
        return field;
    }

    /** Kotlin gives each property of the primary constructor a method component1, component2 and so on. */
    private static Optional<Properties> ofDataClass(Class<?> type) throws ReflectiveOperationException {
        List<Method> methods = Stream.iterate(1, number -> number + 1)
                .map(number -> component(type, number))
                .takeWhile(Optional::isPresent)
                .map(Optional::get)
                .toList();
        Class<?>[] types = methods.stream().map(Method::getReturnType).toArray(Class<?>[]::new);
        // The delegates of interfaces stand before the parameters, and the properties of the body behind them.
        List<Field> fields = fields(type).stream()
                .filter(field -> !field.getName().contains(DELEGATE))
                .limit(methods.size())
                .toList();
        if (!Arrays.equals(types, fields.stream().map(Field::getType).toArray()) || hasFurtherState(type, fields)) {
            return Optional.empty();
        }
        List<Property> all = new ArrayList<>();
        for (int i = 0; i < methods.size(); i++) {
            Method method = methods.get(i);
            all.add(new Property(
                    fields.get(i).getName(),
                    method.getGenericReturnType(),
                    method.getReturnType().isPrimitive(),
                    fields.get(i).isAnnotationPresent(Descending.class),
                    getter(method)));
        }
        List<Field> ofBody = fields(type).stream()
                .filter(field -> !fields.contains(field)
                        && !Modifier.isTransient(field.getModifiers())
                        && FieldCode.startsEmpty(field))
                .map(Properties::accessible)
                .toList();
        return Optional.of(
                new Properties(type, all, builder(type.getDeclaredConstructor(types)), List.of(), false, ofBody));
    }

    private static Optional<Method> component(Class<?> type, int number) {
        String name = "component" + number + "([$-].*)?"; // with a suffix if it is internal or of a value class
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method ->
                        method.getParameterCount() == 0 && method.getName().matches(name))
                .findFirst();
    }

    /** The fields of the parameters are found by name, since Scala puts those of lazy values and traits among them. */
    private static Optional<Properties> ofCaseClass(Class<?> type) throws ReflectiveOperationException {
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        if (constructors.length != 1) {
            return Optional.empty();
        }
        List<Field> fields = new ArrayList<>();
        List<Property> all = new ArrayList<>();
        for (Parameter parameter : constructors[0].getParameters()) {
            String name = parameter.getName();
            Optional<Field> found = fields(type).stream()
                    .filter(field -> field.getType() == parameter.getType()
                            && (field.getName().equals(name)
                                    || field.getName().equals(type.getName().replace('.', '$') + "$$" + name)))
                    .findFirst();
            if (found.isEmpty()) {
                return Optional.empty();
            }
            Field field = found.get();
            fields.add(field);
            all.add(new Property(
                    name,
                    field.getGenericType(),
                    field.getType().isPrimitive(),
                    field.isAnnotationPresent(Descending.class),
                    accessor(field)));
        }
        return hasFurtherState(type, fields)
                ? Optional.empty()
                : Optional.of(new Properties(type, all, builder(constructors[0]), List.of(), false, List.of()));
    }

    /** Prefers the method, since a specialised subclass, as tuples have them, leaves the field empty. */
    private static MethodHandle accessor(Field field) throws IllegalAccessException {
        try {
            return getter(field.getDeclaringClass().getDeclaredMethod(field.getName()));
        } catch (NoSuchMethodException e) {
            return getter(field);
        }
    }

    private static List<Field> fields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    private static MethodHandle getter(Method method) throws IllegalAccessException {
        method.setAccessible(true);
        return MethodHandles.lookup().unreflect(method).asType(MethodType.methodType(Object.class, Object.class));
    }

    private static MethodHandle getter(Field field) throws IllegalAccessException {
        field.setAccessible(true);
        return MethodHandles.lookup().unreflectGetter(field).asType(MethodType.methodType(Object.class, Object.class));
    }

    private static MethodHandle builder(Constructor<?> constructor) throws IllegalAccessException {
        constructor.setAccessible(true);
        int slots = 0;
        for (Class<?> parameter : constructor.getParameterTypes()) {
            slots += parameter == long.class || parameter == double.class ? 2 : 1;
        }
        if (slots > MAX_SLOTS) {
            throw new NoCodecException(
                    "The class " + constructor.getDeclaringClass().getName() + " has too many components: at most "
                            + MAX_SLOTS
                            + " are possible, and a long or a double counts twice. Move some into a nested record, or use a bean.");
        }
        return MethodHandles.lookup()
                .unreflectConstructor(constructor)
                .asSpreader(Object[].class, constructor.getParameterCount())
                .asType(MethodType.methodType(Object.class, Object[].class));
    }
}
