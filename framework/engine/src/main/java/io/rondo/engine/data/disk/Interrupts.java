package io.rondo.engine.data.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** The job's code may call the engine while its thread's interrupt flag is set. A file's channel would close itself for good. */
public final class Interrupts {
    private Interrupts() {}

    /** Reads although the flag is set, and leaves it set. */
    public static int read(FileChannel channel, ByteBuffer target, long position) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            return channel.read(target, position);
        } finally {
            restore(interrupted);
        }
    }

    /** Sets the flag again for the job's code, if it was set when that code called the engine. */
    public static void restore(boolean wasSet) {
        if (wasSet) {
            Thread.currentThread().interrupt();
        }
    }
}
