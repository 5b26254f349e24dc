package io.rondo.engine.recorded.pipe;

import io.rondo.engine.data.disk.Interrupts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A shell that kills all processes of one command, and removes its directory, as soon as its own standard input ends.
 * Only this JVM holds the other end, so that happens however the JVM dies, even by {@code kill -9}.
 *
 * <p>The command leads a process group. A process that leaves the group, as {@code timeout} and daemons do, is found
 * by a variable that it has inherited. A system without {@code setsid} and {@code /proc} has neither; there, only
 * processes whose parents still live are found.
 */
public final class Watchdog {
    private static final String NAME = "rondo-watchdog";
    private static final int KILLED_SOME = 9;
    private static final long TIMEOUT_SECONDS = 10;

    /**
     * Its arguments are the variable and the directory. The JVM may die before it has sent the command's group, so each
     * process with the variable is killed together with the group that it leads, if any. After a kill, the search is
     * repeated until it has been empty twice: a process may fork before it dies, and shows no variables during an exec.
     */
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            status=0
            read -r group && { read -r end; kill -s KILL -- "$group" && status=%1$d; }
            round=0 empty=0
            while [ $((round += 1)) -le 50 ]; do
              left=$(grep -lsF "$1" /proc/[0-9]*/environ)
              if [ -z "$left" ]; then
                [ $status -ne 0 ] && [ $((empty += 1)) -lt 2 ] || break
                sleep 0.1
              fi
              status=%1$d
              for file in $left; do id=${file#/proc/}; id=${id%%/environ}; kill -s KILL -- "-$id" "$id"; done
            done
            rm -rf -- "$2"
            exit $status
            """.formatted(KILLED_SOME);

    private static final Optional<String> SETSID = Stream.of("/usr/bin/setsid", "/bin/setsid")
            .filter(program -> Files.isExecutable(Path.of(program)))
            .findFirst();

    private final String mark = "RONDO_COMMAND_" + UUID.randomUUID().toString().replace("-", "");
    private final Process shell;

    /** @param directory is removed with all that it holds; links are not followed */
    Watchdog(Path directory) throws IOException {
        // In a session of its own, it survives a signal to the JVM's whole group.
        shell = new ProcessBuilder(inOwnGroup(List.of("/bin/sh", "-c", SCRIPT, NAME, mark, directory.toString())))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Whoever kills a JVM with its descendants spares these, which end by themselves after their work. */
    public static boolean is(ProcessHandle process) {
        return process.info()
                .arguments()
                .filter(words -> List.of(words).contains(NAME))
                .isPresent();
    }

    /** {@code setsid} replaces itself by the program, whose process id is then that of the group. */
    private static List<String> inOwnGroup(List<String> words) {
        List<String> all = new ArrayList<>(SETSID.stream().toList());
        all.addAll(words);
        return all;
    }

    /** Gives a command the group and the variable by which its processes are found. */
    ProcessBuilder marked(ProcessBuilder command) {
        command.command(inOwnGroup(command.command())).environment().put(mark, "1");
        return command;
    }

    /** Starts the command that it watches. */
    Process start(ProcessBuilder command) throws IOException {
        Process process = marked(command).start();
        try {
            OutputStream orders = shell.getOutputStream();
            orders.write(((SETSID.isPresent() ? "-" : "") + process.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
            orders.flush();
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
        return process;
    }

    /** Lets it do its work, and waits for that even if the thread is interrupted. Returns whether it killed any. */
    boolean release() {
        try {
            shell.getOutputStream().close();
        } catch (IOException e) {
            return false; // it has been killed
        }
        boolean interrupted = Thread.interrupted();
        try {
            return shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && shell.exitValue() == KILLED_SOME;
        } catch (InterruptedException e) {
            interrupted = true;
            return false;
        } finally {
            Interrupts.restore(interrupted);
        }
    }
}
