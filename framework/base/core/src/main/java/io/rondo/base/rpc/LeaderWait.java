package io.rondo.base.rpc;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells the user of a command that it waits for a leader, and when that is over. Thread-safe. */
public final class LeaderWait {
    /** Finding the leader takes some refused calls. */
    private static final long GRACE_SECONDS = 3;

    private static volatile Optional<Consumer<String>> user = Optional.empty();

    private final String leader;
    private final Supplier<Optional<Consumer<String>>> listener;
    private final Executor later;

    /** Counts the waits, so that the notice of one that is over is not taken for the next one's. */
    private long waits;

    /** Null while the leader answers. */
    private volatile String reason;

    private boolean told;

    /** Who listened at the last failure. A wait that an earlier command has given up is not told to the next one. */
    private Optional<Consumer<String>> waiting = Optional.empty();

    /** @param leader begins the lines: "The jobmaster" */
    LeaderWait(String leader) {
        this(
                leader,
                LeaderWait::user,
                work -> CompletableFuture.delayedExecutor(GRACE_SECONDS, TimeUnit.SECONDS, Runnable::run)
                        .execute(work));
    }

    LeaderWait(String leader, Supplier<Optional<Consumer<String>>> listener, Executor later) {
        this.leader = leader;
        this.listener = listener;
        this.later = later;
    }

    /** Until {@link #endCommand}, the waits of this process are told as lines. */
    public static void tell(Consumer<String> lines) {
        user = Optional.of(lines);
    }

    /** Ends the notices, since the process may go on to run another command. */
    public static void endCommand() {
        user = Optional.empty();
    }

    static Optional<Consumer<String>> user() {
        return user;
    }

    synchronized void failed(String why) {
        Optional<Consumer<String>> present = listener.get();
        if (present.isEmpty()) {
            return;
        }
        if (reason == null || !present.equals(waiting)) {
            told = false;
            long wait = ++waits;
            later.execute(() -> notice(wait));
        }
        reason = why;
        waiting = present;
    }

    private synchronized void notice(long wait) {
        if (reason != null && wait == waits && waiting.equals(listener.get())) {
            told = true;
            say(leader + " does not answer, so this command waits: " + reason);
        }
    }

    void answered() {
        if (reason != null) {
            end();
        }
    }

    private synchronized void end() {
        if (told && waiting.equals(listener.get())) {
            say(leader + " answers again.");
        }
        reason = null;
        told = false;
    }

    private void say(String line) {
        listener.get().ifPresent(lines -> lines.accept(line));
    }
}
