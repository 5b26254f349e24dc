package io.rondo.testing.disk;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Simulates a power failure at every moment of a script: after each change and each force, it recovers from each state
 * that the disk may have then, and the recovery checks all promises so far. It can also kill the process in the middle
 * of the script, which loses no change that was made.
 */
public final class CrashSimulation {
    /** Recovers from the disk after a crash, and throws if a promise is broken. */
    public interface Recovery {
        void from(MemoryDisk left) throws IOException;
    }

    /** The work on the disk. */
    public interface Script {
        void run(MemoryDisk disk) throws IOException;
    }

    /** Ends a script like a kill signal. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    private final MemoryDisk disk = new MemoryDisk();
    private final Recovery recovery;
    private final Set<CrashState> seen = new HashSet<>();
    private long states;

    public CrashSimulation(Recovery recovery) {
        this.recovery = recovery;
    }

    /** Runs the script and simulates a crash at each moment and after its end. */
    public CrashSimulation through(Script script) throws IOException {
        disk.observe(this::crash);
        script.run(disk);
        disk.observe(() -> {});
        crash();
        return this;
    }

    /**
     * Runs the script, without crashes, until this many changes and forces are done. Returns false if it ended before.
     */
    public boolean killedAfter(int steps, Script script) throws IOException {
        int[] left = {steps};
        disk.observe(() -> {
            if (left[0]-- == 0) {
                throw new Killed();
            }
        });
        try {
            script.run(disk);
            return false;
        } catch (Killed e) {
            return true;
        } finally {
            disk.observe(() -> {});
        }
    }

    /**
     * To be called when the recovery starts to check other promises: states that were recovered from are checked again.
     */
    public void promise() {
        seen.clear();
    }

    private void crash() {
        for (CrashState state : disk.crashes()) {
            if (seen.add(state)) {
                states++;
                try {
                    recovery.from(state.disk());
                } catch (IOException | RuntimeException | AssertionError e) {
                    throw new AssertionError("after a crash that left " + state + ": " + e, e);
                }
            }
        }
    }

    /** Number of states that were recovered from. */
    public long states() {
        return states;
    }
}
