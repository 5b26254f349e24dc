package io.rondo.minicluster.warm;

import io.rondo.base.lifecycle.BetweenJobs;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.log.ProcessLog;
import io.rondo.worker.child.JobTraces;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * The main class of a warm client. It runs the commands that its minicluster names on standard input, and exits at the end of that, or
 * after a command that has left a trace. A command's main class has a method {@code static int runWithoutExit(String[])}.
 */
public final class WarmClient {
    static final String IDLE = "idle";

    private static final int TERMINATE = 15;
    private static final int KILLED = 137;

    /** The answers of the present or the last command's script; null unless this process is a warm client. */
    private static volatile OutputStream script;

    /** What the present command knows to have left behind; null if nothing. */
    private static volatile String doubt;

    private final Libc libc = new Libc();
    private final StandIn standIn = new StandIn(libc);
    private final OutputStream minicluster = new FileOutputStream("/proc/self/fd/1");

    private WarmClient() throws IOException, ReflectiveOperationException {}

    public static void main(String[] args) throws IOException, ReflectiveOperationException, InterruptedException {
        try (BufferedReader requests = Files.newBufferedReader(Path.of("/proc/self/fd/0"))) {
            WarmClient client = new WarmClient();
            client.libc.call("setsid"); // so that Ctrl-C in the minicluster's terminal is not meant for a command
            for (String request; (request = requests.readLine()) != null; ) {
                client.serve(request);
            }
        }
        System.exit(0);
    }

    /** Has a warm client exit after this command, since that changes what no check could find. */
    public static void leaves(String trace) {
        doubt = trace;
    }

    /** Tells a warm client's script of the code with which the JVM is about to halt, in case its minicluster is gone by then. */
    public static void haltsWith(int code) {
        if (script != null) {
            tell("ending " + code, script);
        }
    }

    /** Like {@link #leaves}, if the classes of a program may have done so. Their loader must still be open. */
    public static void hasRun(ClassLoader program) throws IOException {
        if (script != null) {
            JobTraces.unreadableState(program).ifPresent(WarmClient::leaves);
        }
    }

    private void serve(String request) throws IOException, InterruptedException {
        OutputStream answers;
        try {
            answers = WaitingCommand.openAnswers(request);
        } catch (IOException scriptIsGone) {
            report(IDLE);
            return;
        }
        try (answers) {
            String answer = run(request, answers);
            standIn.letGo();
            report(IDLE);
            tell(answer, answers);
        }
    }

    /** Returns the last answer, unless the JVM has to exit. */
    private String run(String request, OutputStream answers) throws IOException, InterruptedException {
        boolean begun = false;
        // The pipe is opened first: once the script is known to wait still, it cannot be another file with the same
        // number.
        try (FileChannel orders = FileChannel.open(WaitingCommand.ordersOf(request))) {
            WaitingCommand command = WaitingCommand.of(request);
            Method main = Class.forName(command.mainClass()).getMethod("runWithoutExit", String[].class);
            main.setAccessible(true);
            standIn.takeOn(command);
            JobTraces traces = new JobTraces();
            WaitingCommand.say("ready " + ProcessHandle.current().pid(), answers);
            if (!awaitOrder(orders)) {
                return "own";
            }
            begun = true;
            script = answers;
            new DaemonThreads("orders").newThread(() -> obey(orders)).start();
            int code = call(main, command.arguments().toArray(String[]::new));
            standIn.restoreOutputs();
            ProcessLog.resetLevels();
            BetweenJobs.run();
            String result = code + " " + standIn.bytesRead();
            Optional<String> trace =
                    Optional.ofNullable(doubt).or(standIn::duty).or(traces::find);
            if (trace.isPresent()) {
                report(trace.get());
                tell("ending " + result, answers);
                System.exit(code);
            }
            return "exit " + result;
        } catch (IOException | ReflectiveOperationException e) {
            if (begun) {
                throw new IOException(e);
            }
            return "own";
        }
    }

    /** Each command has a new thread, as its own JVM would give it. */
    private static int call(Method main, String[] arguments) throws InterruptedException {
        FutureTask<Object> command = new FutureTask<>(() -> main.invoke(null, (Object) arguments));
        Thread thread = new Thread(command, "main");
        thread.start();
        thread.join();
        try {
            return (int) command.get();
        } catch (ExecutionException e) {
            Throwable thrown = e.getCause() instanceof InvocationTargetException call ? call.getCause() : e.getCause();
            Thread.currentThread().getThreadGroup().uncaughtException(thread, thrown);
            leaves("an exception");
            return 1;
        }
    }

    /** Returns false if the script has closed the pipe, or is gone. */
    private static boolean awaitOrder(FileChannel orders) throws IOException {
        return orders.read(ByteBuffer.allocate(1)) > 0;
    }

    private void obey(FileChannel orders) {
        try {
            while (awaitOrder(orders)) {
                leaves("a signal");
                libc.call("kill", ProcessHandle.current().pid(), TERMINATE);
            }
        } catch (ClosedChannelException commandHasEnded) {
            return;
        } catch (IOException e) {
            leaves("its script unheard");
        }
        Runtime.getRuntime().halt(KILLED);
    }

    private void report(String line) {
        tell(line, minicluster);
    }

    private static void tell(String line, OutputStream listener) {
        try {
            WaitingCommand.say(line, listener);
        } catch (IOException listenerIsGone) {
            // A command outlives its minicluster, and this process outlives a script that has stopped waiting.
        }
    }
}
