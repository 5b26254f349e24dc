package io.rondo.kryo;

import io.rondo.engine.data.codec.FallbackCodecs;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses how a value is encoded. It has Kryo's usual bytes, unless these would change one of its
 * objects. Then it is written again as an <em>exact</em> value, in which such objects have an {@link ExactForm}.
 *
 * <p>An exact form may hold a part that cannot be serialised, such as a lambda in a field of a map's subclass. Programs rely
 * on such objects passing, so the value is written again without that part, with a notice. For one thread.
 */
final class Encoding {

    private final Set<String> noticed = new HashSet<>();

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
            try {
                pass.run();
            } catch (RuntimeException e) {
                if (failed == null || omitted.putIfAbsent(failed, reasonOf(e)) != null) {
                    throw e;
                }
            }
        } while (failed != null || exact != mustBeExact);
        omitted.forEach((part, reason) -> notice(part + " cannot be serialised, and is left out: " + reason));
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
     * @param part begins the notice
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

    /** Says once that something is lost. */
    void notice(String loss) {
        if (noticed.add(loss)) {
            FallbackCodecs.noticeLoss(loss);
        }
    }
}
