package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import java.util.LinkedHashMap;
import java.util.Map;

/** The datasets, groups and lookups that no step has taken so far. */
final class LooseEnds {
    private final Map<Object, String> verbs = new LinkedHashMap<>();

    void add(Object result, String verb) {
        verbs.put(result, verb);
    }

    void remove(Object result) {
        verbs.remove(result);
    }

    /** Refuses a step whose result is not used, such as a choice on a line of its own. */
    void refuse() {
        if (!verbs.isEmpty()) {
            String verb = verbs.values().iterator().next();
            if (verb.equals(RejectSteps.VERB)) {
                throw new IllegalPlan("The rejects of a step lead to no output, so bad records would vanish unseen."
                        + " Write them, as in rejects().write(Json.rows(path)).");
            }
            throw new IllegalPlan(
                    verb.equals("lookup")
                            ? "lookup leads to no output."
                                    + " Let a later step's lambda capture it, or give it to a mapper's"
                                    + " constructor; a static field would be shared by all tasks."
                            : verb
                                    + " leads to no output."
                                    + " A step changes nothing but returns a new dataset: go on with what "
                                    + verb + " returns, or leave it out.");
        }
    }
}
