package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import java.util.LinkedHashMap;
import java.util.Map;

/** The datasets, groups and lookups that no step has taken so far. */
final class LooseEnds {
    /** @param origin its stack shows where the program has made the result */
    private record End(String verb, Throwable origin) {}

    private final Map<Object, End> ends = new LinkedHashMap<>();

    void add(Object result, String verb) {
        ends.put(result, new End(verb, new Throwable()));
    }

    void remove(Object result) {
        ends.remove(result);
    }

    /** Refuses a step whose result is not used, such as a choice on a line of its own. */
    void refuse() {
        if (!ends.isEmpty()) {
            End first = ends.values().iterator().next();
            IllegalPlan refusal = new IllegalPlan(message(first.verb));
            refusal.setStackTrace(first.origin.getStackTrace());
            throw refusal;
        }
    }

    private static String message(String verb) {
        if (verb.equals(RejectSteps.VERB)) {
            return "The rejects of a step lead to no output, so bad records would vanish unseen."
                    + " Write them, as in rejects().write(Json.rows(path)).";
        } else if (verb.equals("lookup")) {
            return "lookup leads to no output. Let a later step's lambda capture it, or give it to a mapper's"
                    + " constructor; a static field would be shared by all tasks.";
        }
        return verb + " leads to no output. A step changes nothing but returns a new dataset: go on with what " + verb
                + " returns, or leave it out.";
    }
}
