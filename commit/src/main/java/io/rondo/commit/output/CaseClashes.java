package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.OutputStorage;
import java.io.IOException;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps partitions such as Paris and PARIS from sharing a directory on a disk that ignores case, as a Mac's does by default. */
final class CaseClashes {
    private CaseClashes() {}

    /**
     * Throws a USER error if a directory has one of these names in another case. It is listed only if it ignores case.
     *
     * @param names each leads to a subdirectory
     */
    static void requireNone(OutputStorage storage, String directory, Collection<String> names) throws IOException {
        Optional<String> probe = names.stream()
                .filter(name -> !inOtherCase(name).equals(name))
                .min(Comparator.comparingInt(String::length))
                .map(CaseClashes::inOtherCase);
        if (probe.isEmpty()
                || storage.stat(storage.resolve(directory, probe.get())).isEmpty()) {
            return;
        }
        Set<String> present = storage.list(directory).stream()
                .map(entry -> composed(storage.name(entry)))
                .collect(Collectors.toSet());
        for (String name : names) {
            Optional<String> other = present.contains(composed(name))
                    ? Optional.empty()
                    : present.stream().filter(composed(name)::equalsIgnoreCase).findAny();
            if (other.isPresent()) {
                throw RondoException.user(
                        "output-unusable",
                        "The partitions " + other.get() + " and " + name + " would share a directory in " + directory
                                + ", since that disk ignores case. Spell their values alike, or write to a case-sensitive volume.");
            }
        }
    }

    private static String inOtherCase(String name) {
        StringBuilder other = new StringBuilder();
        name.codePoints().map(CaseClashes::inOtherCase).forEach(other::appendCodePoint);
        return other.toString();
    }

    /** A letter without a partner of its own, such as the dotless i, stays as it is. */
    private static int inOtherCase(int letter) {
        int upper = Character.toUpperCase(letter);
        int lower = Character.toLowerCase(letter);
        boolean paired = Character.toLowerCase(upper) == lower && Character.toUpperCase(lower) == upper;
        return paired ? upper + lower - letter : letter;
    }

    /** HFS+ lists a letter and its accent apart. */
    private static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }
}
