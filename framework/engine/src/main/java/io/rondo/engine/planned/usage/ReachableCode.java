package io.rondo.engine.planned.usage;

import io.rondo.api.Counter;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.data.codec.Properties;
import io.rondo.engine.planned.usage.code.CallGraph;
import io.rondo.engine.planned.usage.code.Callee;
import io.rondo.engine.planned.usage.code.KnownClasses;
import io.rondo.engine.planned.usage.code.Members;
import io.rondo.engine.planned.usage.code.UnknownCode;
import io.rondo.engine.planned.usage.code.ValueUses;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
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

    private record VirtualCall(Class<?> named, String name, String descriptor) {}

    private final Effects effects;
    private final CallGraph calls = new CallGraph();
    /** Found since the call graph last asked. */
    private final List<Callee> callees = new ArrayList<>();
    /** The methods, the classes of objects and the initialisers that have been found. */
    private final Set<Object> found = new HashSet<>();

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
        if (found.add(type)) {
            if (ClassFile.of(type).isEmpty()) {
                effects.unseen("the code of " + type.getSimpleName());
            }
            addOverriding(type, type);
        }
    }

    /** Adds an object that the engine makes with the constructor without parameters. */
    void addConstructed(Class<?> type) {
        addObjectOf(type);
        add(calls.declared(type, "<init>", "()V"));
    }

    private void addOverriding(Class<?> type, Class<?> above) {
        // A record's own equals, hashCode and toString run only where the program calls them.
        if (above == null || above == Program.class || above == Record.class || above == Enum.class) {
            return;
        }
        if (KnownClasses.isOfJdk(above) || KnownClasses.isOfRondo(above)) {
            for (Method method : above.getDeclaredMethods()) {
                add(calls.selected(type, method.getName(), Type.getMethodDescriptor(method)));
            }
        }
        addOverriding(type, above.getSuperclass());
        for (Class<?> implemented : above.getInterfaces()) {
            addOverriding(type, implemented);
        }
    }

    void addLambda(Object function) {
        receivers.addAll(List.of(function.getClass().getInterfaces()));
        List<LambdaBody> bodies = LambdaBody.of(function, List.of());
        UnknownCode.require(!bodies.isEmpty());
        for (LambdaBody body : bodies) {
            call(body.host(), body.call());
        }
        SerializedLambda lambda = LambdaBody.serialized(function);
        if (lambda != null) {
            addCapturedConstants(bodies.get(0).host(), lambda);
        }
    }

    /** What a lambda has captured is in the first local variables of its body. */
    private void addCapturedConstants(Class<?> caller, SerializedLambda lambda) {
        Callee body = lambda.getCapturedArgCount() == 0 ? null : calls.target(caller, LambdaBody.callOf(lambda), null);
        if (body == null) {
            return;
        }
        Map<Integer, Constant> byLocal = new HashMap<>();
        for (int i = 0, local = 0; i < lambda.getCapturedArgCount(); i++) {
            Object captured = lambda.getCapturedArg(i);
            if (captured instanceof Record) {
                byLocal.put(local, new Constant.Captured(captured));
            }
            local += body.parameters().get(i).getSize();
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

    /** Reads on until nothing new is reached, or until it is clear that not all can be seen. */
    void follow() {
        do {
            CallGraph.reach(takeCallees(), this::read);
            virtualCalls.forEach(this::dispatch);
        } while (!callees.isEmpty() && effects.isCertain());
        for (VirtualCall call : virtualCalls) {
            if (receivers.stream().noneMatch(call.named::isAssignableFrom)) {
                effects.unseen("the code behind " + call.named.getSimpleName() + "." + call.name);
            }
        }
        if (calls.unreadable().isPresent()) {
            effects.unseen("the code of " + calls.unreadable().get().getSimpleName());
        }
    }

    private List<Callee> takeCallees() {
        List<Callee> taken = effects.isCertain() ? List.copyOf(callees) : List.of();
        callees.clear();
        return taken;
    }

    private void dispatch(VirtualCall call) {
        for (Class<?> receiver : receivers) {
            if (call.named.isAssignableFrom(receiver)) {
                Callee callee = calls.selected(receiver, call.name, call.descriptor);
                add(callee);
                if (callee == null && !receiver.isInterface()) {
                    effects.change(); // inherited from the JDK
                }
            }
        }
    }

    private void add(Callee callee) {
        if (callee != null && !KnownClasses.isOfRondo(callee.owner()) && found.add(callee)) {
            callees.add(callee);
            if (found.size() > MAX_METHODS) {
                effects.unseen("the many methods that it calls");
            }
        }
    }

    /** Returns the new methods that this one leads to. */
    private List<Callee> read(Callee method) {
        if (!effects.isCertain()) {
            return List.of();
        }
        Class<?> owner = method.owner();
        Comparisons comparisons = Comparisons.in(method);
        if (comparisons.mayBeOfRebuiltObjects()) {
            effects.compare();
        }
        ValueUses uses = null;
        for (AbstractInsnNode instruction : method.code().instructions) {
            int opcode = instruction.getOpcode();
            if (opcode == Opcodes.GETFIELD) {
                readField(owner, (FieldInsnNode) instruction);
            } else if (instruction instanceof MethodInsnNode call) {
                call(owner, call);
            } else if (instruction instanceof InvokeDynamicInsnNode made) {
                dynamic(owner, made);
            } else if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
                access(method, (FieldInsnNode) instruction, comparisons.takes(instruction));
            } else if (opcode == Opcodes.AASTORE) {
                uses = uses == null ? new ValueUses(method, false) : uses;
                // An array's initialiser, as for the arguments of String.format, changes nothing that others have.
                if (uses.operand(instruction, 0).stream().anyMatch(array -> array.getOpcode() != Opcodes.ANEWARRAY)) {
                    effects.change();
                }
            } else if ((opcode == Opcodes.PUTFIELD && !initialises(method, (FieldInsnNode) instruction))
                    || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)) {
                effects.change();
            }
        }
        return takeCallees();
    }

    /** All threads share the constants of an enum, even those that come from a row or from {@code values()}. */
    private void readField(Class<?> caller, FieldInsnNode access) {
        Class<?> named = Members.load(caller, access.owner);
        if (Enum.class.isAssignableFrom(named)) {
            Field field = Members.field(named, access.name);
            if (!Modifier.isFinal(field.getModifiers()) || !KnownClasses.isConstant(field.getType())) {
                effects.shares("the field " + Members.nameOf(field) + " of an enum");
            }
        }
    }

    private static boolean initialises(Callee method, FieldInsnNode store) {
        return method.code().name.equals("<init>") && store.owner.equals(Type.getInternalName(method.owner()));
    }

    void call(Class<?> caller, MethodInsnNode call) {
        Class<?> named = Members.load(caller, call.owner);
        if (KnownClasses.isLibraryLogger(named)) {
            effects.log();
        } else if (named.isArray() || KnownClasses.isOfJdk(named)) {
            callOfJdk(call);
        } else if (named == Counter.class) {
            effects.count(call.name.equals("value"));
        } else if (named == TaskContext.class && call.name.startsWith("input")) {
            effects.askForInput();
        } else if (!KnownClasses.isOfRondo(named)) {
            Callee callee = calls.target(caller, call, null);
            add(callee);
            if (call.name.equals("<init>")) {
                addObjectOf(named);
            } else if (callee == null && !isEnumsOwn(named, call.name)) {
                virtualCalls.add(new VirtualCall(named, call.name, call.desc));
            }
        }
    }

    private void callOfJdk(MethodInsnNode call) {
        if (KnownClasses.isReflective(call)) {
            effects.unseen("code that it calls by reflection");
        } else if (call.name.equals("identityHashCode") || call.owner.equals("java/util/IdentityHashMap")) {
            effects.compare();
            effects.change();
        } else if (!KnownClasses.isConfined(call)) {
            effects.shares("what " + call.owner.substring(call.owner.lastIndexOf('/') + 1) + " reaches");
            effects.change();
        } else if (!KnownClasses.onlyReads(call) || call.desc.contains("Ljava/util/Random;")) {
            effects.change();
        }
    }

    private static boolean isEnumsOwn(Class<?> type, String method) {
        return type.isEnum() && method.matches("name|ordinal|compareTo|equals|hashCode|toString");
    }

    /** The body of a lambda counts where the lambda is made. Other handles name the fields of a record. */
    private void dynamic(Class<?> caller, InvokeDynamicInsnNode made) {
        LambdaBody body = LambdaBody.madeBy(caller, made);
        if (body != null) {
            receivers.add(Members.load(caller, Type.getReturnType(made.desc).getInternalName()));
            call(caller, body.call());
        } else if (!made.bsm.getOwner().startsWith("java/lang/")) {
            effects.unseen("code that is linked when it runs");
        }
    }

    private void access(Callee method, FieldInsnNode access, boolean inComparison) {
        Class<?> named = Members.load(method.owner(), access.owner);
        if ((KnownClasses.isOfJdk(named) && named != System.class) || KnownClasses.isOfRondo(named)) {
            return;
        }
        Field field = Members.field(named, access.name);
        boolean isFinal = Modifier.isFinal(field.getModifiers());
        if (access.getOpcode() == Opcodes.GETSTATIC
                && (KnownClasses.isLibraryLogger(field.getType()) || (isFinal && isConstantTable(field)))) {
            return;
        }
        if (isFinal && losesIdentity(field)) {
            effects.uses(new Constant.InField(field), inComparison);
        }
        if (access.getOpcode() == Opcodes.PUTSTATIC) {
            effects.change();
        }
        if (!field.isSynthetic() && !(isFinal && KnownClasses.isConstant(field.getType()))) {
            effects.shares("the static field " + Members.nameOf(field));
            effects.holds(field.getType());
            addWhatIsInitialised(field.getDeclaringClass());
            if (named != System.class && !onlyReads(method, access, field)) {
                effects.mayChange(field);
            }
        }
    }

    /** Whether the instruction gets a constant, or an object of which the method only asks for elements or the size. */
    private static boolean onlyReads(Callee method, FieldInsnNode access, Field field) {
        return access.getOpcode() == Opcodes.GETSTATIC
                && (KnownClasses.isConstant(field.getType())
                        || new ValueUses(method, true).of(access).stream().allMatch(ReachableCode::onlyReads));
    }

    private static boolean onlyReads(ValueUses.Use use) {
        int opcode = use.instruction().getOpcode();
        return use.instruction() instanceof MethodInsnNode call
                ? use.operand() == 0 && KnownClasses.onlyReads(call)
                : opcode == Opcodes.ARRAYLENGTH || (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD);
    }

    /** Whether a static final field holds what {@code Map.of} or one of its kin has made of constants. */
    private boolean isConstantTable(Field field) {
        if (!(field.getGenericType() instanceof ParameterizedType table)
                || !Arrays.stream(table.getActualTypeArguments())
                        .allMatch(element -> element instanceof Class<?> type
                                && KnownClasses.isConstant(type)
                                && KnownClasses.isOfJdk(type))) {
            return false;
        }
        Callee initialiser = calls.declared(field.getDeclaringClass(), CallGraph.INITIALISER, "()V");
        // Where two branches meet, a label precedes the store.
        return initialiser != null
                && Arrays.stream(initialiser.code().instructions.toArray())
                        .filter(at -> at.getOpcode() == Opcodes.PUTSTATIC
                                && ((FieldInsnNode) at).name.equals(field.getName()))
                        .allMatch(store -> store.getPrevious() instanceof MethodInsnNode call
                                && (call.owner + "." + call.name)
                                        .matches("java/util/(Map|Set|List)\\.(of|ofEntries|copyOf)"));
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
    private void addWhatIsInitialised(Class<?> type) {
        Callee initialiser = calls.declared(type, CallGraph.INITIALISER, "()V");
        if (initialiser == null || !found.add(initialiser)) {
            return;
        }
        for (AbstractInsnNode instruction : initialiser.code().instructions) {
            if (instruction instanceof InvokeDynamicInsnNode made) {
                dynamic(type, made);
            } else if (instruction.getOpcode() == Opcodes.NEW) {
                Class<?> made = Members.load(type, ((TypeInsnNode) instruction).desc);
                if (made == IdentityHashMap.class) {
                    effects.compare();
                } else if (KnownClasses.isOfUser(made)) {
                    addObjectOf(made);
                }
            }
        }
    }
}
