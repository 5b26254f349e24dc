package io.rondo.formats.row;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.Beans;
import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.bytecode.KotlinParameters;
import io.rondo.engine.data.codec.Properties;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Makes the objects of a record, a bean or a Kotlin data class, and takes them apart. Safe for several threads. */
final class RowClass {
    /** Each task asks again, and new method handles would have to be compiled again too. */
    private static final ClassValue<RowClass> KNOWN = new ClassValue<>() {
        @Override
        protected RowClass computeValue(Class<?> type) {
            try {
                return new RowClass(type);
            } catch (ReflectiveOperationException | InaccessibleObjectException e) {
                throw new IllegalPlan(
                        "The class " + type.getName() + " is not accessible. Open its package in its module.", e);
            }
        }
    };

    private static final ClassValue<List<Field>> STATE = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Beans.fields(type);
        }
    };

    private final Class<?> type;
    private final List<Component> components;
    private final Constructor<?> constructor;
    private final boolean isBean;

    /** Null unless it is a data class. */
    private final KotlinParameters kotlin;

    // Made when first used, which batches never do. Threads may race for them, since a handle is immutable.
    private MethodHandle building;
    private MethodHandle buildingWithDefaults;
    private final MethodHandle[] getters;
    private final MethodHandle[] setters;

    private RowClass(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        boolean isData = isDataClass(type);
        this.isBean = !isData && !type.isRecord();
        if (isBean
                && Properties.isKotlin(type)
                && Arrays.stream(type.getDeclaredConstructors()).allMatch(made -> made.getParameterCount() > 0)) {
            throw new IllegalPlan("The class " + type.getName() + " cannot be a row. Make it a data class that has no"
                    + " var in its body, and whose first property is no value class.");
        }
        this.components = isData ? parametersOf(type) : Component.allOf(type);
        this.constructor = isBean
                ? Beans.constructor(type)
                : type.getDeclaredConstructor(
                        components.stream().map(Component::type).toArray(Class<?>[]::new));
        this.kotlin = isData ? KotlinParameters.of(constructor) : null;
        this.getters = new MethodHandle[components.size()];
        this.setters = new MethodHandle[components.size()];
        constructor.setAccessible(true);
        for (Component component : components) {
            ((AccessibleObject) component.reader()).setAccessible(true);
            if (isBean) {
                ((AccessibleObject) component.writer()).setAccessible(true);
            }
        }
    }

    /** Whether a class is of a kind that {@link #of} may take. */
    static boolean mayBeOne(Class<?> type) {
        return type.isRecord() || Beans.mayBeOne(type);
    }

    /** @throws IllegalPlan if it is no record or data class, and lacks something of a bean */
    static RowClass of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static boolean isDataClass(Class<?> type) {
        return !type.isRecord()
                && Properties.isKotlin(type)
                && Properties.of(type).isPresent();
    }

    private static List<Component> parametersOf(Class<?> type) throws NoSuchFieldException {
        // Kotlin appends a hash to the names of methods that return value classes.
        if (Arrays.stream(type.getDeclaredMethods())
                .anyMatch(method -> method.getName().matches("component\\d+-.*")
                        && method.getReturnType().isPrimitive())) {
            throw new IllegalPlan("The class " + type.getName() + " cannot be a row, since a property is a value"
                    + " class of a number, such as UInt or Duration. Declare it as Long.");
        }
        List<Component> all = new ArrayList<>();
        for (Properties.Property property : Properties.of(type).orElseThrow().all()) {
            all.add(Component.of(type.getDeclaredField(property.name())));
        }
        return all;
    }

    List<Component> components() {
        return components;
    }

    /** Whether null stands for a component's default value, so that an input may lack it. */
    boolean hasDefault(int component) {
        return kotlin != null && kotlin.optional().get(component);
    }

    /** Whether Kotlin forbids null for a component, and has nothing to put in its place. */
    boolean refusesNull(int component) {
        return kotlin != null && kotlin.nonNull().get(component) && !hasDefault(component);
    }

    /** The code of the class that {@link #create} runs, for messages. */
    String makers() {
        return isBean ? "the constructor or a setter" : "the constructor";
    }

    /** Throws what the class's own code does. */
    Object create(Object[] values) throws Throwable {
        if (kotlin != null) {
            for (int i = kotlin.nonNull().nextSetBit(0);
                    i >= 0;
                    i = kotlin.nonNull().nextSetBit(i + 1)) {
                if (values[i] == null) {
                    return createWithDefaults(values);
                }
            }
        }
        if (building == null) {
            building = spreading(constructor);
        }
        if (!isBean) {
            return (Object) building.invokeExact(values);
        }
        Object bean = (Object) building.invokeExact((Object[]) null);
        for (int i = 0; i < values.length; i++) {
            if (setters[i] == null) {
                setters[i] = setter(components.get(i).writer());
            }
            setters[i].invokeExact(bean, values[i]);
        }
        return bean;
    }

    private Object createWithDefaults(Object[] values) throws Throwable {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && refusesNull(i)) {
                throw new NullPointerException(components.get(i).name());
            }
        }
        if (buildingWithDefaults == null) {
            kotlin.withDefaults().setAccessible(true);
            buildingWithDefaults = spreading(kotlin.withDefaults());
        }
        Object[] arguments = Arrays.copyOf(values, kotlin.withDefaults().getParameterCount());
        Arrays.fill(arguments, values.length, arguments.length - 1, 0);
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && hasDefault(i)) {
                int bits = values.length + i / Integer.SIZE;
                arguments[bits] = (Integer) arguments[bits] | 1 << i % Integer.SIZE;
                arguments[i] = Array.get(Array.newInstance(components.get(i).type(), 1), 0);
            }
        }
        return (Object) buildingWithDefaults.invokeExact(arguments);
    }

    private static MethodHandle spreading(Constructor<?> constructor) throws IllegalAccessException {
        return MethodHandles.lookup()
                .unreflectConstructor(constructor)
                .asFixedArity()
                .asSpreader(Object[].class, constructor.getParameterCount())
                .asType(MethodType.methodType(Object.class, Object[].class));
    }

    private static MethodHandle setter(Member writer) throws IllegalAccessException {
        MethodHandle handle = writer instanceof Method method
                ? MethodHandles.lookup().unreflect(method).asFixedArity()
                : MethodHandles.lookup().unreflectSetter((Field) writer);
        return handle.asType(MethodType.methodType(void.class, Object.class, Object.class));
    }

    /** Throws what the accessor does, or {@link BadValue} for a subclass whose further fields would be lost. */
    Object get(Object row, int component) throws Throwable {
        if (row.getClass() != type && type.isInstance(row)) {
            List<Field> fields = STATE.get(row.getClass());
            if (fields.size() > STATE.get(type).size()) {
                throw new BadValue("it is a " + row.getClass().getName() + ", whose field "
                        + fields.get(fields.size() - 1).getName() + " is not among the columns of " + type.getName()
                        + ". Map it to one class that has all columns");
            }
        }
        if (getters[component] == null) {
            Member reader = components.get(component).reader();
            MethodHandle handle = reader instanceof Method method
                    ? MethodHandles.lookup().unreflect(method)
                    : MethodHandles.lookup().unreflectGetter((Field) reader);
            getters[component] = handle.asType(MethodType.genericMethodType(1));
        }
        return (Object) getters[component].invokeExact(row);
    }
}
