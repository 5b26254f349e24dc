package io.rondo.formats.csv;

import io.rondo.plan.bytes.Utf8;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Latin character sets that no detector tells from Windows-1252 in a table of names and numbers. A person who knows
 * the language can, from a word as each of them reads it.
 */
final class LatinCharsets {
    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final List<String> OTHERS = List.of("windows-1250", "ISO-8859-2", "windows-1254");

    /** In a text that has a character for each byte. A longer word counts as several. */
    private static final Pattern WORD = Pattern.compile("[A-Za-z\\x80-\\xFF]{1,30}");

    private LatinCharsets() {}

    /** A sentence on the sets that allow all bytes of a sample and read it otherwise; empty if there is none. */
    static Optional<String> advice(byte[] sample, int end) {
        List<String> words = WORD.matcher(new String(sample, 0, end, StandardCharsets.ISO_8859_1))
                .results()
                .map(MatchResult::group)
                .distinct()
                .filter(word -> !Utf8.isValid(word.getBytes(StandardCharsets.ISO_8859_1), 0, word.length()))
                .toList();
        String all = String.join(" ", words);
        List<Charset> fitting = OTHERS.stream()
                .map(Charset::forName)
                .filter(other -> isText(read(all, other)) && !read(all, other).equals(read(all, WESTERN)))
                .toList();
        if (fitting.isEmpty()) {
            return Optional.empty();
        }
        String example = String.join(" ", telling(words, fitting));
        return Optional.of("Name it with -D rondo.csv=charset=NAME: "
                + fitting.stream()
                        .map(other -> other.name() + " gives \"" + read(example, other) + "\"")
                        .collect(Collectors.joining(", ")));
    }

    /** For any two sets that read the sample differently, a word that shows it. */
    private static Set<String> telling(List<String> words, List<Charset> fitting) {
        List<Charset> earlier = new ArrayList<>(List.of(WESTERN));
        Set<String> chosen = new LinkedHashSet<>();
        for (Charset one : fitting) {
            for (Charset other : earlier) {
                Stream.concat(chosen.stream(), words.stream())
                        .filter(word -> !read(word, one).equals(read(word, other)))
                        .findFirst()
                        .ifPresent(chosen::add);
            }
            earlier.add(one);
        }
        return chosen;
    }

    private static String read(String bytes, Charset charset) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), charset);
    }

    private static boolean isText(String text) {
        return text.chars().noneMatch(each -> each == '\uFFFD' || Character.isISOControl(each));
    }
}
