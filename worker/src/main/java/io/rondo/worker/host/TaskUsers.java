package io.rondo.worker.host;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Gives each {@link Workspace} of a worker a system user of its own, from the range {@code rondo.task-users}. Thread-safe. */
public final class TaskUsers {
    private static final String OPT_OUT = "To run jobs as the worker's own user, who can read its keys and the files of"
            + " all jobs, set rondo.task-users=none. See docs/operate/security.md";

    private final int first;
    /** No job gets this user; it kills the processes of the others. */
    private final int last;

    /** Includes users whose cleaning runs or has failed. */
    private final Set<TaskUser> taken = new HashSet<>();

    private int next;

    private TaskUsers(int first, int last) {
        this.first = first;
        this.last = last;
        this.next = first;
    }

    /**
     * Returns empty if jobs are to run as the worker's user. Throws USER {@code bad-task-users} if this process may not
     * change users, or if the range contains an account, whose processes the worker would kill.
     *
     * @param range the value of {@code rondo.task-users}
     * @param certified whether the worker has a certificate, which jobs must not read by default
     */
    public static Optional<TaskUsers> of(String range, boolean certified) {
        if (range.isEmpty() && certified) {
            throw RondoException.user(
                    "bad-task-users",
                    "A worker with a certificate needs rondo.task-users, a range of unused user ids such as"
                            + " 870000-870999. " + OPT_OUT + ".");
        } else if (range.isEmpty() || range.equals(SettingKey.NO_TASK_USERS)) {
            return Optional.empty();
        }
        String[] ends = range.split("-");
        TaskUsers users = new TaskUsers(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]));
        try {
            new TaskUser(users.first, users.last).requireAccess(List.of());
        } catch (IOException e) {
            throw unusable(
                    "this worker cannot change users, for which it needs setpriv, CAP_SETUID and CAP_SETGID: "
                            + e.getMessage() + ". " + OPT_OUT,
                    e);
        }
        users.requireUnused();
        return Optional.of(users);
    }

    private void requireUnused() {
        String script = """
                { getent passwd; getent group; echo "this worker::$(id -u)"; echo "this worker::$(id -g)"; } |
                  awk -F: -v first="$1" -v last="$2" '$3 >= first && $3 <= last { print $1 " has the id " $3; exit 1 }'
                """;
        try {
            TaskUser.run(
                    List.of("sh", "-c", script, "sh", Integer.toString(first), Integer.toString(last)),
                    Duration.ofMinutes(1));
        } catch (IOException e) {
            throw unusable("it must be a range that no user or group has, but " + e.getMessage(), e);
        }
    }

    private static RondoException unusable(String why, IOException cause) {
        return new RondoException(
                ErrorKind.USER, "bad-task-users", "rondo.task-users cannot be used: " + why + ".", cause);
    }

    /**
     * Lets the users pass through the scratch directory without listing it, and cleans up after the jobs of an earlier
     * worker. Throws USER {@code bad-task-users} if they cannot reach it, Java or Rondo's jars.
     *
     * @param jobs the parent of the jobs' directories
     */
    public void prepare(Path jobs) throws IOException {
        for (Path directory : List.of(jobs.getParent(), jobs)) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        }
        List<String> needed = new ArrayList<>(List.of(jobs.toString(), System.getProperty("java.home")));
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(Files::exists)
                .forEach(entry -> needed.add(entry.toString()));
        Integrations.installed().jars().forEach(jar -> needed.add(jar.toString()));
        try {
            new TaskUser(first, last).requireAccess(needed);
        } catch (IOException e) {
            throw unusable(
                    "the user " + first + " " + e.getMessage()
                            + ". All users must be able to read Java and Rondo, and to pass the directories"
                            + " above --scratch",
                    e);
        }
        try (Stream<Path> left = Files.list(jobs)) {
            for (Path job : left.toList()) {
                int group = (Integer) Files.getAttribute(job, "unix:gid");
                if (group >= first && group < last) {
                    clean(new TaskUser(group, last), job);
                }
            }
        }
    }

    /** The directory that a job's user owns, within the worker's directory of that job or of its workspace. */
    static Path ownDirectory(Path job) {
        return job.resolve(job.getFileName());
    }

    synchronized boolean allTaken() {
        return taken.size() == last - first;
    }

    /** Takes a user, and makes its directory. Users are taken in turn, so one is used again as late as possible. */
    synchronized TaskUser take(Path workspace) throws IOException {
        while (!allTaken()) {
            TaskUser user = new TaskUser(next, last);
            next = next + 1 == last ? first : next + 1;
            if (!taken.contains(user)) {
                user.killAll();
                user.makeDirectory(ownDirectory(workspace));
                taken.add(user);
                return user;
            }
        }
        throw new IOException("all users of rondo.task-users have a job; give the worker a larger range");
    }

    /** Kills the user's processes and deletes its files in these directories. If that fails, no other job gets the user. */
    void release(TaskUser user, List<Path> directories) throws IOException {
        for (Path directory : directories) {
            clean(user, directory);
        }
        synchronized (this) {
            taken.remove(user);
        }
    }

    private static void clean(TaskUser user, Path job) throws IOException {
        user.killAll();
        user.deleteFiles(ownDirectory(job));
        Files.deleteIfExists(ownDirectory(job));
    }
}
