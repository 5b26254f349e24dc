package io.rondo.worker.host;

import io.rondo.engine.recorded.pipe.Watchdog;
import io.rondo.worker.child.TaskProcessMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process that leads its own process group, if the system has {@code setsid}. So it can be killed with all processes
 * that it started, even those whose parent has ended. On other systems its descendants are killed one by one.
 */
final class ProcessGroup {
    /** Always passed on: it holds no secret, and keeps tasks from asking for the machine's credentials. */
    static final String NO_METADATA = "AWS_EC2_METADATA_DISABLED";

    private static final Logger LOG = LoggerFactory.getLogger(ProcessGroup.class);
    private static final Optional<Path> SETSID = find("setsid");
    private static final Optional<Path> KILL = find("kill");

    private final Process leader;

    private final Optional<TaskUser> user;
    private boolean userKilled;

    private ProcessGroup(Process leader, Optional<TaskUser> user) {
        this.user = user;
        this.leader = leader;
    }

    private static Optional<Path> find(String program) {
        return Stream.of("/usr/bin", "/bin")
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static boolean grouped() {
        return SETSID.isPresent() && KILL.isPresent();
    }

    /** @param withoutAws whether to withhold the variables that lead to the worker's own credentials for buckets */
    static ProcessGroup start(List<String> command, Path directory, Optional<TaskUser> user, boolean withoutAws)
            throws IOException {
        List<String> words = new ArrayList<>();
        if (grouped()) {
            // setsid replaces itself by the command, so the leader's pid is the group's
            words.add(SETSID.get().toString());
        }
        if (user.isPresent()) {
            words.addAll(TaskProcessMain.SHARE_PIPES);
        }
        words.addAll(user.map(own -> own.command(command)).orElse(command));
        ProcessBuilder process = new ProcessBuilder(words).directory(directory.toFile());
        if (withoutAws) {
            process.environment().keySet().removeIf(name -> name.startsWith("AWS_") && !name.equals(NO_METADATA));
        }
        if (user.isPresent()) {
            TaskUser.restrictEnvironment(process);
            process.environment().put("HOME", directory.toString());
            process.environment().put("TMPDIR", directory.toString());
        }
        return new ProcessGroup(process.start(), user);
    }

    Process leader() {
        return leader;
    }

    /** Kills the whole group while the leader is alive; after its end the number may belong to another group. */
    void kill() {
        if (user.isPresent()) {
            killUser(user.get());
            return;
        }
        List<ProcessHandle> descendants =
                leader.descendants().filter(process -> !Watchdog.is(process)).toList();
        if (grouped() && leader.isAlive()) {
            try {
                new ProcessBuilder(KILL.get().toString(), "-KILL", "--", "-" + leader.pid())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
            } catch (IOException e) {
                LOG.warn("the group of process {} is killed one by one: {}", leader.pid(), e.toString());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        descendants.forEach(ProcessHandle::destroyForcibly);
        leader.destroyForcibly();
    }

    /** As {@link #kill}, but spares the user's other groups. What has left this group lives until the job ends. */
    void killAlone() {
        if (user.isEmpty()) {
            kill();
        } else if (leader.isAlive()) {
            try {
                user.get().killGroup(leader.pid());
            } catch (IOException e) {
                LOG.error("The group of process {} cannot be killed: {}", leader.pid(), e.toString());
            }
        }
    }

    /** Kills only once, since the user may have another process or job later. */
    private synchronized void killUser(TaskUser own) {
        if (!userKilled) {
            userKilled = true;
            try {
                own.killAll();
            } catch (IOException e) {
                LOG.error("The processes of the user {} cannot be killed: {}", own.id(), e.toString());
            }
        }
    }
}
