package io.rondo.base.text;

/** Cuts long text. A character beyond U+FFFF, which takes two chars, is never cut in half. */
public final class Excerpt {
    private Excerpt() {}

    /** Returns at most {@code max} chars from the beginning. */
    public static String beginning(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        boolean cutsPair = max > 0 && Character.isSurrogatePair(text.charAt(max - 1), text.charAt(max));
        return text.substring(0, cutsPair ? max - 1 : max);
    }

    /** Like {@link #beginning}, followed by an ellipsis if something is missing. */
    public static String shortened(String text, int max) {
        return text.length() <= max ? text : beginning(text, max) + "…";
    }

    /** Returns at most {@code max} chars from the end. */
    public static String end(String text, int max) {
        int from = Math.max(0, text.length() - max);
        boolean cutsPair =
                from > 0 && from < text.length() && Character.isSurrogatePair(text.charAt(from - 1), text.charAt(from));
        return text.substring(cutsPair ? from + 1 : from);
    }
}
