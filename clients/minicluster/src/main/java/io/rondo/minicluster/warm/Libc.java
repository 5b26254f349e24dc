package io.rondo.minicluster.warm;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Calls functions of the C library that take up to three numbers or strings, and return an int. It reaches Java's foreign function
 * API by reflection, since this module is also loaded by Java 17.
 */
final class Libc {
    private static final String API = "java.lang.foreign.";
    private static final int ARGUMENTS = 3;

    private final Object symbols;
    private final Method find;
    private final Method segmentOf;
    private final Method addressOf;
    private final MethodHandle function;

    Libc() throws ReflectiveOperationException {
        Class<?> linkers = Class.forName(API + "Linker");
        Class<?> layouts = Class.forName(API + "MemoryLayout");
        Class<?> values = Class.forName(API + "ValueLayout");
        Class<?> descriptors = Class.forName(API + "FunctionDescriptor");
        Object[] parameters = (Object[]) Array.newInstance(layouts, ARGUMENTS);
        Arrays.fill(parameters, values.getField("JAVA_LONG").get(null));
        Object descriptor = descriptors
                .getMethod("of", layouts, parameters.getClass())
                .invoke(null, values.getField("JAVA_INT").get(null), parameters);
        Object options = Array.newInstance(Class.forName(API + "Linker$Option"), 0);
        Object linker = linkers.getMethod("nativeLinker").invoke(null);
        function = (MethodHandle) linkers.getMethod("downcallHandle", descriptors, options.getClass())
                .invoke(linker, descriptor, options);
        symbols = linkers.getMethod("defaultLookup").invoke(linker);
        find = Class.forName(API + "SymbolLookup").getMethod("find", String.class);
        segmentOf = Class.forName(API + "MemorySegment").getMethod("ofBuffer", Buffer.class);
        addressOf = Class.forName(API + "MemorySegment").getMethod("address");
    }

    /** Throws if the result is negative. */
    int call(String name, Object... arguments) throws IOException {
        ByteBuffer[] strings = new ByteBuffer[ARGUMENTS];
        int result;
        try {
            Object[] all = {((Optional<?>) find.invoke(symbols, name)).orElseThrow(), 0L, 0L, 0L};
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] instanceof Number number) {
                    all[i + 1] = number.longValue();
                } else {
                    byte[] text = (arguments[i] + "\0").getBytes(StandardCharsets.UTF_8);
                    strings[i] = ByteBuffer.allocateDirect(text.length).put(0, text);
                    all[i + 1] = addressOf.invoke(segmentOf.invoke(null, strings[i]));
                }
            }
            result = (int) function.invokeWithArguments(all);
        } catch (Throwable e) {
            throw new IOException(name + " cannot be called", e);
        } finally {
            Reference.reachabilityFence(strings);
        }
        if (result < 0) {
            throw new IOException(name + Arrays.toString(arguments) + " has failed");
        }
        return result;
    }
}
