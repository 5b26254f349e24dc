package io.rondo.spark;

import io.rondo.base.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Finds how many tasks an application will run at once, although its first job is planned before executors have registered.
 *
 * <p>Spark's settings give a limit at most, since a cluster grants what it has free. So the first job waits until the executors that
 * have registered reach that limit, or until no more follow. Executors start side by side, so the others are expected within half the
 * time that the first has taken. No task could run before that one anyway. With dynamic allocation, executors come only for tasks that
 * wait, so there the limit counts, or else the initial number. Thread-safe.
 */
final class ExecutorSlots {
    private static final Pattern LOCAL_CLUSTER = Pattern.compile("local-cluster\\[\\s*(\\d+)\\s*,\\s*(\\d+).*");

    /** With dynamic allocation, an application begins with the most executors that these name. */
    private static final List<String> INITIAL = List.of(
            "spark.dynamicAllocation.initialExecutors",
            "spark.dynamicAllocation.minExecutors",
            "spark.executor.instances");

    private static final long POLL_MILLIS = 20;
    private static final long MIN_QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** As long as Spark itself waits for executors on YARN and Kubernetes. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Passes some time. */
    @FunctionalInterface
    interface Pause {
        void of(long millis) throws InterruptedException;
    }

    private final Map<String, String> spark;
    private final IntSupplier registered;
    private final Clock clock;
    private final Pause pause;
    private final long started;

    /** Guarded by this object. */
    private boolean hasWaited;

    /** @param registered the cores of the executors that the application has now */
    ExecutorSlots(Map<String, String> spark, IntSupplier registered, Clock clock, Pause pause) {
        this.spark = Map.copyOf(spark);
        this.registered = registered;
        this.clock = clock;
        this.pause = pause;
        this.started = clock.nanos();
    }

    /** Returns 0 if nothing is known. */
    synchronized int await() throws InterruptedException {
        if (ExecutorOptions.runsTasksInDriver(spark) || spark.containsKey("spark.default.parallelism")) {
            return 0;
        } else if (Boolean.parseBoolean(spark.get("spark.dynamicAllocation.enabled"))) {
            long limit = limit("spark.dynamicAllocation.maxExecutors");
            LongStream limits = limit < Integer.MAX_VALUE
                    ? LongStream.of(limit)
                    : INITIAL.stream().mapToLong(this::limit);
            return (int) limits.filter(cores -> cores < Integer.MAX_VALUE).max().orElse(0);
        }
        if (!hasWaited) {
            awaitExecutors();
            hasWaited = true;
        }
        return registered.getAsInt();
    }

    private void awaitExecutors() throws InterruptedException {
        long limit = limit("spark.executor.instances");
        long deadline = started + MAX_NANOS;
        long quiet = 0;
        for (int cores = 0; cores < limit && clock.nanos() - deadline < 0; ) {
            pause.of(POLL_MILLIS);
            int now = registered.getAsInt();
            if (now > cores) {
                quiet = cores > 0 ? quiet : Math.max(MIN_QUIET_NANOS, (clock.nanos() - started) / 2);
                deadline = started + Math.min(MAX_NANOS, clock.nanos() - started + quiet);
                cores = now;
            }
        }
    }

    /** The most cores that the settings allow. */
    private long limit(String executors) {
        Matcher local = LOCAL_CLUSTER.matcher(spark.get("spark.master"));
        long limit = number("spark.cores.max", Integer.MAX_VALUE);
        if (local.matches()) {
            limit = Math.min(limit, Long.parseLong(local.group(1)) * Long.parseLong(local.group(2)));
        }
        // On a standalone cluster an executor takes all cores of its worker, unless their number is set.
        boolean standalone = local.matches() || spark.get("spark.master").startsWith("spark:");
        long each = number("spark.executor.cores", standalone ? Integer.MAX_VALUE : 1);
        return Math.min(limit, number(executors, Integer.MAX_VALUE) * each);
    }

    private long number(String key, long otherwise) {
        String value = spark.getOrDefault(key, "").strip();
        return value.matches("\\d{1,9}") ? Long.parseLong(value) : otherwise;
    }
}
