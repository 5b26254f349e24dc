package io.rondo.jobmaster.client.protocol;

import java.util.List;
import java.util.Objects;

/**
 * Asks for a page of a job's attempts.
 *
 * @param stage the name of a stage; empty for all
 * @param task the number of a task; negative for all
 * @param worker empty for all
 * @param unusual whether only {@linkplain AttemptRun#unusual unusual} attempts are wanted
 * @param page counts from 0, and is less than {@link #MAX_PAGES}
 */
public record AttemptQuery(String job, String stage, int task, String worker, boolean unusual, Order order, int page) {
    public static final int PAGE_SIZE = 50;

    /** The master holds all earlier pages while it searches. Later attempts are found by their task. */
    public static final int MAX_PAGES = 200;

    public AttemptQuery {
        stage = Objects.requireNonNullElse(stage, "");
        worker = Objects.requireNonNullElse(worker, "");
        order = Objects.requireNonNullElse(order, Order.EARLIEST);
        page = Math.max(0, Math.min(page, MAX_PAGES - 1));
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
                && (!unusual || attempt.unusual())
                && (worker.isEmpty() || worker.equals(attempt.worker()))
                && (stage.isEmpty()
                        || stage.equals(StageKind.nameOf(attempt.id().stage())));
    }
}
