package io.rondo.command;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;

/**
 * File descriptors beyond the standard three. Java has no public way to them, and opening /dev/fd fails for a socket or
 * for another user's pipe, and loses the position in a file. So /dev/fd is the second choice.
 */
public final class InheritedDescriptor {
    /** The first choice needs this flag of the JVM. */
    public static final String FLAG = "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED";

    private InheritedDescriptor() {}

    /** Writes to the descriptor that the parent process has left open under this number. */
    public static FileOutputStream output(int number) {
        try {
            return new FileOutputStream((FileDescriptor) Class.forName("sun.nio.ch.IOUtil")
                    .getMethod("newFD", int.class)
                    .invoke(null, number));
        } catch (ReflectiveOperationException denied) {
            return reopen(number);
        }
    }

    private static FileOutputStream reopen(int number) {
        try {
            return new FileOutputStream("/dev/fd/" + number, true);
        } catch (IOException e) {
            throw new IllegalStateException("this Java cannot use the file descriptor " + number, e);
        }
    }
}
