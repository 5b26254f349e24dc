package io.rondo.base.text;

/**
 * Finds lone surrogates, the halves of surrogate pairs. A string with a lone surrogate is not valid text, and UTF-8
 * cannot encode it.
 */
public final class Surrogates {
    private Surrogates() {}

    /** Returns the index of the first lone surrogate at or after {@code from}; the text's length if there is none. */
    public static int lone(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1))) {
                    return i;
                }
                i++;
            }
        }
        return text.length();
    }
}
