package io.rondo.worker.host;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.security.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A system user, and the group of the same number, as whom one job runs at a time. The worker has the right to change users and
 * no other, so it kills the job's processes and deletes its files by running commands as that user.
 *
 * @param killer a user id that no job has
 */
record TaskUser(int id, int killer) {
    private static final Logger LOG = LoggerFactory.getLogger(TaskUser.class);
    private static final Duration KILL_TIME = Duration.ofSeconds(10);
    private static final Duration COMMAND_TIME = Duration.ofMinutes(5);
    private static final int KILL_ATTEMPTS = 10;
    private static final Path PERL = Path.of("/usr/bin/perl");
    /** The worker's other variables may contain credentials. */
    private static final Set<String> INHERITED = Set.of(
            "PATH",
            "LANG",
            "LC_ALL",
            "TZ",
            "JAVA_HOME",
            "HADOOP_CONF_DIR",
            "HADOOP_USER_NAME",
            ProcessGroup.NO_METADATA);

    /** Runs a shell script as this user, without capabilities and without a way to gain any. */
    private List<String> shell(String script, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(
                "setpriv",
                "--reuid=" + id,
                "--regid=" + id,
                "--clear-groups",
                "--inh-caps=-all",
                "--ambient-caps=-all",
                "--no-new-privs",
                "sh",
                "-c",
                script,
                "sh"));
        words.addAll(arguments);
        return words;
    }

    /** The command as this user. The worker must be able to read the map outputs; their directory keeps others out. */
    List<String> command(List<String> words) {
        return shell("umask 022; exec \"$@\"", words);
    }

    static void restrictEnvironment(ProcessBuilder process) {
        process.environment().keySet().retainAll(INHERITED);
    }

    /** Throws if this user cannot be taken on, or cannot read one of the files or enter one of the directories. */
    void requireAccess(List<String> paths) throws IOException {
        run(
                shell(
                        "for path; do test -r \"$path\" || test -x \"$path\" || { echo \"cannot reach "
                                + "$path\"; exit 1; }; done",
                        paths),
                COMMAND_TIME);
    }

    /**
     * Makes a directory that this user owns, in one that only the worker and this user can enter. Only the worker can
     * write to the outer one afterwards, so the job cannot put a link in the place of its own. A warm process could do so
     * meanwhile; then it is killed, and this throws.
     */
    void makeDirectory(Path own) throws IOException {
        Path outer = own.getParent();
        PrivateFiles.makeDirectories(outer);
        run(List.of("setpriv", "--regid=" + id, "--clear-groups", "chgrp", "+" + id, outer.toString()), COMMAND_TIME);
        Files.setPosixFilePermissions(outer, PosixFilePermissions.fromString("rwxrwx---"));
        try {
            try {
                run(command(List.of("mkdir", own.toString())), COMMAND_TIME);
            } finally {
                Files.setPosixFilePermissions(outer, PosixFilePermissions.fromString("rwxr-x---"));
            }
            requireNothingPlanted(own);
        } catch (IOException e) {
            killAll();
            throw e;
        }
    }

    /** Throws unless this is a real directory of this user, and everything beside it is the worker's. */
    void requireNothingPlanted(Path own) throws IOException {
        if (!Files.isDirectory(own, LinkOption.NOFOLLOW_LINKS) || owner(own) != id) {
            throw new IOException("a task has replaced the directory " + own);
        }
        int worker = owner(own.getParent());
        try (Stream<Path> entries = Files.list(own.getParent())) {
            for (Path entry : entries.toList()) {
                if (!entry.equals(own) && isForeign(entry, worker)) {
                    throw new IOException("a task has put a file beside the directory " + own);
                }
            }
        }
    }

    private static boolean isForeign(Path entry, int worker) throws IOException {
        try {
            return owner(entry) != worker;
        } catch (NoSuchFileException e) {
            return false; // only the worker can have deleted it
        }
    }

    private static int owner(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * The command that sends the signal. Only its effective user is the job's, so the job cannot signal it in turn.
     * Starting a program would make that the saved user too, so one program must both change it and kill, which no
     * shell can.
     */
    private List<String> killCommand() {
        if (!Files.isExecutable(PERL)) {
            return shell("kill -KILL -1 2>/dev/null; exit 0", List.of());
        }
        return List.of(
                "setpriv",
                "--reuid=" + killer,
                "--inh-caps=-all,+setuid",
                "--ambient-caps=-all,+setuid",
                PERL.toString(),
                "-e",
                "$> = $ARGV[0]; $> == $ARGV[0] or die $!; kill 'KILL', -1",
                Integer.toString(id));
    }

    /**
     * Kills all processes of this user in one system call, so that forking does not save one. The killer of another job
     * may hit this one, so it is tried several times.
     */
    void killAll() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                run(killCommand(), KILL_TIME);
                return;
            } catch (IOException e) {
                if (attempt == KILL_ATTEMPTS) {
                    throw e;
                }
                LOG.debug("the processes of the user {} are not dead yet: {}", id, e.toString());
            }
        }
    }

    /** Kills one group of this user's processes. */
    void killGroup(long leader) throws IOException {
        run(shell("kill -KILL \"-$1\" \"$1\" 2>/dev/null; exit 0", List.of(Long.toString(leader))), KILL_TIME);
    }

    /** Empties the job's directory, and deletes what the next job of this user would find in the shared ones. */
    void deleteFiles(Path own) throws IOException {
        run(shell("""
                find /tmp/ /var/tmp/ /dev/shm/ /run/lock/ -mindepth 1 -maxdepth 1 -uid "$2" \\
                  -exec chmod -R u+rwx {} + -exec rm -rf {} + 2>/dev/null
                ipcrm --all 2>/dev/null
                test ! -d "$1" || { chmod -R u+rwx "$1"; chmod 755 "$1"; find "$1" -mindepth 1 -delete; }
                """, List.of(own.toString(), Integer.toString(id))), COMMAND_TIME);
    }

    /** Goes on after an interrupt, as a stopping worker cleans up too. */
    static void run(List<String> command, Duration limit) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(new File("/")).redirectErrorStream(true);
        restrictEnvironment(builder);
        Process process = builder.start();
        LogTail printed = new LogTail(process.getInputStream());
        new DaemonThreads("task-user").newThread(printed).start();
        if (process.onExit()
                .completeOnTimeout(process, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .isAlive()) {
            throw new IOException(command.get(0) + " did not end in time");
        }
        if (process.exitValue() != 0) {
            throw new IOException(printed.tail(KILL_TIME).strip() + " (exit code " + process.exitValue() + ")");
        }
    }
}
