package io.rondo.base.log;

import java.util.Map;
import org.slf4j.Logger;

/** Tells a daemon's log when a worker, node or disk appears, changes its state or goes. Thread-safe. */
public final class StateLog {
    private final Logger log;
    private Map<String, State> last = Map.of();

    /** @param text follows the thing's name: "is up" */
    public record State(String text, boolean troubling) {
        public static State fine(String text) {
            return new State(text, false);
        }

        public static State trouble(String text) {
            return new State(text, true);
        }
    }

    public StateLog(Logger log) {
        this.log = log;
    }

    /** @param now all things by their names; those that are missing have gone */
    public synchronized void update(Map<String, State> now) {
        if (!ProcessLog.isOfDaemon()) {
            return;
        }
        last.keySet().stream().filter(name -> !now.containsKey(name)).forEach(name -> log.warn("{} has gone", name));
        now.forEach((name, state) -> {
            if (state.equals(last.get(name))) {
                return;
            }
            if (state.troubling()) {
                log.warn("{} {}", name, state.text());
            } else {
                log.info("{} {}", name, state.text());
            }
        });
        last = now;
    }

    /** Forgets all states without a word, for a leader whose term is over. */
    public synchronized void reset() {
        last = Map.of();
    }
}
