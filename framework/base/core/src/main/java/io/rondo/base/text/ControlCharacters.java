package io.rondo.base.text;

import java.util.HexFormat;

/** Makes text of others harmless for a log or a terminal. */
public final class ControlCharacters {
    private ControlCharacters() {}

    /** Writes as in Java what could end the line, steer a terminal or reverse the text. Tabs stay. */
    public static String escaped(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean separatorOrDirection = (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
            if (c == '\n') {
                plain.append("\\n");
            } else if (separatorOrDirection || (Character.isISOControl(c) && c != '\t')) {
                plain.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                plain.append(c);
            }
        }
        return plain.toString();
    }

    /** Like {@link #escaped}, but line feeds stay. A JSON document keeps its meaning. */
    public static String escapedLines(String text) {
        String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            lines[i] = escaped(lines[i]);
        }
        return String.join("\n", lines);
    }
}
