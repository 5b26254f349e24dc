package io.rondo.engine.planned.analysis;

import io.rondo.api.Counter;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.bytecode.ClassFile;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Properties;
import io.rondo.engine.planned.analysis.Effects.Effect;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.ValueUses;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
 *
 * <p>It works in two rounds. The first follows the functions' own calls, and ends at the first doubt. That is enough to decide on
 * batches. The second adds the {@link Callbacks}, and decides whether a step is stateless. After a doubt it still reads the
 * program's <em>own code</em>, which is all but the libraries', to learn which objects that makes and which static fields it changes.
 */
final class ReachableCode {
    private static final int MAX_METHODS = 500;
    private static final int MAX_OWN_METHODS = 4 * MAX_METHODS;

    /** These methods of a {@link TaskContext} tell nothing of where a task begins or ends, and any thread may call them. */
    private static final Set<String> FOR_STATELESS_STEPS =
            Set.of("current", "counter", "settings", "file", "job", "progress", "input", "inputOffset", "shared");

    private record VirtualCall(Class<?> named, String name, String descriptor) {}

    private final CallGraph calls;
    private final CapturedObjects captured = new CapturedObjects(this);
    private final Deque<Callee> unread = new ArrayDeque<>();
    /** The methods, the classes of objects and the initialisers that have been found. */
    private final Set<Object> found = new HashSet<>();

    private final Set<VirtualCall> virtualCalls = new LinkedHashSet<>();

    /** The classes of the objects, and the interfaces of the lambdas. */
    private final Set<Class<?>> receivers = new LinkedHashSet<>();

    private final Products products = new Products();
    private final Set<Class<?>> usedClasses = new LinkedHashSet<>();
    private final Set<Field> staticFields = new LinkedHashSet<>();
    private final OwnCode own;
    private final StaticChanges staticChanges;

    /** The program's own methods that this analysis has read, or one that it has begun apart. */
    private final Set<Callee> ownMethods;

    private Effects effects = new Effects();

    /** How many more of the program's own methods it reads in spite of a doubt. */
    private int ownMethodsLeft;

    /** @param rows classes whose methods, as those of a record, run only where the program calls them */
    ReachableCode(List<Class<?>> rows) {
        this(new CallGraph(), new OwnCode(), new LinkedHashSet<>());
        this.receivers.addAll(rows);
    }

    private ReachableCode(CallGraph calls, OwnCode own, Set<Callee> ownMethods) {
        this.calls = calls;
        this.ownMethods = ownMethods;
        this.own = own;
        this.staticChanges = new StaticChanges(calls, own);
    }

    /** Runs a part of the analysis. Whatever goes wrong in it is a doubt. */
    void attempt(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | LinkageError unreadable) {
            effects.unseen("code that cannot be read");
        }
    }

    /** Runs the first round. */
    Effects followCalls(Iterable<Object> functions) {
        attempt(() -> {
            captured.visitAll(functions);
            follow();
        });
        return effects;
    }

    /** Runs the second round, and returns its effects. Those of the first stay as they are. */
    Effects followCallbacks(List<DataType> rows, Products ofEarlierSteps) {
        effects = effects.copy();
        ownMethodsLeft = MAX_OWN_METHODS;
        attempt(captured::visitComparators);
        Callbacks.follow(this, rows, ofEarlierSteps);
        return effects;
    }

    /** Reads the own code that a class's methods of this name lead to, apart from this analysis. */
    ReachableCode ownCodeFrom(Class<?> type, String method) {
        return ownCode(type, apart -> {
            if (!type.isHidden() && KnownClasses.isOfUser(type)) {
                calls.methodsOf(type).stream()
                        .filter(callee -> callee.code().name.equals(method))
                        .forEach(apart::add);
                apart.receivers.add(type);
            }
        });
    }

    private ReachableCode ownCode(Class<?> host, Consumer<ReachableCode> roots) {
        ReachableCode apart = new ReachableCode(calls, own.with(host), ownMethods);
        apart.effects.unseen("libraries"); // so it reads none
        apart.ownMethodsLeft = MAX_OWN_METHODS;
        apart.attempt(() -> roots.accept(apart));
        apart.attempt(apart::follow);
        return apart;
    }

    OwnCode own() {
        return own;
    }

    /** Leaves out those of libraries, whose initialisers count as own code only while they are read apart. */
    List<Callee> ownMethods() {
        return ownMethods.stream().filter(method -> own.has(method.owner())).toList();
    }

    CallGraph calls() {
        return calls;
    }

    StaticChanges staticChanges() {
        return staticChanges;
    }

    Effects effects() {
        return effects;
    }

    Products products() {
        return products;
    }

    /** The classes whose initialisers the code may run. */
    List<Class<?>> usedClasses() {
        return List.copyOf(usedClasses);
    }

    void use(Class<?> type) {
        calls.lineage(type).filter(used -> !used.isHidden()).forEach(usedClasses::add);
    }

    /** The static fields whose objects the code gets. */
    List<Field> staticFields() {
        return List.copyOf(staticFields);
    }

    /** Grows with all that is found. */
    int size() {
        return found.size() + receivers.size() + usedClasses.size() + staticFields.size();
    }

    /** Adds an object that only the engine holds. */
    void addObjectOf(Class<?> type) {
        addObjectOf(type, method -> true);
    }

    private void addObjectOf(Class<?> type, Predicate<Method> isCalled) {
        receivers.add(type);
        if (found.add(type)) {
            if (ClassFile.of(type).isEmpty()) {
                effects.unseen("the code of " + type.getSimpleName());
            }
            addOverriding(type, type, isCalled);
        }
    }

    /** Adds an object that the functions make or hold, and may hand on. */
    void addProduct(Class<?> type) {
        if (!type.isInterface()) {
            products.classes.add(type);
            addObjectOf(type);
        }
    }

    /** Adds an object that the engine makes with the constructor without parameters. */
    void addConstructed(Class<?> type) {
        addObjectOf(type);
        use(type);
        add(calls.declared(type, "<init>", "()V"));
    }

    /** Adds {@code toString}, {@code equals} and {@code hashCode} of all objects, also of records and enums. */
    void addMethodsOfObject() {
        for (Class<?> type : receivers) {
            if (!type.isInterface()) {
                addOverriding(type, Object.class, method -> true);
            }
        }
    }

    private void addOverriding(Class<?> type, Class<?> above, Predicate<Method> isCalled) {
        // The methods of records and enums wait for the second round.
        if (above == null || above == Program.class || above == Record.class || above == Enum.class) {
            return;
        }
        if (KnownClasses.isOfJdk(above) || KnownClasses.isOfRondo(above)) {
            for (Method method : above.getDeclaredMethods()) {
                if (isCalled.test(method)) {
                    add(calls.selected(type, method.getName(), Type.getMethodDescriptor(method)));
                }
            }
        }
        addOverriding(type, above.getSuperclass(), isCalled);
        for (Class<?> implemented : above.getInterfaces()) {
            addOverriding(type, implemented, isCalled);
        }
    }

    void addLambda(Products.Lambda lambda) {
        receivers.add(lambda.type());
        if (products.lambdas.add(lambda)) {
            call(lambda.body().host(), lambda.body().call());
        }
    }

    /** @param inEngine whether only the engine holds the lambda */
    void addLambda(Object function, boolean inEngine) {
        receivers.addAll(List.of(function.getClass().getInterfaces()));
        List<LambdaBody> bodies = LambdaBody.of(function, List.of());
        UnknownCode.require(!bodies.isEmpty());
        for (LambdaBody body : bodies) {
            if (inEngine) {
                call(body.host(), body.call());
            } else {
                addLambda(new Products.Lambda(function.getClass().getInterfaces()[0], body));
            }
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
            while (hasMoreToRead()) {
                Callee method = unread.remove();
                if (effects.isCertain() || (own.has(method.owner()) && ownMethodsLeft-- > 0)) {
                    attempt(() -> read(method));
                }
            }
            virtualCalls.forEach(this::dispatch);
        } while (hasMoreToRead());
        for (VirtualCall call : virtualCalls) {
            if (receivers.stream().noneMatch(call.named::isAssignableFrom)) {
                effects.unseen("the code behind " + call.named.getSimpleName() + "." + call.name);
            }
        }
        if (calls.unreadable().isPresent()) {
            effects.unseen("the code of " + calls.unreadable().get().getSimpleName());
        }
    }

    private boolean hasMoreToRead() {
        return !unread.isEmpty() && (effects.isCertain() || ownMethodsLeft > 0);
    }

    private void dispatch(VirtualCall call) {
        for (Class<?> receiver : receivers) {
            if (call.named.isAssignableFrom(receiver)) {
                Callee callee = calls.selected(receiver, call.name, call.descriptor);
                add(callee);
                if (callee == null && !receiver.isInterface()) {
                    effects.add(Effect.CHANGE); // inherited from the JDK
                }
            }
        }
    }

    void add(Callee callee) {
        if (callee != null && !KnownClasses.isOfRondo(callee.owner()) && found.add(callee)) {
            unread.add(callee);
            if (found.size() > MAX_METHODS) {
                effects.unseen("the many methods that it calls");
            }
        }
    }

    private void read(Callee method) {
        Class<?> owner = method.owner();
        if (own.has(owner)) {
            ownMethods.add(method);
        }
        Comparisons comparisons = Comparisons.in(method);
        if (comparisons.mayBeOfRebuiltObjects()) {
            effects.add(Effect.COMPARE_REFERENCES);
        }
        ValueUses uses = null;
        for (AbstractInsnNode instruction : method.code().instructions) {
            int opcode = instruction.getOpcode();
            if (opcode == Opcodes.GETFIELD) {
                readField(owner, (FieldInsnNode) instruction);
            } else if (instruction instanceof MethodInsnNode call) {
                call(owner, call);
                noteResult(method, call);
            } else if (instruction instanceof InvokeDynamicInsnNode made) {
                dynamic(owner, made);
            } else if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
                access(method, (FieldInsnNode) instruction, comparisons.takes(instruction));
            } else if (opcode == Opcodes.AASTORE) {
                uses = uses == null ? new ValueUses(method, false) : uses;
                // An array's initialiser, as for the arguments of String.format, changes nothing that others have.
                if (uses.operand(instruction, 0).stream().anyMatch(array -> array.getOpcode() != Opcodes.ANEWARRAY)) {
                    effects.add(Effect.CHANGE);
                }
            } else if ((opcode == Opcodes.PUTFIELD && !initialises(method, (FieldInsnNode) instruction))
                    || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE)) {
                effects.add(Effect.CHANGE);
            }
        }
    }

    private void noteResult(Callee method, MethodInsnNode call) {
        if (!asksForSharedObject(call)) {
            staticChanges.addIfGetter(method, call);
            return;
        }
        ValueChanges.Change change = new ValueChanges(calls, own).ofResult(method, call);
        if (change != ValueChanges.Change.NONE) {
            effects.shares("a shared object that it changes");
            effects.add(Effect.CHANGE);
        }
        if (change == ValueChanges.Change.PLAIN) {
            effects.add(Effect.RACE_ON_SHARED_OBJECT);
        }
    }

    private static boolean asksForSharedObject(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call
                && call.name.equals("shared")
                && call.owner.equals(Type.getInternalName(TaskContext.class));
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
            effects.add(Effect.LOG);
        } else if (named.isArray() || KnownClasses.isOfJdk(named)) {
            callOfJdk(call);
        } else if (named == Counter.class) {
            effects.add(Effect.COUNT);
            if (call.name.equals("value")) {
                effects.add(Effect.READ_COUNTER);
            }
        } else if (named == TaskContext.class) {
            callOfContext(call.name);
        } else if (!KnownClasses.isOfRondo(named)) {
            use(named);
            Callee callee = calls.target(caller, call, null);
            add(callee);
            if (call.name.equals("<init>")) {
                addProduct(named);
            } else if (callee == null && !isEnumsOwn(named, call.name)) {
                virtualCalls.add(new VirtualCall(named, call.name, call.desc));
            }
        }
    }

    private void callOfContext(String method) {
        if (method.startsWith("input")) {
            effects.add(Effect.ASK_FOR_INPUT);
            effects.add(Effect.SEEN_TO_ASK_FOR_INPUT);
        } else if (method.equals("shared")) {
            effects.add(Effect.USE_SHARED_OBJECT);
        } else if (!FOR_STATELESS_STEPS.contains(method)) {
            effects.seesTask("it calls TaskContext." + method);
        }
    }

    private void callOfJdk(MethodInsnNode call) {
        if (KnownClasses.isReflective(call)) {
            effects.unseen("code that it calls by reflection");
        } else if (call.name.equals("identityHashCode") || call.owner.equals("java/util/IdentityHashMap")) {
            effects.add(Effect.COMPARE_REFERENCES);
            effects.add(Effect.CHANGE);
        } else if (!KnownClasses.isConfined(call) || call.name.equals("setDefault")) { // of a time zone or a locale
            effects.shares("what " + call.owner.substring(call.owner.lastIndexOf('/') + 1) + " reaches");
            effects.add(Effect.CHANGE);
        } else if (!KnownClasses.onlyReads(call) || call.desc.contains("Ljava/util/Random;")) {
            effects.add(Effect.CHANGE);
        }
    }

    private static boolean isEnumsOwn(Class<?> type, String method) {
        return type.isEnum() && method.matches("name|ordinal|compareTo|equals|hashCode|toString");
    }

    /** The body of a lambda counts where the lambda is made. Other handles name the fields of a record. */
    private void dynamic(Class<?> caller, InvokeDynamicInsnNode made) {
        LambdaBody body = LambdaBody.madeBy(caller, made);
        if (body != null && asksForSharedObject(nextOperation(made))) {
            addSharedObject(body);
        } else if (body != null) {
            Class<?> type = Members.load(caller, Type.getReturnType(made.desc).getInternalName());
            if (isUsedUp(made)) {
                receivers.add(type);
                call(caller, body.call());
            } else {
                addLambda(new Products.Lambda(type, body));
            }
        } else if (!made.bsm.getOwner().startsWith("java/lang/")) {
            effects.unseen("code that is linked when it runs");
        }
    }

    /** Whether a lambda goes straight into a stream or a {@code forEach}, so that no object keeps it. */
    private static boolean isUsedUp(InvokeDynamicInsnNode made) {
        return nextOperation(made) instanceof MethodInsnNode call
                && (call.owner.startsWith("java/util/stream/") || call.name.equals("forEach"));
    }

    private static AbstractInsnNode nextOperation(AbstractInsnNode instruction) {
        AbstractInsnNode next = instruction.getNext();
        while (next.getOpcode() < 0) { // a label or a line number
            next = next.getNext();
        }
        return next;
    }

    /** The function that makes a shared object runs once, under a lock, and {@code close} runs after the job. Only the object counts. */
    private void addSharedObject(LambdaBody maker) {
        ReachableCode making = ownCode(maker.host(), apart -> apart.call(maker.host(), maker.call()));
        for (Class<?> type : making.products.classes) {
            if (own.has(type)) {
                addObjectOf(type, method -> !method.getName().equals("close"));
            } else {
                receivers.add(type);
            }
        }
        making.products.lambdas.forEach(this::addLambda);
    }

    private void access(Callee method, FieldInsnNode access, boolean inComparison) {
        Class<?> named = Members.load(method.owner(), access.owner);
        if ((KnownClasses.isOfJdk(named) && named != System.class) || KnownClasses.isOfRondo(named)) {
            return;
        }
        Field field = Members.field(named, access.name);
        use(field.getDeclaringClass());
        boolean isFinal = Modifier.isFinal(field.getModifiers());
        if (access.getOpcode() == Opcodes.GETSTATIC
                && (KnownClasses.isLibraryLogger(field.getType()) || (isFinal && isConstantTable(field)))) {
            return;
        }
        if (!field.isSynthetic() && named != System.class) {
            staticFields.add(field);
        }
        if (isFinal && losesIdentity(field)) {
            effects.uses(new Constant.InField(field), inComparison);
        }
        if (access.getOpcode() == Opcodes.PUTSTATIC) {
            effects.add(Effect.CHANGE);
        }
        if (!field.isSynthetic() && !(isFinal && KnownClasses.isConstant(field.getType()))) {
            effects.shares("the static field " + Members.nameOf(field));
            effects.holds(field.getType());
            addWhatIsInitialised(field.getDeclaringClass());
            staticChanges.add(method, access, field);
        }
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
                    effects.add(Effect.COMPARE_REFERENCES);
                } else if (KnownClasses.isOfUser(made)) {
                    addProduct(made);
                }
            }
        }
    }
}
