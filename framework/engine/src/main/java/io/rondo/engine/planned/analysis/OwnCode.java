package io.rondo.engine.planned.analysis;

import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.classloading.Organisations;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells a program's own classes from those of its libraries: they are of the same {@link Organisations} as its functions. */
final class OwnCode {
    /** Packages that begin otherwise, such as {@code jobs} and {@code util}, are taken to be of one organisation. */
    private static final Pattern PUBLISHED =
            Pattern.compile("(com|org|net|edu|gov|gnu|[a-z]{2}|javax|jakarta|kotlinx?|scala|groovy|okio|okhttp3)\\..*");

    private final Set<String> organisations = new HashSet<>();

    void add(Class<?> function) {
        if (KnownClasses.isOfUser(function)) {
            organisations.add(organisationOf(function));
        }
    }

    /** A copy that also has the organisation of this class. */
    OwnCode with(Class<?> type) {
        OwnCode more = new OwnCode();
        more.organisations.addAll(organisations);
        more.add(type);
        return more;
    }

    boolean has(Class<?> type) {
        return KnownClasses.isOfUser(type) && organisations.contains(organisationOf(type));
    }

    private static String organisationOf(Class<?> type) {
        return PUBLISHED.matcher(type.getName()).matches() ? Organisations.of(type.getName()) : "";
    }
}
