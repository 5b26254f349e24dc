package io.rondo.jdbc.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Cuts SQL into names, literals and signs, without comments. It knows no grammar. */
public final class SqlWords {
    private static final Pattern WORD = Pattern.compile(
            "(?<comment>--[^\\n]*+|/\\*.*?\\*/)|(?:'[^']*+')++|(?:\"[^\"]*+\")++|(?:`[^`]*+`)++"
                    + "|(?<tag>\\$\\w*+\\$).*?\\k<tag>|[\\w$]++|:=|\\S",
            Pattern.DOTALL | Pattern.UNICODE_CHARACTER_CLASS);

    private SqlWords() {}

    /** What has no quotes is in lower case. */
    public static List<String> of(String sql) {
        List<String> words = new ArrayList<>();
        for (Matcher word = WORD.matcher(sql); word.find(); ) {
            if (word.group("comment") == null) {
                words.add(isQuoted(word.group()) ? word.group() : word.group().toLowerCase(Locale.ROOT));
            }
        }
        return words;
    }

    private static boolean isQuoted(String word) {
        return word.length() > 1 && (word.startsWith("\"") || word.startsWith("`"));
    }

    public static boolean isName(String word) {
        return isQuoted(word) || Character.isLetter(word.charAt(0)) || word.startsWith("_");
    }

    /** A word without its quotes. */
    public static String name(String word) {
        String quote = word.substring(0, 1);
        return isQuoted(word) ? word.substring(1, word.length() - 1).replace(quote + quote, quote) : word;
    }

    /** The index of the parenthesis that closes the one at {@code open}; the number of words if there is none. */
    public static int closing(List<String> words, int open) {
        for (int i = open, depth = 0; i < words.size(); i++) {
            depth += depthChange(words.get(i));
            if (depth == 0) {
                return i;
            }
        }
        return words.size();
    }

    private static int depthChange(String word) {
        return word.equals("(") || word.equals("[") ? 1 : word.equals(")") || word.equals("]") ? -1 : 0;
    }

    /** The conditions of the enforced CHECK constraints in a CREATE TABLE, each in its parentheses. */
    public static List<String> checks(String definition) {
        List<String> conditions = new ArrayList<>();
        int start = -1;
        int depth = 0;
        for (Matcher word = WORD.matcher(definition); word.find(); ) {
            if (start < 0) {
                start = word.group().equalsIgnoreCase("check") ? word.end() : -1;
                continue;
            }
            depth += depthChange(word.group());
            if (depth == 0 && word.group("comment") == null) {
                if (word.group().equals(")") && !definition.startsWith(" /*!80016 NOT ENFORCED", word.end())) {
                    conditions.add(definition.substring(start, word.end()).strip());
                }
                start = -1;
            }
        }
        return conditions;
    }

    /** The expressions of a list with commas. The list may stand in parentheses. */
    public static List<String> items(String list) {
        String bare = list.strip();
        List<String> words = of(bare);
        if (bare.startsWith("(") && bare.endsWith(")") && closing(words, 0) == words.size() - 1) {
            bare = words.contains("select") ? bare : bare.substring(1, bare.length() - 1);
        }
        List<String> items = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (Matcher word = WORD.matcher(bare); word.find(); ) {
            depth += depthChange(word.group());
            if (depth == 0 && word.group().equals(",")) {
                items.add(bare.substring(start, word.start()).strip());
                start = word.end();
            }
        }
        items.add(bare.substring(start).strip());
        return items;
    }

    /** Whether it is identifiers with dots between them, and has no brackets, backslashes or other escapes. */
    public static boolean isUsualName(String name) {
        List<String> words = of(name);
        return !name.contains("\\")
                && words.size() % 2 == 1
                && IntStream.range(0, words.size()).allMatch(i -> words.get(i).equals(".") == (i % 2 == 1));
    }

    /** A name in one spelling, with or without quotes. */
    public static String unquoted(String name) {
        return of(name).stream().map(SqlWords::name).collect(Collectors.joining());
    }
}
