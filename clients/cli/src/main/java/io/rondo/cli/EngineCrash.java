package io.rondo.cli;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.lifecycle.Crashes;
import io.rondo.base.lifecycle.FullHeap;
import io.rondo.base.text.CommandFailure;
import io.rondo.command.ExitCode;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Ends a command whose embedded master or worker cannot go on, and says why. It cleans nothing up, since that would need the same engine:
 * the next run recovers as after any crash. Its monitor guards its state.
 */
final class EngineCrash implements Crashes.Owner {
    private static final String RECOVERY = "The run ends here. The next run finishes or undoes it.";

    /** Unlike {@code System.err}, it allocates nothing. */
    private final OutputStream standardError = new FileOutputStream(FileDescriptor.err);

    private final Consumer<String> json;

    // These are null until the heap fills.
    private LastWords ofFullHeap;
    private TermSignal signal;

    private static final class LastWords {
        final byte[] text;
        final String document;

        LastWords(ErrorKind kind, String code, String message) {
            text = ("\n" + code + ": " + message + "\n" + RECOVERY + "\n").getBytes(StandardCharsets.UTF_8);
            document = CommandFailure.document("FAILED", ExitCode.FAILED.number(), kind, code, message)
                    .toString();
        }
    }

    /** @param json gets the document for scripts */
    EngineCrash(Consumer<String> json) {
        this.json = json;
    }

    @Override
    public synchronized void heapFills() {
        if (ofFullHeap == null) {
            ofFullHeap = new LastWords(
                    ErrorKind.RESOURCE,
                    ErrorCode.OUT_OF_MEMORY.text(),
                    "The job ran out of memory: its heap of "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB is full, and the collector takes nearly all the time."
                            + " If the job's code keeps records, let it keep fewer; else give more with RONDO_HEAP_MB.");
            signal = TermSignal.find().orElse(null);
        }
    }

    /** The JVM starts a thread for each signal, and drops the signal if the heap has no room for one. */
    @Override
    public synchronized void heapThrashes(boolean thrashes) {
        if (signal != null) {
            signal.killsAtOnce(thrashes);
        }
    }

    @Override
    public synchronized void outOfMemory() {
        try {
            heapFills();
            say(ofFullHeap);
        } finally {
            Runtime.getRuntime().halt(ExitCode.FAILED.number());
        }
    }

    @Override
    public synchronized void threadDied(Thread thread, Throwable cause) {
        if (FullHeap.hasCaused(cause)) {
            outOfMemory();
        }
        try {
            say(new LastWords(
                    ErrorKind.INTERNAL,
                    "internal",
                    "Rondo's thread " + thread.getName() + " has died of " + cause + "."));
            cause.printStackTrace(System.err);
        } finally {
            Runtime.getRuntime().halt(ExitCode.FAILED.number());
        }
    }

    private void say(LastWords words) {
        try {
            standardError.write(words.text);
        } catch (IOException closed) {
            // The exit code and the document remain.
        }
        json.accept(words.document);
    }
}
