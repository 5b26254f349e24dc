package io.rondo.kryo;

import io.rondo.engine.data.codec.FallbackCodecs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Chooses how a value is encoded. It has Kryo's usual bytes, unless these would change one of its
 * objects. Then it is written again as an <em>exact</em> value, in which such objects have an {@link ExactForm}.
 *
 * <p>An exact form may hold a part that cannot be serialised, such as a lambda in a field of a map's subclass. The value
 * is then written again without that part, and is refused if the decoder would not {@linkplain #lose make the part again}. For one thread.
 */
final class Encoding {
    /** What the present pass loses. It is refused afterwards, since a failure within a pass would only leave out more. */
    private final List<String> lost = new ArrayList<>();

    /** The parts that the present value leaves out, with the reasons. No value's bytes depend on those before it. */
    private final Map<String, String> omitted = new LinkedHashMap<>();

    private boolean exact;
    private boolean mustBeExact;

    /** The innermost part that has failed in this pass, or null. */
    private String failed;

    /** Runs a pass that writes the whole value from its start, as often as it takes. */
    void write(Runnable pass) {
        omitted.clear();
        mustBeExact = false;
        do {
            exact = mustBeExact;
            failed = null;
            lost.clear();
            try {
                pass.run();
            } catch (RuntimeException e) {
                if (failed == null || omitted.putIfAbsent(failed, reasonOf(e)) != null) {
                    throw e;
                }
            }
        } while (failed != null || exact != mustBeExact);
        for (int i = 0; i < lost.size(); i++) {
            String part = lost.get(i);
            FallbackCodecs.refuseLoss(part + " is lost when the object is copied or shuffled"
                    + (omitted.containsKey(part) ? ": " + omitted.get(part) : ""));
        }
    }

    /** The cause of one of Kryo's failures, in one line. */
    static String reasonOf(RuntimeException e) {
        Throwable reason = e.getCause() instanceof IllegalArgumentException ? e.getCause() : e;
        return String.valueOf(reason.getMessage()).lines().findFirst().orElse("");
    }

    void beginReading(boolean exact) {
        this.exact = exact;
    }

    boolean isExact() {
        return exact;
    }

    /** Discards what this pass writes. */
    void requireExact() {
        mustBeExact = true;
    }

    boolean omits(String part) {
        return omitted.containsKey(part);
    }

    boolean omitsAny(Predicate<String> parts) {
        return !omitted.isEmpty() && omitted.keySet().stream().anyMatch(parts);
    }

    /**
     * Writes a part. If that fails, the next pass {@link #omits} it.
     *
     * @param part begins a message
     */
    void attempt(String part, Runnable write) {
        try {
            write.run();
        } catch (RuntimeException e) {
            if (failed == null) {
                failed = part;
            }
            throw e;
        }
    }

    /** Notes that the decoded value will differ in this part. */
    void lose(String part) {
        lost.add(part);
    }

    /** Whether a part can be written. If not, it is lost. */
    boolean keeps(String part) {
        if (omits(part)) {
            lose(part);
        }
        return !omits(part);
    }
}
