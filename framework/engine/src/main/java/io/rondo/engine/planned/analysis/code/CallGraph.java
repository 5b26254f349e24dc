package io.rondo.engine.planned.analysis.code;

import io.rondo.engine.data.bytecode.ClassFile;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Resolves the calls among a program's methods, which it decodes when they are first asked for. A method without bytecode
 * is null. The graph notes if that is because a class of the program is {@linkplain #unreadable unreadable}, so that an
 * analysis which has found nothing can tell whether it has seen everything. For one thread.
 */
public class CallGraph {
    public static final String INITIALISER = "<clinit>";

    private final Map<Callee, ValueUses> uses = new HashMap<>();
    private Class<?> unreadable;

    /** The bytecode of a class. By default it is only that which is certain to have been loaded. */
    protected Optional<ClassFile> read(Class<?> type) {
        return ClassFile.of(type);
    }

    /** Whether a class belongs to the program or its libraries, so that nothing is known of it without its bytecode. */
    protected boolean includes(Class<?> type) {
        return KnownClasses.isOfUser(type);
    }

    private Optional<ClassFile> fileOf(Class<?> type) {
        Optional<ClassFile> file = read(type);
        if (file.isEmpty() && unreadable == null && !type.isHidden() && includes(type)) {
            unreadable = type;
        }
        return file;
    }

    /** The first class whose code was needed and could not be read. */
    public Optional<Class<?>> unreadable() {
        return Optional.ofNullable(unreadable);
    }

    /**
     * The roots and all that they lead to, breadth first.
     *
     * @param <M> a method, perhaps with the context in which it is called
     * @param callees the edges that the analysis follows, asked once for each method; nulls are left out
     */
    public static <M> Set<M> reach(Collection<M> roots, Function<M, Collection<M>> callees) {
        Set<M> reached = new LinkedHashSet<>();
        List<M> found = new ArrayList<>(roots);
        for (int i = 0; i < found.size(); i++) {
            if (found.get(i) != null && reached.add(found.get(i))) {
                found.addAll(callees.apply(found.get(i)));
            }
        }
        return reached;
    }

    /** The def-use chains of a method, through its variables. They are found once. */
    public ValueUses usesIn(Callee method) {
        return uses.computeIfAbsent(method, first -> new ValueUses(method, true));
    }

    /** Null unless the class itself declares the method. */
    public Callee declared(Class<?> type, String name, String descriptor) {
        Optional<ClassFile> file = fileOf(type);
        MethodNode code = file.isEmpty() ? null : file.get().method(name, descriptor);
        return code == null ? null : new Callee(type, code);
    }

    /** All that a class declares, except the method in which the compiler repeats its serializable lambdas. */
    public List<Callee> methodsOf(Class<?> type) {
        return fileOf(type).stream()
                .flatMap(file -> file.methods().stream())
                .filter(code -> !code.name.equals("$deserializeLambda$"))
                .map(code -> new Callee(type, code))
                .toList();
    }

    /** The class and its supertypes, as far as they are the program's. */
    public Stream<Class<?>> lineage(Class<?> type) {
        return type == null || !includes(type)
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(type),
                        Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                                .flatMap(this::lineage));
    }

    /** The declaration that a call names, which the receiver's class may override. */
    public Optional<Callee> named(Class<?> type, String name, String descriptor) {
        return lineage(type)
                .flatMap(owner -> Stream.ofNullable(declared(owner, name, descriptor)))
                .findFirst();
    }

    /**
     * Resolves and selects a method as the JVM does (sections 5.4.3.3 and 5.4.6 of its specification).
     *
     * @param caller the class in which the call stands
     * @param receiver the exact class of the object that is called; null if it is not known
     * @return null if there is any doubt, or no bytecode
     */
    public Callee target(Class<?> caller, MethodInsnNode call, Class<?> receiver) {
        Class<?> named = Members.load(caller, call.owner);
        Callee resolved = inherited(named, call.name, call.desc);
        if (call.getOpcode() == Opcodes.INVOKESPECIAL) {
            // The JVM looks for super.method() from the direct superclass on, whichever class the call names.
            boolean direct = call.name.equals("<init>")
                    || named.isInterface()
                    || named == caller.getSuperclass()
                    || (resolved != null && resolved.is(Opcodes.ACC_PRIVATE));
            return direct ? withCode(resolved) : null;
        }
        if (resolved != null && resolved.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL)) {
            return withCode(resolved);
        }
        Class<?> exact = receiver == null && (named.getModifiers() & Opcodes.ACC_FINAL) != 0 ? named : receiver;
        if (exact == null || call.getOpcode() == Opcodes.INVOKESTATIC) {
            return null;
        }
        Callee selected = selected(exact, call.name, call.desc);
        boolean confined = resolved != null && !resolved.is(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED);
        return confined && selected != null && !inOnePackage(resolved.owner(), selected.owner()) ? null : selected;
    }

    /** The instance method of an object of exactly this class. Null if there is any doubt, or no bytecode. */
    public Callee selected(Class<?> type, String name, String descriptor) {
        Callee found = inherited(type, name, descriptor);
        if (found == null) {
            found = defaultMethod(type, name, descriptor);
        }
        return found == null || found.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE) ? null : withCode(found);
    }

    /** The nearest declaration in the class and its superclasses, as far as they can be read. */
    private Callee inherited(Class<?> type, String name, String descriptor) {
        for (Class<?> owner = type; owner != null && fileOf(owner).isPresent(); owner = owner.getSuperclass()) {
            Callee found = declared(owner, name, descriptor);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private Callee defaultMethod(Class<?> type, String name, String descriptor) {
        Method only = null;
        for (Method method : type.getMethods()) { // which leaves out those that are overridden
            if (method.getName().equals(name)
                    && Type.getMethodDescriptor(method).equals(descriptor)) {
                if (only != null || !method.isDefault()) {
                    return null;
                }
                only = method;
            }
        }
        return only == null ? null : inherited(only.getDeclaringClass(), name, descriptor);
    }

    private static Callee withCode(Callee callee) {
        return callee == null || callee.is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE) ? null : callee;
    }

    private static boolean inOnePackage(Class<?> one, Class<?> other) {
        return one.getClassLoader() == other.getClassLoader()
                && one.getPackageName().equals(other.getPackageName());
    }
}
