package io.rondo.engine.planned.analysis.state;

import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.engine.planned.analysis.LambdaBody;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Follows a call into the methods and lambdas of the program. Any other call is a {@link LibraryCall}. */
final class Dispatch {
    /** An unknown object of these interfaces, or one that they have composed, most likely runs the program's code. */
    private static final Set<String> FUNCTION_PACKAGES = Set.of("java.util.function", "kotlin.jvm.functions");

    private static final String EMITTER = Type.getDescriptor(Emitter.class);

    private Dispatch() {}

    static Traced call(Site site, Class<?> caller, MethodInsnNode call, List<Traced> arguments) {
        Class<?> named = Members.load(caller, call.owner);
        boolean isVirtual = call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
        if (!isVirtual || arguments.get(0).objects().isEmpty()) {
            return callOn(named, site, caller, call, arguments);
        }
        Map<Object, Set<HeapObject>> targets = new LinkedHashMap<>();
        for (HeapObject object : arguments.get(0).objects()) {
            Object target = !object.bodies.isEmpty() && isAbstract(named, call)
                    ? object
                    : classOf(object, named, arguments.get(0));
            targets.computeIfAbsent(target, absent -> new LinkedHashSet<>()).add(object);
        }
        CellStates before = site.function.cells;
        CellStates after = null;
        Traced result = Traced.NOTHING;
        for (Map.Entry<Object, Set<HeapObject>> target : targets.entrySet()) {
            site.function.cells = before;
            Site inner = site.inner(target.getKey());
            if (target.getKey() instanceof HeapObject lambda) {
                result =
                        result.or(callLambda(inner, lambda, i -> arguments.get(Math.min(i + 1, arguments.size() - 1))));
            } else {
                List<Traced> narrowed = new ArrayList<>(arguments);
                narrowed.set(0, new Traced(target.getValue(), arguments.get(0).origins(), null));
                result = result.or(callOn((Class<?>) target.getKey(), inner, caller, call, narrowed));
            }
            after = after == null ? site.function.cells : after.or(site.function.cells);
        }
        site.function.cells = after;
        return result;
    }

    /** An object of an unknown class is taken to be like those that the program puts in its place. */
    private static Class<?> classOf(HeapObject object, Class<?> named, Traced receiver) {
        for (HeapObject like : object.type == null ? receiver.objects() : Set.of(object)) {
            if (like.type != null && named.isAssignableFrom(like.type) && like.bodies.isEmpty()) {
                return like.type;
            }
        }
        return named;
    }

    private static boolean isAbstract(Class<?> named, MethodInsnNode call) {
        return Arrays.stream(named.getMethods())
                .anyMatch(method -> method.getName().equals(call.name) && Modifier.isAbstract(method.getModifiers()));
    }

    /** @param given the arguments that follow what the lambda has captured */
    static Traced callLambda(Site site, HeapObject lambda, IntFunction<Traced> given) {
        Traced result = Traced.NOTHING;
        for (LambdaBody body : lambda.bodies) {
            site.function.spend(site);
            Site inner = site.inner(body);
            inner.isGuess |= lambda.bodies.size() > 1;
            MethodInsnNode call = body.call();
            List<Traced> arguments = new ArrayList<>(lambda.captured);
            if (call.name.equals("<init>")) {
                inner.made.type = Members.load(body.host(), call.owner);
                arguments.add(0, Traced.of(inner.made));
                result = result.or(arguments.get(0));
            }
            int count = Type.getArgumentTypes(call.desc).length + (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
            for (int i = 0; arguments.size() < count; i++) {
                arguments.add(given.apply(i));
            }
            result = result.or(call(inner, body.host(), call, arguments));
        }
        return result;
    }

    private static Traced callOn(
            Class<?> type, Site site, Class<?> caller, MethodInsnNode call, List<Traced> arguments) {
        StateUse function = site.function;
        boolean isOwn = function.isOwn(type);
        // A jar may bundle libraries, so only those of its other classes are read that the program calls itself.
        if (isOwn
                || (function.isBundled(type)
                        && (caller == type || function.isOwn(caller))
                        && !LibraryCall.isKnown(type))) {
            Callee callee = function.calls.target(caller, call, type);
            if (callee != null && isRunning(site, callee)) {
                return Traced.of(site.made).from(site.within(arguments));
            } else if (callee != null && (callee.owner() == type || function.isOwn(callee.owner()))) {
                Site inner = site.inner(callee.code());
                if (!isOwn) {
                    function.effects.call(site, type, call, arguments);
                }
                return new StateTracer(inner, callee).run(arguments);
            } else if (function.calls.unreadable().isPresent()) {
                function.cannotRead(
                        "the code of " + function.calls.unreadable().get().getName());
            } else if (isOwn
                    && isAbstract(type, call)
                    && !type.isEnum()
                    && arguments.get(0).lasts()) {
                function.cannotRead("the code behind " + type.getSimpleName() + "." + call.name);
            }
        } else if (call.getOpcode() == Opcodes.INVOKEINTERFACE
                && arguments.get(0).lasts()
                && FUNCTION_PACKAGES.contains(type.getPackageName())) {
            function.cannotRead(
                    "the code behind " + call.owner.substring(call.owner.lastIndexOf('/') + 1) + "." + call.name);
        }
        if (type == TaskContext.class) {
            return function.ask(call.name, new LibraryCall(site, type, call, arguments).result());
        } else if (type == Counter.class && call.name.equals("value")) {
            return function.readCounter(site);
        } else if (type == Emitter.class && call.name.equals("emit")) {
            function.emit(site, arguments.get(0), arguments.subList(1, arguments.size()));
            return Traced.NOTHING;
        } else if (handsOnEmitter(call)) {
            function.emit(site, Traced.NOTHING, arguments);
        }
        function.effects.call(site, type, call, arguments);
        return new LibraryCall(site, type, call, arguments).result();
    }

    private static boolean handsOnEmitter(MethodInsnNode call) {
        return call.desc.lastIndexOf(EMITTER, call.desc.indexOf(')')) >= 0;
    }

    private static boolean isRunning(Site site, Callee callee) {
        for (Site outer = site; outer != null; outer = outer.caller) {
            if (outer.method != null && outer.method.code() == callee.code()) {
                return true;
            }
        }
        return false;
    }
}
