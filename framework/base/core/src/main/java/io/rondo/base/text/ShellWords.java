package io.rondo.base.text;

import java.nio.charset.StandardCharsets;

/** Writes the variable words of the commands that messages offer for pasting, so that a shell reads each as it is. */
public final class ShellWords {
    /** What no shell gives a meaning within a word. */
    private static final String PLAIN = "_@%+=:,./-";

    private ShellWords() {}

    /** One word, in quotes if it needs them. */
    public static String quoted(Object word) {
        String text = word.toString();
        if (text.indexOf('\t') >= 0 || !ControlCharacters.escaped(text).equals(text)) {
            return inOctal(text);
        }
        boolean plain = !text.isEmpty()
                && !text.startsWith("=") // zsh would look for a program
                && text.codePoints().allMatch(c -> Character.isLetterOrDigit(c) || PLAIN.indexOf(c) >= 0);
        return plain ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Like {@link #quoted}, for a path or URI, which the command must not take for an option either. */
    public static String path(Object path) {
        String text = path.toString();
        return quoted(text.startsWith("-") ? "./" + text : text);
    }

    /** Control characters can be neither shown nor pasted, so they stand as numbers within {@code $'…'}. */
    private static String inOctal(String text) {
        StringBuilder word = new StringBuilder("$'");
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b >= ' ' && b <= '~' && b != '\'' && b != '\\' && b != '!') {
                word.append((char) b);
            } else {
                word.append('\\').append(b >> 6 & 3).append(b >> 3 & 7).append(b & 7);
            }
        }
        return word.append('\'').toString();
    }
}
