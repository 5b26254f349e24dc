package io.rondo.engine.recorded;

import io.rondo.plan.args.TrackedWords;
import java.util.AbstractList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A program's arguments, of which it is known whether the program read them. */
final class RecordedArguments extends AbstractList<String> implements TrackedWords {
    private final List<String> words;
    private final BitSet read = new BitSet();
    private final Set<String> parameters = new LinkedHashSet<>();

    RecordedArguments(List<String> words) {
        this.words = List.copyOf(words);
    }

    @Override
    public String get(int index) {
        read.set(index);
        return words.get(index);
    }

    @Override
    public int size() {
        return words.size();
    }

    @Override
    public List<String> untracked() {
        return words;
    }

    @Override
    public synchronized String declare(String usage) {
        parameters.add(usage);
        return String.join(" ", parameters);
    }

    /** A sentence on the named parameters that the program has asked for; empty without any. */
    synchronized String usage() {
        return parameters.isEmpty() ? "" : " After its other arguments, it takes " + String.join(" ", parameters) + ".";
    }

    List<String> unread() {
        return IntStream.range(0, words.size())
                .filter(i -> !read.get(i))
                .mapToObj(words::get)
                .toList();
    }

    /** The first argument that looks like an option and was not read. */
    Optional<String> ignoredOption() {
        return unread().stream().filter(RecordedArguments::looksLikeOption).findFirst();
    }

    /** Whether the program got the path from its arguments, and it looks like an option. */
    boolean isOption(String path) {
        return looksLikeOption(path) && words.contains(path);
    }

    private static boolean looksLikeOption(String word) {
        return word.matches("-{1,2}[A-Za-z].*");
    }
}
