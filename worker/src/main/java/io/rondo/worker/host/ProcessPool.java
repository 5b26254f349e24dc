package io.rondo.worker.host;

import io.rondo.base.time.Clock;
import io.rondo.worker.attempt.RunningAttempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task processes of a worker. A process that a job leaves clean stays warm for the next job of its {@link
 * Workspace.Kind kind}, which then finds the engine loaded and compiled.
 *
 * <p>The heaps of all processes stay within a limit. Idle processes are ended to make room, and a new one waits until
 * there is enough. The master assigns only tasks that fit, so that wait is short. Thread-safe.
 */
final class ProcessPool {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessPool.class);

    /** The longest that a job waits for the process of one that has just ended, rather than start its own. */
    private static final Duration HANDOVER_TIME = Duration.ofSeconds(5);

    private static final Duration WARM_TIME = Duration.ofMinutes(15);

    private final Path scratch;
    private final Optional<TaskUsers> users;
    private final Optional<OwnMachine> machine;
    private final long maxHeapBytes;
    private final int maxIdle;
    private final Clock clock;

    /** The processes that are alive or in use, the least recently used first. */
    private final List<Member> members = new ArrayList<>();

    private final Map<String, Workspace> byJob = new ConcurrentHashMap<>();

    /** The workspaces of jobs that are over, until they are cleaned. */
    private final Map<String, Workspace> leaving = new ConcurrentHashMap<>();

    /** Processes without a job, the latest first. */
    private final Deque<Member> warm = new ArrayDeque<>();

    /** Workspaces that are being discarded. That may take minutes, so it happens outside the monitor. */
    private final Set<Workspace> discarding = ConcurrentHashMap.newKeySet();

    private boolean closed;

    /** Starts a process, which has no job yet. */
    interface Launcher {
        ChildProcess start(Workspace workspace) throws IOException;
    }

    /**
     * What an attempt needs.
     *
     * @param single whether its process must run nothing else
     * @param begin gives a new or warm process its job, without blocking
     */
    record Request(
            RunningAttempt attempt,
            Optional<Workspace.Kind> kind,
            long heapBytes,
            boolean single,
            Launcher launcher,
            BiConsumer<ChildProcess, Workspace> begin) {
        /** A retry needs a process that has served no other job. */
        boolean isRetry() {
            return attempt.id().attempt() > 0;
        }
    }

    /** A process in the pool. */
    static final class Member {
        private final ChildProcess process;
        private final Workspace workspace;
        private final long heapBytes;
        private final boolean single;
        private int uses;
        private long warmSinceNanos;

        private Member(ChildProcess process, Workspace workspace, long heapBytes, boolean single) {
            this.process = process;
            this.workspace = workspace;
            this.heapBytes = heapBytes;
            this.single = single;
        }

        ChildProcess process() {
            return process;
        }

        /** False if the job has outgrown its first heap, for which the master would count the next job. */
        private boolean isOfWorkspaceKind() {
            return workspace
                    .kind()
                    .filter(kind -> kind.jvm().heapBytes() >= heapBytes)
                    .isPresent();
        }
    }

    /** @param maxIdle how many idle processes may stay when another starts */
    ProcessPool(
            Path scratch,
            Optional<TaskUsers> users,
            Optional<OwnMachine> machine,
            long maxHeapBytes,
            int maxIdle,
            Clock clock) {
        this.machine = machine;
        this.scratch = scratch;
        this.users = users;
        this.maxHeapBytes = maxHeapBytes;
        this.maxIdle = maxIdle;
        this.clock = clock;
    }

    /** Returns the job's process, a warm one or a new one. The caller must {@link #release} it. */
    Member acquire(Request request) throws IOException, InterruptedException {
        while (true) {
            List<Workspace> unwanted = new ArrayList<>();
            try {
                Optional<Member> member = tryAcquire(request, workspace -> {
                    discarding.add(workspace);
                    unwanted.add(workspace);
                });
                if (member.isPresent()) {
                    return member.get();
                }
            } finally {
                unwanted.forEach(this::discard);
            }
        }
    }

    /** Returns empty if a workspace must be discarded first. */
    private synchronized Optional<Member> tryAcquire(Request request, Consumer<Workspace> toDiscard)
            throws IOException, InterruptedException {
        String job = request.attempt().id().job();
        long begun = clock.nanos();
        while (true) {
            // The job of a cancelled attempt may be forgotten, and then nothing would end a new process.
            if (closed || request.attempt().cancelled()) {
                throw new IOException(closed ? "the worker is stopping" : "the attempt was cancelled");
            }
            Workspace own = byJob.get(job);
            if (own == null && discarding.stream().anyMatch(other -> other.hasJob() || lacksUser())) {
                wait(); // for its system user, or for what may be this job's directory
                continue;
            }
            if (request.isRetry()) {
                allIn(own).forEach(member -> member.process.retireIfInherited());
            }
            if (!request.single()) {
                sharedIn(own)
                        .filter(member -> member.heapBytes < request.heapBytes())
                        .ifPresent(member -> member.process.retire());
            }
            Optional<Member> found = own == null
                    ? takeWarm(job, request, toDiscard)
                    : request.single() ? Optional.empty() : sharedIn(own);
            boolean awaitsHandover = own == null
                    && leaving.values().stream().anyMatch(other -> suits(other, request))
                    && clock.nanos() - begun < HANDOVER_TIME.toNanos();
            if (own == null && found.isEmpty() && !awaitsHandover && lacksUser() && !warm.isEmpty()) {
                toDiscard.accept(warm.removeLast().workspace);
                return Optional.empty();
            }
            if (found.isPresent() || (!awaitsHandover && makeRoom(request))) {
                Member member = found.isPresent() ? found.get() : start(job, request, toDiscard);
                member.uses++;
                return Optional.of(member);
            }
            wait(HANDOVER_TIME.toMillis());
        }
    }

    private boolean lacksUser() {
        return users.isPresent() && users.get().allTaken();
    }

    synchronized void release(Member member) {
        members.remove(member);
        members.add(member);
        if (--member.uses == 0 && (member.single || member.process.gone())) {
            member.process.close();
        }
        changed();
    }

    private synchronized void changed() {
        members.removeIf(member -> member.uses == 0 && !member.process.isAlive());
        notifyAll();
    }

    private static boolean suits(Workspace workspace, Request request) {
        return !request.isRetry()
                && request.kind().isPresent()
                && request.kind().equals(workspace.kind());
    }

    private synchronized List<Member> allIn(Workspace workspace) {
        return members.stream().filter(one -> one.workspace.equals(workspace)).toList();
    }

    private Optional<Member> sharedIn(Workspace workspace) {
        return allIn(workspace).stream()
                .filter(one -> !one.single && !one.process.gone())
                .findAny();
    }

    private Optional<Member> takeWarm(String job, Request request, Consumer<Workspace> toDiscard) throws IOException {
        Optional<Member> found = warm.stream()
                .filter(member -> suits(member.workspace, request) && !member.process.gone())
                .findFirst();
        if (found.isPresent()) {
            warm.remove(found.get());
            enter(job, found.get().workspace, toDiscard);
            request.begin().accept(found.get().process, found.get().workspace);
        }
        return found;
    }

    private void enter(String job, Workspace workspace, Consumer<Workspace> toDiscard) throws IOException {
        try {
            workspace.enter(job);
        } catch (IOException e) {
            toDiscard.accept(workspace);
            throw e;
        }
        byJob.put(job, workspace);
    }

    private Member start(String job, Request request, Consumer<Workspace> toDiscard) throws IOException {
        if (!byJob.containsKey(job)) {
            enter(job, new Workspace(scratch, users, machine, request.kind()), toDiscard);
        }
        Workspace workspace = byJob.get(job);
        allIn(workspace).forEach(earlier -> earlier.process.spareSiblings());
        Member member =
                new Member(request.launcher().start(workspace), workspace, request.heapBytes(), request.single());
        members.add(member);
        member.process.onExit(this::changed);
        request.begin().accept(member.process, workspace);
        return member;
    }

    /**
     * Ends processes for a new heap, and returns whether enough have exited. Warm ones go first. A job whose idle process
     * goes keeps its files, and gets a new process for its next attempt. A process that is being replaced goes last, and
     * only when all its remaining attempts may be waiting for the new one's.
     */
    private boolean makeRoom(Request request) {
        long heapBytes = request.heapBytes();
        List<Member> dispensable = members.stream()
                .filter(one -> stays(one)
                        && (one.uses == 0
                                || (one.process.gone()
                                        && one.process.mayWaitFor(
                                                request.attempt().id()))))
                .sorted(Comparator.comparing((Member one) -> one.uses > 0).thenComparing(one -> !warm.contains(one)))
                .toList();
        long idle = dispensable.stream().filter(one -> one.uses == 0).count();
        for (Member member : dispensable) {
            if (idle-- > maxIdle || heaps(ProcessPool::stays) + heapBytes > maxHeapBytes) {
                member.process.close();
            }
        }
        return heaps(one -> one.process.isAlive()) + heapBytes <= maxHeapBytes;
    }

    private static boolean stays(Member member) {
        return member.process.isAlive() && !member.process.stopping();
    }

    private long heaps(Predicate<Member> counted) {
        return members.stream().filter(counted).mapToLong(one -> one.heapBytes).sum();
    }

    /** Announces {@link #forget}, without blocking. */
    void ended(String job) {
        Optional.ofNullable(byJob.get(job)).ifPresent(workspace -> leaving.put(job, workspace));
    }

    /** Keeps the job's process warm if it is clean, and otherwise ends all its processes. */
    void forget(String job) throws IOException {
        Workspace workspace;
        List<Member> all;
        boolean reusable;
        synchronized (this) {
            workspace = byJob.remove(job);
            all = allIn(workspace);
            reusable = all.size() == 1 && all.get(0).uses == 0 && all.get(0).isOfWorkspaceKind();
        }
        boolean kept;
        try {
            if (workspace != null) {
                machine.ifPresent(own -> own.warnOfNewFiles(job, workspace.workingDirectory()));
            }
            kept = reusable && vacate(all.get(0));
        } finally {
            leaving.remove(job);
            changed();
        }
        if (!kept && workspace != null) {
            all.forEach(member -> member.process.closeSharedObjects());
            all.forEach(member -> member.process.close());
            workspace.close();
        }
    }

    private boolean vacate(Member member) {
        if (!member.process.endJob()) {
            return false;
        }
        try {
            member.workspace.leave();
        } catch (IOException e) {
            LOG.info("A task process is not kept warm, since its files cannot be removed: {}", e.toString());
            return false;
        }
        synchronized (this) {
            member.warmSinceNanos = clock.nanos();
            return !closed && warm.offerFirst(member);
        }
    }

    /** Ends the warm processes that have been idle for too long or are of an unwanted kind, and clears away dead ones. */
    void endWarm(Predicate<Workspace.Kind> unwanted) {
        removeWarm(unwanted).forEach(this::discard);
    }

    private synchronized List<Workspace> removeWarm(Predicate<Workspace.Kind> unwanted) {
        List<Workspace> removed = new ArrayList<>();
        for (Member member : List.copyOf(warm)) {
            if (member.process.gone()
                    || clock.nanos() - member.warmSinceNanos >= WARM_TIME.toNanos()
                    || !Files.isDirectory(member.workspace.workingDirectory())
                    || unwanted.test(member.workspace.kind().orElseThrow())) {
                warm.remove(member);
                removed.add(member.workspace);
            }
        }
        discarding.addAll(removed);
        return removed;
    }

    private void discard(Workspace workspace) {
        try {
            allIn(workspace).forEach(member -> member.process.close());
            workspace.close();
        } catch (IOException e) {
            LOG.warn("The files in {} cannot be removed: {}", workspace.workingDirectory(), e.toString());
        } finally {
            discarding.remove(workspace);
            changed();
        }
    }

    /** The jobs that have a workspace. */
    Set<String> jobs() {
        return Set.copyOf(byJob.keySet());
    }

    synchronized List<ChildProcess> processesOf(String job) {
        return allIn(byJob.get(job)).stream().map(Member::process).toList();
    }

    synchronized void close() {
        closed = true;
        members.forEach(member -> member.process.close());
        endWarm(any -> true);
        byJob.values().forEach(this::discard);
        byJob.clear();
        notifyAll();
    }
}
