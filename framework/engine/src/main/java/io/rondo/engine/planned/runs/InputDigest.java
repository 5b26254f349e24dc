package io.rondo.engine.planned.runs;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells the input files of two runs with one id apart. Targets store it, so its form must not change. It has a word for each input, with
 * digests of its paths, of the names and sizes of its files, and of their contents. A run that asks leaves out what it cannot know, or
 * what does not count: the paths if it has the files, since a retry may fetch them anew, and the files if they are gone.
 */
public final class InputDigest {
    /** Stands for a digest that agrees with any. */
    public static final String ANY = "x".repeat(12);

    /** No digest of 0.7.0 has this letter. */
    private static final String VERSION = "v";

    private InputDigest() {}

    /** @param parts three for each input, each {@link #ANY} or as long as that */
    public static String of(List<String> parts) {
        return VERSION + String.join("", parts);
    }

    /** Whether it is one of 0.7.0, which has sampled the contents. */
    public static boolean isSampled(String digest) {
        return !digest.isEmpty() && !digest.startsWith(VERSION);
    }

    /** An empty digest agrees with any, and one of 0.7.0 may lack its second half. */
    static boolean agree(String one, String other) {
        if (!one.startsWith(VERSION) || !other.startsWith(VERSION)) {
            return one.startsWith(other) || other.startsWith(one);
        }
        return one.length() == other.length()
                && IntStream.range(0, one.length())
                        .allMatch(at ->
                                one.charAt(at) == other.charAt(at) || one.charAt(at) == 'x' || other.charAt(at) == 'x');
    }
}
