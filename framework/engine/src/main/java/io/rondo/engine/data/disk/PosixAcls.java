package io.rondo.engine.data.disk;

import io.rondo.engine.data.codec.TrustedAccess;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The POSIX ACLs of a file or directory on Linux, as the bytes of its extended attributes. Java's API reaches only the attributes whose
 * names begin with {@code user.}, so this calls the JDK's own wrappers of {@code fgetxattr} and its kin.
 */
record PosixAcls(Map<String, ByteBuffer> attributes) {
    private static final List<String> NAMES = List.of("system.posix_acl_access", "system.posix_acl_default");
    private static final PosixAcls NONE = new PosixAcls(Map.of());

    /** Linux allows no larger attribute. */
    private static final int MAX_BYTES = 1 << 16;

    /** Empty on other systems. */
    private static final Optional<Calls> CALLS = Calls.find();

    /** None if the system has none, or if this user may not open the entry. */
    static PosixAcls of(Path path) throws IOException {
        if (CALLS.isEmpty() || !(Files.isRegularFile(path) || Files.isDirectory(path))) { // opening a pipe would block
            return NONE;
        }
        Map<String, ByteBuffer> attributes = new HashMap<>();
        try (FileChannel file = FileChannel.open(path)) {
            for (String name : NAMES) {
                CALLS.get().read(file, name).ifPresent(value -> attributes.put(name, value));
            }
        } catch (AccessDeniedException e) {
            return NONE;
        }
        return new PosixAcls(attributes);
    }

    boolean isEmpty() {
        return attributes.isEmpty();
    }

    /** Also removes those that the entry has inherited. Returns false if this user may not do that. */
    boolean giveTo(Path path) throws IOException {
        PosixAcls present = of(path);
        if (equals(present)) {
            return true;
        }
        try (FileChannel file = FileChannel.open(path)) {
            for (String name : NAMES) {
                CALLS.orElseThrow().write(file, name, Optional.ofNullable(attributes.get(name)));
            }
        } catch (AccessDeniedException e) {
            return false;
        }
        return equals(of(path));
    }

    /** The buffer is guarded by this object. */
    private record Calls(
            MethodHandle descriptor,
            MethodHandle number,
            MethodHandle get,
            MethodHandle set,
            MethodHandle remove,
            ByteBuffer buffer,
            long address) {
        static Optional<Calls> find() {
            if (!System.getProperty("os.name").equals("Linux")) {
                return Optional.empty();
            }
            try {
                Lookup lookup = TrustedAccess.lookup();
                Class<?> system = Class.forName("sun.nio.fs.UnixNativeDispatcher");
                MethodType withValue = MethodType.methodType(int.class, int.class, byte[].class, long.class, int.class);
                ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES);
                return Optional.of(new Calls(
                        lookup.findGetter(Class.forName("sun.nio.ch.FileChannelImpl"), "fd", FileDescriptor.class),
                        lookup.findGetter(FileDescriptor.class, "fd", int.class),
                        lookup.findStatic(system, "fgetxattr", withValue),
                        lookup.findStatic(system, "fsetxattr", withValue.changeReturnType(void.class)),
                        lookup.findStatic(
                                system, "fremovexattr", MethodType.methodType(void.class, int.class, byte[].class)),
                        buffer,
                        (long) lookup.findVarHandle(Buffer.class, "address", long.class)
                                .get(buffer)));
            } catch (ReflectiveOperationException | RuntimeException e) {
                return Optional.empty();
            }
        }

        synchronized Optional<ByteBuffer> read(FileChannel file, String name) {
            return call(get, file, name, address, MAX_BYTES).map(length -> {
                byte[] value = new byte[(int) length];
                buffer.get(0, value);
                return ByteBuffer.wrap(value);
            });
        }

        /** The caller reads the result back. */
        synchronized void write(FileChannel file, String name, Optional<ByteBuffer> value) {
            if (value.isPresent()) {
                buffer.put(0, value.get().array());
                call(set, file, name, address, value.get().capacity());
            } else {
                call(remove, file, name);
            }
        }

        /** Empty if the system answers with an error, as it does for an attribute that is not there. */
        private Optional<Object> call(MethodHandle function, FileChannel file, String name, Object... more) {
            try {
                Object[] arguments = new Object[2 + more.length];
                arguments[0] = number.invokeWithArguments(descriptor.invokeWithArguments(file));
                arguments[1] = name.getBytes(StandardCharsets.US_ASCII);
                System.arraycopy(more, 0, arguments, 2, more.length);
                return Optional.ofNullable(function.invokeWithArguments(arguments));
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable errno) {
                return Optional.empty();
            }
        }
    }
}
