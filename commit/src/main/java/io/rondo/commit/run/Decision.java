package io.rondo.commit.run;

import java.util.Map;
import java.util.Optional;

/**
 * A run's decision, with all that publishing needs.
 *
 * @param receipts what preparing has returned, by output
 * @param counters the job's, for a later run that reports its success
 */
record Decision(boolean commit, Map<Integer, String> receipts, Map<String, Long> counters) {
    static final Decision ABORT = new Decision(false, Map.of(), Map.of());

    /** The receipt of what an output is to publish; empty unless the run is committed. */
    Optional<String> committed(int output) {
        return commit ? Optional.of(receipts.getOrDefault(output, "")) : Optional.empty();
    }
}
