package io.rondo.engine.recorded.pipe;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A started command with this side's ends of its standard input and output.
 *
 * <p>The JDK closes its pipes when a process exits, though a child may still print, and does not tell how much was left
 * unread. So on Linux they are borrowed from another process, by way of {@code /proc}.
 */
final class CommandPipes {
    final Process process;
    final OutputStream input;
    final InputStream output;
    /** Never read: it only asks how full the pipe is. Null if the pipes are the JDK's. */
    private final InputStream gauge;

    private CommandPipes(Process process, OutputStream input, InputStream output) throws IOException {
        this.process = process;
        this.input = input;
        this.output = output;
        this.gauge = input instanceof FileOutputStream pipe ? new FileInputStream(pipe.getFD()) : null;
    }

    static CommandPipes start(ProcessBuilder command, Watchdog watchdog) throws IOException {
        if (!new File("/proc/self/fd").exists()) {
            Process process = watchdog.start(command);
            return new CommandPipes(process, process.getOutputStream(), process.getInputStream());
        }
        Process lender = new ProcessBuilder("/bin/sh", "-c", "read line")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        File in = new File("/proc/" + lender.pid() + "/fd/0");
        File out = new File("/proc/" + lender.pid() + "/fd/1");
        OutputStream input = null;
        InputStream output = null;
        try {
            input = new FileOutputStream(in);
            output = new BufferedInputStream(new FileInputStream(out));
            lender.getInputStream().close(); // or the JDK would empty the pipe when the lender exits
            return new CommandPipes(watchdog.start(command.redirectInput(in).redirectOutput(out)), input, output);
        } catch (IOException | RuntimeException | Error e) {
            close(input);
            close(output);
            throw e;
        } finally {
            lender.destroyForcibly().onExit().join();
        }
    }

    boolean tellsUnread() {
        return gauge != null;
    }

    /** The bytes that were written to the command and not read, or 0 if the system does not tell. */
    int unread() throws IOException {
        return tellsUnread() ? gauge.available() : 0;
    }

    static void close(Closeable end) {
        try {
            if (end != null) {
                end.close();
            }
        } catch (IOException brokenPipe) {
            // The other side has gone.
        }
    }
}
