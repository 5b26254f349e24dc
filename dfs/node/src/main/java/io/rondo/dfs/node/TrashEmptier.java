package io.rondo.dfs.node;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.time.Clock;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties the trash like HDFS's name node (Hadoop's {@code TrashPolicyDefault}). {@code /user/NAME/.Trash/Current} is
 * renamed to a checkpoint with the present time as its name, and a checkpoint older than the interval is deleted. So a
 * removed file is kept for one to two intervals. Outputs that jobs have replaced are kept for one interval too, or for
 * a day if trash is disabled.
 *
 * <p>Only the namespace leader does this. Two nodes doing it at the same time would do no harm.
 */
final class TrashEmptier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TrashEmptier.class);
    private static final Duration REPLACED_OUTPUTS = Duration.ofDays(1);
    private static final long MAX_INTERVAL_MILLIS = 60_000;
    private static final String USERS = "/user";
    private static final String TRASH = "/.Trash";
    private static final String CURRENT = "Current";
    /** The engine's trash. The names in it begin with the time of removal, in milliseconds since 1970. */
    private static final String ENGINE_TRASH = StorePath.ENGINE_DIRECTORY + "/trash";
    /** Hadoop's format for the names of checkpoints. A second one in the same second gets a number as a suffix. */
    private static final DateTimeFormatter CHECKPOINT = DateTimeFormatter.ofPattern("uuMMddHHmmss", Locale.ROOT);

    private static final int CHECKPOINT_LENGTH = 12;

    /** Calls the namespace leader as the superuser; throws refusals. */
    interface NamespaceCalls {
        NamespaceReply call(NamespaceRequest request);
    }

    private final NamespaceCalls namespace;
    private final BooleanSupplier leads;
    private final Clock clock;
    private final Duration interval;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("trash"));

    /**
     * @param leads whether this node leads the namespace
     * @param interval zero if users' trash is disabled
     */
    TrashEmptier(NamespaceCalls namespace, BooleanSupplier leads, Clock clock, Duration interval) {
        this.namespace = namespace;
        this.leads = leads;
        this.clock = clock;
        this.interval = interval;
    }

    void start() {
        long period = interval.isZero()
                ? MAX_INTERVAL_MILLIS
                : Math.max(1, Math.min(MAX_INTERVAL_MILLIS, interval.toMillis() / 2));
        thread.scheduleWithFixedDelay(RepeatedTask.loggingFailures(this::run), period, period, TimeUnit.MILLISECONDS);
    }

    private void run() {
        try {
            if (leads.getAsBoolean()) {
                empty();
            }
        } catch (RuntimeException e) {
            LOG.debug("emptying the trash failed: {}", e.toString());
        }
    }

    /** Deletes old checkpoints and makes new ones. */
    void empty() {
        Duration kept = interval.isZero() ? REPLACED_OUTPUTS : interval;
        for (PathStatus output : children(ENGINE_TRASH)) {
            if (replaced(name(output)).filter(since -> isOver(since, kept)).isPresent()) {
                remove(output);
            }
        }
        if (!interval.isZero()) {
            children(USERS).forEach(user -> emptyTrash(user.path() + TRASH));
        }
    }

    /** When an output was replaced; empty if the engine did not make this name. */
    private static Optional<Long> replaced(String name) {
        try {
            return Optional.of(Long.parseLong(name.substring(0, Math.max(0, name.indexOf('-')))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private boolean isOver(long since, Duration kept) {
        return clock.millis() - since >= kept.toMillis();
    }

    private void emptyTrash(String trash) {
        boolean hasRecent = false;
        boolean hasCurrent = false;
        for (PathStatus entry : children(trash)) {
            Optional<Long> since = checkpointTime(name(entry));
            if (since.isPresent() && isOver(since.get(), interval)) {
                remove(entry);
            } else {
                hasRecent |= since.isPresent();
            }
            hasCurrent |= name(entry).equals(CURRENT);
        }
        if (hasCurrent && !hasRecent) {
            ask(new NamespaceRequest.Rename(
                    UUID.randomUUID().toString(), trash + "/" + CURRENT, trash + "/" + CHECKPOINT.format(now())));
        }
    }

    /** The time of a checkpoint in milliseconds since 1970; empty if the name is not one. */
    private static Optional<Long> checkpointTime(String name) {
        boolean numbered = name.length() > CHECKPOINT_LENGTH && name.charAt(CHECKPOINT_LENGTH) == '-';
        try {
            return Optional.of(LocalDateTime.parse(numbered ? name.substring(0, CHECKPOINT_LENGTH) : name, CHECKPOINT)
                    .atZone(ZoneId.systemDefault())
                    .toInstant()
                    .toEpochMilli());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private LocalDateTime now() {
        return LocalDateTime.ofInstant(Instant.ofEpochMilli(clock.millis()), ZoneId.systemDefault());
    }

    /** A directory with a snapshot cannot be deleted, so what is in it and around it is deleted piece by piece. */
    private void remove(PathStatus entry) {
        Deque<PathStatus> left = new ArrayDeque<>(List.of(entry));
        while (!left.isEmpty()) {
            String path = left.pop().path();
            ask(new NamespaceRequest.Delete(UUID.randomUUID().toString(), path, true))
                    .filter(refusal -> refusal.code().equals("has-snapshots"))
                    .ifPresent(refusal -> left.addAll(children(path)));
        }
    }

    /** Returns a refusal, as in safe mode, instead of throwing it: the next run tries again. */
    private Optional<RondoException> ask(NamespaceRequest request) {
        try {
            namespace.call(request);
            return Optional.empty();
        } catch (RondoException e) {
            LOG.debug("{} is refused: {}", request, e.toString());
            return Optional.of(e);
        }
    }

    private List<PathStatus> children(String directory) {
        List<PathStatus> found = new ArrayList<>();
        String after = "";
        while (true) {
            NamespaceReply reply;
            try {
                reply = namespace.call(new NamespaceRequest.ListDirectory(directory, after, false));
            } catch (RondoException e) {
                if (e.is(ErrorCode.NO_SUCH_PATH) || e.is(ErrorCode.NOT_A_DIRECTORY)) {
                    return List.of();
                }
                throw e;
            }
            if (!(reply instanceof NamespaceReply.Listing listing)) {
                return List.of(); // a sealed directory of that name, which is no trash
            }
            listing.entries().forEach(entry -> found.add(entry.status()));
            if (!listing.more()) {
                found.removeIf(entry -> entry.path().equals(directory)); // the path is a file
                return found;
            }
            after = name(found.get(found.size() - 1));
        }
    }

    private static String name(PathStatus entry) {
        return entry.path().substring(entry.path().lastIndexOf('/') + 1);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
