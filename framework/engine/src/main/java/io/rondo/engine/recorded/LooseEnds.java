package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The datasets, groups and lookups that no step has taken so far. */
final class LooseEnds {
    private final Map<Object, String> verbs = new LinkedHashMap<>();

    /** Their stacks show where the program has made them. */
    private final Map<Object, Throwable> origins = new HashMap<>();

    void add(Object result, String verb) {
        verbs.put(result, verb);
        origins.put(result, new Throwable());
    }

    void remove(Object result) {
        verbs.remove(result);
        origins.remove(result);
    }

    /** Refuses a step whose result is not used, such as a choice on a line of its own. */
    void refuse() {
        if (!verbs.isEmpty()) {
            Object first = verbs.keySet().iterator().next();
            IllegalPlan refusal = new IllegalPlan(message(verbs.get(first)));
            refusal.setStackTrace(origins.get(first).getStackTrace());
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
