package io.rondo.tests.released;

import static java.lang.reflect.Modifier.isAbstract;
import static java.lang.reflect.Modifier.isFinal;
import static java.lang.reflect.Modifier.isProtected;
import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists what programs can rely on in some classes, and in all of Rondo's classes that their signatures lead to. Each
 * line is a fact that a compatible change leaves true: a class that becomes final loses its line {@code extendable},
 * and a method that is no longer final still keeps the line that says it is.
 */
final class ApiSurface {
    private static final Set<String> UNQUALIFIED =
            Set.of("java.lang", "java.util", "java.util.function", "java.io", "java.nio.file", "java.time");

    private final Predicate<AnnotatedElement> internal;
    private final Predicate<Class<?>> closed;
    private final Listing listing = new Listing();
    private final Deque<Class<?>> reached = new ArrayDeque<>();

    /**
     * @param internal types and members that are public only for Rondo's other modules. A member that names such a type
     *     is internal too.
     * @param closed types that only Rondo implements, so that they may get new abstract methods
     */
    ApiSurface(Predicate<AnnotatedElement> internal, Predicate<Class<?>> closed) {
        this.internal = internal;
        this.closed = closed;
    }

    Listing of(Collection<Class<?>> roots) {
        reached.addAll(roots);
        while (!reached.isEmpty()) {
            Class<?> type = reached.remove();
            if (isListed(type) && !listing.has(type.getCanonicalName())) {
                new Description(type).write();
            }
        }
        return listing;
    }

    private boolean isListed(Class<?> type) {
        return type.getName().startsWith("io.rondo.") && isVisible(type);
    }

    private boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers()) && !internal.test(type);
    }

    private static boolean isVisible(int modifiers) {
        return isPublic(modifiers) || isProtected(modifiers);
    }

    /** The type and its supertypes, each before its own supertypes. */
    private static Set<Class<?>> lineage(Class<?> type) {
        Set<Class<?>> all = new LinkedHashSet<>(List.of(type));
        if (type.getSuperclass() != null) {
            all.addAll(lineage(type.getSuperclass()));
        }
        Arrays.stream(type.getInterfaces()).forEach(each -> all.addAll(lineage(each)));
        return all;
    }

    /** Writes the lines of one type. */
    private final class Description {
        private final Class<?> type;
        private final String heading;
        private final boolean extendable;
        private final TypeNames names = new TypeNames(this::mention);
        /** The classes that the line being made has named. */
        private final Set<Class<?>> mentioned = new HashSet<>();

        Description(Class<?> type) {
            this.type = type;
            this.heading = type.getCanonicalName();
            this.extendable = !isFinal(type.getModifiers())
                    && !type.isSealed()
                    && (type.isAnnotation() || !closed.test(type))
                    && (type.isInterface()
                            || Arrays.stream(type.getDeclaredConstructors())
                                    .anyMatch(constructor -> isVisible(constructor.getModifiers())));
        }

        void write() {
            listing.add(heading);
            declaration();
            for (Constructor<?> constructor : type.getDeclaredConstructors()) {
                constructor(constructor);
            }
            Set<List<Object>> overridden = new HashSet<>();
            for (Class<?> owner : lineage(type)) {
                for (Method method : owner.getDeclaredMethods()) {
                    if (isReachable(method)
                            && overridden.add(List.of(method.getName(), List.of(method.getParameterTypes())))) {
                        method(method);
                    }
                }
                Arrays.stream(owner.getDeclaredFields())
                        .filter(this::isReachable)
                        .forEach(this::field);
            }
            reached.addAll(List.of(type.getDeclaredClasses()));
            if (type.isSealed()) {
                reached.addAll(List.of(type.getPermittedSubclasses()));
            }
        }

        private void declaration() {
            String kind = type.isAnnotation()
                    ? "@interface"
                    : type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
            String parameters = names.declaring(type.getTypeParameters());
            state(!type.isRecord() || !parameters.isEmpty(), "(" + kind + parameters + ")");
            if (!type.isInterface()) {
                listing.imply(heading, "(class" + parameters + ")");
            }
            for (Class<?> owner : lineage(type)) {
                Stream.concat(Stream.ofNullable(owner.getGenericSuperclass()), Stream.of(owner.getGenericInterfaces()))
                        .forEach(parent -> supertype(owner, parent));
            }
            if (type.isAnnotation()) {
                annotation();
            } else if (extendable) {
                state(true, isFunctional() ? "(extendable by a lambda)" : "(extendable)");
                listing.imply(heading, "(extendable)");
            }
        }

        private void supertype(Class<?> owner, Type parent) {
            String name = names.of(parent);
            boolean implicit = name.matches("Object|Record|Enum<.*|java.lang.annotation.Annotation");
            state(!implicit && isOwn(owner), "(extends " + name + ")");
        }

        private void annotation() {
            Retention retention = type.getAnnotation(Retention.class);
            if (retention != null) {
                state(true, "(retention " + retention.value() + ")");
            }
            Target target = type.getAnnotation(Target.class);
            for (ElementType place : target == null ? ElementType.values() : target.value()) {
                state(true, "(target " + place + ")");
            }
        }

        private boolean isFunctional() {
            return type.isInterface()
                    && Arrays.stream(type.getMethods())
                                    .filter(method -> isAbstract(method.getModifiers()))
                                    .count()
                            == 1;
        }

        private void constructor(Constructor<?> constructor) {
            if (!isReachable(constructor)) {
                return;
            }
            List<RecordComponent> components = componentsOf(constructor);
            boolean canonical = type.isRecord()
                    && components.size() == type.getRecordComponents().length
                    && components.size() == constructor.getParameterCount();
            if (type.isRecord() && components.size() == constructor.getParameterCount()) {
                // A further component breaks no caller while a constructor without it exists.
                state(
                        canonical,
                        components.stream()
                                .map(component -> names.of(component.getGenericType()) + " " + component.getName())
                                .collect(Collectors.joining(", ", "(record: ", ")")));
            }
            // Only a subclass can call the constructor of an abstract class.
            member(!canonical, constructor, isAbstract(type.getModifiers()), signature("new", constructor, ""));
        }

        /** The first components of a record, as far as the constructor's parameters have their types. */
        private List<RecordComponent> componentsOf(Constructor<?> constructor) {
            List<RecordComponent> same = new ArrayList<>();
            Type[] parameters = constructor.getGenericParameterTypes();
            RecordComponent[] components = type.isRecord() ? type.getRecordComponents() : new RecordComponent[0];
            while (same.size() < Math.min(parameters.length, components.length)
                    && parameters[same.size()].equals(components[same.size()].getGenericType())) {
                same.add(components[same.size()]);
            }
            return same;
        }

        private void method(Method method) {
            if (method.getDeclaringClass() != type
                    && method.getDeclaringClass().isInterface()
                    && isStatic(method.getModifiers())) {
                return;
            }
            boolean required = extendable && isRequired(method);
            boolean listed = required || (isOwn(method.getDeclaringClass()) && !goesWithoutSaying(method));
            String line = signature(method.getName(), method, ": " + names.of(method.getGenericReturnType()));
            if (method.getDefaultValue() != null) {
                listing.imply(heading, Promise.ABSTRACT + line);
                Object value = method.getDefaultValue();
                line += " default " + (value instanceof Object[] array ? Arrays.toString(array) : "\"" + value + "\"");
            }
            member(listed, method, isProtected(method.getModifiers()), required ? Promise.ABSTRACT : "", line);
        }

        /** Whether a user's subclass must implement the method. */
        private boolean isRequired(Method method) {
            return isAbstract(method.getModifiers())
                    && method.getDefaultValue() == null
                    && !(type.isAnnotation() && method.getDeclaringClass() != type)
                    && (isProtected(method.getModifiers())
                            || List.of(type.getMethods()).contains(method));
        }

        /** Whether another line has the method: that of a record's components, of an enum, or of a supertype. */
        private boolean goesWithoutSaying(Method method) {
            if (type.isRecord()
                    && Arrays.stream(type.getDeclaredConstructors()).anyMatch(this::isReachable)
                    && Arrays.stream(type.getRecordComponents())
                            .anyMatch(component -> component.getAccessor().equals(method))) {
                return true;
            }
            if (type.isEnum() && method.getName().matches("values|valueOf")) {
                return true;
            }
            return lineage(type).stream()
                    .filter(parent -> !isOwn(parent))
                    .flatMap(parent -> Arrays.stream(parent.getDeclaredMethods()))
                    .anyMatch(other -> other.getName().equals(method.getName())
                            && isVisible(other.getModifiers())
                            && isPublic(other.getModifiers()) == isPublic(method.getModifiers())
                            && !(extendable && isFinal(method.getModifiers()))
                            && other.getGenericReturnType().equals(method.getGenericReturnType())
                            && Arrays.equals(other.getGenericParameterTypes(), method.getGenericParameterTypes())
                            && checkedExceptions(other).equals(checkedExceptions(method)));
        }

        private void field(Field field) {
            boolean listed = isOwn(field.getDeclaringClass());
            if (field.isEnumConstant()) {
                state(listed, field.getName());
            } else if (listed || isListed(field.getDeclaringClass())) {
                String line = field.getName() + ": " + names.of(field.getGenericType()) + constantValue(field);
                member(listed, field, isProtected(field.getModifiers()), line);
            }
        }

        /** Compilers copy the values of constants into programs. */
        private String constantValue(Field field) {
            if (!isStatic(field.getModifiers())
                    || !isFinal(field.getModifiers())
                    || !(field.getType().isPrimitive() || field.getType() == String.class)) {
                return "";
            }
            try {
                field.setAccessible(true);
                return " = " + String.valueOf(field.get(null)).replace("\n", "\\n");
            } catch (IllegalAccessException e) {
                throw new LinkageError(field.toString(), e);
            }
        }

        private String signature(String name, Executable code, String result) {
            String parameters = names.of(code.getGenericParameterTypes(), ", ");
            List<Type> thrown = checkedExceptions(code);
            return name + names.declaring(code.getTypeParameters()) + "("
                    + (code.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")" + result
                    + (thrown.isEmpty() ? "" : " throws " + names.of(thrown.toArray(Type[]::new), ", "));
        }

        private List<Type> checkedExceptions(Executable code) {
            return Arrays.stream(code.getGenericExceptionTypes())
                    .filter(thrown ->
                            !(thrown instanceof Class<?> plain && RuntimeException.class.isAssignableFrom(plain)))
                    .toList();
        }

        private void member(boolean listed, Member member, boolean forSubclasses, String line) {
            member(listed, member, forSubclasses || isProtected(member.getModifiers()), "", line);
        }

        /** States the member with its restrictions. It also keeps each promise that had more of them. */
        private void member(boolean listed, Member member, boolean forSubclasses, String duty, String line) {
            int modifiers = member.getModifiers();
            String scope = isStatic(modifiers) ? "static " : "";
            boolean fixed = isFinal(modifiers) && (member instanceof Field || (extendable && scope.isEmpty()));
            String restriction = fixed ? "final " : duty;
            String access = forSubclasses ? "protected " : "";
            for (String weaker :
                    restriction.isEmpty() ? List.of("", "final ", Promise.ABSTRACT) : List.of(restriction)) {
                listing.imply(heading, scope + weaker + access + line);
                listing.imply(heading, scope + weaker + "protected " + line);
            }
            if (!duty.isEmpty()) {
                // Users must implement it even if it names an internal type.
                mentioned.removeIf(internal);
            }
            state(listed, scope + restriction + access + line);
        }

        /** Lists a line or implies it, and follows the classes that it names. */
        private void state(boolean listed, String line) {
            listing.imply(heading, line);
            if (listed && mentioned.stream().allMatch(ApiSurface.this::isVisible)) {
                listing.add(heading, line);
                reached.addAll(mentioned);
            }
            mentioned.clear();
        }

        private <M extends Member & AnnotatedElement> boolean isReachable(M member) {
            return !member.isSynthetic()
                    && !internal.test(member)
                    && (isPublic(member.getModifiers()) || (extendable && isProtected(member.getModifiers())));
        }

        /** Whether users reach the members of this supertype only through the described type. */
        private boolean isOwn(Class<?> owner) {
            return owner == type || !isVisible(owner);
        }

        /** Names a class with the last part of its package, unless that goes without saying. */
        private String mention(Class<?> other) {
            mentioned.add(other);
            String place = other.getPackageName();
            boolean plain = UNQUALIFIED.contains(place) || place.equals(type.getPackageName());
            return (plain ? "" : place.substring(place.lastIndexOf('.') + 1) + ".") + TypeNames.withoutPackage(other);
        }
    }
}
