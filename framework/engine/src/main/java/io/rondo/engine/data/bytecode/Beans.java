package io.rondo.engine.data.bytecode;

import io.rondo.api.IllegalPlan;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds the properties of a bean: a class with a constructor without parameters, all of whose fields can be read and
 * set, by methods or directly. They have the order of the fields, those of a superclass first.
 */
public final class Beans {
    private static final ClassValue<List<Component>> PROPERTIES = new ByClass<>(type -> new Beans(type).find());

    private final Class<?> type;

    // By the names of their properties, with a capital.
    private final Map<String, Method> getters = new TreeMap<>();
    private final Map<String, List<Method>> setters = new HashMap<>();

    private Beans(Class<?> type) {
        this.type = type;
        for (Class<?> level : levels(type)) {
            for (Method method : level.getDeclaredMethods()) {
                if (!method.isSynthetic() && (method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0) {
                    note(method);
                }
            }
        }
    }

    /** Whether a class is the program's or a library's, and of a kind that a bean can be. */
    public static boolean mayBeOne(Class<?> type) {
        return !isOfJdk(type)
                && !type.isRecord()
                && !type.isArray()
                && !Modifier.isAbstract(type.getModifiers())
                && (levels(type).get(0).getSuperclass() == Object.class);
    }

    /** @throws IllegalPlan if the class, which {@link #mayBeOne}, is no bean */
    public static List<Component> properties(Class<?> type) {
        return PROPERTIES.get(type);
    }

    /** @throws IllegalPlan if there is none without parameters */
    public static Constructor<?> constructor(Class<?> type) {
        try {
            return type.getDeclaredConstructor();
        } catch (NoSuchMethodException e) {
            boolean inner = type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers());
            throw new IllegalPlan("The class " + type.getName()
                    + " cannot be a row, since it has no constructor without parameters. "
                    + (inner ? "Make it a static class that has one" : "Add one") + ", or make it a record.");
        }
    }

    /** The class and its superclasses outside the JDK, the highest first. */
    static List<Class<?>> levels(Class<?> type) {
        List<Class<?>> levels = new ArrayList<>();
        for (Class<?> level = type; level != null && !isOfJdk(level); level = level.getSuperclass()) {
            levels.add(0, level);
        }
        return levels;
    }

    /** The fields that hold the state of an object, those of a superclass first. */
    public static List<Field> fields(Class<?> type) {
        return levels(type).stream()
                .flatMap(level -> Arrays.stream(level.getDeclaredFields()))
                .filter(field ->
                        !field.isSynthetic() && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .toList();
    }

    /** The value of one of the {@link #fields} for people to read; "?" if it is not accessible. */
    public static Object shown(Field field, Object bean) {
        try {
            return field.trySetAccessible() ? field.get(bean) : "?";
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /** Whether a class may be a bean, and has no {@code toString} that tells anything. */
    public static boolean lacksText(Class<?> type) {
        try {
            return mayBeOne(type) && type.getMethod("toString").getDeclaringClass() == Object.class;
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    /** A method comes after those that it overrides, and takes their place. */
    private void note(Method method) {
        String name = method.getName();
        if (method.getParameterCount() == 1 && name.matches("set.+")) {
            setters.computeIfAbsent(name.substring(3), key -> new ArrayList<>()).add(0, method);
        } else if (method.getParameterCount() == 0 && method.getReturnType() != void.class) {
            if (name.matches("get.+")) {
                getters.put(name.substring(3), method);
            } else if (name.matches("is.+") && !declaresGetter(method.getDeclaringClass(), name.substring(2))) {
                getters.put(name.substring(2), method);
            }
        }
    }

    private boolean declaresGetter(Class<?> level, String property) {
        return getters.containsKey(property) && getters.get(property).getDeclaringClass() == level;
    }

    private List<Component> find() {
        constructor(type);
        List<Component> all = new ArrayList<>();
        List<Field> hidden = new ArrayList<>();
        for (Field field : fields(type)) {
            ofField(field).ifPresentOrElse(all::add, () -> hidden.add(field));
        }
        int withFields = all.size();
        getters.keySet().removeIf(this::isTransient);
        getters.forEach((name, getter) -> {
            Method setter = setter(name, getter.getReturnType());
            if (setter != null) {
                all.add(new Component(
                        Character.toLowerCase(name.charAt(0)) + name.substring(1),
                        getter.getReturnType(),
                        getter.getGenericReturnType(),
                        getter,
                        setter,
                        List.of(getter, setter)));
            }
        });
        for (Component property : all.subList(withFields, all.size())) {
            hidden.removeIf(field -> keeps(field, property.name()));
        }
        if (!hidden.isEmpty()) {
            throw new IllegalPlan("The field " + hidden.get(0).getName() + " of " + type.getName()
                    + " cannot be a column, since it lacks a getter or a setter. Add them, or mark it as transient to"
                    + " leave it out.");
        }
        return List.copyOf(all);
    }

    private boolean isTransient(String property) {
        return levels(type).stream()
                .flatMap(level -> Arrays.stream(level.getDeclaredFields()))
                .anyMatch(field -> Modifier.isTransient(field.getModifiers()) && keeps(field, property));
    }

    /** Whether a field has a property's name, perhaps with a prefix as in mName, _name or isPaid. */
    private static boolean keeps(Field field, String property) {
        return field.getName().replace("_", "").matches("(?i)(m|f|my|is)?" + Pattern.quote(property.replace("_", "")));
    }

    private Optional<Component> ofField(Field field) {
        String name = capitalised(field.getName());
        if (setter(name, field.getType()) == null && name.matches("Is[A-Z].*")) {
            name = name.substring(2); // isPaid has isPaid() and setPaid()
        }
        Method getter = getters.get(name);
        Method setter = setter(name, field.getType());
        boolean open = !Modifier.isPrivate(field.getModifiers());
        boolean fits = getter != null
                && (getter.getReturnType() == field.getType() || getter.getReturnType() == Optional.class);
        Member reader = fits ? getter : open ? field : null;
        Member writer = setter != null ? setter : open && !Modifier.isFinal(field.getModifiers()) ? field : null;
        if (reader == null || writer == null) {
            return Optional.empty();
        }
        getters.remove(name);
        List<AnnotatedElement> annotated = List.of(field, (AnnotatedElement) reader, (AnnotatedElement) writer);
        return Optional.of(
                new Component(field.getName(), field.getType(), field.getGenericType(), reader, writer, annotated));
    }

    /** The field xRange has getXRange() or getxRange(), depending on the tool that wrote them. */
    private String capitalised(String name) {
        return getters.containsKey(name) ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private Method setter(String name, Class<?> parameter) {
        return setters.getOrDefault(name, List.of()).stream()
                .filter(method -> method.getParameterTypes()[0] == parameter)
                .findFirst()
                .orElse(null);
    }
}
