package io.rondo.jobmaster.client.protocol;

import io.rondo.base.wire.Since;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Asks for a page of a job's attempts.
 *
 * @param stage the name of a stage; empty for all
 * @param task the number of a task; negative for all
 * @param worker empty for all
 * @param unusual whether only {@linkplain AttemptRun#unusual unusual} attempts are wanted
 * @param page counts from 0, and is less than {@link #MAX_PAGES}
 * @param scan if present, it takes the place of the order
 */
public record AttemptQuery(
        String job,
        String stage,
        int task,
        String worker,
        boolean unusual,
        Order order,
        int page,
        Optional<Scan> scan) {
    public static final int PAGE_SIZE = 50;

    /** The master holds all earlier pages while it searches. Later attempts are found by their task. */
    public static final int MAX_PAGES = 200;

    public AttemptQuery {
        stage = Objects.requireNonNullElse(stage, "");
        worker = Objects.requireNonNullElse(worker, "");
        order = Objects.requireNonNullElse(order, Order.EARLIEST);
        page = Math.max(0, Math.min(page, MAX_PAGES - 1));
    }

    public AttemptQuery(String job, String stage, int task, String worker, boolean unusual, Order order, int page) {
        this(job, stage, task, worker, unusual, order, page, Optional.empty());
    }

    /** Asks for the attempts whose key is at least {@code from}, by rising key. So any number of them can be read. */
    public record Scan(Key key, long from) {
        boolean includes(AttemptRun attempt) {
            return key.of(attempt) >= from && (key != Key.END || attempt.outcome() != AttemptRun.Outcome.RUNNING);
        }
    }

    /** What a scan goes by. */
    public enum Key {
        /** The number of the task. */
        @Since(4)
        TASK,

        /** The time of the end. Attempts that run are left out. */
        @Since(4)
        END;

        public long of(AttemptRun attempt) {
            return this == TASK ? attempt.id().task() : attempt.ended();
        }
    }

    /** Which attempts come first. */
    public enum Order {
        EARLIEST,
        LONGEST,
        LARGEST
    }

    /** @param matches the number of attempts on all pages */
    public record Page(List<AttemptRun> attempts, int matches) {}

    public boolean matches(AttemptRun attempt) {
        return (task < 0 || task == attempt.id().task())
                && (scan.isEmpty() || scan.get().includes(attempt))
                && (!unusual || attempt.unusual())
                && (worker.isEmpty() || worker.equals(attempt.worker()))
                && (stage.isEmpty()
                        || stage.equals(StageKind.nameOf(attempt.id().stage())));
    }
}
