package io.rondo.tests.processes;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.Security;
import java.time.ZoneId;
import java.util.TimeZone;
import java.util.concurrent.Semaphore;

/** A program that tells or changes the surroundings of the command that defines it. */
public final class CommandProbe implements Program {
    @Override
    public void define(Plan plan, Args args) {
        try {
            act(args.get(0));
        } catch (IOException | InterruptedException e) {
            throw new UncheckedIOException(new IOException(e));
        }
        plan.read(Range.of(1, 1)).write(Text.table("rondo:/probe"));
    }

    @SuppressWarnings("SystemExitOutsideMain") // as some programs do
    private static void act(String what) throws IOException, InterruptedException {
        switch (what) {
            case "tell" -> tell();
            case "pid" ->
                System.out.println(
                        "pid " + ProcessHandle.current().pid() + " " + System.getProperty("sun.java.command"));
            case "count" ->
                System.out.println(
                        "threads " + ManagementFactory.getThreadMXBean().getThreadCount() + "\nfiles "
                                + new File("/proc/self/fd").list().length);
            case "exit" -> System.exit(7);
            case "halt" -> Runtime.getRuntime().halt(9);
            case "hook" -> Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("the hook runs")));
            case "doom" -> new File("in.txt").deleteOnExit();
            case "property" -> System.setProperty("probe", "left");
            case "zone" -> TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            case "security" -> Security.setProperty("probe", "left");
            case "ask" -> System.out.println("security " + Security.getProperty("probe"));
            default -> {
                Files.writeString(Path.of("pid"), ProcessHandle.current().pid() + "\n");
                Files.writeString(Path.of("waits"), "yes\n"); // a named pipe
                new Semaphore(0).acquire();
            }
        }
    }

    private static void tell() throws IOException, InterruptedException {
        Path made = Files.writeString(Path.of("made"), "");
        System.out.println(String.join(
                " ",
                "told",
                made.toAbsolutePath().toString(),
                new File("made").getAbsolutePath(),
                PosixFilePermissions.toString(Files.getPosixFilePermissions(made)),
                System.getenv("PWD"),
                System.getenv("COLOUR"),
                System.getProperty("probe"),
                ZoneId.systemDefault().getId()));
        new ProcessBuilder("sh", "-c", "echo child $(pwd -P) $COLOUR $OLDPWD $(ulimit -f)")
                .inheritIO()
                .start()
                .waitFor();
    }
}
