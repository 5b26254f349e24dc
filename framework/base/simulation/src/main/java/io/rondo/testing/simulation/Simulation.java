package io.rondo.testing.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Virtual time, random choices and a queue of events. The seed determines everything that the code under test does not
 * decide. Events at the same time run in the order in which they were scheduled. Single-threaded.
 */
public final class Simulation {
    private final Random random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private long now;
    private long scheduled;

    private record Event(long at, long order, Runnable action) {}

    /** @param startMillis the time at the start */
    public Simulation(long seed, long startMillis) {
        this.random = new Random(seed);
        this.now = startMillis;
    }

    /** The current time in milliseconds. */
    public long now() {
        return now;
    }

    public void after(long millis, Runnable action) {
        events.add(new Event(now + Math.max(0, millis), scheduled++, action));
    }

    /** Schedules an action after a random time from {@code least} to {@code most} milliseconds. */
    public void between(int least, int most, Runnable action) {
        after(least + random.nextInt(most - least + 1), action);
    }

    /** Returns true with probability 1 / {@code times}; never if {@code times} is 0. */
    public boolean onceIn(int times) {
        return times > 0 && random.nextInt(times) == 0;
    }

    /** Returns a random number from 0 to {@code bound}, exclusive. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /**
     * Runs events until {@code done}, and {@code check} after each. Returns false if {@code deadline} is reached or no
     * event is left before.
     */
    public boolean run(BooleanSupplier done, long deadline, Runnable check) {
        while (!done.getAsBoolean()) {
            Event next = events.peek();
            if (next == null || next.at() > deadline) {
                return false;
            }
            events.remove();
            now = next.at();
            next.action().run();
            check.run();
        }
        return true;
    }
}
