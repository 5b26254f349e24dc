package io.rondo.engine.planned.usage;

import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.data.codec.Properties;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reads all methods that some functions may run, and notes their {@link Effects}.
 *
 * <p>It is a rapid type analysis (Bacon and Sweeney, 1996): a virtual call may run the method of each class of which an
 * object is held or made. If there is no such class, the receiver comes from elsewhere, and its code is unseen. The JDK
 * and the engine may call any method that they declare.
 */
final class ReachableCode {
    private static final int MAX_METHODS = 500;
    private static final String INITIALISER = "<clinit>";

    private record VirtualCall(Class<?> named, String name, String descriptor) {}

    private final Effects effects;
    private final Deque<Callee> unread = new ArrayDeque<>();
    private final Set<List<Object>> found = new HashSet<>();
    private final Set<VirtualCall> virtualCalls = new LinkedHashSet<>();

    /** The classes of the objects, and the interfaces of the lambdas. */
    private final Set<Class<?>> receivers = new LinkedHashSet<>();

    /** @param rows classes whose methods, as those of a record, run only where the program calls them */
    ReachableCode(Effects effects, List<Class<?>> rows) {
        this.effects = effects;
        this.receivers.addAll(rows);
    }

    void addObjectOf(Class<?> type) {
        receivers.add(type);
        if (found.add(List.of(type))) {
            if (ClassFile.of(type).isEmpty()) {
                effects.unseen("the code of " + type.getSimpleName());
            }
            addOverriding(type, type);
        }
    }

    private void addOverriding(Class<?> type, Class<?> above) {
        // A record's own equals, hashCode and toString run only where the program calls them.
        if (above == null || above == Program.class || above == Record.class || above == Enum.class) {
            return;
        }
        if (KnownClasses.isOfJdk(above) || KnownClasses.isOfRondo(above)) {
            for (Method method : above.getDeclaredMethods()) {
                add(Callee.selected(type, method.getName(), Type.getMethodDescriptor(method)));
            }
        }
        addOverriding(type, above.getSuperclass());
        for (Class<?> implemented : above.getInterfaces()) {
            addOverriding(type, implemented);
        }
    }

    /** Only a serializable lambda names its body. Any other may be each that its class makes for the same interface. */
    void addLambda(Object function) throws ClassNotFoundException {
        Class<?> type = function.getClass();
        receivers.addAll(List.of(type.getInterfaces()));
        String host = type.getName().substring(0, type.getName().indexOf("$$Lambda"));
        Class<?> caller = Class.forName(host, false, type.getClassLoader());
        SerializedLambda lambda = FunctionUse.lambda(function);
        if (lambda != null) {
            call(caller, FunctionUse.callOf(lambda));
            addCapturedConstants(caller, lambda);
            return;
        }
        Type implemented = Type.getType(type.getInterfaces()[0]);
        for (MethodNode method : methodsOf(caller)) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof InvokeDynamicInsnNode made
                        && Type.getReturnType(made.desc).equals(implemented)) {
                    dynamic(caller, made);
                }
            }
        }
    }

    /** What a lambda has captured is in the first local variables of its body. */
    private void addCapturedConstants(Class<?> caller, SerializedLambda lambda) throws ClassNotFoundException {
        Callee body = lambda.getCapturedArgCount() == 0 ? null : Callee.of(caller, FunctionUse.callOf(lambda), null);
        if (body == null) {
            return;
        }
        int ownReceiver = lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeStatic ? 0 : 1;
        Type[] parameters = Type.getArgumentTypes(body.code().desc);
        Map<Integer, Constant> byLocal = new HashMap<>();
        for (int i = 0, local = 0; i < lambda.getCapturedArgCount(); i++) {
            Object captured = lambda.getCapturedArg(i);
            if (captured instanceof Record) {
                byLocal.put(local, new Constant.Captured(captured));
            }
            local += i < ownReceiver ? 1 : parameters[i - ownReceiver].getSize();
        }
        if (byLocal.isEmpty()) {
            return;
        }
        Comparisons comparisons = Comparisons.in(body);
        for (AbstractInsnNode instruction : body.code().instructions) {
            if (instruction instanceof VarInsnNode load && byLocal.containsKey(load.var)) {
                effects.uses(byLocal.get(load.var), comparisons.takes(load));
            }
        }
    }

    static List<MethodNode> methodsOf(Class<?> type) {
        ClassFile file = ClassFile.of(type).orElseThrow();
        List<MethodNode> methods = new ArrayList<>();
        methods.add(file.method(INITIALISER, "()V"));
        methods.remove(null);
        for (Method method : type.getDeclaredMethods()) {
            if (!method.getName().equals("$deserializeLambda$")) {
                methods.add(file.method(method.getName(), Type.getMethodDescriptor(method)));
            }
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            methods.add(file.method("<init>", Type.getConstructorDescriptor(constructor)));
        }
        return methods;
    }

    /** Reads on until nothing new is reached, or until it is clear that not all can be seen. */
    void follow() throws ReflectiveOperationException {
        do {
            while (!unread.isEmpty() && effects.isCertain()) {
                read(unread.remove());
            }
            virtualCalls.forEach(this::dispatch);
        } while (!unread.isEmpty() && effects.isCertain());
        for (VirtualCall call : virtualCalls) {
            if (receivers.stream().noneMatch(call.named::isAssignableFrom)) {
                effects.unseen("the code behind " + call.named.getSimpleName() + "." + call.name);
            }
        }
    }

    private void dispatch(VirtualCall call) {
        for (Class<?> receiver : receivers) {
            if (call.named.isAssignableFrom(receiver)) {
                Callee callee = Callee.selected(receiver, call.name, call.descriptor);
                add(callee);
                if (callee == null && !receiver.isInterface()) {
                    effects.change(); // inherited from the JDK
                }
            }
        }
    }

    private void add(Callee callee) {
        if (callee != null
                && !KnownClasses.isOfRondo(callee.owner())
                && found.add(List.of(callee.owner(), callee.code().name, callee.code().desc))) {
            unread.add(callee);
            if (found.size() > MAX_METHODS) {
                effects.unseen("the many methods that it calls");
            }
        }
    }

    private void read(Callee method) throws ReflectiveOperationException {
        Class<?> owner = method.owner();
        Comparisons comparisons = Comparisons.in(method);
        if (comparisons.mayBeOfRebuiltObjects()) {
            effects.compare();
        }
        for (AbstractInsnNode instruction : method.code().instructions) {
            int opcode = instruction.getOpcode();
            if (instruction instanceof MethodInsnNode call) {
                call(owner, call);
            } else if (instruction instanceof InvokeDynamicInsnNode made) {
                dynamic(owner, made);
            } else if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
                access(owner, (FieldInsnNode) instruction, comparisons.takes(instruction));
            } else if ((opcode == Opcodes.PUTFIELD && !method.code().name.equals("<init>"))
                    || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)) {
                effects.change();
            }
        }
    }

    private void call(Class<?> caller, MethodInsnNode call) throws ClassNotFoundException {
        Class<?> named = load(caller, call.owner);
        if (named.isArray() || KnownClasses.isOfJdk(named)) {
            KnownClasses.call(call.owner, call.name, effects);
        } else if (named == TaskContext.class && call.name.startsWith("input")) {
            effects.askForInput();
        } else if (!KnownClasses.isOfRondo(named)) {
            Callee callee = Callee.of(caller, call, null);
            add(callee);
            if (call.name.equals("<init>")) {
                addObjectOf(named);
            } else if (callee == null && !isEnumsOwn(named, call.name)) {
                virtualCalls.add(new VirtualCall(named, call.name, call.desc));
            }
        }
    }

    private static boolean isEnumsOwn(Class<?> type, String method) {
        return type.isEnum() && method.matches("name|ordinal|compareTo|equals|hashCode|toString");
    }

    /** The body of a lambda counts where the lambda is made. Other handles name the fields of a record. */
    private void dynamic(Class<?> caller, InvokeDynamicInsnNode made) throws ClassNotFoundException {
        if (made.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
            Handle body = (Handle) made.bsmArgs[1];
            receivers.add(load(caller, Type.getReturnType(made.desc).getInternalName()));
            call(
                    caller,
                    new MethodInsnNode(
                            FunctionUse.opcodeOf(body.getTag()), body.getOwner(), body.getName(), body.getDesc()));
        } else if (!made.bsm.getOwner().startsWith("java/lang/")) {
            effects.unseen("code that is linked when it runs");
        }
    }

    private void access(Class<?> caller, FieldInsnNode access, boolean inComparison)
            throws ReflectiveOperationException {
        Class<?> named = load(caller, access.owner);
        if ((KnownClasses.isOfJdk(named) && named != System.class) || KnownClasses.isOfRondo(named)) {
            return;
        }
        Field field = field(named, access.name);
        boolean isFinal = Modifier.isFinal(field.getModifiers());
        if (isFinal && losesIdentity(field)) {
            effects.uses(new Constant.InField(field), inComparison);
        }
        if (access.getOpcode() == Opcodes.PUTSTATIC) {
            effects.change();
        }
        if (!field.isSynthetic() && !(isFinal && KnownClasses.isConstant(field.getType()))) {
            effects.shares("the static field " + nameOf(field));
            addWhatIsInitialised(field.getDeclaringClass());
        }
    }

    /** Enums, and the objects of Scala and Kotlin, are the same after a shuffle. */
    private static boolean losesIdentity(Field constant) {
        Class<?> type = constant.getType();
        boolean isObject = constant.getName().equals("MODULE$")
                || (constant.getName().equals("INSTANCE")
                        && type == constant.getDeclaringClass()
                        && Properties.isKotlin(type));
        return !type.isEnum() && !KnownClasses.isOfJdk(type) && !isObject;
    }

    /** A static field is not read here, since that would initialise its class. It may hold what that would make. */
    private void addWhatIsInitialised(Class<?> type) throws ClassNotFoundException {
        MethodNode initialiser = found.add(List.of(type, INITIALISER))
                ? ClassFile.of(type)
                        .map(file -> file.method(INITIALISER, "()V"))
                        .orElse(null)
                : null;
        if (initialiser == null) {
            return;
        }
        for (AbstractInsnNode instruction : initialiser.instructions) {
            if (instruction instanceof InvokeDynamicInsnNode made) {
                dynamic(type, made);
            } else if (instruction.getOpcode() == Opcodes.NEW) {
                Class<?> made = load(type, ((TypeInsnNode) instruction).desc);
                if (made == IdentityHashMap.class) {
                    effects.compare();
                } else if (!KnownClasses.isOfJdk(made) && !KnownClasses.isOfRondo(made)) {
                    addObjectOf(made);
                }
            }
        }
    }

    static Field field(Class<?> named, String name) throws NoSuchFieldException {
        for (Class<?> type = named; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return field;
                }
            }
        }
        return named.getField(name); // of an interface
    }

    static Class<?> load(Class<?> caller, String internalName) throws ClassNotFoundException {
        return Class.forName(internalName.replace('/', '.'), false, caller.getClassLoader());
    }

    static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
}
