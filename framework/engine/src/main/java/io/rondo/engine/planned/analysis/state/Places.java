package io.rondo.engine.planned.analysis.state;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What one reading of a function learns about the places that outlive a call. A place has a name: that of a captured
 * object or of a field, followed by a suffix for what the object contains.
 */
final class Places {
    /** The elements of an array or a collection, the values of a map, or the value of an atomic. */
    static final String CONTENT = "[]";

    static final String KEYS = "{keys}";
    static final String SIZE = "{size}";

    private static final Pattern CONTAINER = Pattern.compile(
            "java/util/(concurrent/(atomic/)?)?(Atomic\\w+|\\w*(Collection|List|Set|Map|Queue|Deque|Stack|Adder))");
    private static final Pattern CHANGING =
            Pattern.compile("add.*|offer.*|push|poll.*|pop|remove.*|set|flip|(in|de)crement"
                    + "|getAnd\\w+|\\w+AndGet|compareAndSet|put|putIfAbsent|merge|compute|computeIfPresent");

    /** Null if all are. */
    private final Set<String> suspects;

    private final Set<String> carrying = new HashSet<>();
    private final Set<String> scratch = new HashSet<>();
    private final Set<String> reset = new HashSet<>();

    /** For the first reading, which suspects all places. */
    Places() {
        this(null);
    }

    private Places(Set<String> suspects) {
        this.suspects = suspects;
    }

    static boolean isContainer(String internalName) {
        return CONTAINER.matcher(internalName).matches();
    }

    /** Whether this method of a container changes it. {@code computeIfAbsent} is taken to fill a cache. */
    static boolean changes(String method) {
        return CHANGING.matcher(method).matches();
    }

    /** Containers within containers share the place of the outermost content. */
    static String contentOf(String place) {
        return place.endsWith(CONTENT) ? place : place + CONTENT;
    }

    boolean isSuspect(String place) {
        return suspects == null || suspects.contains(place);
    }

    /** A call leaves something there that a later call could tell from what it would have put there itself. */
    void markCarrying(String place) {
        carrying.add(place);
    }

    /** The place is used as a cache or a buffer is, whatever else is done to it. */
    void markScratch(String place) {
        scratch.add(place);
    }

    /** Some method gives the place a new beginning. */
    void markReset(String place) {
        reset.add(place);
    }

    boolean wasReset(String place) {
        return reset.contains(place);
    }

    /** For a reading that suspects only what this one has confirmed. Empty if it has confirmed all its suspects. */
    Optional<Places> narrowed() {
        Set<String> confirmed = carrying.stream()
                .filter(place -> isSuspect(place) && !scratch.contains(place))
                .collect(Collectors.toSet());
        return confirmed.equals(suspects) ? Optional.empty() : Optional.of(new Places(confirmed));
    }
}
