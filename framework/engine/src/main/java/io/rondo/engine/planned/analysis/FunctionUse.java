package io.rondo.engine.planned.analysis;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.engine.data.bytecode.Beans;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.ColumnFunction;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a function of the user does with a record that it is given.
 *
 * @param read the components that it may read; must not be changed
 * @param returned whether its result may be that record
 * @param escapes whether it may do more than read and return it: keep it, compare it, or change it if it is a bean
 * @param wrapped the components of its {@linkplain Subject#result result} that may be the record
 */
record FunctionUse(BitSet read, boolean returned, boolean escapes, BitSet wrapped) {
    /** The method by which the engine calls the functions of an interface. */
    private record Entry(Class<?> function, String name, MethodType type) {}

    private static final List<Entry> ENTRIES = List.of(
            new Entry(Function1.class, "apply", MethodType.genericMethodType(1)),
            new Entry(Function2.class, "apply", MethodType.genericMethodType(2)),
            new Entry(
                    Mapper.class, "map", MethodType.methodType(void.class, Object.class, Object.class, Emitter.class)));

    /**
     * By the function's class, the record's, and the parameter with the class of the receiver and the subject. The records are held
     * weakly, so that a function of the engine keeps no job's classes alive.
     */
    private static final ClassValue<Map<Class<?>, Map<List<Object>, FunctionUse>>> KNOWN = new ClassValue<>() {
        @Override
        protected Map<Class<?>, Map<List<Object>, FunctionUse>> computeValue(Class<?> function) {
            return Collections.synchronizedMap(new WeakHashMap<>());
        }
    };

    /** The use of which nothing is known. What is neither a record nor a plain bean counts as one component. */
    static FunctionUse whole(Class<?> type) {
        BitSet all = new BitSet();
        if (type.isRecord()) {
            all.set(0, type.getRecordComponents().length);
        } else {
            all.set(0, PlainRecords.isPlainRow(type) ? Beans.properties(type).size() : 1);
        }
        return new FunctionUse(all, false, true, new BitSet());
    }

    /** @param function a Function1, Function2 or Mapper, or the exact class of one */
    static FunctionUse of(Object function, int parameter, Class<?> record) {
        if (!ConstructorUse.isKnown(record)) {
            return whole(record);
        } else if (function instanceof ColumnFunction declared) {
            return of(declared, record);
        } else if (function instanceof ColumnFunction.Several several) {
            BitSet read = new BitSet();
            several.read().forEach(read::set);
            return new FunctionUse(read, false, false, new BitSet());
        }
        return of(function, parameter, Subject.of(record));
    }

    private static FunctionUse of(ColumnFunction function, Class<?> record) {
        FunctionUse computing = function.computation()
                .map(computation -> of(computation, 0, record))
                .orElseGet(() -> new FunctionUse(new BitSet(), false, false, new BitSet()));
        if (function.sources().isEmpty() || computing.escapes || computing.returned) {
            return whole(record);
        }
        BitSet read = (BitSet) computing.read.clone();
        function.sources().stream()
                .filter(source -> source != ColumnFunction.NONE)
                .forEach(read::set);
        return new FunctionUse(read, false, false, new BitSet());
    }

    /** The same for any subject. */
    static FunctionUse of(Object function, int parameter, Subject subject) {
        Class<?> record = subject.record();
        Class<?> type = function instanceof Class<?> given ? given : function.getClass();
        SerializedLambda lambda = LambdaBody.serialized(function);
        Class<?> receiver = lambda == null ? type : receiverOf(lambda, type);
        KNOWN.get(type).putIfAbsent(record, new ConcurrentHashMap<>());
        Map<List<Object>, FunctionUse> known = KNOWN.get(type).get(record);
        List<Object> key = List.of(parameter, receiver == null ? "" : receiver, subject.names());
        FunctionUse use = known.get(key);
        if (use == null) {
            use = of(function, parameter, subject, null);
            known.put(key, use);
        }
        return use;
    }

    /** @param asked takes the calls of the record's methods, which are then not followed; or null */
    static FunctionUse of(Object function, int parameter, Subject subject, AskedColumns asked) {
        Class<?> record = subject.record();
        Class<?> type = function instanceof Class<?> given ? given : function.getClass();
        SerializedLambda lambda = LambdaBody.serialized(function);
        Class<?> receiver = lambda == null ? type : receiverOf(lambda, type);
        CallGraph calls = new CallGraph();
        RecordTracer tracer = new RecordTracer(calls, subject, asked);
        boolean called = false;
        boolean returned = false;
        try {
            for (Entry entry : ENTRIES) { // a class may have several
                if (!entry.function.isAssignableFrom(type) || parameter >= entry.type.parameterCount()) {
                    continue;
                }
                called = true;
                if (lambda == null) {
                    Callee method = calls.selected(type, entry.name, entry.type.toMethodDescriptorString());
                    returned |= tracer.follow(method, 1 + parameter, type);
                } else {
                    // Without this method, a default one of the lambda's interface would see the record first.
                    Class<?> caller = type.getDeclaredMethod(entry.name, entry.type.parameterArray())
                            .getDeclaringClass();
                    int created = lambda.getImplMethodKind() == MethodHandleInfo.REF_newInvokeSpecial ? 1 : 0;
                    int argument = created + lambda.getCapturedArgCount() + parameter;
                    returned |= tracer.follow(caller, LambdaBody.callOf(lambda), argument, receiver);
                }
            }
        } catch (NoSuchMethodException | RuntimeException | LinkageError uncertain) {
            return whole(record);
        }
        return called ? new FunctionUse(tracer.read(), returned, false, tracer.wrapped()) : whole(record);
    }

    /** The class of the object whose method the lambda calls. Null if it has none, or one of another loader. */
    private static Class<?> receiverOf(SerializedLambda lambda, Class<?> type) {
        int kind = lambda.getImplMethodKind();
        boolean bound = lambda.getCapturedArgCount() > 0
                && kind != MethodHandleInfo.REF_invokeStatic
                && kind != MethodHandleInfo.REF_newInvokeSpecial;
        Object receiver = bound ? lambda.getCapturedArg(0) : null;
        return receiver != null && receiver.getClass().getClassLoader() == type.getClassLoader()
                ? receiver.getClass()
                : null;
    }
}
