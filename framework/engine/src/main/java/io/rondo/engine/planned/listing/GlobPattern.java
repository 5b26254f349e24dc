package io.rondo.engine.planned.listing;

import io.rondo.base.error.RondoException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Paths with wildcards, as Hadoop's {@code FileSystem.globStatus} reads them: {@code *} and {@code ?} within a name,
 * {@code [a-c]}, {@code [^a-c]}, {@code {a,b}} also across slashes, and a backslash before a literal character.
 */
public final class GlobPattern {
    private static final int MAX_ALTERNATIVES = 10_000;

    private GlobPattern() {}

    /** The position of the first wildcard; -1 if there is none. */
    public static int wildcard(String path) {
        for (int i = 0; i < path.length(); i++) {
            if ("*?[{\\".indexOf(path.charAt(i)) >= 0) {
                return i;
            }
        }
        return -1;
    }

    /** Splits a list of paths at commas that are not in braces, as Hadoop's {@code FileInputFormat} does. */
    public static List<String> parts(String paths) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int begin = 0;
        for (int i = unescaped(paths, "{},", 0); i >= 0; i = unescaped(paths, "{},", i + 1)) {
            if (paths.charAt(i) != ',') {
                depth += paths.charAt(i) == '{' ? 1 : -1;
            } else if (depth == 0) {
                parts.add(paths.substring(begin, i));
                begin = i + 1;
            }
        }
        parts.add(paths.substring(begin));
        return parts;
    }

    /** Expands the braces of a pattern: one pattern for each combination. */
    public static List<String> alternatives(String pattern) {
        List<String> done = new ArrayList<>();
        List<String> open = new ArrayList<>(List.of(pattern));
        while (!open.isEmpty()) {
            String next = open.remove(open.size() - 1);
            int brace = unescaped(next, "{", 0);
            if (brace < 0) {
                done.add(next);
                continue;
            }
            int end = end(next, brace);
            List<String> choices = parts(next.substring(brace + 1, end));
            for (int i = choices.size() - 1; i >= 0; i--) {
                open.add(next.substring(0, brace) + choices.get(i) + next.substring(end + 1));
            }
            if (open.size() + done.size() > MAX_ALTERNATIVES) {
                throw bad(pattern, "its braces stand for more than " + MAX_ALTERNATIVES + " paths");
            }
        }
        return done;
    }

    /** The next position of one of these characters without a backslash before it; -1 if there is none. */
    private static int unescaped(String pattern, String wanted, int from) {
        for (int i = from; i < pattern.length(); i++) {
            if (pattern.charAt(i) == '\\') {
                i++;
            } else if (wanted.indexOf(pattern.charAt(i)) >= 0) {
                return i;
            }
        }
        return -1;
    }

    private static int end(String pattern, int brace) {
        int depth = 0;
        for (int i = brace; i >= 0; i = unescaped(pattern, "{}", i + 1)) {
            depth += pattern.charAt(i) == '{' ? 1 : -1;
            if (depth == 0) {
                return i;
            }
        }
        throw bad(pattern, "a brace is not closed");
    }

    /**
     * The regular expression for one name of a pattern without braces. What stands between two stars is matched where
     * it first occurs, and nowhere else: it has a fixed number of characters, so no later place gives another result,
     * and trying them all would take for ever with many stars.
     */
    static Pattern name(String pattern) {
        List<StringBuilder> pieces = new ArrayList<>(List.of(new StringBuilder()));
        for (int i = 0; i < pattern.length(); ) {
            int c = pattern.codePointAt(i);
            StringBuilder piece = pieces.get(pieces.size() - 1);
            i += Character.charCount(c);
            if (c == '*') {
                pieces.add(new StringBuilder());
            } else if (c == '?') {
                piece.append('.');
            } else if (c == '[') {
                int end = endOfSet(pattern, i);
                piece.append(characters(pattern.substring(i, end)));
                i = end + 1;
            } else if (c == '\\' && i < pattern.length()) {
                int literal = pattern.codePointAt(i);
                piece.append(Pattern.quote(Character.toString(literal)));
                i += Character.charCount(literal);
            } else {
                piece.append(Pattern.quote(Character.toString(c)));
            }
        }
        StringBuilder regex = new StringBuilder(pieces.get(0));
        for (int i = 1; i < pieces.size(); i++) {
            boolean last = i == pieces.size() - 1;
            regex.append(last ? ".*" : "(?>.*?").append(pieces.get(i)).append(last ? "" : ")");
        }
        try {
            return Pattern.compile(regex.toString(), Pattern.DOTALL);
        } catch (PatternSyntaxException e) {
            throw bad(pattern, e.getDescription());
        }
    }

    /** The text with which every name begins that matches one name of a pattern. */
    static String prefix(String pattern) {
        int wildcard = wildcard(pattern);
        return wildcard < 0 ? pattern : pattern.substring(0, wildcard);
    }

    /** A text that every such name contains: the longest between wildcards, before the first bracket or backslash. */
    static String longestText(String pattern) {
        String longest = "";
        for (String text : pattern.split("[\\[\\\\]", 2)[0].split("[*?]", -1)) {
            longest = text.length() > longest.length() ? text : longest;
        }
        return longest;
    }

    /** The position of the bracket that closes a set. The first character of a set may be a bracket itself. */
    private static int endOfSet(String pattern, int begin) {
        int end = unescaped(pattern, "]", pattern.startsWith("]", begin) ? begin + 1 : begin);
        if (end < 0) {
            throw bad(pattern, "a bracket is not closed");
        }
        return end;
    }

    /** The regular expression for the characters between brackets. */
    private static String characters(String set) {
        boolean others = set.startsWith("^") || set.startsWith("!");
        StringBuilder regex = new StringBuilder(others ? "[^" : "[");
        for (int i = others ? 1 : 0; i < set.length(); i++) {
            boolean escaped = set.charAt(i) == '\\' && i + 1 < set.length();
            char c = set.charAt(escaped ? ++i : i);
            boolean special = "\\[]&^".indexOf(c) >= 0 || escaped && c == '-';
            regex.append(special ? "\\" : "").append(c);
        }
        return regex.append(']').toString();
    }

    private static RondoException bad(String pattern, String why) {
        return RondoException.user("bad-pattern", "The path " + pattern + " is not a valid pattern: " + why + ".");
    }
}
