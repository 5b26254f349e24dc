package io.rondo.command;

import java.io.FileDescriptor;

/**
 * File descriptors beyond the standard three. Java has no public way to them, and opening /dev/fd fails for a socket or
 * for another user's pipe, and loses the position in a file.
 */
public final class InheritedDescriptor {
    /** The JVM needs this flag. */
    public static final String FLAG = "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED";

    private InheritedDescriptor() {}

    /** The descriptor that the parent process has left open under this number. */
    public static FileDescriptor of(int number) {
        try {
            return (FileDescriptor) Class.forName("sun.nio.ch.IOUtil")
                    .getMethod("newFD", int.class)
                    .invoke(null, number);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java cannot use the file descriptor " + number, e);
        }
    }
}
